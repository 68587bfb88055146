/** How a new build of a chaincode reaches the organisations of its channel. */

import { withSequence } from "../../../../protocols/fabric/definition.js";
import type { Status } from "../../../../state/status.js";
import { outagesOfStopping } from "../../../health/availability/evaluate.js";
import type { Channel } from "../../../plan/model/channel.js";
import type { PlannedService } from "../../../plan/model/service.js";
import { chaincodeSubject } from "../../changes/history/records.js";
import { deployedFabric } from "../../state/status.js";
import type { PlannedChaincode } from "../types.js";

/** Returns an organisation without whose endorsements applications can still use the chaincode. It switches first. */
export function spareOrganization(
  chaincode: PlannedChaincode,
  channels: readonly Channel[],
  services: readonly PlannedService[],
): string | undefined {
  const servers = services.filter(({ name }) => chaincode.services.includes(name));
  return servers.find(({ owner }) => {
    const stopping = servers.filter((one) => one.owner === owner).map(({ name }) => name);
    return outagesOfStopping(channels, stopping).length === 0;
  })?.owner;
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
