/** How a new build of a chaincode reaches the organisations of its channel. */

import { withSequence } from "../../../../protocols/fabric/definition.js";
import type { Status } from "../../../../state/status.js";
import { outagesOfStopping } from "../../../health/availability/evaluate.js";
import type { Channel, Requirement } from "../../../plan/model/channel.js";
import type { PlannedService } from "../../../plan/model/service.js";
import { byName } from "../../../plan/names.js";
import { allNamed, indexBy } from "../../../plan/services-on.js";
import { chaincodeSubject } from "../../changes/history/records.js";
import { deployedFabric } from "../../state/status.js";
import type { PlannedChaincode } from "../types.js";

const requirementsOf = indexBy(({ contract }: Requirement) => contract?.name ?? []);

/** Returns an organisation without whose endorsements applications can still use the chaincode. It switches first. */
export function spareOrganization(
  chaincode: PlannedChaincode,
  channels: readonly Channel[],
  services: readonly PlannedService[],
): string | undefined {
  const servers = chaincode.services.flatMap((name) => allNamed(services, name));
  const affected = allNamed(channels, chaincode.channel).map((channel) => ({
    ...channel,
    requirements: requirementsOf(channel.requirements, chaincode.name),
  }));
  const byOwner = Map.groupBy(
    servers.toSorted((a, b) => byName(a.name, b.name)),
    ({ owner }) => owner,
  );
  return [...byOwner].find(([, stopping]) => {
    const names = stopping.map(({ name }) => name);
    return outagesOfStopping(affected, names).length === 0;
  })?.[0];
}

/** Describes the outage that a faulty new build would cause, unless an organisation can try it without one. */
export function releaseOutage(
  chaincode: PlannedChaincode,
  channels: readonly Channel[],
  services: readonly PlannedService[],
  status: Status,
): string[] {
  const { channel, name, packageId, check, isNext } = chaincode;
  const { applied, approved } = deployedFabric(status).chaincodes.get(chaincodeSubject(channel, name)) ?? {};
  if (isNext || !applied || !approved || approved.packageId === packageId) return [];
  const outage = `channel ${channel} would be unavailable for chaincode ${name} if the new build is faulty`;
  if (withSequence(chaincode, applied).sequence !== applied.sequence)
    return [`${outage}, until you revert it: a new definition reaches all organisations at once`];
  if (!check) return [`${outage}, until you revert it: the chaincode has no check`];
  if (spareOrganization(chaincode, channels, services) !== undefined) return [];
  return [
    `${outage}, until the update has approved the previous one again: the policy can spare no organisation`,
  ];
}
