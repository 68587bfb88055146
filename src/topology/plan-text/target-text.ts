import { firewallsOf } from "../firewall/openings.js";
import { podsOf } from "../kubernetes/pods.js";
import { type ClusterPlan, hasCluster, type Plan } from "../model/plan.js";
import { describeDeploymentTarget } from "../placement/addresses.js";
import { servicesOn } from "../services-on.js";
import { markdownTable } from "./markdown.js";
import { podFile } from "./pod-file.js";
import { type PlanSource, serverFile } from "./server-file.js";

type Section = readonly [title: string, text: string];

/** The parts of a rendered plan that depend on the deployment target. */
interface TargetText {
  /** Labels for the unit that runs a service and for the operator's connection to it. */
  readonly unit: "server" | "pod";
  readonly access: "ssh" | "API";
  /** Where the services run, e.g. `on 3 servers`. */
  readonly location: string;
  /** The name of the target that preflight checks. */
  readonly checked: string;
  /** Renders the first and the last sections of the network page. */
  sections(): { readonly first: Section; readonly last: readonly Section[] };
  /** Renders one file per server or pod. */
  files(source: PlanSource): (readonly [name: string, text: string])[];
}

/** Selects the text for a plan's deployment target. */
export function targetText(plan: Plan): TargetText {
  if (hasCluster(plan))
    return {
      unit: "pod",
      access: "API",
      location: `in ${describeDeploymentTarget(plan)}`,
      checked: "the cluster",
      sections: () => ({ first: ["Pods", pods(plan)], last: [] }),
      files: (source) => podsOf(plan).map((pod) => [`${pod.name}.yaml`, podFile(source, plan, pod)]),
    };
  return {
    unit: "server",
    access: "ssh",
    location: `on ${plan.servers.length} servers`,
    checked: "every server",
    sections: () => ({ first: ["Servers", servers(plan)], last: [["Firewalls", firewalls(plan)]] }),
    files: (source) => plan.servers.map((server) => [`${server.name}.yaml`, serverFile(source, server)]),
  };
}

function servers(plan: Plan): string {
  return markdownTable(
    ["server", "address", "zone", "services"],
    plan.servers.map(({ name, address, zone = "" }) => [
      `[${name}](${name}.yaml)`,
      address,
      zone,
      serviceNames(plan, name),
    ]),
  );
}

function pods(plan: ClusterPlan): string {
  return markdownTable(
    ["pod", "workload", "services"],
    plan.cluster.pods.map(({ name, workload }) => [
      `[${name}](${name}.yaml)`,
      workload,
      serviceNames(plan, name),
    ]),
  );
}

function serviceNames({ services }: Plan, server: string): string {
  return servicesOn(services, server)
    .map(({ name }) => name)
    .join(", ");
}

function firewalls(plan: Plan): string {
  const rows = firewallsOf(plan, { operator: [], clients: [] }).flatMap(
    ({ server, address, ssh, services }) =>
      [ssh, ...services].map(({ port, service, from }) => [
        server,
        address,
        String(port),
        service,
        from.map(({ name }) => name).join(", ") || "no other server",
      ]),
  );
  return [
    "Each server must allow the following inbound TCP traffic. `npx consortium firewall` generates the rules.\n\n",
    markdownTable(["server", "address", "port", "service", "from"], rows),
  ].join("");
}
