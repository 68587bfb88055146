import { common } from "@hyperledger/fabric-protos";
import { applicationGroup, consortiumName, type FabricVersion } from "./channel-groups.js";
import { configValue } from "./group.js";
import { create } from "./message.js";

/** A channel to create on an ordering service that has a system channel. */
export interface ChannelCreation {
  readonly version: FabricVersion;
  readonly channel: string;
  /** MSP ids of its organisations. All must be members of the consortium, from which their definitions are taken. */
  readonly mspIds: readonly string[];
}

/**
 * Builds the update that creates a channel with these organisations and the policies of `applicationGroup`.
 * Everything else comes from the system channel.
 */
export function channelCreation(creation: ChannelCreation): common.ConfigUpdate {
  return create(common.ConfigUpdate, {
    channelId: creation.channel,
    readSet: readSet(creation),
    writeSet: writeSet(creation),
  });
}

/** Builds the read set: the application group at version 0, with its members as in the consortium. */
function readSet({ mspIds }: ChannelCreation): common.ConfigGroup {
  const application = new common.ConfigGroup();
  for (const mspId of mspIds) application.getGroupsMap().set(mspId, new common.ConfigGroup());
  const channel = new common.ConfigGroup();
  channel.getGroupsMap().set("Application", application);
  channel.getValuesMap().set("Consortium", new common.ConfigValue());
  return channel;
}

/** Builds the write set: the application group at version 1, which marks it as new. */
function writeSet({ version, mspIds }: ChannelCreation): common.ConfigGroup {
  const members = Object.fromEntries(mspIds.map((mspId) => [mspId, new common.ConfigGroup()]));
  const application = applicationGroup(version, members);
  application.setVersion(1);
  const consortium = create(common.Consortium, { name: consortiumName });
  const channel = new common.ConfigGroup();
  channel.getGroupsMap().set("Application", application);
  channel.getValuesMap().set("Consortium", configValue(consortium, ""));
  return channel;
}
