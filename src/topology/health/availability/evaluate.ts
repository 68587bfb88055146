/** Evaluates whether applications can commit in a channel, now or after some services have stopped. */

import { isNamedIn, type Signer, sufficientSigners } from "../../../protocols/policy.js";
import { conditionOf, type Reason } from "../../../runtime/condition.js";
import type { Channel, ChannelNode, Fault, Requirement } from "../../plan/model/channel.js";
import {
  certificateFault,
  isLockedOut,
  isUnconfirmed,
  isUnobserved,
  isUp,
  whyDown,
} from "../quorum/health.js";
import { heightsOf, toleratedLag } from "../quorum/heights.js";
import type { Health, Heights, Quorum } from "../quorum/rules.js";
import { isReached, type Unreached } from "./paths.js";

/** The paths that a new connection with large packets has failed on. */
export interface BrokenPaths {
  /** The channels whose ordering service a node does not reach, by node. */
  readonly cutOff?: ReadonlyMap<string, readonly string[]> | undefined;
  readonly unreached?: Unreached | undefined;
}

/** What is known about a network. Whatever it omits is assumed to work. */
export interface ChannelObservation extends BrokenPaths {
  readonly quorums: readonly { readonly name: string; readonly quorum: Quorum; readonly health: Health }[];
  /** The faults that the probes of the quorums do not show, by service. */
  readonly faults?: ReadonlyMap<string, Fault>;
  /** The greatest height of each channel some time ago, which every node has had time to reach. */
  readonly heights?: Heights | undefined;
  /** Services that count as repaired, because they are restarted first. */
  readonly repaired?: readonly string[];
}

const cutOffReason = "cannot reach the ordering service";
const unreachedReason = "the nodes do not reach each other";

const isCutOff = (channel: Channel, node: string, { cutOff }: ChannelObservation) =>
  cutOff?.get(node)?.includes(channel.name) === true;

/** Whether applications can commit in a channel. */
export interface Availability extends Pick<Channel, "name" | "title"> {
  /** `unknown`: it depends on services that could not be observed. */
  readonly state: "available" | "unavailable" | "unknown";
  /** Empty if it is available. */
  readonly reasons: readonly string[];
}

/** A node with the services that it needs for one requirement, and the first of them that does not work. */
interface NodeState extends ChannelNode {
  readonly services: readonly string[];
  readonly fault: (Fault & { readonly service: string }) | undefined;
}

const healthOf = ({ quorums }: ChannelObservation, name: string) =>
  quorums.find(({ health }) => Object.hasOwn(health.members, name))?.health;

function nodeStates(channel: Channel, { contract }: Requirement, observed: ChannelObservation): NodeState[] {
  return channel.nodes.map((node) => {
    const health = healthOf(observed, node.name);
    const contractService = contract?.services[node.name];
    const probed = (service: string): Fault | undefined => {
      if (!health) return undefined;
      if (service === node.name && !isUp(node, health))
        return { state: isUnobserved(node, health) ? "unknown" : "down", reason: whyDown(node, health) };
      if (service === node.name) return health.rules.channelFault?.(node, channel.name, health);
      return contract && service === contractService
        ? health.rules.contractFault?.(node, contract, health)
        : undefined;
    };
    const services = [node.name, ...node.sidecars, ...(contractService ? [contractService] : [])];
    const [fault] = services
      .filter((service) => !observed.repaired?.includes(service))
      .flatMap((service) => {
        const found = probed(service) ?? observed.faults?.get(service);
        return found ? { ...found, service } : [];
      });
    return { ...node, services, fault };
  });
}

/** Returns the number of other nodes that each running node has discovered. Omits the nodes that do not report it. */
function discoveredCounts(channel: Channel, observed: ChannelObservation): Map<string, number> {
  return new Map(
    channel.nodes.flatMap((node) => {
      const health = healthOf(observed, node.name);
      const count = health && isUp(node, health) && health.rules.discovered?.(node, channel.name, health);
      return typeof count === "number" ? [[node.name, count] as const] : [];
    }),
  );
}

/** Checks whether a running node should have discovered others, and reports none. */
function isIsolated(channel: Channel, { name }: ChannelNode, observed: ChannelObservation): boolean {
  return channel.usesDiscovery === true && discoveredCounts(channel, observed).get(name) === 0;
}

/**
 * Returns a function that checks whether some of the stack's nodes satisfy a requirement together with the external
 * ones. Only the number of running external nodes is known, so the most useful ones are assumed to run.
 */
