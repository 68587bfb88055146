import { expect, test } from "vitest";
import { componentType } from "./component.js";
import { withinProgram } from "./edits.js";
import type { StateResource } from "./resources.js";

const resource = (path: string, name: string, more: Partial<StateResource> = {}): StateResource => ({
  urn: `urn:pulumi:prod::ledger::${path}::${name}`,
  type: path.split("$").at(-1) ?? "",
  ...more,
});
const stateOf = (...resources: StateResource[]) => ({ deployment: { resources } });

const component = resource(componentType, "ledger");
const provider = (id: string) => resource("pulumi:providers:consortium", "default", { id });
const tls = resource("pulumi:providers:tls", "default", { id: "t" });
const vm = (name: string, id: string) => resource("cloud:index:Vm", name, { id });
const action = (name: string, id: string) => resource("consortium:server:Machine", `${name}-machine`, { id });
const key = resource(`${componentType}$tls:index:PrivateKey`, "ca", { provider: `${tls.urn}::t` });
const gate = (providerId: string, dependencies: string[]) =>
  resource(`${componentType}$consortium:gate:Ready`, "ready", {
    provider: `${provider("").urn}::${providerId}`,
    dependencies,
  });

const saved = stateOf(
  provider("old"),
  tls,
  vm("s1", "old"),
  vm("s2", "old"),
  action("s1", "old"),
  component,
  key,
  gate("old", [key.urn, vm("s2", "").urn]),
);

test("a restore keeps the program's current machines, and takes only the network from the backup", () => {
  const record = resource("cloud:index:Dns", "name", { dependencies: [vm("s1", "").urn, component.urn] });
  const current = stateOf(provider("new"), vm("s1", "new"), action("s1", "new"), component, record);
  expect(withinProgram(current, saved)).toEqual(
    stateOf(
      provider("new"),
      vm("s1", "new"),
      action("s1", "new"),
      { ...record, dependencies: [vm("s1", "").urn] },
      tls,
      component,
      key,
      gate("new", [key.urn]),
    ),
  );
});

test("without a program of the user's, a restore takes the whole state from the backup", () => {
  expect(withinProgram(stateOf(), saved)).toBe(saved);
});
