import { expect, test } from "vitest";
import { serversOf } from "../../../../test/support/topology/fisco/chain.js";
import { loadStack } from "../../../config/load.js";
import { digestOf } from "../../plan/images/manifest.js";
import { checkStack } from "../../rules/check.js";

const image = (version: string) => `registry.bank.internal/fiscobcos:v${version}@${digestOf(version)}`;
const observer = (server: string) => ({ server, role: "observer" });
const heavy = (server: string, weight: number) => ({ server, weight });

/** A production chain: in each of four zones, an agency with a sealer (`a0`) and an observer (`a1`). */
const valid = {
  tier: "production",
  accept: ["fisco-missing-fixes"],
  servers: serversOf(
    Object.fromEntries([..."abcd"].flatMap((zone) => [0, 1].map((nth) => [zone + nth, zone]))),
  ),
  images: { references: { "fisco-bcos-air": image("3.7.3") } },
  fisco: {
    version: "3.7.3",
    agencies: Object.fromEntries(
      [..."abcd"].map((zone) => [
        zone,
        { nodes: { [`${zone}0`]: `${zone}0`, [`${zone}1`]: observer(`${zone}1`) } },
      ]),
    ),
  },
};

/** Values by path. A key such as `a0` is the node of that name. */
type Changes = Readonly<Record<string, unknown>>;

function findingsOf(changes: Changes, severity: "error" | "warning") {
  const stack = structuredClone(valid);
  for (const [key, value] of Object.entries(changes)) {
    const keys = (/^[a-d]\d$/.test(key) ? `fisco.agencies.${key[0]}.nodes.${key}` : key).split(".");
    const last = keys.pop() ?? "";
    const parent = keys.reduce((at, one) => Object(at)[one], stack as object);
    if (value === undefined) Reflect.deleteProperty(parent, last);
    else Object.assign(parent, { [last]: value });
  }
  const { findings } = checkStack(loadStack(stack, { stack: "prod", directory: "/" }));
  return findings.filter((finding) => finding.severity === severity);
}

const noSealer = Object.fromEntries([..."abcd"].map((zone) => [`${zone}0`, observer(`${zone}0`)]));
const sevenSealers = { a1: "a1", b1: "b1", c1: "c1" };
const accepting = { "fisco.acceptNoFaultTolerance": true };
const release316 = { "fisco.version": "3.16.3", "images.references": { "fisco-bcos-air": image("3.16.3") } };
const release29 = { "fisco.version": "2.9.1", "images.references": { "fisco-bcos": image("2.9.1") } };

test("the unchanged stack has no finding", () => {
  expect([...findingsOf({}, "error"), ...findingsOf({}, "warning")]).toEqual([]);
});

