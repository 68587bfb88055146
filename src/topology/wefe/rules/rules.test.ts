import { describe, expect, test } from "vitest";
import { serversOf } from "../../../../test/support/topology/fisco/chain.js";
import { settingsOf, type WefeInput, wefeStack } from "../../../../test/support/topology/wefe/stack.js";
import type { StackInput } from "../../../config/schema.js";
import { type Rule, repeated, runRules } from "../../rules/rule.js";
import { wefePlanRules } from "../plan/findings.js";
import {
  armLevel,
  chainMissing,
  consoleMissing,
  existingAddress,
  hardware,
  noLoopback,
  partArchitecture,
  wefeStackRules,
} from "./index.js";
import { defaultLogins } from "./passwords.js";
import {
  memberName,
  memberServer,
  nothingDeployed,
  sharedServer,
  unionLocation,
  unknownServer,
} from "./placement.js";
import type { WefeStack } from "./subject.js";

/** Returns the trial federation, with overrides of the WeFe settings or of other stack settings. */
function stackWith(wefe: Partial<WefeInput> = {}, more: Partial<StackInput> = {}): WefeStack {
  const { wefe: own, ...settings } = settingsOf(wefeStack(wefe, more));
  if (!own) throw new Error("no federation");
  return { ...settings, wefe: own };
}

const pathsOf = (rule: Rule<WefeStack>, stack: WefeStack) => runRules([rule], stack).map(({ path }) => path);

const url = "http://10.0.0.9:8086/union-service/";

test("a valid federation has only the default credentials warning", () => {
  expect(
    runRules(wefeStackRules, stackWith()).map(({ rule, path, severity }) => [rule, path, severity]),
  ).toEqual([
    ["wefe-default-credentials", "wefe.union", "warning"],
    ["wefe-default-credentials", "wefe.members.alpha", "warning"],
  ]);
});

test("every rule has a unique ID, a description and a source", () => {
  const all = [...wefeStackRules, ...wefePlanRules];
  expect(repeated(all, ({ id }) => id)).toEqual([]);
  for (const { id, holds, source } of all) {
    expect(id).toMatch(/^wefe-[a-z-]+[a-z]$/);
    expect(holds, id).toMatch(/^.{10,}[^.]$/);
    expect(source, id).not.toBe("");
  }
});

test.each<{ union: WefeInput["union"]; place: string[]; nothing: string[] }>([
  { union: { server: "u1" }, place: [], nothing: [] },
  { union: { url }, place: [], nothing: ["wefe.members"] },
  { union: { server: "u1", url }, place: ["wefe.union"], nothing: [] },
  { union: {}, place: ["wefe.union"], nothing: ["wefe.members"] },
])("the location rule reports $place for union $union", ({ union, place, nothing }) => {
  expect(pathsOf(unionLocation, stackWith({ union }))).toEqual(place);
  expect(pathsOf(nothingDeployed, stackWith({ union, members: {} }))).toEqual(nothing);
});

test.each<{ members: WefeInput["members"]; union?: string; paths: string[] }>([
  { members: { alpha: { server: "m1" }, beta: { server: "m2" } }, paths: [] },
  { members: { alpha: { server: "m1" }, beta: { server: "m1" } }, paths: ["wefe.members.beta.server"] },
  { members: { alpha: { server: "u1" } }, paths: [] },
])("the member server rule reports $paths for members $members", ({ members = {}, paths }) => {
  expect(pathsOf(memberServer, stackWith({ members }))).toEqual(paths);
});

test.each([
  { name: "alpha", paths: [] },
  { name: "union", paths: ["wefe.members.union"] },
  { name: "Union", paths: ["wefe.members.Union"] },
])("the member name rule reports $paths for a member named $name", ({ name, paths }) => {
  expect(pathsOf(memberName, stackWith({ members: { [name]: { server: "m1" } } }))).toEqual(paths);
});

test("unknown servers are reported", () => {
  expect(
    pathsOf(unknownServer, stackWith({ union: { server: "u9" }, members: { alpha: { server: "m9" } } })),
  ).toEqual(["wefe.union.server", "wefe.members.alpha.server"]);
});

test.each([
  { tier: "trial" as const, paths: ["wefe.members.alpha.server"] },
  { tier: "economy" as const, paths: ["wefe.members.alpha.server"] },
])("a union and a member that share a server in tier $tier produce findings at $paths", ({ tier, paths }) => {
  expect(pathsOf(sharedServer, stackWith({ members: { alpha: { server: "u1", tier } } }))).toEqual(paths);
});

describe("addresses", () => {
  test.each([
    { address: "127.0.0.1", loopback: true, name: false },
    { address: "127.0.1.1", loopback: true, name: false },
    { address: "0.0.0.0", loopback: true, name: false },
    { address: "localhost", loopback: true, name: false },
    { address: "10.0.0.9", loopback: false, name: false },
    { address: "mysql.example.com", loopback: false, name: true },
  ])("$address is classified as loopback=$loopback, host name=$name", ({ address, loopback, name }) => {
    const stack = stackWith({
      union: { server: "u1", existing: { fisco: address } },
      members: { alpha: { server: "m1", existing: { mysql: address } } },
    });
    const places = ["wefe.union.existing.fisco", "wefe.members.alpha.existing.mysql"];
    expect(pathsOf(noLoopback, stack)).toEqual(loopback ? places : []);
    expect(pathsOf(existingAddress, stack)).toEqual(name ? places : []);
  });

  test.each([
    { host: "127.0.0.1", paths: ["wefe.union.url"] },
    { host: "localhost", paths: ["wefe.union.url"] },
    { host: "union.example.com", paths: [] },
  ])("a union URL with host $host produces findings at $paths", ({ host, paths }) => {
    const stack = stackWith({ union: { url: `http://${host}:8086/union-service/` } });
    expect(pathsOf(noLoopback, stack)).toEqual(paths);
  });
});

