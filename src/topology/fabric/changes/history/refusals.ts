/** The changes that a Fabric network's history rules out. They are refused before the first resource is registered. */

import { type Finding, formatPath, type RuleDescription } from "../../../../config/findings.js";
import { systemChannelOf, usesBrokers } from "../../../../protocols/fabric/consensus-traits.js";
import {
  cannotFollow,
  definitionText,
  desiredDefinition,
  initCommand,
  withSequence,
} from "../../../../protocols/fabric/definition.js";
import { compareVersions } from "../../../../protocols/formats/version.js";
import { allNamed } from "../../../plan/services-on.js";
import { organizationsIn } from "../../plan/organizations.js";
import { isShared } from "../../plan/partners.js";
import type { FabricPlan } from "../../plan/types.js";
import { isFabric3 } from "../../plan/versions.js";
import type { DeployedFabric } from "../../state/status.js";
import { channelRenames } from "./identities.js";
import { type ChannelFacts, chaincodeSubject, deployedIn } from "./records.js";

type Records = Pick<DeployedFabric, "channels" | "chaincodes" | "sequences" | "versions">;

export const fabricChange = {
  id: "fabric-change",
  severity: "error",
  holds:
    "an update must not downgrade Fabric, remove or reorder brokers, exchange all peers of an organisation in a channel, move more than one ledger, delete the keys that must sign it, or contradict a committed chaincode definition",
  source: "Fabric docs, upgrade.rst and chaincode_lifecycle.md; hyperledger/fabric#3022",
} as const satisfies RuleDescription;

const error = { rule: fabricChange.id, severity: fabricChange.severity };

/** Returns one error for each setting that cannot follow the status. */
export function fabricRefusals(fabric: FabricPlan, status: Records): Finding[] {
  const channels = deployedIn(status.channels);
  const signers = [...fabric.organizations, ...fabric.ordering.organizations].map(({ mspId }) => mspId);
  const planned = [...fabric.channels.map(({ name }) => name), systemChannelOf(fabric.ordering.consensus)];
  const findings = [
    ...downgrade(fabric, status),
    ...channelRenames(fabric.channels, status),
    ...[...channels].flatMap(([name, applied]) => {
      // The orderers' admins alone sign changes to the system channel's consortium.
      const before = applied.kind === "system" ? { ...applied, organizations: [] } : applied;
      return planned.includes(name) ? channelRefusals(name, before, plannedFacts(fabric, name), signers) : [];
    }),
    ...definitionRefusals(fabric, status),
    ...exchangedPeers(fabric, status),
  ];
  return findings.filter((one) => findings.find(({ path }) => path === one.path) === one);
}

/** Returns the facts that an update would apply to a channel, or to the system channel. */
export function plannedFacts(fabric: FabricPlan, name: string): ChannelFacts {
  const { consensus, organizations: ordering } = fabric.ordering;
  const [channel] = allNamed(fabric.channels, name);
  const members = channel && organizationsIn(fabric, channel);
  return {
    organizations: (members ?? fabric.organizations).map(({ mspId }) => mspId),
    ordering: channel?.invitation && !channel.addOrderers ? [] : ordering.map(({ mspId }) => mspId),
    brokers: usesBrokers(consensus) ? consensus.brokers : [],
    version: fabric.version,
    consensus: consensus.type,
    ...(channel?.agreement?.policies.Admins !== undefined && { customAdmins: true }),
    ...(channel?.invitation && { invited: true }),
  };
}

function downgrade({ version }: FabricPlan, { versions, channels }: Records): Finding[] {
  const limits = [
    ...[...channels].flatMap(([name, { applied }]) =>
      applied
        ? {
            lowest: applied.version,
            message: `channel ${name} has the capabilities of Fabric ${applied.version}, which cannot be lowered: older nodes would exit`,
          }
        : [],
    ),
    // The volumes of a removed quorum are retained, and a later update may use them again.
    ...[...versions].flatMap(([quorum, { started }]) =>
      started
        ? {
            lowest: started.version,
            message: `an update may have started Fabric ${started.version} on the volumes of ${quorum}, and older nodes may be unable to read them`,
          }
        : [],
    ),
  ];
  const [limit] = limits.sort((a, b) => compareVersions(b.lowest, a.lowest));
  if (!limit || compareVersions(version, limit.lowest) >= 0) return [];
  return [
    {
      ...error,
      path: "fabric.version",
      message: limit.message,
      found: version,
      allowed: `${limit.lowest} or later`,
      remedy: `set version: "${limit.lowest}" with working images of that version, and run pulumi up`,
    },
  ];
}

/**
 * Returns the reasons why a channel cannot change this way.
 * @param signers MSP IDs of the organisations in the stack
 */
