import { valueAt } from "../../config/errors/issues.js";
import type { Finding, Path } from "../../config/findings.js";
import { providerOf, startsWith } from "../../config/pulumi/shared.js";
import { knownRoles } from "../networks.js";
import type { At, ProposedUpdate, UpdateRule } from "./rule.js";

/** A setting that has no effect on a stack if it is written. */
export interface Ignored {
  readonly path: Path;
  readonly reason: string;
}

/** Reports those settings that the stack has written. Those of Pulumi.yaml may be meant for its other stacks. */
export function refuseIgnored(
  { written, origin }: ProposedUpdate,
  at: At,
  all: readonly Ignored[],
): Finding[] {
  const { shared = [], own = {} } = origin?.file ?? {};
  const isShared = (path: Path) =>
    providerOf(shared, path) !== undefined ||
    (valueAt(own, path) === undefined && shared.some((one) => one.applies && startsWith(one.path, path)));
  return all
    .filter(({ path }) => valueAt(written, path) !== undefined && !isShared(path))
    .map(({ path, reason }) =>
      at(path, {
        message: `nothing applies this setting, because ${reason}`,
        found: "a value",
        allowed: "no value",
        remedy: "remove it",
      }),
    );
}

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
