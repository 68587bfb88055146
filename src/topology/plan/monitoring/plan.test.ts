import { expect, test } from "vitest";
import { fabricPlanOf, referenceStack } from "../../../../test/support/topology/stack.js";
import type { StackInput } from "../../../config/schema.js";
import { podsOf } from "../kubernetes/pods.js";
import { policySpec } from "../kubernetes/traffic.js";
import { podSpec } from "../kubernetes/workloads.js";
import type { ClusterPlan, Plan } from "../model/plan.js";
import type { ExporterConfig } from "./types.js";

const alertmanagerConfig = "route: {receiver: a}\nreceivers: [{name: a}]";

function planOf(settings: Partial<StackInput>) {
  const stack = referenceStack();
  const ordering = { ...stack.fabric.ordering, tls: true };
  return fabricPlanOf(
    { ...stack, fabric: { ...stack.fabric, ordering }, ...settings } as typeof stack,
    "dev",
  );
}

const monitored = planOf({ monitoring: { server: "p1", alertmanagerConfig } });
const ofNetworks = ({ services }: Plan) => services.filter(({ phase }) => phase !== "monitoring");
const materialOn = (name: string) =>
  monitored.services
    .find((service) => service.name === name)
    ?.files.flatMap(({ source }) =>
      source.kind === "material" && source.name.endsWith("key") ? source.name : [],
    );

test("monitoring changes no service of a network", () => {
  expect(ofNetworks(monitored)).toEqual(planOf({}).services);
});

test("the only new flow to a server is from the monitoring server to its exporter", () => {
  const added = monitored.flows.filter(({ to, service }) => to === "o1" && service.includes("exporter"));
  expect(added).toEqual([{ to: "o1", from: ["p1"], port: 9190, service: "exporter-o1 metrics" }]);
});

test.each([
  { service: "exporter-o1", keys: ["monitoring/exporter-o1/key"] },
  { service: "exporter-k1", keys: ["monitoring/exporter-k1/key", expect.stringMatching(/kafka.*exporter/)] },
  { service: "exporter-p1", keys: ["monitoring/exporter-p1/key", "monitoring/client/key"] },
  { service: "prometheus", keys: ["monitoring/client/key"] },
])("$service has the keys $keys", ({ service, keys }) => {
  expect(materialOn(service)).toEqual(keys);
});

test("the plan does not contain the Alertmanager configuration", () => {
  expect(JSON.stringify(monitored)).not.toContain("receivers");
});

test("with an external Prometheus, the exporters' ports are open to clients", () => {
  const { services, flows } = planOf({ monitoring: { server: "p1", externalPrometheus: true } });
  expect(services.filter(({ role }) => role === "prometheus" || role === "alertmanager")).toEqual([]);
  expect(flows.find(({ service }) => service === "exporter-o1 metrics")?.clients).toBe(true);
});

test("on a cluster, the pods stay the same, and only the exporter may reach an operations port", () => {
  const onCluster = { servers: undefined, images: {}, cluster: { context: "c", namespace: "n" } };
  const [before, after] = [planOf(onCluster), planOf({ ...onCluster, monitoring: {} })] as ClusterPlan[];
  const images = { login: false, of: () => ({ image: "i", imagePullPolicy: "Never" }) as const };
  const specs = (plan: ClusterPlan | undefined) =>
    plan &&
    podsOf(plan).flatMap((pod) =>
      pod.name === "exporter" ? [] : [[pod.labels, podSpec(plan, pod, images)]],
    );
  expect(specs(after)).toEqual(specs(before));
  const [, config] = after?.services.find(({ name }) => name === "exporter")?.files ?? [];
  const { services } = JSON.parse(Object(config?.source).text) as ExporterConfig;
  expect(services.flatMap(({ operationsTls }) => operationsTls?.port ?? [])).toEqual([
    8443, 8443, 8443, 9443, 9443, 9443,
  ]);
  const orderer = after && podsOf(after).find(({ name }) => name.startsWith("orderer0"));
  expect(orderer && policySpec({ restrictEgress: false }, orderer).ingress).toContainEqual({
    ports: [{ port: 8443, protocol: "TCP" }],
    from: [{ podSelector: { matchLabels: { "consortium.role": "exporter" } } }],
  });
});

test("an exporter tests the disk of each member, and can write only to an empty directory on it", () => {
  const stack = referenceStack();
  const orderers = { ...stack.fabric.ordering.orderers, orderer0: { server: "o1", dataDirectory: "/mnt/a" } };
  const fabric = { ...stack.fabric, ordering: { ...stack.fabric.ordering, tls: true, orderers } };
  const { services } = planOf({
    fabric,
    monitoring: { server: "p1", alertmanagerConfig },
  } as Partial<StackInput>);
  const [own, other] = ["exporter-o1", "exporter-o2"].map((name) =>
    services.find((one) => one.name === name),
  );
  const disksOf = (exporter: typeof own) =>
    (JSON.parse(Object(exporter?.files[1]?.source).text) as ExporterConfig).services.flatMap(
      ({ member }) => member?.disks ?? [],
    );
  expect([disksOf(own), disksOf(other)]).toEqual([["/mnt/a"], ["data-root"]]);
  expect(own?.volumes).toEqual([]);
  expect(own?.binds?.filter(({ access }) => access === "write")).toEqual([
    { from: "/mnt/a/.consortium-disk", path: "/disks/0", access: "write" },
  ]);
});
