/** The objects for the Prometheus Operator (monitoring.coreos.com/v1). */
import { labelKey } from "../../../runtime/stored-names.js";
import type { Plan } from "../model/plan.js";
import { alertSubjectOf, ruleGroupsOf } from "../monitoring/alerts.js";

/** The name of the PodMonitor, of the PrometheusRule, and of the Secret with Prometheus's client certificate. */
export const monitorName = "consortium-monitoring";

/** The keys of that Secret. */
export const clientKeys = { ca: "ca.crt", certificate: "tls.crt", key: "tls.key" } as const;

/** Returns the specs of the objects. Empty if the stack has no monitoring. */
export function monitorSpecs(plan: Plan) {
  const targets = plan.monitoring?.targets ?? [];
  const [first] = targets;
  if (!first) return [];
  const selected = (key: string) => ({ name: monitorName, key });
  const podMetricsEndpoints = targets.map(({ host, path, labels }) => ({
    port: "metrics",
    path,
    scheme: "https",
    interval: "10s",
    scrapeTimeout: "8s",
    tlsConfig: {
      serverName: host,
      ca: { secret: selected(clientKeys.ca) },
      cert: { secret: selected(clientKeys.certificate) },
      keySecret: selected(clientKeys.key),
    },
    relabelings: Object.entries({ instance: labels.service ?? "network", ...labels })
      .filter(([, value]) => value !== "")
      .map(([targetLabel, replacement]) => ({ action: "replace", targetLabel, replacement })),
    // These name the exporter's pod, whose replacement must not resolve alerts and fire them again.
    metricRelabelings: [{ action: "labeldrop", regex: "pod|container" }],
  }));
  return [
    {
      kind: "PodMonitor",
      spec: { selector: { matchLabels: { [labelKey.pod]: first.server } }, podMetricsEndpoints },
    },
    { kind: "PrometheusRule", spec: ruleGroupsOf(alertSubjectOf(plan)) },
  ] as const;
}