function satisfies(channel: Channel, { policy }: Requirement, observed: ChannelObservation) {
  const counts = [...discoveredCounts(channel, observed).values()];
  const ownOthers = Math.max(0, counts.filter((count) => count > 0).length - 1);
  const running = counts.length > 0 ? Math.max(...counts) - ownOthers : Infinity;
  const choices = combinations(channel.external, running);
  return (nodes: readonly Signer[]) =>
    choices.some((external) => sufficientSigners([policy], [...nodes, ...external]) !== undefined);
}

/** Above this many external nodes, all are assumed to run if one does. 8 nodes have up to 70 combinations. */
const mostCombined = 8;

function combinations<T>(all: readonly T[], size: number): (readonly T[])[] {
  if (size <= 0) return [[]];
  if (size >= all.length || all.length > mostCombined) return [all];
  return all.flatMap((one, index) =>
    combinations(all.slice(index + 1), size - 1).map((rest) => [one, ...rest]),
  );
}

const serving = (nodes: readonly NodeState[]) => nodes.filter(({ fault }) => !fault);
const possiblyServing = (nodes: readonly NodeState[]) =>
  nodes.filter(({ fault }) => !fault || fault.state === "unknown");

/** Returns the nodes from which each node can collect endorsements. A transaction needs one such group. */
const groupsOf = (nodes: readonly NodeState[], { unreached }: BrokenPaths) =>
  [...(unreached?.values() ?? [])].some((names) => names.length > 0)
    ? nodes.map((gateway) => nodes.filter(({ name }) => isReached(gateway.name, name, unreached)))
    : [nodes];

/** Returns the reasons why a channel's ordering service does not work, or may not. */
function orderingProblems(channel: Channel, observed: ChannelObservation) {
  return observed.quorums
    .filter(({ name }) => channel.quorums.includes(name))
    .flatMap(({ name, quorum, health }) => {
      if (isUnconfirmed(quorum, health))
        return { isKnown: false, reason: `the quorum of ${name} cannot be confirmed` };
      const { failures = 0 } = health.rules.tolerance?.(quorum, health, channel.name) ?? {};
      const reason =
        failures < 0 ? `the quorum of ${name} is lost` : health.rules.orderingFault?.(channel.name, health);
      return reason === undefined ? [] : { isKnown: true, reason };
    });
}

/** Returns the nodes that do not reach a channel's ordering service, although that works. */
export function nodesCutOff(channel: Channel, observed: ChannelObservation): string[] {
  if (orderingProblems(channel, observed).length > 0) return [];
  return channel.nodes.flatMap(({ name }) => (isCutOff(channel, name, observed) ? name : []));
}

/**
 * Returns the faults of nodes that reach an ordering service, but do not get or commit its blocks. One stays connected to
 * a member that has lost touch with the others, and then never learns of a commit.
 */
function nodesBehind(channel: Channel, observed: ChannelObservation): [string, Fault][] {
  const target = observed.heights?.[channel.name] ?? 0;
  return channel.nodes.flatMap(({ name, upstream }): [string, Fault][] => {
    const health = upstream && healthOf(observed, name);
    const height = (health && heightsOf(health, name)[channel.name]) ?? target;
    return height < target
      ? [[name, { state: "down", reason: conditionOf({ at: height, of: target }) }]]
      : [];
  });
}

/** Evaluates whether a channel can order, and whether its serving nodes satisfy every requirement. */
export function availabilityOf(channel: Channel, observed: ChannelObservation): Availability {
  const ordering = orderingProblems(channel, observed);
  const faults = new Map<string, Fault>([
    ...nodesBehind(channel, observed),
    ...nodesCutOff(channel, observed).map((name) => [name, { state: "down", reason: cutOffReason }] as const),
    ...(observed.faults ?? []),
  ]);
  const policies = channel.requirements.flatMap((requirement) => {
    const nodes = nodeStates(channel, requirement, { ...observed, faults });
    const isMetBy = satisfies(channel, requirement, observed);
    if (isMetBy(serving(nodes))) {
      if (!isMetBy([]) && !groupsOf(possiblyServing(nodes), observed).some(isMetBy))
        return { isKnown: true, reason: `${requirement.title} cannot be met, because ${unreachedReason}` };
      const hasGateway = possiblyServing(nodes).some(
        (one) => !isIsolated(channel, one, observed) || isMetBy([one]),
      );
      const reason = `${requirement.title} cannot be met, because the nodes have not discovered each other`;
      return hasGateway || isMetBy([]) ? [] : { isKnown: true, reason };
    }
    const missing = [
      ...nodes.flatMap(({ fault }) => fault?.service ?? []),
      ...(isMetBy(nodes) ? [] : ["the nodes of other owners"]),
    ];
    const reason = `${requirement.title} cannot be met without ${missing.join(", ")}`;
    return { isKnown: !isMetBy(possiblyServing(nodes)), reason };
  });
  const problems = [...ordering, ...policies];
  const known = problems.filter(({ isKnown }) => isKnown);
  return {
    name: channel.name,
    title: channel.title,
    state: known.length > 0 ? "unavailable" : problems.length > 0 ? "unknown" : "available",
    reasons: [...new Set((known.length > 0 ? known : problems).map(({ reason }) => reason))],
  };
}

