/** Reads from the block files what each channel trusts. That needs no identity, and works on stopped nodes. */

import { ledgerVolumes } from "../../actions/fabric/ledger/ledger-volumes.js";
import {
  currentConfigs,
  readAllNodes,
  type StoredNodes,
} from "../../actions/fabric/ledger/stored-configs.js";
import type { Revocation } from "../../config/fabric/certificates.js";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import { logWarning } from "../../runtime/scope.js";
import { withVolumes } from "../../runtime/volume.js";
import type { Status } from "../../state/status.js";
import type { Issued } from "../../topology/fabric/changes/pki/issued.js";
import {
  holdersText,
  notInForce,
  revokedCertificates,
  revokedIn,
  trustChanges,
} from "../../topology/fabric/changes/pki/trust.js";
import { unfinishedSetUps } from "../../topology/fabric/changes/set-up.js";
import type { PlanWithFabric } from "../../topology/fabric/plan/types.js";
import type { StatusFinding } from "../../topology/health/status/report.js";

/**
 * Reports the revocations that are not in force, and the CAs and members that differ from those of the last update.
 * Also reports an unfinished set-up, which the same configurations show.
 * @param written the entries of the local stack file
 */
export async function examineTrust(
  plan: PlanWithFabric,
  status: Status,
  written: readonly Revocation[],
  nodes: StoredNodes,
): Promise<StatusFinding[]> {
  const { fabric } = plan.networks;
  const revoked = revokedIn(fabric, status, written);
  const { configs, unread } = await currentConfigs(fabric, nodes);
  const findings = [...configs].flatMap(([channel, root]): StatusFinding[] => {
    const subject = `channel ${channel}`;
    const accepted = notInForce(revoked, root);
    const cause = accepted.some(({ wasEnforced }) => wasEnforced)
      ? ", because its ledger has returned to older data"
      : "";
    const { returned, missing } = trustChanges(channel, status, root);
    const changes = [
      ...(returned.length > 0 ? [`trusts ${returned.join(", ")}, which the stack has removed`] : []),
      ...(missing.length > 0 ? [`lacks ${missing.join(", ")}`] : []),
    ];
    const replace = `pulumi up --replace '**::${channel}-config'`;
    const revocations = {
      message: `the revocation of ${holdersText(accepted)} is not in force${cause}`,
      alarm: "revocation-not-in-force",
      next: "pulumi up",
    };
    const trust = {
      message: `${changes.join(", and ")}; run ${replace}`,
      alarm: "trust-returned",
      next: replace,
    };
    return [...(accepted.length > 0 ? [revocations] : []), ...(changes.length > 0 ? [trust] : [])].map(
      (finding) => ({ level: "bad", subject, ...finding }),
    );
  });
  const unverified = (revoked.length > 0 ? [...unread] : []).map(
    ([channel, reason]): StatusFinding => ({
      level: "unknown",
      subject: `channel ${channel}`,
      message: `the revocation of ${holdersText(revoked)} cannot be confirmed: ${reason}`,
    }),
  );
  return [...findings, ...unverified, ...unfinishedSetUps(fabric, status, configs)];
}

/**
 * Returns the serial numbers of the enforced revocations that a channel accepts, and warns about them. Contacts no
 * server if there are no revocations.
 */
export async function acceptedSerials(plan: PlanWithFabric, issued: Issued): Promise<string[] | "unknown"> {
  const { fabric } = plan.networks;
  if (issued.enforced.length === 0) return [];
  const revoked = revokedCertificates(fabric, issued, issued.revoked).filter(
    ({ wasEnforced }) => wasEnforced,
  );
  const { configs, unread } = await ConnectionPool.during(
    (connections) =>
      withVolumes(connections, "inspect", async (open) =>
        currentConfigs(fabric, await readAllNodes(ledgerVolumes(plan), open)),
      ),
    failFast,
  );
  for (const [channel, reason] of unread)
    logWarning(`the CRLs of channel ${channel} are not confirmed: ${reason}`);
  const serials = [...configs].flatMap(([channel, root]) => {
    const accepted = notInForce(revoked, root);
    if (accepted.length > 0)
      logWarning(
        `the revocation of ${holdersText(accepted)} is not in force in channel ${channel}. Run pulumi up`,
      );
    return accepted.map(({ serial }) => serial);
  });
  return serials.length === 0 && (unread.size > 0 || (configs.size === 0 && fabric.channels.length > 0))
    ? "unknown"
    : serials;
}
