import { common } from "@hyperledger/fabric-protos";
import { compareVersions } from "../../engine-range.js";
import { consortiumName } from "./channel-groups.js";
import { consensusTypeIn, type Membership, membershipIn, setConsensusMetadata } from "./membership.js";
import { mergeMsp } from "./msp.js";

/** What the stack has brought into a channel. Nothing else is ever taken out of it. */
export interface Managed {
  /** Names of organisations' groups, which are their MSP ids. */
  readonly organizations: readonly string[];
  /** `host:port` of consenters. */
  readonly consenters: readonly string[];
}

/** One step from the present configuration to the wanted one. */
export interface ChannelChange {
  /** What it does, in a few words. */
  readonly what: string;
  /** The configuration after it. */
  readonly to: common.ConfigGroup;
  /** `host:port` of the orderer that it makes a consenter: this orderer must have the channel's blocks before. */
  readonly consenter?: string;
}

/** Changes a copy of the configuration. Returns what it did, or undefined when nothing was left to do. */
type Phase = (
  to: common.ConfigGroup,
  wanted: common.ConfigGroup,
  managed: Managed,
) => Omit<ChannelChange, "to"> | undefined;

/**
 * The next change that a channel needs. Its order keeps the channel working at each step: organisations come before
 * their orderers, consenters come and go one at a time, and an organisation goes last. What the stack does not describe,
 * such as anchor peers or rules that somebody added, stays as it is.
 */
export function nextChange(
  present: common.ConfigGroup,
  wanted: common.ConfigGroup,
  managed: Managed,
): ChannelChange | undefined {
  for (const phase of phases) {
    const to = present.cloneMessage();
    const done = phase(to, wanted, managed);
    if (done) return { ...done, to };
  }
  return undefined;
}

/** Groups whose members are organisations. */
const organizationGroups = [["Application"], ["Orderer"], ["Consortiums", consortiumName]];

const organizationsIn: Phase = (to, wanted) => {
  const joined = organizationGroups.flatMap((path) => {
    const [here, there] = [groupAt(to, path), groupAt(wanted, path)];
    if (!here || !there) return [];
    const missing = [...there.getGroupsMap().entries()].filter(([name]) => !here.getGroupsMap().has(name));
    for (const [name, group] of missing) {
      const joins = group.cloneMessage();
      // Peers send transactions to every address, and a new orderer refuses them until it is a consenter. Fabric 3 insists on one.
      if (compareVersions(versionOf(capabilityOf(to)), "3") < 0) joins.getValuesMap().del("Endpoints");
      here.getGroupsMap().set(name, joins);
    }
    return missing.map(([name]) => name);
  });
  return said(joined, "join");
};

/**
 * An orderer with new keys is a new consenter, which may have none of the blocks that the old one had confirmed. The old
 * one goes first: it does not come back, and beside it the new one would raise the number that must agree.
 */
const formerConsenterOut: Phase = (to, wanted) => {
  const membership = sameConsensus(to, wanted);
  const [former] = membership?.rekeyed(to, wanted) ?? [];
  if (!membership || former === undefined) return undefined;
  takeOut(membership, to, wanted, former);
  return { what: `the orderer at ${former} has new keys and is no consenter until it has the blocks` };
};

const consenterIn: Phase = (to, wanted) => {
  const membership = sameConsensus(to, wanted);
  const present = membership?.of(to) ?? [];
  const next = membership?.of(wanted).find((address) => !present.includes(address));
  if (!membership || next === undefined) return undefined;
  membership.set(to, wanted, [...present, next]);
  return { what: `the orderer at ${next} becomes a consenter`, consenter: next };
};

const consenterOut: Phase = (to, wanted, managed) => {
  const membership = sameConsensus(to, wanted);
  const present = membership?.of(to) ?? [];
  const kept = membership?.of(wanted) ?? [];
  const next = present.find((address) => !kept.includes(address) && managed.consenters.includes(address));
  if (!membership || next === undefined) return undefined;
  takeOut(membership, to, wanted, next);
  return { what: `the orderer at ${next} is no longer a consenter` };
};

function takeOut(
  membership: Membership,
  to: common.ConfigGroup,
  wanted: common.ConfigGroup,
  consenter: string,
): void {
  const left = membership.of(to).filter((address) => address !== consenter);
  membership.set(to, wanted, left);
}

const consensusOptions: Phase = (to, wanted) => {
  const metadata = sameConsensus(to, wanted)?.timed(to, wanted);
  if (!metadata || sameBytes(metadata, consensusTypeIn(to).getMetadata_asU8())) return undefined;
  setConsensusMetadata(to, metadata);
  return { what: "the timing of the consensus changes" };
};

/** How consenters change. Undefined on Kafka, and while a channel is on its way to another consensus. */
function sameConsensus(to: common.ConfigGroup, wanted: common.ConfigGroup): Membership | undefined {
  const [here, there] = [membershipIn(to), membershipIn(wanted)];
  return here === there ? here : undefined;
}