export function channelRefusals(
  channel: string,
  before: ChannelFacts,
  now: ChannelFacts,
  signers: readonly string[],
): Finding[] {
  const found: Finding[] = [];
  if (usesBrokers({ type: before.consensus }) && isFabric3(now.version))
    found.push({
      ...error,
      path: "fabric.version",
      message: `channel ${channel} uses Kafka ordering, which Fabric ${now.version} does not support`,
      found: now.version,
      allowed: "a version below 3",
      remedy: 'set version: "2.5" and run pulumi up first, then raise the version',
    });
  // Brokers are updated in ID order, and can resolve a new broker's name only after their own update.
  const names = ({ brokers }: ChannelFacts) => brokers.map((address) => address.split(":")[0]);
  const had = names(before);
  const has = names(now);
  if (usesBrokers({ type: now.consensus }) && had.some((name, index) => has[index] !== name))
    found.push({
      ...error,
      path: "fabric.ordering.kafka",
      message: `the brokers of channel ${channel} cannot be removed or reordered`,
      found: `${has.join(", ")} (sorted by id)`,
      allowed: `${had.join(", ")}, followed by new brokers`,
      remedy: "keep each of them with its id, and give a new one a higher id",
    });
  // For a custom policy, the action reads the policy from the channel.
  for (const present of [before.customAdmins ? [] : before.organizations, before.ordering]) {
    const removed = present.filter((mspId) => !signers.includes(mspId));
    const needed = Math.floor(present.length / 2) + 1;
    if (removed.length === 0 || present.length - removed.length >= needed) continue;
    found.push({
      ...error,
      path: "fabric.organizations",
      message: `${removed.join(", ")} cannot leave channel ${channel} and the stack at once, because removing an organisation from the stack deletes its keys`,
      found: `the keys of ${signers.join(", ")}`,
      allowed: `the keys of ${needed} of ${present.join(", ")}, which must sign`,
      remedy:
        "restore the organisation, remove it from the channel only, run pulumi up, then remove it from the stack",
    });
  }
  return found;
}

/** Skips channels with other owners, who commit definitions too. */
function definitionRefusals({ channels }: FabricPlan, status: Records): Finding[] {
  const committed = deployedIn(status.chaincodes);
  const chaincodes = channels.filter((one) => !isShared(one)).flatMap((one) => one.chaincodes);
  return chaincodes.flatMap((written) => {
    const subject = chaincodeSubject(written.channel, written.name);
    const before = committed.get(subject);
    if (!before) return [];
    const path = ["fabric", "channels", written.channel, "chaincodes", written.name];
    const { init, ...rest } = written;
    // The first definition states whether `init` is required, so adding it would commit a second one, to no effect.
    if (
      init &&
      before.sequence === 1 &&
      (rest.sequence ?? 1) === 1 &&
      desiredDefinition({ ...rest, sequence: 1 }).content === before.content
    )
      return {
        ...error,
        path: formatPath([...path, "init"]),
        message: "the chaincode is already committed, so this function would not be called",
        found: init.function,
        allowed: "`init` for a new chaincode",
        remedy: `remove the key, and run: ${initCommand(written.channel, written.name, init)}`,
      };
    const now = desiredDefinition(withSequence(written, before));
    // Only the ledger shows whether an interrupted commit took effect. The approval checks that.
    const possible = Math.min(status.sequences.get(subject)?.started ?? 0, now.sequence - 1);
    const message = cannotFollow(now, { ...before, sequence: Math.max(before.sequence, possible) });
    if (message === undefined) return [];
    return {
      ...error,
      path: formatPath(path),
      message,
      found: definitionText(now),
      allowed: `${definitionText(before)}, or its successor`,
      remedy:
        "correct the definition. If a newer one than that of the last completed update is committed on the channel, first run pulumi up with it",
    };
  });
}

/** A peer is paused before others join, and they can fetch private data only from a running peer. */
function exchangedPeers({ channels, organizations }: FabricPlan, status: Records): Finding[] {
  return channels.flatMap((channel) => {
    if (!channel.paused) return [];
    const { peers = [], paused = [] } = status.channels.get(channel.name)?.applied ?? {};
    return organizations.flatMap(({ name, peers: own }) => {
      const serving = own.filter((one) => peers.includes(one) && !paused.includes(one));
      if (serving.length === 0 || !serving.every((one) => channel.paused?.includes(one))) return [];
      return {
        ...error,
        path: formatPath(["fabric", "channels", channel.name, "peers", name]),
        message: `no peer of ${name} would have the channel's ledger and private data`,
        found: own.filter((one) => channel.peers.includes(one)).join(", "),
        allowed: `a list with one of ${serving.join(", ")}`,
        remedy: "add the new peer and run pulumi up, then take the old one off the channel",
      };
    });
  });
}
