import { common } from "@hyperledger/fabric-protos";

/** A serialisable protobuf message. Maps are written in key order, so the output is deterministic. */
export interface Message {
  serializeBinary(): Uint8Array;
}

/** One node of a channel's configuration, before it becomes a `ConfigGroup`. Its modification policy is `Admins`. */
export interface GroupContent {
  readonly values?: Readonly<Record<string, Message | GroupValue>>;
  readonly policies?: Readonly<Record<string, common.Policy | GroupPolicy>>;
  readonly groups?: Readonly<Record<string, common.ConfigGroup>>;
  /** Modification policy of the group itself. Default: `Admins`. */
  readonly modPolicy?: string;
}

/** A value with a modification policy other than `Admins`. */
export interface GroupValue {
  readonly message: Message;
  readonly modPolicy: string;
}

/** A policy with a modification policy other than `Admins`. */
export interface GroupPolicy {
  readonly policy: common.Policy;
  readonly modPolicy: string;
}

/** The default modification policy. */
export const admins = "Admins";

/** Builds a `ConfigGroup` with all elements at version 0. */
export function group(content: GroupContent): common.ConfigGroup {
  const created = new common.ConfigGroup();
  created.setModPolicy(content.modPolicy ?? admins);
  for (const [key, given] of Object.entries(content.values ?? {})) {
    const { message, modPolicy } = "message" in given ? given : { message: given, modPolicy: admins };
    created.getValuesMap().set(key, configValue(message, modPolicy));
  }
  for (const [key, given] of Object.entries(content.policies ?? {})) {
    const { policy, modPolicy } = "policy" in given ? given : { policy: given, modPolicy: admins };
    const entry = new common.ConfigPolicy();
    entry.setPolicy(policy);
    entry.setModPolicy(modPolicy);
    created.getPoliciesMap().set(key, entry);
  }
  for (const [key, child] of Object.entries(content.groups ?? {})) created.getGroupsMap().set(key, child);
  return created;
}

/** Builds a `ConfigValue` at version 0. */
export function configValue(message: Message, modPolicy: string): common.ConfigValue {
  const value = new common.ConfigValue();
  value.setValue(message.serializeBinary());
  value.setModPolicy(modPolicy);
  return value;
}
