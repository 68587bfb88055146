import { backupMethodOf } from "../backup.js";
import type { Plan } from "../model/plan.js";
import type { Rule } from "./rule.js";

/** A backup that silently omits a volume is discovered only during the restore. */
export const backupComplete: Rule<Plan> = {
  id: "backup-complete",
  severity: "error",
  holds: "with `backup`, every service that has a volume must have a role that can be backed up",
  source: "project rule",
  check(plan, at) {
    const omitted = plan.services.filter(
      (service) => service.volumes.length > 0 && !backupMethodOf(plan, service),
    );
    if (!plan.backup || omitted.length === 0) return [];
    return at(["backup"], {
      message: "backups of these roles are not supported",
      found: [...new Set(omitted.map(({ role }) => role))].join(", "),
      allowed: "the networks that docs/guides/backup.md lists",
      remedy: "remove consortium:backup, and copy the volumes while the network is hibernated",
    });
  },
};
