/**
 * A drain evicts the next member of a quorum as soon as the previous one is ready. No node's image can tell whether it has
 * caught up, so its startup probe asks the exporter. A startup probe passes once, so readiness never falls with the others.
 */

import type { ClusterPlan } from "../model/plan.js";
import type { PlannedService } from "../model/service.js";
import { inSyncAnswer, readinessPort } from "../monitoring/readiness.js";
import { indexBy } from "../services-on.js";
import { escapeDollars } from "./containers.js";

/** Takes a host, a port and a member's name. Images that are based on Alpine have BusyBox, and the others have bash. */
export const startupScript = `if command -v bash >/dev/null; then
  answer=$(bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo "$3" >&3 && cat <&3' bash "$@")
else
  answer=$(echo "$3" | busybox nc "$1" "$2")
fi
echo "\${answer:-the exporter does not respond}"
[ "$answer" = "${inSyncAnswer}" ]`;

const withRole = indexBy(({ role }: PlannedService) => role);

/** Returns the startup probe of a quorum member's container. It never gives up, which would kill the container. */
export function startupProbeOf({ services }: ClusterPlan, { name }: PlannedService) {
  const ports = withRole(services, "exporter")[0]?.ports;
  const exporter = ports?.find((port) => port.name === readinessPort);
  if (!exporter) throw new Error(`no exporter in the plan, which ${name} needs`);
  const command = ["sh", "-c", startupScript, "sh", exporter.address, String(exporter.port), name];
  return {
    exec: { command: command.map(escapeDollars) },
    periodSeconds: 5,
    timeoutSeconds: 60,
    failureThreshold: 2 ** 31 - 1,
  };
}
