import { expect, test } from "vitest";
import { facts, link, spec } from "../../../test/support/actions/preflight.js";
import { checkClaims } from "./check-claims.js";
import { checkEngineSettings } from "./check-engine-settings.js";
import { uncheckedRows } from "./run.js";

const own = { id: "c1", name: "prod-kafka1", state: "running", stack: "prod", network: "3f9a" };

test.each([
  { behaviour: { request: "Error: No such image: x", forwarding: "1" }, first: "pass", later: "pass" },
  { behaviour: { security: "[name=seccomp,profile=default name=userns]" }, first: "fail", later: "warn" },
  {
    behaviour: { request: "authorization denied", "plain-request": "No such image" },
    first: "fail",
    later: "warn",
  },
  {
    behaviour: { request: "authorization denied", "plain-request": "authorization denied" },
    first: "warn",
    later: "warn",
  },
  { behaviour: { firewall: "off", forwarding: "0" }, first: "fail", later: "warn" },
  { behaviour: { forwarding: "0" }, first: "warn", later: "warn" },
  { behaviour: { "memory-limit": "false" }, first: "warn", later: "warn" },
])("$behaviour gives one row: $first, and $later once the stack runs", ({ behaviour, first, later }) => {
  const verdicts = (containers: (typeof own)[]) =>
    checkEngineSettings(spec, { ...facts, behaviour, containers }).map(({ verdict }) => verdict);
  expect([verdicts([]), verdicts([own])]).toEqual([[first], [later]]);
});

test("a CPU limit needs a kernel that can enforce it", () => {
  const observed = { ...facts, behaviour: { "cpu-limit": "false" } };
  const specs = [spec, { ...spec, limitsCpus: true as const }];
  expect(specs.map((one) => checkEngineSettings(one, observed)[0]?.verdict)).toEqual(["pass", "fail"]);
});

test.each(["docker-proxy", "dockerd"])("a published port that %s holds is the container's", (process) => {
  const at = { address: "10.0.1.21", port: 9092 };
  const observed = {
    ...facts,
    containers: [own],
    listeners: [{ ...at, process }],
    published: [{ ...at, container: "c1" }],
  };
  expect(checkClaims(spec, observed).filter(({ check }) => check === "port")).toMatchObject([
    { verdict: "pass" },
  ]);
});

test.each([
  { engineState: "none", dockerApi: "refused", unchecked: ["engine settings", "image"] },
  {
    engineState: "stopped",
    dockerApi: "refused",
    unchecked: ["engine settings", "image", "container", "volume"],
  },
  { engineState: "running", dockerApi: "denied", unchecked: ["image"] },
  { engineState: "running", dockerApi: undefined, unchecked: [] },
] as const)(
  "with the engine $engineState and its API $dockerApi, $unchecked are not checked",
  ({ engineState, dockerApi, unchecked }) => {
    const { running = "", ...rest } = facts;
    const observed = { ...rest, engineState, ...(engineState === "running" && { running }) };
    const rows = uncheckedRows({ ...spec, pulls: ["a/b:1"] }, observed, {
      ...link,
      ...(dockerApi && { dockerApi }),
    });
    expect(rows.map(({ check }) => check)).toEqual(unchecked);
  },
);
