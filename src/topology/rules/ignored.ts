import type { Path } from "../../config/findings.js";
import { knownRoles } from "../networks.js";
import { type Ignored, refuseIgnored } from "./refuse-ignored.js";
import type { UpdateRule } from "./rule.js";

export const settingIgnored: UpdateRule = {
  id: "setting-ignored",
  severity: "error",
  holds:
    "every setting must be directly under `config:` in a file that Pulumi reads, and must have an effect on the stack's program, deployment target and roles",
  source: "project rule: Pulumi ignores unknown keys without a message",
  check(update, at) {
    const { cluster, monitoring, overrides } = update.settings;
    const roles = new Set(update.plan.services.map(({ role }) => role));
    const byRole = (path: Path, map: object = {}): Ignored[] =>
      Object.keys(map)
        .filter((role) => knownRoles.has(role) && !roles.has(role))
        .map((role) => ({ path: [...path, role], reason: "the stack has no service of this role" }));
    const ofTarget: Ignored[] = cluster
      ? ["ssh", "jumpHosts", "docker"].map((key) => ({ path: [key], reason: "a cluster has no servers" }))
      : [{ path: ["monitoring", "labels"], reason: "only a cluster has a Prometheus Operator" }];
    return refuseIgnored(update, at, [
      ...ofTarget,
      ...(cluster || monitoring?.externalPrometheus
        ? [{ path: ["monitoring", "retention"], reason: "the stack deploys no Prometheus" }]
        : []),
      ...byRole(["overrides"], overrides),
      ...byRole(["cluster", "roles"], cluster?.roles),
      ...byRole(["cluster", "disks"], cluster?.disks),
    ]);
  },
};
