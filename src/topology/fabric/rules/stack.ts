import { unlessAssumed } from "../../../config/errors/assumed.js";
import { type ChannelSettings, definitionsIn, type FabricSettings } from "../../../config/fabric/schema.js";
import type { LoadedSettings } from "../../../config/load.js";
import { hasRaftLog } from "../../../protocols/fabric/consensus-traits.js";
import { defaultMspId } from "../../plan/names.js";
import { everyOrderer } from "../plan/organizations.js";

/** A stack that has a Fabric network. */
export type FabricStack = LoadedSettings & { readonly fabric: FabricSettings };

/** Returns the MSP id of an organisation. */
export function mspIdOf(fabric: FabricSettings, organization: string): string {
  return fabric.organizations[organization]?.mspId ?? defaultMspId(organization);
}

/** Checks whether a channel has partners, or was created by another owner. */
export function hasOtherOwners(
  { partners }: FabricSettings,
  { invitation, organizations }: ChannelSettings,
): boolean {
  return invitation !== undefined || organizations.some((name) => Object.hasOwn(partners, name));
}

/** Checks whether a stack creates no channel, so that the size of the ordering service is not its decision. */
export function onlyJoins(fabric: FabricSettings): boolean {
  const channels = Object.values(fabric.channels);
  const isInvited = channels.every(({ invitation }) => invitation !== undefined);
  return (
    isInvited && hasRaftLog(fabric.ordering) && (channels.length > 0 || everyOrderer(fabric).length === 0)
  );
}

/** Returns every definition with its channel and its path below `fabric`. Omits those with an assumed value. */
export function everyChaincode({ channels }: FabricSettings) {
  return Object.entries(channels).flatMap(([channelName, channel]) =>
    Object.entries(channel.chaincodes).flatMap(([name, chaincode]) =>
      unlessAssumed(() =>
        definitionsIn({ channels: { [channelName]: { chaincodes: { [name]: chaincode } } } }).map(
          ({ settings, path }) => ({ ...settings, channel, source: settings.path, path }),
        ),
      ),
    ),
  );
}