/** A requirement that is no longer met once some services have stopped. */
export interface Outage {
  /** The titles of the channel and the requirement. */
  readonly channel: string;
  readonly requirement: string;
  /** The services whose repair would avoid the outage. Empty if it is unavoidable, in which case nothing is refused. */
  readonly repairFirst: readonly { readonly service: string; readonly reason: Reason }[];
}

/**
 * Returns at most one outage per channel that stopping these services together would cause. Ordering is left to the
 * quorum rules. A requirement that is already unmet prevents nothing, and external nodes never make an outage
 * avoidable, so that neither a broken channel nor a partner blocks a repair.
 */
export function outagesOfStopping(
  channels: readonly Channel[],
  stopping: readonly string[],
  observed: ChannelObservation = { quorums: [] },
): Outage[] {
  const stops = ({ services }: NodeState) => services.some((service) => stopping.includes(service));
  return channels.flatMap((channel) => {
    const evaluated = channel.requirements.flatMap((requirement) => {
      const nodes = nodeStates(channel, requirement, observed);
      if (!nodes.some(stops)) return [];
      const isMetBy = satisfies(channel, requirement, observed);
      const isConnected = (some: readonly NodeState[]) =>
        isMetBy([]) || groupsOf(some, observed).some(isMetBy);
      return { requirement, nodes, isMetBy, isConnected, wasMet: isConnected(possiblyServing(nodes)) };
    });
    const isRepair = evaluated.some(
      ({ nodes, wasMet }) => !wasMet && nodes.some((one) => stops(one) && one.fault?.state === "down"),
    );
    const outages = evaluated.flatMap(({ requirement, nodes, isMetBy, isConnected, wasMet }): Outage[] => {
      const leaving = possiblyServing(nodes).filter(stops);
      if (!wasMet || leaving.length === 0) return [];
      const notInSync = syncFault(channel, leaving, observed);
      const others = nodes
        .filter((one) => !stops(one) && one.fault?.state !== "absent")
        .map((one) => ({ ...one, fault: one.fault ?? notInSync(one) }));
      // With unobserved nodes, the stopping ones may be irrelevant to a requirement that cannot be confirmed.
      const matters = leaving.some((one) => isNamedIn(requirement.policy, one));
      if (!matters || isConnected(serving(others))) return [];
      // A node that should see a serving one, and does not, may need a restart.
      const reconnects =
        serving(others).length > 0 && leaving.every((one) => isIsolated(channel, one, observed));
      const repairable = isRepair || reconnects || !isMetBy(others) ? [] : others;
      const repairFirst = repairable.flatMap((one) => {
        const [apart] = serving(others).filter(({ name }) => !isReached(name, one.name, observed.unreached));
        const fault =
          one.fault ?? (apart && { service: one.name, reason: `${apart.name} does not reach it` });
        return fault && isNamedIn(requirement.policy, one)
          ? { service: fault.service, reason: fault.reason }
          : [];
      });
      return [{ channel: channel.title, requirement: requirement.title, repairFirst }];
    });
    return outages.find(({ repairFirst }) => repairFirst.length > 0) ?? outages.slice(0, 1);
  });
}

/**
 * Returns the services whose stop alone interrupts a healthy channel, each with the first requirement that it breaks. It
 * is faster than {@link outagesOfStopping} for each service, because a group of nodes that can be spared is not divided.
 */
