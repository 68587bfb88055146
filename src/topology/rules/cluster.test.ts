import { expect, test } from "vitest";
import { parse } from "yaml";
import { checkedOnCluster } from "../../../test/support/topology/cluster.js";
import { bigServer } from "../../../test/support/topology/rules/stack.js";
import { emptyStatus } from "../../state/status.js";
import { updateRefusals } from "./updates.js";

const org5 = "fabric.organizations.Org5";
const routed = (more: object) => ({
  "cluster.outside": { type: "TLSRoute", host: "a.example", gateway: { name: "a", namespace: "b" }, ...more },
});

test.each<[Record<string, unknown>, ...string[]]>([
  [{}],
  [{ "fabric.ordering.orderers": { a: "cluster", b: "cluster", c: "cluster" } }],
  [{ servers: { s1: bigServer("10.0.0.1") } }, "cluster servers-and-cluster"],
  [{ inventory: "hosts.yaml" }, "cluster servers-and-cluster"],
  [{ "images.registry": { server: "s1" } }, "images.registry servers-only"],
  [{ "cluster.disks": { peers: "1GiB" } }, "cluster.disks.peers disk-role"],
  [{ [`${org5}.domain`]: `${"x".repeat(50)}.com` }],
  [{ [`${org5}.peers.2nd`]: "cluster" }],
  [{ "cluster.roles.peers": {} }, "cluster.roles.peers cluster-role"],
  [{ "cluster.outside": { type: "LoadBalancer" } }],
  [routed({ roles: ["kafka"] }), "cluster.outside.roles[0] cluster-role"],
  [routed({ services: { "orderer0.example.com": {} } })],
  [
    routed({ roles: ["peer"], services: { "orderer0.example.com": {} } }),
    'cluster.outside.services["orderer0.example.com"] exposed-service',
  ],
  [
    routed({ services: { "bar.org5.example.com": { port: 8051 } } }),
    'cluster.outside.services["bar.org5.example.com"].port exposed-service',
  ],
  [routed({ services: { bar: {} } }), "cluster.outside.services.bar exposed-service"],
  [
    routed({
      services: {
        "bar.org5.example.com": { host: "b.example" },
        "foo27.org5.example.com": { host: "b.example" },
      },
    }),
    'cluster.outside.services["foo27.org5.example.com"].host exposed-service',
  ],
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

/** Returns the refusals of an update that concern these load balancers. */
function balancerRefusals(outside: object, tier = "production") {
  const { valid } = checkedOnCluster({ tier, "cluster.outside": { type: "LoadBalancer", ...outside } });
  if (!valid) throw new Error("the other commands would be refused too");
  return updateRefusals({ ...valid, written: {}, status: emptyStatus }).filter(({ path }) =>
    path.startsWith("cluster"),
  );
}

test.each<[object, string]>([
  [{}, "production"],
  [{}, "trial"],
  [{ class: "service.k8s.aws/nlb" }, "production"],
  [{ annotations: { "example.com/owner": "ledger" } }, "production"],
  [{ annotations: { "service.beta.kubernetes.io/azure-load-balancer-internal": "true" } }, "production"],
  [{ services: { "bar.org5.example.com": { annotations: { a: "b" } } } }, "economy"],
])(
  "load balancers with %j are refused in the tier %s, and each line of the remedy is accepted",
  (outside, tier) => {
    const refusals = balancerRefusals(outside, tier);
    expect(refusals).toMatchObject([{ path: "cluster.outside.sourceRanges", rule: "load-balancer-ranges" }]);
    const lines = refusals[0]?.remedy?.match(/sourceRanges: \[.*?\]/g) ?? [];
    expect(lines.map((line) => balancerRefusals({ ...outside, ...parse(line) }, tier))).toEqual([[], []]);
  },
);

test.each<[string, unknown, string?]>([
  ["cluster.context", undefined],
  ["cluster.namespace", "n".repeat(64)],
  ["cluster.namespace", "Ledger"],
  ["cluster.user", 0],
  ["cluster.labels", { "consortium.pod": "x" }, '["consortium.pod"]'],
  ["cluster.tolerations", [{ key: "a", effect: "Never" }], "[0].effect"],
  ["cluster.egress", [{ to: "10.0.0.1" }], "[0].to"],
  ["cluster.nodes.pool", "x y"],
  ["cluster.outside", { type: "NodePort" }, ".host"],
  ["cluster.outside", { type: "NodePort", host: "a..b" }, ".host"],
  ["cluster.outside", { type: "Ingress" }, ".type"],
  [
    "cluster.outside",
    { type: "LoadBalancer", class: "a", annotations: { "pulumi.com/skipAwait": "true" } },
    '.annotations["pulumi.com/skipAwait"]',
  ],
])("setting %s to %j produces one finding at that path", (...[path, value, below = ""]) => {
  expect(checkedOnCluster({ [path]: value }).findings.map((finding) => finding.path)).toEqual([path + below]);
});
