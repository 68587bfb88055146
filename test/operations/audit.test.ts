import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { summarize } from "../../src/protocols/formats/certificate-summary.js";
import { certificates, withKeys } from "./support/revocations.js";
import { FakeStack } from "./support/stack.js";

const exported = (user: string) =>
  ({ kind: "export", time: `2020 ${user}`, user, host: "desk", command: "sdk", arguments: {} }) as const;

async function auditOf(stack: FakeStack): Promise<string[]> {
  const { status, output } = await stack.run("audit --json", []);
  expect(status, output).toBe(0);
  const events = output.match(/^\{.*/gm)?.map((line) => JSON.parse(line)) ?? [];
  return events.map(({ kind, user, command, result, restored }) =>
    [kind === "export" ? user : `${command} ${result}`, restored ? "restored" : "live"].join(" "),
  );
}

function loseEverything(stack: FakeStack): void {
  stack.storage.contents.clear();
  stack.resources = [];
  stack.events = [];
  stack.signals = {};
  rmSync(join(stack.folder, ".consortium"), { recursive: true });
}

test("after a total loss, a restore of any backup brings back the entries of all of them", async () => {
  const stack = new FakeStack();
  stack.events = [exported("ann")];
  const { report } = await stack.run("backup create --json");
  // The servers have lost the first entry, so only the previous backup has it.
  stack.events = [exported("bob")];
  await stack.expectSuccess("backup create");
  loseEverything(stack);
  await stack.expectSuccess(`backup restore ${Object(report.backup).id}`);
  expect(await auditOf(stack)).toEqual([
    "ann restored",
    "bob restored",
    "backup create done restored",
    "backup restore done live",
  ]);
});

test("after a total loss, the servers know again when the exported certificates expire", async () => {
  const stack = new FakeStack();
  const signals = { "monitoring.export.Admin_org1.example.com.0123456789abcdef": Date.parse("2030-01-01") };
  stack.store("consortium-dev", "pulumi:pulumi:Stack", {
    certificates: { "Admin@org1.example.com": "2031-01-01" },
  });
  stack.signals = { ...signals };
  await stack.expectSuccess("backup create");
  loseEverything(stack);
  await stack.expectSuccess("backup restore latest");
  expect(stack.signals).toEqual(signals);
});

test("a restore in place adds no entry that the servers have", async () => {
  const stack = new FakeStack();
  stack.events = [exported("ann")];
  await stack.expectSuccess("backup create");
  await stack.expectSuccess("backup restore latest --discard-data");
  expect(stack.events).toEqual([exported("ann")]);
});

test("a log that cannot be written does not stop a restore", async () => {
  const stack = new FakeStack();
  stack.events = [exported("ann")];
  await stack.expectSuccess("backup create");
  loseEverything(stack);
  stack.events = undefined;
  expect(await stack.expectSuccess("backup restore latest")).toContain(
    "the audit log was not restored, but stays in the backups as audit.jsonl: disk full",
  );
});

test("certs publish records each revoked serial number once", async () => {
  const stack = new FakeStack();
  const name = "User1@org1.example.com";
  withKeys(stack);
  for (const line of [`certs revoke ${name}`, "certs publish", "certs publish"])
    await stack.expectSuccess(line);
  const { serial } = summarize(certificates.get(name)?.pem ?? "");
  expect(stack.events?.filter(({ kind }) => kind === "revoked")).toMatchObject([
    { command: "certs publish", arguments: { name, serial } },
  ]);
});
