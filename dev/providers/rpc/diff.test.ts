import { describe, expect, test } from "vitest";
import { containerFields } from "../docker/container-fields.js";
import { type Change, diffInputs } from "./diff.js";
import { type Props, secret, unknown } from "./values.js";

const never = { replaces: () => false };

describe("input diff", () => {
  test.each<{ rule: string; olds: Props; news: Props; changes: Pick<Change, "path" | "kind">[] }>([
    {
      rule: "equal inputs cause no diff",
      olds: { a: 1, b: { c: [1] } },
      news: { a: 1, b: { c: [1] } },
      changes: [],
    },
    {
      rule: "a changed value is an update",
      olds: { a: 1 },
      news: { a: 2 },
      changes: [{ path: "a", kind: "update" }],
    },
    { rule: "a new key is an addition", olds: {}, news: { a: 1 }, changes: [{ path: "a", kind: "add" }] },
    {
      rule: "a removed key is a deletion",
      olds: { a: 1 },
      news: {},
      changes: [{ path: "a", kind: "delete" }],
    },
    { rule: "null and unset are the same", olds: { a: null }, news: {}, changes: [] },
    {
      rule: "a nested update reports its full path",
      olds: { a: { b: [1, 2] } },
      news: { a: { b: [1, 3] } },
      changes: [{ path: "a.b[1]", kind: "update" }],
    },
    {
      rule: "a key with a dot is quoted in the path",
      olds: { a: { "x.y": 1 } },
      news: { a: { "x.y": 2 } },
      changes: [{ path: 'a["x.y"]', kind: "update" }],
    },
    {
      rule: "a new list item is an addition",
      olds: { a: [1] },
      news: { a: [1, 2] },
      changes: [{ path: "a[1]", kind: "add" }],
    },
    { rule: "a secret equals its value", olds: { a: secret("x") }, news: { a: "x" }, changes: [] },
    {
      rule: "a changed secret is an update",
      olds: { a: secret("x") },
      news: { a: secret("y") },
      changes: [{ path: "a", kind: "update" }],
    },
    {
      rule: "an unknown value always differs",
      olds: { a: "x" },
      news: { a: unknown },
      changes: [{ path: "a", kind: "update" }],
    },
    {
      rule: "a changed type is an update",
      olds: { a: "1" },
      news: { a: 1 },
      changes: [{ path: "a", kind: "update" }],
    },
    {
      rule: "Pulumi's internal keys are ignored",
      olds: { __defaults: [] },
      news: { __defaults: ["name"] },
      changes: [],
    },
  ])("$rule", ({ olds, news, changes }) => {
    expect(diffInputs(olds, news, never)).toEqual(changes.map((change) => ({ ...change, replace: false })));
  });

  test("a nested set ignores order", () => {
    const rules = { ...never, sets: ["nets.aliases"] };
    const nets = (...aliases: string[]) => ({ nets: [{ aliases }] });
    expect(diffInputs(nets("a", "b"), nets("b", "a"), rules)).toEqual([]);
    expect(diffInputs(nets("a", "b"), nets("b", "c"), rules)).not.toEqual([]);
  });

  // The official provider compares with values read back from Docker, but this provider stores the original inputs.
  test.each([
    { recorded: { cpus: "1" }, desired: { cpus: "1.0" }, replaced: false },
    { recorded: { cpus: "1.0" }, desired: { cpus: "1.0" }, replaced: false },
    { recorded: { cpus: "1.0" }, desired: { cpus: "1" }, replaced: true },
    { recorded: { cpus: "10" }, desired: { cpus: "10." }, replaced: false },
    { recorded: { cpus: "0.25" }, desired: { cpus: "0.25" }, replaced: false },
    { recorded: { cpus: "0.05" }, desired: { cpus: "0.051" }, replaced: true },
    { recorded: { cpus: "0.051" }, desired: { cpus: "0.051" }, replaced: false },
    {
      recorded: { capabilities: { adds: ["SYS_NICE"], drops: ["ALL"] } },
      desired: { capabilities: { adds: ["CAP_SYS_NICE"], drops: ["ALL"] } },
      replaced: false,
    },
    {
      recorded: { capabilities: { adds: ["CAP_SYS_NICE"] } },
      desired: { capabilities: { adds: ["SYS_NICE"] } },
      replaced: true,
    },
  ])(
    "changing a container from $recorded to $desired gives replace=$replaced",
    ({ recorded, desired, replaced }) => {
      expect(diffInputs(recorded, desired, containerFields).some(({ replace }) => replace)).toBe(replaced);
    },
  );

  test("a set is compared by its members, not their order", () => {
    const rules = { ...never, sets: ["envs"] };
    expect(diffInputs({ envs: ["A=1", "B=2"] }, { envs: ["B=2", "A=1"] }, rules)).toEqual([]);
    expect(diffInputs({ envs: ["A=1", "B=2"] }, { envs: ["B=2", "A=3"] }, rules)).not.toEqual([]);
    expect(diffInputs({ envs: ["A=1"] }, { envs: ["A=1", "A=1"] }, rules)).not.toEqual([]);
  });

  test("an ignored property causes no diff", () => {
    expect(diffInputs({ a: 1 }, { a: 2 }, { ...never, ignored: ["a"] })).toEqual([]);
  });

  test("an explicit default causes no diff", () => {
    expect(diffInputs({}, { lower: true }, { ...never, defaults: { lower: true } })).toEqual([]);
    expect(diffInputs({}, { lower: false }, { ...never, defaults: { lower: true } })).toHaveLength(1);
  });
});