/** Values that have a phase of their own. `Orderers` are the consenters on BFT. */
const apart = ["ConsensusType", "Capabilities", "Orderers"];

const values: Phase = (to, wanted) => {
  const changed = inEveryGroup(to, wanted, (here, there, path) =>
    [...there.getValuesMap().entries()].flatMap(([name, value]) => {
      const present = here.getValuesMap().get(name);
      const next = value.cloneMessage();
      if (present && name === "MSP") next.setValue(mergeMsp(present.getValue_asU8(), value.getValue_asU8()));
      if (apart.includes(name) || (present && sameBytes(present.getValue_asU8(), next.getValue_asU8())))
        return [];
      if (present) next.setModPolicy(present.getModPolicy());
      here.getValuesMap().set(name, next);
      return [`${name}${of(path)}`];
    }),
  );
  return said(changed, "change");
};

const capabilities: Phase = (to, wanted) => {
  const raised = inEveryGroup(to, wanted, (here, there, path) => {
    const [is, shall] = [capabilityOf(here), capabilityOf(there)];
    const value = there.getValuesMap().get("Capabilities");
    // Fabric never lowers one: nodes may already depend on it.
    if (!value || compareVersions(versionOf(shall), versionOf(is)) <= 0) return [];
    here.getValuesMap().set("Capabilities", value.cloneMessage());
    return [`${shall}${of(path)}`];
  });
  return raised.length > 0 ? { what: `capabilities rise to ${raised.join(", ")}` } : undefined;
};

const policies: Phase = (to, wanted) => {
  const changed = inEveryGroup(to, wanted, (here, there, path) =>
    [...there.getPoliciesMap().entries()].flatMap(([name, entry]) => {
      const present = here.getPoliciesMap().get(name);
      const [is, shall] = [present?.getPolicy(), entry.getPolicy()];
      // On BFT it changes with the consenters, elsewhere never.
      if (name === "BlockValidation") return [];
      if (is && shall && sameBytes(is.serializeBinary(), shall.serializeBinary())) return [];
      const next = entry.cloneMessage();
      if (present) next.setModPolicy(present.getModPolicy());
      here.getPoliciesMap().set(name, next);
      return [`policy ${name}${of(path)}`];
    }),
  );
  return said(changed, "change");
};

const organizationsOut: Phase = (to, wanted, managed) => {
  const left = organizationGroups.flatMap((path) => {
    const [here, there] = [groupAt(to, path), groupAt(wanted, path)];
    if (!here || !there) return [];
    const gone = [...here.getGroupsMap().keys()].filter(
      (name) => !there.getGroupsMap().has(name) && managed.organizations.includes(name),
    );
    for (const name of gone) here.getGroupsMap().del(name);
    return gone;
  });
  return said(left, "leave");
};

const phases: readonly Phase[] = [
  organizationsIn,
  formerConsenterOut,
  consenterIn,
  // Before the values: peers refuse a call whose access rule names a policy that is not there yet.
  policies,
  // Among them the orderers' addresses: clients learn the new ones, and leave an orderer before it goes.
  values,
  consenterOut,
  consensusOptions,
  capabilities,
  organizationsOut,
];

function said(names: readonly string[], verb: string): Omit<ChannelChange, "to"> | undefined {
  const all = [...new Set(names)];
  return all.length === 0 ? undefined : { what: `${all.join(", ")} ${verb}${all.length === 1 ? "s" : ""}` };
}

function of(path: readonly string[]): string {
  return path.length === 0 ? "" : ` of ${path.at(-1)}`;
}

function groupAt(root: common.ConfigGroup, path: readonly string[]): common.ConfigGroup | undefined {
  return path.reduce<common.ConfigGroup | undefined>((at, name) => at?.getGroupsMap().get(name), root);
}

/** Visits every group that both configurations have. */
function inEveryGroup(
  to: common.ConfigGroup,
  wanted: common.ConfigGroup,
  visit: (here: common.ConfigGroup, there: common.ConfigGroup, path: readonly string[]) => readonly string[],
  path: readonly string[] = [],
): string[] {
  return [
    ...visit(to, wanted, path),
    ...[...wanted.getGroupsMap().entries()].flatMap(([name, there]) => {
      const here = to.getGroupsMap().get(name);
      return here ? inEveryGroup(here, there, visit, [...path, name]) : [];
    }),
  ];
}

function sameBytes(one: Uint8Array, other: Uint8Array): boolean {
  return Buffer.from(one).equals(other);
}

/** The highest capability of a group, e.g. `V2_5`. */
function capabilityOf(group: common.ConfigGroup): string {
  const value = group.getValuesMap().get("Capabilities")?.getValue_asU8() ?? new Uint8Array();
  const names = [...common.Capabilities.deserializeBinary(value).getCapabilitiesMap().keys()];
  return names.sort((one, other) => compareVersions(versionOf(one), versionOf(other))).at(-1) ?? "V0";
}

/** `V2_5` as a version. */
function versionOf(capability: string): string {
  return capability.slice(1).replaceAll("_", ".");
}
