import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { ConnectionPool } from "../../runtime/connection-pool.js";
import type { Host } from "../../runtime/host.js";
import * as configMap from "../../runtime/kubernetes/records.js";
import { namespaceRecordStore } from "../kubernetes/record-store.js";
import { shareEvent } from "./audit.js";

afterEach(() => vi.restoreAllMocks());

const entry = { kind: "export", time: "noon", command: "sdk", arguments: { user: "'$(id)\n%s" } } as const;

test("one server suffices, even if another never responds; a server without the network does not", async () => {
  const root = mkdtempSync(join(tmpdir(), "audit-"));
  mkdirSync(join(root, "up/dev"), { recursive: true });
  vi.spyOn(ConnectionPool.prototype, "runAsRoot").mockImplementation(async ({ name }, _, script) => {
    if (name === "silent") return new Promise(() => {});
    const input = script.replace("/var/lib/consortium", join(root, name));
    return execFileSync("sh", { input, encoding: "utf8", stdio: "pipe" });
  });
  const on = (...names: string[]) =>
    shareEvent({ stack: "dev", servers: names.map((name) => ({ name }) as Host) }, entry);
  await expect(on("empty")).rejects.toThrow("empty/dev/events.jsonl");
  await on("silent", "empty", "up");
  expect(JSON.parse(readFileSync(join(root, "up/dev/events.jsonl"), "utf8"))).toMatchObject(entry);
});

test("in a namespace, signatures neither displace a key export nor fill the ConfigMap", async () => {
  const records = { network: "3f9a" };
  vi.spyOn(configMap, "readRecords").mockResolvedValue(records);
  vi.spyOn(configMap, "changeRecords").mockImplementation(
    async (_, change) => void Object.assign(records, change(records)),
  );
  const location = { stack: "dev", servers: [], cluster: { context: "lab", namespace: "ledger" } };
  await shareEvent(location, entry);
  for (const time of ["one", "two", "three"])
    await shareEvent(location, { ...entry, kind: "signature", time, command: "x".repeat(60_000) });
  const { lines } = await namespaceRecordStore(location.cluster).readEvents();
  expect(lines.map(({ line }) => JSON.parse(line).time)).toEqual(["noon", "two", "three"]);
});
