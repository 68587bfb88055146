import { secretPlaceholder } from "../../config/errors/redact.js";
import type { LoadedSettings } from "../../config/load.js";
import { alertmanagerProblems } from "../plan/monitoring/alertmanager.js";
import type { Rule } from "./rule.js";

const setConfig =
  "run pulumi config set --secret --path consortium:monitoring.alertmanagerConfig < alertmanager.yml";

/** Monitoring that notifies nobody is worse than none, because the operator relies on it. */
export const monitoringSettings: Rule<Pick<LoadedSettings, "monitoring" | "cluster">> = {
  id: "monitoring-settings",
  severity: "error",
  holds:
    "on servers, monitoring needs a `server`, and either a valid `alertmanagerConfig` or `externalPrometheus`. A cluster takes neither a server nor a configuration. `caFile` must contain PEM certificates",
  source: "Alertmanager documentation, Configuration; project rule",
  check({ monitoring, cluster }, at) {
    if (!monitoring) return [];
    const { server, alertmanagerConfig: config, externalPrometheus } = monitoring;
    const unused = (key: string, reason: string) =>
      at(["monitoring", key], {
        message: reason,
        found: "a value",
        allowed: "no value",
        remedy: "remove it",
      });
    const missing = (key: string, allowed: string, remedy: string) =>
      at(["monitoring", key], { message: "missing", found: "nothing", allowed, remedy });
    const findings = [];
    if (cluster && server !== undefined)
      findings.push(unused("server", "on a cluster, the exporter runs in a pod"));
    if (!cluster && server === undefined)
      findings.push(
        missing("server", "the name of a server", "name a server without ledger nodes, if you have one"),
      );
    if (cluster || externalPrometheus)
      return [
        ...findings,
        ...(["alertmanagerConfig", "caFile"] as const)
          .filter((key) => monitoring[key] !== undefined)
          .map((key) => unused(key, "your own Alertmanager sends the notifications")),
      ];
    if (config === undefined)
      return [
        ...findings,
        missing(
          "alertmanagerConfig",
          "the content of alertmanager.yml",
          `${setConfig}, or set externalPrometheus: true`,
        ),
      ];
    return [
      ...findings,
      ...(config === secretPlaceholder ? [] : alertmanagerProblems(config)).map((problem) =>
        at(["monitoring", "alertmanagerConfig"], {
          message: "invalid Alertmanager configuration",
          found: problem,
          allowed: "a configuration that amtool check-config accepts, without templates and other files",
          remedy: `correct the file, and ${setConfig}`,
        }),
      ),
    ];
  },
};

export const thresholdOrder: Rule<Pick<LoadedSettings, "thresholds">> = {
  id: "threshold-order",
  severity: "error",
  holds: "a warning threshold must not exceed its critical threshold",
  source: "project rule",
  check: ({ thresholds }, at) =>
    (["disk", "memory"] as const).flatMap((resource) => {
      const warning = `${resource}Warning` as const;
      const critical = `${resource}Critical` as const;
      if (thresholds[warning] <= thresholds[critical]) return [];
      return at(["thresholds", warning], {
        message: `exceeds ${critical}`,
        found: String(thresholds[warning]),
        allowed: `at most ${thresholds[critical]}`,
        remedy: `lower it, or raise thresholds.${critical}`,
      });
    }),
};