describe("docker.Container update and replace rules", () => {
  const value = (key: string): [Props[string], Props[string]] =>
    key === "labels" ? [[{ label: "a", value: "1" }], [{ label: "a", value: "2" }]] : ["1", "2"];
  test.each([
    ...[
      "restart",
      "maxRetryCount",
      "cpuShares",
      "memory",
      "memoryReservation",
      "memorySwap",
      "cpuSet",
      "deviceReadBps",
    ].map((key) => ({ key, does: "update" })),
    ...[
      "healthcheck",
      "tmpfs",
      "init",
      "cpuPeriod",
      "cpuQuota",
      "wait",
      "waitTimeout",
      "destroyGraceSeconds",
    ].map((key) => ({
      key,
      does: "update",
    })),
    ...[
      "image",
      "name",
      "command",
      "entrypoints",
      "envs",
      "labels",
      "ports",
      "volumes",
      "mounts",
      "networksAdvanced",
    ].map((key) => ({ key, does: "replace" })),
    ...[
      "networkMode",
      "uploads",
      "user",
      "cpus",
      "ulimits",
      "capabilities",
      "logDriver",
      "hosts",
      "stopTimeout",
    ].map((key) => ({
      key,
      does: "replace",
    })),
  ])("a change to $key is planned as the operation $does", ({ key, does }) => {
    const [before, after] = value(key);
    // Without an explicit swap limit, Docker derives one from the memory limit, which would be a second change.
    const swap = key === "memorySwap" ? {} : { memorySwap: 64 };
    const olds = { ...swap, [key]: before ?? null };
    const changes = diffInputs(olds, { ...swap, [key]: after ?? null }, containerFields);
    expect(changes).toHaveLength(1);
    expect(changes[0]?.replace).toBe(does === "replace");
  });

  test("a change inside the capabilities object forces a replacement", () => {
    expect(
      diffInputs({ capabilities: { adds: ["A"] } }, { capabilities: { adds: ["B"] } }, containerFields),
    ).toEqual([{ path: "capabilities.adds[0]", kind: "update", replace: true }]);
  });

  test("a stopped container with mustRun is updated in place", () => {
    expect(diffInputs({ mustRun: false }, {}, containerFields)).toEqual([
      { path: "mustRun", kind: "update", replace: false },
    ]);
  });
});
