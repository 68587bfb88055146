import { common } from "@hyperledger/fabric-protos";
import type { Map as Members } from "google-protobuf";
import { create, type Message } from "./message.js";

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

/** An element of a channel configuration. Each has a version and a modification policy. */
export type ConfigElement = common.ConfigGroup | common.ConfigValue | common.ConfigPolicy;

/** The default modification policy. */
export const admins = "Admins";

/** Builds a `ConfigGroup` with all elements at version 0. */
export function group(content: GroupContent): common.ConfigGroup {
  const created = create(common.ConfigGroup, { modPolicy: content.modPolicy ?? admins });
  for (const [key, given] of Object.entries(content.values ?? {})) {
    const { message, modPolicy } = "message" in given ? given : { message: given, modPolicy: admins };
    created.getValuesMap().set(key, configValue(message, modPolicy));
  }
  for (const [key, given] of Object.entries(content.policies ?? {})) {
    const { policy, modPolicy } = "policy" in given ? given : { policy: given, modPolicy: admins };
    created.getPoliciesMap().set(key, create(common.ConfigPolicy, { policy, modPolicy }));
  }
  for (const [key, child] of Object.entries(content.groups ?? {})) created.getGroupsMap().set(key, child);
  return created;
}

/** Builds a `ConfigValue` at version 0. */
export function configValue(message: Message, modPolicy: string): common.ConfigValue {
  return create(common.ConfigValue, { value: message.serializeBinary(), modPolicy });
}

/** Returns a value's bytes. A missing value is empty, which protobuf decodes as the message's defaults. */
export function bytesOf(group: common.ConfigGroup | undefined, key: string): Uint8Array {
  return group?.getValuesMap().get(key)?.getValue_asU8() ?? new Uint8Array();
}

/** Returns the names of a group's capabilities, sorted. */
export function capabilitiesIn(group: common.ConfigGroup | undefined): string[] {
  return [
    ...common.Capabilities.deserializeBinary(bytesOf(group, "Capabilities")).getCapabilitiesMap().keys(),
  ].sort();
}

/** Returns a group's child groups, sorted by name. */
export function children(group: common.ConfigGroup | undefined): [string, common.ConfigGroup][] {
  return group ? [...group.getGroupsMap().entries()].sort(([a], [b]) => (a < b ? -1 : 1)) : [];
}

/** Returns a member of a group. The map's own `get` also finds the properties of `Object`, such as `constructor`. */
export function memberOf<T>(members: Members<string, T> | undefined, name: string): T | undefined {
  return members && name in Object.prototype ? new Map(members.entries()).get(name) : members?.get(name);
}
