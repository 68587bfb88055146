import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { testCa } from "../../../test/support/test-ca.js";
import { fabricPlanOf, referenceStack } from "../../../test/support/topology/stack.js";
import * as exported from "../../operations/inspect/exports.js";
import * as open from "../../operations/stack/open.js";
import * as state from "../../operations/stack/state.js";
import type { CliCommand } from "../command.js";
import { monitoring } from "./monitoring.js";

const ca = await testCa("monitoring ca");
const own = await (await testCa("bank")).issue("grafana");
const exportFiles = monitoring.subcommands.find(({ name }) => name === "export") as CliCommand;
let directory = "";
const read = (name: string) => readFileSync(join(directory, name), "utf8");

/** Exports a new key, which it returns. */
async function exportWithKey(monitoringServer = "p1"): Promise<string> {
  const { certificate, key } = await ca.issue("client");
  const settings = {
    ...referenceStack(),
    monitoring: { server: monitoringServer, externalPrometheus: true },
  };
  const desired = async () => ({ plan: fabricPlanOf(settings, "prod") });
  vi.spyOn(open, "openStack").mockReturnValue({ desired } as never);
  const recorded = vi.spyOn(exported, "recordExport").mockResolvedValue();
  vi.spyOn(state, "readOutput").mockResolvedValue({ ca: ca.certificate, certificate, key });
  const context = { stackRef: { stack: "prod" }, options: { withKey: true }, show() {} };
  await (await exportFiles.run(context as never, directory as never)).change?.apply();
  expect(recorded).toHaveBeenLastCalledWith(context.stackRef, "monitoring client", certificate);
  return key;
}

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "monitoring-"));
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(directory, { recursive: true });
});

test.each([
  { before: undefined, after: "/client.key\n" },
  { before: "secrets.yml\n", after: "secrets.yml\n/client.key\n" },
  { before: "secrets.yml", after: "secrets.yml\n/client.key\n" },
  { before: "/client.key\r\nsecrets.yml\r\n", after: "/client.key\r\nsecrets.yml\r\n" },
])(
  "an export keeps the .gitignore $before, and the next one replaces its files",
  async ({ before, after }) => {
    if (before !== undefined) writeFileSync(join(directory, ".gitignore"), before);
    await exportWithKey();
    writeFileSync(join(directory, "rules.yml"), read("rules.yml").replace("interval: 5s", "interval: 9s"));
    const key = await exportWithKey("p2");
    expect([read(".gitignore"), read("client.key")]).toEqual([after, key]);
    expect(read("rules.yml")).toContain("interval: 5s");
    expect(statSync(join(directory, "client.key")).mode & 0o777).toBe(0o600);
  },
);

test.each([
  ["rules.yml", "groups: [{ name: bank }]"],
  ["rules.yml", "groups: [{ name: consortium-prod }, { name: bank }]"],
  ["scrape.yml", "scrape_configs: [{ job_name: consortium-staging }]"],
  ["scrape.yml", "[ not YAML"],
  ["dashboard.json", '{ "uid": "bank" }'],
  ["ca.crt", own.certificate],
  ["client.crt", own.certificate],
  ["client.key", own.key],
])("another %s stays as it is, and nothing is written (%#)", async (name, text) => {
  writeFileSync(join(directory, name), text);
  await expect(exportWithKey()).rejects.toThrow(`${name} exists, and is not an earlier output`);
  expect([readdirSync(directory), read(name)]).toEqual([[name], text]);
  rmSync(join(directory, name));
  await exportWithKey();
});
