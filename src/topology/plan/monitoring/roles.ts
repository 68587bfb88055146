import defaultImages from "../../../config/default-images.json" with { type: "json" };
import { referenced } from "../../rules/rule.js";
import type { Plan } from "../model/plan.js";
import type { RoleTraits } from "../model/role-traits.js";
import { servicesOn } from "../services-on.js";

/** Monitoring starts after all networks and stops before them, so it raises no alert in between. */
export const monitoringPhase = "monitoring";

/** The roles of the monitoring services. Each runs the image of the same name. */
export const monitoringRoles = {
  exporter: { title: "Exporters", readsSignals: true },
  "node-exporter": {
    title: "Node exporters",
    hostOnly: ["metrics"],
    metrics: { port: "metrics", path: "/metrics" },
  },
  prometheus: {
    title: "Prometheus",
    hostOnly: ["http"],
    backup: "rebuilt",
    dataPaths: () => ["/data"],
    disposable: true,
  },
  alertmanager: {
    title: "Alertmanager",
    hostOnly: ["http"],
    backup: "rebuilt",
    dataPaths: () => ["/data"],
    disposable: true,
  },
} as const satisfies Readonly<Record<string, RoleTraits>>;

export type MonitoringRole = keyof typeof monitoringRoles;

/** Checks whether settings or a plan have an exporter. A cluster always does, because the members' readiness depends on it. */
export function hasExporter({
  monitoring,
  cluster,
}: Partial<Record<"monitoring" | "cluster", unknown>>): boolean {
  return monitoring !== undefined || cluster !== undefined;
}

/** Returns the images that monitoring needs. The exporter is a script that the stack uploads into Node.js's image. */
export function monitoringImages({
  monitoring,
  cluster,
}: {
  readonly monitoring?: { readonly externalPrometheus: boolean } | undefined;
  readonly cluster?: unknown;
}) {
  if (!hasExporter({ monitoring, cluster })) return [];
  const roles: MonitoringRole[] = ["exporter"];
  if (!cluster) roles.push("node-exporter");
  if (!cluster && !monitoring?.externalPrometheus) roles.push("prometheus", "alertmanager");
  return roles.map((role) => referenced(role, { image: defaultImages[role] }));
}

/** Checks whether a server runs only monitoring. The network must not depend on such a server. */
export function isMonitoringOnly({ services }: Pick<Plan, "services">, server: string): boolean {
  const own = servicesOn(services, server);
  return own.length > 0 && own.every(({ phase }) => phase === monitoringPhase);
}

/** Returns the server whose exporter evaluates the reports of all, if the stack has monitoring. */
export function evaluatingServer({ monitoring }: Pick<Plan, "monitoring">): string | undefined {
  return monitoring?.targets.find(({ path }) => path === "/metrics")?.server;
}