export function indispensableServices(channel: Channel): Map<string, string> {
  const healthy = { quorums: [] };
  const found = new Map<string, string>();
  for (const requirement of channel.requirements) {
    const nodes = nodeStates(channel, requirement, healthy);
    const isMetBy = satisfies(channel, requirement, healthy);
    const neededAmong = (start: number, count: number): NodeState[] => {
      if (isMetBy(nodes.toSpliced(start, count))) return [];
      if (count === 1) return nodes.slice(start, start + 1);
      const half = Math.floor(count / 2);
      return [...neededAmong(start, half), ...neededAmong(start + half, count - half)];
    };
    const needed = isMetBy(nodes) ? neededAmong(0, nodes.length) : [];
    for (const service of needed.flatMap(({ services }) => services))
      if (!found.has(service)) found.set(service, requirement.title);
  }
  return found;
}

/** Returns a function that explains why a running node cannot take over from the leaving ones yet. */
function syncFault(channel: Channel, leaving: readonly ChannelNode[], observed: ChannelObservation) {
  const heightOf = ({ name }: ChannelNode) => {
    const health = healthOf(observed, name);
    return (health && heightsOf(health, name)[channel.name]) ?? 0;
  };
  const target = Math.max(...leaving.map(heightOf));
  const counts = discoveredCounts(channel, observed);
  // Without anchor peers, no node discovers those of other organisations.
  const discoversOthers = leaving.some(
    ({ name, principals: [organization = ""] }) =>
      (counts.get(name) ?? 0) >= channel.nodes.filter((one) => one.principals.includes(organization)).length,
  );
  return (node: ChannelNode): NodeState["fault"] => {
    const down = (reason: Reason) => ({ state: "down", service: node.name, reason }) as const;
    if (observed.repaired?.includes(node.name)) return undefined;
    // If the leaving nodes are cut off too, the ordering service may be down, which must not block their repair.
    if (
      isCutOff(channel, node.name, observed) &&
      !leaving.every(({ name }) => isCutOff(channel, name, observed))
    )
      return down(cutOffReason);
    if (heightOf(node) + toleratedLag < target)
      return down(conditionOf(`${channel.title}: `, { at: heightOf(node), of: target }));
    return discoversOthers && !counts.get(node.name)
      ? down(`has discovered no other node in ${channel.title}`)
      : undefined;
  };
}

/** Describes an outage as a warning or, if it is avoidable, as a refusal with its remedy. */
export function outageText({ channel, requirement, repairFirst }: Outage, stopping: string): string {
  const needed = repairFirst.map(({ service }) => service);
  const cause = `without ${stopping}: ${requirement} cannot be met`;
  return repairFirst.length === 0
    ? `${channel} is unavailable ${cause}`
    : `${channel} would be unavailable ${cause}; repair first: ${needed.join(", ")} (if stopped: npx consortium service start ${needed.join(" ")}). To accept the outage instead, first run: npx consortium service stop ${stopping} --accept outage`;
}

/** Returns the services of these channels that do not serve. */
export function faultyServices(channels: readonly Channel[], observed: ChannelObservation): Set<string> {
  // The contract of a node that is down is not probed, and serves nothing either.
  return new Set(
    faultyNodes(channels, observed).flatMap(({ services, fault }) =>
      services.slice(services.indexOf(fault?.service ?? "")),
    ),
  );
}

/**
 * Returns the names of the observed quorums in the order of a rolling update. Those without a running member have
 * nothing to lose and form the first batch. The others follow one at a time, those with faults first.
 */
export function quorumBatches(channels: readonly Channel[], observed: ChannelObservation): string[][] {
  const faulty = new Set(faultyNodes(channels, observed).map(({ name }) => name));
  const ranked = observed.quorums.map(({ name, quorum: { members }, health }) => {
    const down = members.filter((one) => !isUp(one, health) && !isUnobserved(one, health));
    const stopped = down.filter(
      ({ name }) => isLockedOut(name, health) || health.members[name]?.container.status !== "running",
    );
    const conditions = [
      stopped.length === members.length,
      down.length > 0 || members.some(({ name }) => certificateFault(name, health)),
      members.some((one) => faulty.has(one.name)),
      true,
    ];
    return { name, rank: conditions.indexOf(true) };
  });
  const later = ranked.filter(({ rank }) => rank > 0).sort((a, b) => a.rank - b.rank);
  return [ranked.flatMap(({ name, rank }) => (rank === 0 ? name : [])), ...later.map(({ name }) => [name])];
}

function faultyNodes(channels: readonly Channel[], observed: ChannelObservation): NodeState[] {
  return channels
    .flatMap((channel) => channel.requirements.flatMap((one) => nodeStates(channel, one, observed)))
    .filter(({ fault }) => fault && fault.state !== "unknown");
}
