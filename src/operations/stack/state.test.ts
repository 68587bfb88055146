import { expect, test } from "vitest";
import { componentType } from "../../state/component.js";
import { forgetServer, withNewKeys } from "../../state/edits.js";
import { limitedTo } from "../../state/export.js";
import type { StateResource } from "../../state/resources.js";
import { networkOf, statusIn } from "../../state/status.js";

/* The state of a user's program, whose resources have the same types as the network's, and similar names. */

const resource =
  (parent: string) =>
  (type: string, name: string, rest: Partial<StateResource> = {}): StateResource => ({
    urn: `urn:pulumi:prod::platform::${parent}${type}::${name}`,
    type,
    ...rest,
  });
const theirs = resource("");
const ours = resource(`${componentType}$`);
const server = ours("consortium:server:Server", "s1");
const others = [
  theirs("random:index/randomId:RandomId", "network-id", { outputs: { hex: "theirs" } }),
  theirs("tls:index/privateKey:PrivateKey", "orderer0.example.com-proxy-key", { protect: true }),
  theirs("docker:index/container:Container", "grafana"),
];
const resources = [
  ...others,
  theirs(componentType, "chain"),
  ours("random:index/randomId:RandomId", "fabric-id", { outputs: { hex: "ours" } }),
  server,
  theirs("command:local:Command", "load-initial-data", { dependencies: [server.urn] }),
];
const state = { deployment: { resources } };

test("the program's resources are not mistaken for the network's ID or workloads", () => {
  expect([networkOf(state), [...statusIn(state).workloads.keys()]]).toEqual(["ours", []]);
});

test("replace does not taint the program's keys", () => {
  expect(withNewKeys(state, "orderer0.example.com")).toEqual(state);
});

test("forget keeps the program's commands in the state, so that they do not run again", () => {
  const { removed, state: after } = forgetServer(state, "s1");
  expect(removed).toMatchObject([{ urn: server.urn }]);
  expect(after.deployment?.resources).toHaveLength(resources.length - 1);
  expect(after.deployment?.resources?.at(-1)?.dependencies).toEqual([]);
});

test("updates are limited to the component if the state has one", () => {
  expect([state, { deployment: { resources: others } }].map((one) => limitedTo(one, {}))).toEqual([
    { component: true },
    {},
  ]);
});
