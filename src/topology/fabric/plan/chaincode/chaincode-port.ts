import type { Finding } from "../../../../config/findings.js";
import { restoreIn } from "../../../../state/in-progress.js";
import type { Status } from "../../../../state/status.js";
import { indexBy } from "../../../plan/services-on.js";
import type { UpdateRule } from "../../../rules/rule.js";
import { chaincodeSubject } from "../../changes/history/records.js";
import { type DeployedFabric, deployedFabric } from "../../state/status.js";
import type { PlannedChaincode } from "../types.js";

/** Returns the image IDs of the approved builds, by image name. */
export function approvedBuilds(status: Status): Record<string, string> {
  return Object.assign({}, ...deployedFabric(status).approvals.map(({ spec }) => spec.imageIds));
}

const approvalsOf = indexBy(({ spec }: DeployedFabric["approvals"][number]) =>
  chaincodeSubject(spec.channel, spec.chaincode.name),
);

/** Returns the stored approvals of a chaincode's other builds. */
function otherBuilds({ channel, name, build }: PlannedChaincode, status: Status) {
  const approvals = approvalsOf(deployedFabric(status).approvals, chaincodeSubject(channel, name)).map(
    ({ spec }) => spec,
  );
  // The `recover server` of 0.2.0 removed the approvals while the other servers still ran the build. Nothing runs during a restore.
  const record = deployedFabric(status).chaincodes.get(chaincodeSubject(channel, name));
  const recorded = record?.approved && !record.removed && !restoreIn(status) ? [record.approved] : [];
  return (approvals.length > 0 ? approvals : recorded).filter((one) => one.build !== build);
}

/** Returns errors for new builds that would reuse an approved build's port and therefore replace its containers. */
export function replacedInPlace(chaincodes: readonly PlannedChaincode[], status: Status): Finding[] {
  return chaincodes
    .filter((chaincode) => otherBuilds(chaincode, status).some(({ port }) => port === chaincode.port))
    .map(({ channel, name, port }) => ({
      path: `fabric.channels.${channel}.chaincodes.${name}.port`,
      rule: "chaincode-in-place",
      severity: "error",
      message:
        "the new image, version or env would replace the running chaincode containers before the new build has started",
      found: String(port),
      allowed: "a port that the running chaincode version does not use",
      remedy: "remove `port`, or raise `sequence` by one",
    }));
}

/** Returns warnings for new builds of approved chaincodes that have no `check`. */
export function uncheckedBuilds(chaincodes: readonly PlannedChaincode[], status: Status): Finding[] {
  return chaincodes
    .filter(
      (one) => !one.check && otherBuilds(one, status).some(({ packageId }) => packageId !== one.packageId),
    )
    .map(({ channel, name }) => ({
      path: `fabric.channels.${channel}.chaincodes.${name}.check`,
      rule: "chaincode-unchecked",
      severity: "warning",
      message:
        "the new build has no check. If it accepts connections but its calls fail, the update still succeeds and deletes the previous build's containers",
      found: "nothing",
      allowed: "a query that must succeed",
      remedy: "set `check` to a query, e.g. { function: query, args: [A] }",
    }));
}

export const chaincodeCheck: UpdateRule = {
  id: "chaincode-check",
  severity: "error",
  holds: "outside the trial tier, a new build of a deployed chaincode must have a `check`",
  source: "project rule: without it, a build whose calls fail replaces the working one on every peer",
  check({ settings, plan, status }) {
    if (settings.tier === "trial") return [];
    const chaincodes = plan.networks.fabric?.channels.flatMap((channel) => channel.chaincodes) ?? [];
    return uncheckedBuilds(chaincodes, status).map((one) => ({
      ...one,
      rule: chaincodeCheck.id,
      severity: "error",
      message: "the new build has no check, so it would replace the working one even if its calls fail",
    }));
  },
};
