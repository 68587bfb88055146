import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { ConnectionPool } from "../../runtime/connection-pool.js";
import type { Host } from "../../runtime/host.js";
import * as configMap from "../../runtime/kubernetes/records.js";
import { namespaceRecordStore } from "../kubernetes/record-store.js";
import { asCommand, recordRevocations, recordUpdate, shareEvent } from "./audit.js";
import { mergedEvents } from "./audit-entries.js";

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

const certificatesOf = (year: number, count: number) =>
  Array.from({ length: count }, (_, nth) => ({
    name: `user${nth}@org1.example.com`,
    issuer: "ca.org1.example.com",
    serial: `${year}${nth}`.padEnd(32, "f"),
    key: "sha256:",
    notBefore: `${year}-01-01T00:00:00.000Z`,
    notAfter: `${year + 1}-01-01T00:00:00.000Z`,
  }));

const update = (location: Parameters<typeof shareEvent>[0], issued: ReturnType<typeof certificatesOf>) =>
  asCommand("pulumi up", () =>
    recordUpdate.run({ ...location, update: { commit: "c0ffee" }, issued, revoked: [] }, {}),
  );

test("a certificate is recorded once, unless most servers lack its entry", async () => {
  const root = mkdtempSync(join(tmpdir(), "audit-"));
  const names = ["s1", "s2", "s3"];
  const fileOf = (name: string) => join(root, name, "dev/events.jsonl");
  for (const name of names) mkdirSync(join(root, name, "dev"), { recursive: true });
  vi.spyOn(ConnectionPool.prototype, "to").mockImplementation(
    async ({ name }) =>
      ({
        async exec(command: string, { stdin = "" }) {
          const local = (text: string) => text.replaceAll("/var/lib/consortium", join(root, name));
          const stdout = execFileSync("sh", ["-c", local(command)], {
            input: local(stdin),
            encoding: "utf8",
          });
          return { code: 0, stdout, stderr: "" };
        },
      }) as never,
  );
  const location = { stack: "dev", servers: names.map((name) => ({ name, ssh: { user: "root" } }) as Host) };
  const kindsOn = (name: string) =>
    readFileSync(fileOf(name), "utf8")
      .match(/(?<="kind":")\w+/g)
      ?.join(" ");
  const revoke = () =>
    asCommand("certs publish", () => recordRevocations(location, [{ identity: "Eve", serial: "1f" }]));

  await update(location, certificatesOf(2030, 1));
  await revoke();
  writeFileSync(fileOf("s3"), "");
  await update(location, certificatesOf(2030, 2));
  await revoke();
  expect(kindsOn("s1")).toBe("update issued revoked update issued");
  for (const name of ["s2", "s3"]) writeFileSync(fileOf(name), "");
  await update(location, certificatesOf(2030, 2));
  expect(kindsOn("s2")).toBe("update issued issued");
});

function useNamespace() {
  const records: Record<string, string> = { network: "3f9a" };
  vi.spyOn(configMap, "readRecords").mockResolvedValue(records);
  const writes = vi
    .spyOn(configMap, "changeRecords")
    .mockImplementation(async (_, change) => void Object.assign(records, change(records)));
  const location = { stack: "dev", servers: [], cluster: { context: "lab", namespace: "ledger" } };
  const store = namespaceRecordStore(location.cluster);
  return {
    records,
    writes,
    location,
    store,
    events: async () => mergedEvents((await store.readEvents()).lines, []),
  };
}

test("in a namespace, signatures displace neither a key export nor later signatures", async () => {
  const { location, events } = useNamespace();
  await shareEvent(location, entry);
  for (const time of ["2", "3", "1"])
    await shareEvent(location, { ...entry, kind: "signature", time, command: "x".repeat(250_000) });
  expect((await events()).map(({ time }) => time)).toEqual(["2", "3", "noon"]);
});

test("ten renewals of 500 certificates take one write each, and leave the latest ones in the ConfigMap", async () => {
  const { records, writes, location, events } = useNamespace();
  for (let year = 2030; year < 2040; year++) await update(location, certificatesOf(year, 500));
  expect(writes).toHaveBeenCalledTimes(10);
  expect(Buffer.byteLength(Object.values(records).join(""))).toBeLessThan(601_000);
  await update(location, certificatesOf(2039, 500));
  const byYear = Object.groupBy(await events(), (one) =>
    String(one.arguments.notBefore ?? "none").slice(0, 4),
  );
  expect(["none", "2030", "2037", "2038", "2039"].map((year) => byYear[year]?.length)).toEqual([
    11,
    undefined,
    500,
    500,
    500,
  ]);
});
