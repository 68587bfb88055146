import { common } from "@hyperledger/fabric-protos";
import type { Map as Members } from "google-protobuf";
import { memberOf } from "../group.js";
import { create } from "../message.js";

/**
 * Computes the update from one channel configuration to another, or undefined if they are equal. Versions in `to` are
 * ignored: the new versions derive from those in `from`.
 *
 * The read set lists the versions the update relies on. The write set repeats them, with new or changed elements at the
 * next version. Removals are implicit: a group at its next version keeps only the members that the write set lists.
 */
export function configUpdate(
  channel: string,
  from: common.ConfigGroup,
  to: common.ConfigGroup,
): common.ConfigUpdate | undefined {
  const { read, write, changed } = compareGroups(from, to);
  if (!changed) return undefined;
  return create(common.ConfigUpdate, { channelId: channel, readSet: read, writeSet: write });
}

/** The read set entry and the write set entry of one configuration element. */
interface Comparison<T> {
  /** Undefined if the update does not depend on the existing element. */
  readonly read: T | undefined;
  readonly write: T;
  readonly changed: boolean;
}

function compareGroups(
  from: common.ConfigGroup | undefined,
  to: common.ConfigGroup,
): Comparison<common.ConfigGroup> {
  const present = from ?? new common.ConfigGroup();
  // Whether the group itself changes, not just one of its members. If so, all members are listed.
  const renewed =
    !from ||
    from.getModPolicy() !== to.getModPolicy() ||
    !sameNames(from.getValuesMap(), to.getValuesMap()) ||
    !sameNames(from.getPoliciesMap(), to.getPoliciesMap()) ||
    !sameNames(from.getGroupsMap(), to.getGroupsMap());
  const read = create(common.ConfigGroup, { version: present.getVersion() });
  const write = create(common.ConfigGroup, {
    version: from && renewed ? nextVersion(from) : present.getVersion(),
  });
  if (renewed) write.setModPolicy(to.getModPolicy());

  let changed = renewed;
  const compareMembers = <T>(
    members: (group: common.ConfigGroup) => Members<string, T>,
    compare: (from: T | undefined, to: T) => Comparison<T>,
  ) => {
    for (const [name, desired] of members(to).entries()) {
      const member = compare(memberOf(members(present), name), desired);
      if (!renewed && !member.changed) continue;
      if (member.read) members(read).set(name, member.read);
      members(write).set(name, member.write);
      changed ||= member.changed;
    }
  };
  compareMembers((group) => group.getValuesMap(), compareLeaves(common.ConfigValue));
  compareMembers((group) => group.getPoliciesMap(), compareLeaves(common.ConfigPolicy));
  compareMembers((group) => group.getGroupsMap(), compareGroups);
  return { read: from && read, write, changed };
}

/** Compares two values, or two policies. */
function compareLeaves<T extends Leaf>(Empty: new () => T) {
  return (from: T | undefined, to: T): Comparison<T> => {
    if (from && sameContent(from, to)) {
      const unchanged = atVersion(new Empty(), from.getVersion());
      return { read: unchanged, write: unchanged, changed: false };
    }
    const write = atVersion(to.cloneMessage(), from ? nextVersion(from) : 0);
    return { read: undefined, write, changed: true };
  };
}

/** A value or a policy. */
interface Leaf extends Versioned {
  cloneMessage(): this;
  serializeBinary(): Uint8Array;
}

interface Versioned {
  getVersion(): number;
  setVersion(version: number): unknown;
}

function sameNames(a: Members<string, unknown>, b: Members<string, unknown>): boolean {
  return a.getLength() === b.getLength() && [...a.keys()].every((name) => memberOf(b, name));
}

function sameContent(a: Leaf, b: Leaf): boolean {
  const content = (leaf: Leaf) => atVersion(leaf.cloneMessage(), 0).serializeBinary();
  return Buffer.compare(content(a), content(b)) === 0;
}

function atVersion<T extends Versioned>(element: T, version: number): T {
  element.setVersion(version);
  return element;
}

const nextVersion = (element: Versioned) => element.getVersion() + 1;
