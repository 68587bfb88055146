import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { fixturePackage } from "../../../test/support/topology/wefe/stack.js";
import { loadStack, readStackFile } from "../../config/load.js";
import { UsageError } from "../../operations/errors.js";
import { checkStack } from "../../topology/rules/check.js";
import { collectAnswers } from "../stack-file/init-answers.js";
import { writeStarter } from "./init.js";

const folder = mkdtempSync(join(tmpdir(), "consortium-init-"));
afterAll(() => rmSync(folder, { recursive: true }));

const hostKey = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIExampleExampleExampleExampleExampleExampleE";

/** Runs `init`, completes the file as its comments instruct, and validates it. */
async function check(options: Record<string, unknown>) {
  const out = join(folder, "Pulumi.start.yaml");
  const { answers } = await collectAnswers(
    { cwd: folder, stack: "start", force: true, ...options },
    undefined,
  );
  writeStarter(answers, out, "replace");
  const text = readFileSync(out, "utf8").replaceAll(/# hostKey: .*/g, `hostKey: ${hostKey}`);
  writeFileSync(out, text);
  const { raw, stack, directory } = readStackFile(out);
  const { findings, valid } = checkStack(loadStack(raw, { stack, directory }), {
    wefe: await fixturePackage(),
  });
  expect(
    findings.filter(({ severity }) => severity === "error"),
    text,
  ).toEqual([]);
  return { warnings: [...new Set(findings.map(({ rule }) => rule))], plan: valid?.plan };
}

/** Writes an inventory of large servers, whose names YAML would read as numbers. */
function inventory(zones: readonly (string | undefined)[]): string {
  const size = { cpus: 128, memory: "1TiB", disk: "20TiB" };
  const servers = zones.map((zone, at) => [
    `0${at}`,
    { address: `10.0.0.${at + 1}`, hostKey, zone, ...size },
  ]);
  const file = join(folder, "hosts.yaml");
  writeFileSync(file, stringify(Object.fromEntries(servers)));
  return file;
}

const tier = fc.constantFrom("trial", "economy", "production");
const names = fc
  .subarray(["bank", "Port-1", "123", "1e3", "null", "On", "a", "b", "c"], { minLength: 1 })
  .map((list) => list.join(","));
const fiscoVersion = fc.constantFrom("2.9.1", "3.16.3", "3.17.1");
const runs = { numRuns: 60 };

const fabricAnswers = ["raft", "kafka"].flatMap((topology) =>
  ["trial", "economy", "production"].flatMap((tier) =>
    ["A:4", "123,On=1.2:2,b"].flatMap((organizations) =>
      [1, 2, 3, 4, 5, 7].map((count) => ({ topology, tier, organizations, count })),
    ),
  ),
);

test(`a Fabric file is valid in every tier and topology, however many nodes share a server (${fabricAnswers.length} cases)`, {
  timeout: 300_000,
}, async () => {
  for (const { count, ...options } of fabricAnswers) {
    const servers = count % 2 === 0 ? inventory(Array.from({ length: count })) : String(count);
    expect((await check({ ...options, servers })).plan?.servers).toHaveLength(count);
  }
});

const odd = [
  "a: b",
  "#",
  "007",
  "null",
  "CORP\\ann",
  "a@b.c",
  "{",
  "*a",
  "",
  "x".repeat(63),
  "a,a",
  "Orderer",
  "localhost",
];
const oddServers = [
  "0",
  "127.0.0.1",
  "10.0.0.1,10.0.0.1",
  "::1",
  "0.0.0.0",
  "172.29.255.7",
  "s1.example.com",
  "999",
];
const oddAnswers = [
  ...oddServers.map((servers) => ({ servers })),
  ...odd.flatMap((text) => [
    ...["user", "domain", "organizations", "mirror", "chaincodeImage"].map((option) => ({ [option]: text })),
    { network: "fisco", agencies: text },
    { network: "wefe", members: text },
  ]),
  { domain: `${"x".repeat(58)}.com` },
  { organizations: "OrdererOrg" },
  { organizations: "a=localhost.localdomain" },
];

test(`an unusual answer gives a valid file or a refusal (${oddAnswers.length} cases)`, {
  timeout: 300_000,
}, async () => {
  let refused = 0;
  for (const options of oddAnswers)
    await check({ servers: "4", ...options }).catch((error: unknown) => {
      if (!(error instanceof UsageError)) throw new Error(JSON.stringify(options), { cause: error });
      refused++;
    });
  expect(refused).toBeGreaterThan(0);
  expect(refused).toBeLessThan(oddAnswers.length);
});

test("a chain's file is valid and uses every listed server", { timeout: 120_000 }, () =>
  fc.assert(
    fc.property(
      tier,
      names,
      fiscoVersion,
      fc.integer({ min: 1, max: 14 }),
      async (tier, agencies, fiscoVersion, count) => {
        fc.pre(tier === "trial" || count >= 4);
        const options = { tier, agencies, fiscoVersion, acceptNoFaultTolerance: true };
        const { plan, warnings } = await check({ network: "fisco", servers: String(count), ...options });
        expect(plan?.servers).toHaveLength(count);
        expect(plan?.networks.fisco?.sdks.filter(({ peers }) => peers.length === 0)).toEqual([]);
        expect(warnings).not.toContain("fisco-accepts-nothing");
      },
    ),
    runs,
  ),
);

test(
  "with an inventory, a chain's file is valid unless the servers are in fewer than 4 zones",
  { timeout: 120_000 },
  () =>
    fc.assert(
      fc.property(
        tier,
        names,
        fc.array(fc.constantFrom(..."abcde"), { minLength: 1, maxLength: 12, size: "max" }),
        async (tier, agencies, zones) => {
          const checked = check({ network: "fisco", tier, agencies, servers: inventory(zones) });
          await (new Set(zones).size < 4 ? expect(checked).rejects.toThrow("in different zones") : checked);
        },
      ),
      runs,
    ),
);

test(
  "a federation's file is valid with the vendor's package and uses every listed server",
  { timeout: 120_000 },
  () =>
    fc.assert(
      fc.property(tier, names, fc.nat(4), fc.boolean(), async (tier, members, spare, listed) => {
        const count = members.split(",").length + (tier === "trial" ? 1 : 4) + spare;
        const servers = listed ? String(count) : inventory(Array.from({ length: count }));
        const { plan } = await check({ network: "wefe", tier, members, servers });
        expect(plan?.networks.wefe?.members).toHaveLength(members.split(",").length);
        if (listed) expect(plan?.servers).toHaveLength(count);
      }),
      { numRuns: 30 },
    ),
);

test("4 agencies on 8 servers meet every placement rule, each with its 2 nodes in different zones", async () => {
  const { plan, warnings } = await check({ network: "fisco", tier: "production", servers: "8" });
  expect(warnings).toEqual(["fisco-untested-version", "image-unpinned"]);
  const zoneOf = (server: string) => plan?.servers.find(({ name }) => name === server)?.zone;
  expect(
    plan?.networks.fisco?.nodes.map(({ agency, role, server }) => `${agency} ${role} ${zoneOf(server)}`),
  ).toEqual([
    ...["agency1 sealer a", "agency2 sealer b", "agency3 sealer c", "agency4 sealer d"],
    ...["agency1 observer b", "agency2 observer c", "agency3 observer d", "agency4 observer a"],
  ]);
});
