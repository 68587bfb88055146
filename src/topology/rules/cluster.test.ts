import { expect, test } from "vitest";
import { checkedOnCluster } from "../kubernetes/testing.js";
import { bigServer } from "./testing/stack.js";

const org5 = "fabric.organizations.Org5";

test.each<[Record<string, unknown>, ...string[]]>([
  [{}],
  [{ "fabric.ordering.orderers": { a: "cluster", b: "cluster", c: "cluster" } }],
  [{ servers: { s1: bigServer("10.0.0.1") } }, "cluster servers-and-cluster"],
  [{ inventory: "hosts.yaml" }, "cluster servers-and-cluster"],
  [{ "images.registry": { server: "s1" } }, "images.registry servers-only"],
  [{ "cluster.disks": { peers: "1GiB" } }, "cluster.disks.peers disk-role"],
  [{ [`${org5}.domain`]: `${"x".repeat(42)}.com` }],
  [{ [`${org5}.domain`]: `${"x".repeat(43)}.com` }, `${org5}.peers.foo27 pod-name`],
  [{ [`${org5}.domain`]: `${"x".repeat(50)}.com` }, `${org5}.peers.foo27 pod-name`],
  [{ [`${org5}.peers.2nd`]: "cluster" }, `${org5}.peers.2nd pod-name`],
  [{ "fabric.ordering.orderers.bar-org5": "cluster" }, `${org5}.peers.bar pod-name`],
  [{ tier: "professional" }],
  [{ tier: "professional", [`${org5}.peers.third`]: "cluster" }, `${org5}.peers edition-limit`],
  [
    { tier: "professional", "fabric.ordering.orderers.fourth": "cluster" },
    "fabric.ordering.orderers edition-limit",
  ],
  [{ tier: "enterprise", "fabric.ordering.orderers.fourth": "cluster" }],
])("on a cluster, the change %j reports %s", (changes, ...expected) => {
  expect(checkedOnCluster(changes).findings.map(({ path, rule }) => `${path} ${rule}`)).toEqual(expected);
});

test.each<[string, unknown, string?]>([
  ["cluster.context", undefined],
  ["cluster.namespace", "n".repeat(64)],
  ["cluster.namespace", "Ledger"],
  ["cluster.user", 0],
  ["cluster.nodes.pool", "x y"],
  ["cluster.outside", { type: "NodePort" }, ".host"],
  ["cluster.outside", { type: "NodePort", host: "a..b" }, ".host"],
  ["cluster.outside", { type: "Ingress" }, ".type"],
  [
    "cluster.outside",
    { type: "LoadBalancer", annotations: { "pulumi.com/skipAwait": "true" } },
    '.annotations["pulumi.com/skipAwait"]',
  ],
])("setting %s to %j produces one finding at that path", (...[path, value, below = ""]) => {
  expect(checkedOnCluster({ [path]: value }).findings.map((finding) => finding.path)).toEqual([path + below]);
});
