import { expect, test } from "vitest";
import { referenceStack, settingsOf } from "../../../../test/support/topology/stack.js";
import type { StackInput } from "../../../config/schema.js";
import { plannedIdentities } from "../../changes/deployed.js";
import { identityChanges } from "../../changes/identities.js";
import { backupStages, isOutage } from "../../plan/backup.js";
import { podOf } from "../../plan/kubernetes/pods.js";
import { policySpec } from "../../plan/kubernetes/traffic.js";
import type { ClusterPlan } from "../../plan/model/plan.js";
import { planNetwork } from "../../plan/plan.js";
import { connectionProfile, withCaByName, withExternalEndpoints } from "./profile.js";
import { connectionFiles } from "./sdk-bundle.js";
import type { PlanWithFabric } from "./types.js";

const name = "fabric-ca.org1.example.com";

function planned(fabricCa: unknown, more: Partial<StackInput> = {}) {
  const input = { ...referenceStack(), ...more };
  Object.assign(input.fabric?.organizations?.Org1 ?? {}, { fabricCa });
  const settings = settingsOf(JSON.parse(JSON.stringify(input)));
  return { settings, plan: planNetwork(settings, { stack: "test" }) as PlanWithFabric };
}

test("adding the CA changes no other service, and opens one port to clients", () => {
  const { plan } = planned("p1");
  expect(plan.services.filter((one) => one.name !== name)).toEqual(planned(undefined).plan.services);
  expect(plan.flows.filter(({ service }) => service.startsWith(name))).toEqual([
    { to: "p1", from: [], clients: true, port: 7054, service: `${name} api` },
  ]);
});

test("a backup saves it alone, which is no outage", () => {
  const stages = backupStages(planned("p1").plan).filter(({ services }) =>
    services.some((one) => one.name === name),
  );
  expect(stages.map((stage) => [stage.services.length, isOutage(stage)])).toEqual([[1, false]]);
});

test("it cannot move to another server, which would start it without its database", () => {
  const identitiesOn = (server: string) => {
    const { settings, plan } = planned(server);
    return plannedIdentities(settings as never, plan);
  };
  expect(identityChanges(identitiesOn("p1"), identitiesOn("p2"))).toMatchObject([
    { path: "fabric.organizations.Org1.fabricCa.server", allowed: "p1" },
  ]);
});

test("the profiles name it, at its external and at its internal address", () => {
  const { plan } = planned({ server: "p1", externalEndpoint: "ca.bank.example:443" });
  const { organizations, external, sans } = plan.networks.fabric;
  expect([external?.[name], sans?.[name]]).toEqual([
    { host: "ca.bank.example", port: 443 },
    ["ca.bank.example"],
  ]);
  const profile = connectionProfile(plan, organizations[0], { peers: { Org1: "TLS CA" }, orderers: "" });
  const files = connectionFiles(withExternalEndpoints(profile, { [name]: "ca.bank.example:443" }));
  const common = { caName: name, tlsCACerts: { pem: ["TLS CA"] }, httpOptions: { verify: true } };
  expect(
    ["connection.json", "connection-inside.json"].map(
      (file) => JSON.parse(files[file]).certificateAuthorities,
    ),
  ).toEqual([
    { [name]: { ...common, url: "https://ca.bank.example:443", insideUrl: "https://10.0.0.21:7054" } },
    { [name]: { ...common, url: "https://10.0.0.21:7054" } },
  ]);
  expect(profile.organizations.Org1?.certificateAuthorities).toEqual([name]);
});

test("behind a load balancer, clients call it by the name in its certificate", () => {
  const { plan } = planned("p1");
  const [organization] = plan.networks.fabric.organizations;
  const profile = connectionProfile(plan, organization, { peers: { Org1: "TLS CA" }, orderers: "" });
  const exposed = withExternalEndpoints(profile, { [name]: "192.0.2.7:7054" });
  expect(withCaByName(exposed, plan, organization)).toEqual(exposed);
  const named = withCaByName(
    exposed,
    { ...plan, cluster: { outside: { type: "LoadBalancer" } } },
    organization,
  );
  expect(named.certificateAuthorities?.[name]?.url).toBe(`https://${name}:7054`);
  expect(connectionFiles(named).hosts).toContain(`192.0.2.7 ${name}\n`);
});

test.each([
  { target: "servers", more: { monitoring: { server: "p3" } } },
  {
    target: "a cluster",
    more: { monitoring: {}, servers: undefined, cluster: { context: "bank", namespace: "ledger" } },
  },
])("on $target, monitoring scrapes it", ({ more }) => {
  expect(planned("p1", more).plan.monitoring?.targets.map(({ path }) => path)).toContain(`/metrics/${name}`);
});

test("on a cluster, only the exporter reaches its operations port", () => {
  const plan = planned("p1", { servers: undefined, cluster: { context: "bank", namespace: "ledger" } })
    .plan as ClusterPlan;
  expect(policySpec(plan.cluster, podOf(plan, "fabric-ca-org1-example-com")).ingress).toEqual([
    { ports: [{ port: 7054, protocol: "TCP" }] },
    {
      ports: [{ port: 9444, protocol: "TCP" }],
      from: [{ podSelector: { matchLabels: { "consortium.role": "exporter" } } }],
    },
  ]);
});
