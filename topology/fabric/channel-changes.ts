import { compareVersions } from "../engine-range.js";
import {
  type Agreement,
  changedSettings,
  channelRoot,
  configUpdate,
  type Genesis,
  minimalSigners,
  planChanges,
  settingsOf,
  signerInRole,
  signersOf,
  unknownCertificate,
  unknownKey,
  withoutImplied,
} from "./blocks/index.js";
import { type Applied, nextRevisions, pendingSettings, type Revisions } from "./managed.js";
import { isFabric3 } from "./versions.js";

/** What decides whether a channel's configuration can change. */
export interface ChannelFacts {
  /** MSP ids of its organisations. */
  readonly organizations: readonly string[];
  /** MSP ids of the organisations that run its orderers. */
  readonly ordering: readonly string[];
  /** `name:port` of its brokers in order of id. None unless it is on Kafka. */
  readonly brokers: readonly string[];
  readonly version: string;
  /** How its orderers agree. */
  readonly consensus: string;
  readonly agreement?: Agreement;
}

/** The facts of a channel as the stack describes it. */
export function channelFacts({ organizations, ordering, version, agreement }: Genesis): ChannelFacts {
  return {
    organizations: organizations.map(({ mspId }) => mspId),
    ordering: ordering.organizations.map(({ mspId }) => mspId),
    brokers: ordering.consensus.type === "kafka" ? ordering.consensus.brokers : [],
    version,
    consensus: ordering.consensus.type,
    ...(agreement ? { agreement } : {}),
  };
}

/** What the state holds about a channel's earlier updates. */
export interface ChannelHistory {
  /** The input of the last successful update. */
  readonly wanted: Genesis;
  /** Its result. */
  readonly applied: Applied;
  /** As of the last attempted update. */
  readonly revisions: Revisions;
}

/**
 * A line for each setting that the next update of a channel may change, and one for who signs.
 * @param now may hold `unknownCertificate`
 * @param admins MSP ids of the organisations whose keys the stack holds
 */
export function previewUpdate(
  history: ChannelHistory,
  now: Genesis,
  kind: "system" | "application",
  admins: readonly string[],
): string[] {
  const [before, wanted] = [channelRoot(history.wanted, kind), channelRoot(now, kind)];
  const [was, written] = [settingsOf(before), settingsOf(wanted)];
  const pending = pendingSettings(nextRevisions(history.revisions, written), history.applied);
  const changes = planChanges(before, wanted, (name) => pending.includes(name));
  const will = settingsOf(changes.at(-1)?.to ?? before);
  const changed = withoutImplied(changedSettings(was, will), { ...was, ...will }).map((name) => {
    const renewal = name in was && will[name]?.includes(unknownKey) ? " (a renewal keeps the key)" : "";
    return `${name}: ${was[name] ?? "none"} → ${will[name] ?? "none"}${renewal}`;
  });
  const reverted = pending
    .filter((name) => was[name] === written[name] && !name.includes("/CRL/"))
    .map((name) => `${name}: back to ${written[name] ?? "none"}, if an unfinished update changed it`);
  const unknownCrls = [...now.organizations, ...now.ordering.organizations]
    .filter(({ crls }) => crls?.includes(unknownCertificate))
    .map(({ mspId }) => `MSP/${mspId}/CRL: ${unknownKey}`);
  const candidates = admins.map((mspId) => signerInRole(mspId, "admin"));
  const signers = changes.flatMap(({ from, to }) => {
    const update = configUpdate(now.channel, from, to);
    const chosen = minimalSigners(Object.values(update ? signersOf(update, from) : {}), candidates);
    return chosen?.map(({ mspId }) => mspId) ?? ["one whose key this stack does not hold"];
  });
  return [
    ...changed,
    ...reverted,
    ...new Set(unknownCrls),
    ...(signers.length > 0 ? [`administrators who sign: ${[...new Set(signers)].join(", ")}`] : []),
  ];
}

/** Why a channel cannot go from one version of Fabric to another. Undefined when it can. */
export function cannotClimb(before: ChannelFacts, now: ChannelFacts): string | undefined {
  if (compareVersions(now.version, before.version) < 0)
    return `its capabilities are those of Fabric ${before.version}, and they never fall: older nodes would end. Put back: version: "${before.version}"`;
  if (before.consensus === "kafka" && isFabric3(now.version))
    return `its orderers agree through Kafka, which Fabric ${now.version} cannot read. Take version: "2.5" and run pulumi up first, then raise the version`;
  return undefined;
}

/**
 * Why a channel's brokers cannot change so. Brokers take their turns in order of id, and a new one must come last: the others
 * can resolve its name only after their own turn. Undefined when they can.
 */
export function cannotChangeBrokers(before: ChannelFacts, now: ChannelFacts): string | undefined {
  const names = ({ brokers }: ChannelFacts) => brokers.map((address) => address.split(":")[0]);
  const [had, has] = [names(before), names(now)];
  if (now.consensus !== "kafka" || had.every((name, index) => has[index] === name)) return undefined;
  return `its brokers are ${had.join(", ")} in order of id, and cannot become ${has.join(", ")}. In fabric.ordering.kafka keep each of them with its id, and give a new one a higher id`;
}

/**
 * Why the stack cannot sign a change: a majority of the channel's present administrators must agree, and the keys of an
 * organisation that was taken out of the stack are gone. Undefined when it can.
 * @param signers MSP ids of the organisations in the stack
 */
export function cannotSign(
  before: ChannelFacts,
  now: ChannelFacts,
  signers: readonly string[],
): string | undefined {
  for (const list of ["organizations", "ordering"] as const) {
    // Another rule than a majority: the step reads it from the channel.
    if (list === "organizations" && before.agreement?.policies.Admins !== undefined) continue;
    const present = before[list];
    const gone = present.filter((mspId) => !signers.includes(mspId));
    const needed = Math.floor(present.length / 2) + 1;
    if (gone.length === 0 || present.length - gone.length >= needed) continue;
    if (now[list].join() === present.join()) continue;
    return (
      `${gone.join(", ")} cannot leave the channel and the stack at once: ${needed} of ${present.join(", ")} must sign, and its keys would be gone. ` +
      "Put it back, take it out of the channel only, run pulumi up, and remove it then"
    );
  }
  return undefined;
}