describe("WeFe's hardware requirements", () => {
  const servers = (cpus: number, memory: string, disk: string) =>
    Object.fromEntries(
      Object.entries(serversOf({ u1: undefined, m1: undefined }) ?? {}).map(([name, server]) => [
        name,
        name === "u1" ? { ...server, cpus, memory, disk } : server,
      ]),
    ) as StackInput["servers"];

  test.each([
    { tier: "trial" as const, cpus: 4, memory: "16GiB", disk: "300GiB", short: [] },
    { tier: "trial" as const, cpus: 3, memory: "15GiB", disk: "299GiB", short: ["cpus", "memory", "disk"] },
    { tier: "economy" as const, cpus: 8, memory: "16GiB", disk: "500GiB", short: [] },
    { tier: "economy" as const, cpus: 4, memory: "16GiB", disk: "300GiB", short: ["cpus", "disk"] },
    { tier: "production" as const, cpus: 16, memory: "32GiB", disk: "500GiB", short: [] },
    { tier: "production" as const, cpus: 8, memory: "16GiB", disk: "500GiB", short: ["cpus", "memory"] },
  ])(
    "in tier $tier, a union server with $cpus CPUs, $memory of memory and $disk of disk is short of $short",
    (row) => {
      const stack = stackWith(
        { union: { server: "u1", tier: row.tier } },
        { servers: servers(row.cpus, row.memory, row.disk) },
      );
      expect(pathsOf(hardware, stack)).toEqual(row.short.map((key) => `servers.u1.${key}`));
    },
  );

  test("a union and a member on one server need 32 GiB, and the finding names both", () => {
    const of = (memory: string) =>
      runRules(
        [hardware],
        stackWith({ members: { alpha: { server: "u1" } } }, { servers: servers(8, memory, "300GiB") }),
      ).map(({ allowed }) => allowed);
    expect(of("32GiB")).toEqual([]);
    expect(of("16GiB")).toEqual(["32GiB or more: trial/wefe union + trial/wefe member"]);
  });
});

describe("the chain", () => {
  test.each<{ union: WefeInput["union"]; fisco: boolean; paths: string[] }>([
    { union: { server: "u1" }, fisco: true, paths: [] },
    { union: { server: "u1" }, fisco: false, paths: ["wefe.union"] },
    { union: { server: "u1", existing: { fisco: "10.0.0.9" } }, fisco: false, paths: [] },
    { union: { url }, fisco: false, paths: [] },
  ])("union $union with consortium:fisco=$fisco produces findings at $paths", ({ union, fisco, paths }) => {
    expect(pathsOf(chainMissing, stackWith({ union }, fisco ? {} : { fisco: undefined }))).toEqual(paths);
  });

  test.each<{ union: WefeInput["union"]; paths: string[] }>([
    { union: { server: "u1" }, paths: ["fisco.console"] },
    { union: { server: "u1", existing: { fisco: "10.0.0.9" } }, paths: [] },
    { union: { url }, paths: [] },
  ])("if the chain has no console, union $union produces findings at $paths", ({ union, paths }) => {
    const fisco = {
      version: "2.9.1",
      agencies: { union: { nodes: { node0: "u1" } } },
      acceptNoFaultTolerance: true,
    };
    expect(pathsOf(consoleMissing, stackWith({ union }, { fisco }))).toEqual(paths);
  });
});

describe("CPU architecture", () => {
  const onArch = (arch: "amd64" | "arm64" | "arm64-v8.0" | "arm64-v8.2") =>
    stackWith(
      { members: { alpha: { server: "m1", optional: ["serving", "flsql", "visualfl"] } } },
      {
        servers: Object.fromEntries(
          Object.entries(serversOf({ u1: undefined, m1: undefined }) ?? {}).map(([name, server]) => [
            name,
            { ...server, arch },
          ]),
        ),
      },
    );

  test.each([
    { arch: "amd64" as const, level: [], parts: 0 },
    { arch: "arm64" as const, level: ["servers.u1.arch", "servers.m1.arch"], parts: 2 },
    { arch: "arm64-v8.0" as const, level: [], parts: 2 },
    { arch: "arm64-v8.2" as const, level: [], parts: 2 },
  ])(
    "on $arch, a missing Arm version is reported at $level and $parts optional parts are rejected",
    ({ arch, level, parts }) => {
      expect(pathsOf(armLevel, onArch(arch))).toEqual(level);
      expect(runRules([partArchitecture], onArch(arch)).map(({ message }) => message)).toEqual(
        ["flsql supports only x86_64", "visualfl supports only x86_64"].slice(0, parts),
      );
    },
  );
});

test("a side that has changed its passwords gets no warning", () => {
  const members = { alpha: { server: "m1", defaultPasswords: "changed" } } as const;
  expect(pathsOf(defaultLogins, stackWith({ members }))).toEqual(["wefe.union"]);
});