/** The mistake, its changes, the rule, a part of its remedy, and further changes that each follow the remedy. */
test.each<[string, Changes, string, string, Changes[]]>([
  [
    "SM on 3.7",
    { "fisco.crypto": "sm" },
    "sm",
    'use version "3.17.1"',
    [{ "fisco.crypto": undefined }, release316],
  ],
  [
    "SM on 2.9",
    { ...release29, "fisco.crypto": "sm" },
    "sm",
    "remove the setting",
    [{ "fisco.crypto": undefined }],
  ],
  [
    "SM with partners",
    {
      ...release316,
      "fisco.crypto": "sm",
      "fisco.partners": { shop: { request: "shop.json", fingerprint: "0".repeat(64) } },
    },
    "sm",
    "list all agencies in one stack",
    [{ "fisco.partners": undefined }],
  ],
  ["too few sealers", { d0: observer("d0") }, "quorum", "configure 4 sealers", [{ d1: "d1" }, accepting]],
  [
    "no sealer",
    { ...noSealer, ...accepting },
    "quorum",
    "add nodes with the role sealer",
    [{ a2: "a0", a0: undefined }],
  ],
  ["no node", { "fisco.agencies": {} }, "quorum", "add nodes", [{ "fisco.agencies": valid.fisco.agencies }]],
  [
    "two sealers in a zone",
    { "servers.b0.zone": "a" },
    "zone-faults",
    "more zones",
    [{ "servers.b0.zone": "e" }],
  ],
  ["two sealers on a server", { b0: "a0" }, "server-faults", "more servers", [{ b0: "b1" }, accepting]],
  [
    "too much weight on a server",
    { a0: heavy("a0", 2) },
    "server-faults",
    "to a sum of 5 or more",
    [{ a0: "a0" }, { b0: heavy("b0", 2), c0: heavy("c0", 2) }, accepting],
  ],
  [
    "too much weight in a zone",
    { ...sevenSealers, a0: heavy("a0", 2) },
    "zone-faults",
    "to a sum of 7 or more",
    [{ b0: heavy("b0", 2), d0: heavy("d0", 2) }],
  ],
  [
    "too much weight on a server and so in its zone",
    { ...sevenSealers, a0: heavy("a0", 9) },
    "zone-faults",
    "lower the weight of a0, a1",
    [{ a0: "a0" }],
  ],
  [
    "an image of another version",
    { "fisco.version": "3.2.7" },
    "image-version",
    "use the matching image",
    [{ "images.references.fisco-bcos-air": image("3.2.7") }],
  ],
  [
    "a duplicate name",
    { "fisco.agencies.b.nodes.a1": observer("b1") },
    "node-twice",
    "rename",
    [{ a1: undefined, a2: observer("a1") }],
  ],
  [
    "a duplicate name on one server",
    { "fisco.agencies.b.nodes.a1": observer("a1") },
    "node-twice",
    "rename",
    [{ a1: undefined, a2: observer("a1") }],
  ],
  [
    "a duplicate port",
    { a0: { server: "a0", p2pPort: 30_300 }, a1: { ...observer("a0"), rpcPort: 30_300 } },
    "port-twice",
    "omit the setting",
    [{ a1: observer("a0") }],
  ],
  [
    "a number as an ID",
    { "fisco.groupId": 1 },
    "release-setting",
    "use e.g. group0",
    [{ "fisco.groupId": "group0" }],
  ],
  [
    "a console",
    { "fisco.console": { server: "a0", agency: "a" } },
    "release-setting",
    "remove it",
    [{ "fisco.console": undefined }],
  ],
  [
    "small log files",
    { "fisco.logs": { maxFileSize: "99MiB" } },
    "release-setting",
    "raise it",
    [{ "fisco.logs": { maxFileSize: "100MiB" } }],
  ],
  [
    "a channel port",
    { a0: { server: "a0", channelPort: 21_200 } },
    "release-setting",
    "rpcPort",
    [{ a0: { server: "a0", rpcPort: 21_200 } }],
  ],
  [
    "an observer's weight",
    { a1: { ...observer("a1"), weight: 9 } },
    "release-setting",
    "remove it",
    [{ a1: observer("a1") }],
  ],
  ["a weight in 2.9", { ...release29, a0: heavy("a0", 9) }, "release-setting", "remove it", [{ a0: "a0" }]],
  [
    "a name as an ID in 2.9",
    { ...release29, "fisco.chainId": "chain0" },
    "release-setting",
    "use e.g. 1",
    [{ "fisco.chainId": 1 }],
  ],
])("%s gives one error, and its remedy makes the stack valid", (_mistake, changes, rule, remedy, fixes) => {
  expect(findingsOf(changes, "error")).toMatchObject([
    { rule: `fisco-${rule}`, remedy: expect.stringContaining(remedy) },
  ]);
  for (const fix of fixes) expect(findingsOf({ ...changes, ...fix }, "error")).toEqual([]);
});

test.each<[string, Changes, string[]]>([
  ["an agency with one node", { a1: undefined }, ["fisco-agency-nodes"]],
  ["an agency whose other node is free", { a1: { server: "a1", role: "free" } }, ["fisco-agency-nodes"]],
  ["agencies without observers", sevenSealers, Array(3).fill("fisco-agency-observers")],
  ["an agency with half of the weight", { a2: "b0", b0: observer("b0") }, ["fisco-agency-weight"]],
  ["no permission control", { "fisco.genesis": { permissionControl: false } }, ["fisco-permission-control"]],
])("%s is a warning, except in the trial tier", (_what, changes, rules) => {
  expect(findingsOf(changes, "error")).toEqual([]);
  expect(findingsOf(changes, "warning").map(({ rule }) => rule)).toEqual(rules);
  expect(findingsOf({ ...changes, tier: "trial" }, "warning")).toEqual([]);
});

test.each([
  ["a1", "observor"],
  ["a0", "seeler"],
])("the misspelt role of %s, %s, is the only error", (node, role) => {
  const errors = findingsOf({ [node]: { server: node, role } }, "error");
  expect(errors.map(({ rule }) => rule)).toEqual(["not-allowed"]);
});
