import { compareVersions } from "../engine-range.js";
import {
  changedSettings,
  channelRoot,
  configUpdate,
  type Genesis,
  minimalSigners,
  type PolicyOverrides,
  planChanges,
  settingsOf,
  signerInRole,
  signersOf,
  unknownCertificate,
  unknownKey,
  withoutImplied,
} from "./blocks/index.js";
import { alignedWith } from "./blocks/partners.js";
import { type Applied, managedSettings, nextRevisions, pendingSettings, type Revisions } from "./managed.js";
import { usesBrokers } from "./ordering/traits.js";
import { isFabric3 } from "./versions.js";

/** The properties that determine whether a channel's configuration can change. */
export interface ChannelFacts {
  /** MSP ids of its organisations. */
  readonly organizations: readonly string[];
  /** MSP ids of the organisations that run its orderers. */
  readonly ordering: readonly string[];
  /** `name:port` of the channel's brokers, sorted by id. Empty unless the channel uses Kafka. */
  readonly brokers: readonly string[];
  readonly version: string;
  /** The consensus type. */
  readonly consensus: string;
  readonly agreement?: PolicyOverrides;
}

/** Returns the facts of a channel as the stack describes it. */
export function channelFacts({ organizations, ordering, version, agreement }: Genesis): ChannelFacts {
  return {
    organizations: organizations.map(({ mspId }) => mspId),
    ordering: ordering.organizations.map(({ mspId }) => mspId),
    brokers: usesBrokers(ordering.consensus) ? ordering.consensus.brokers : [],
    version,
    consensus: ordering.consensus.type,
    ...(agreement ? { agreement } : {}),
  };
}

/** The stored state of a channel's earlier updates. */
export interface ChannelHistory {
  /** The input of the last successful update. */
  readonly wanted: Genesis;
  /** The result of the last successful update. */
  readonly applied: Applied;
  /** The revisions at the last attempted update. */
  readonly revisions: Revisions;
}

/**
 * Returns one line per setting that a channel's next update may change, and the admins who sign it.
 * @param now the desired configuration. It may contain `unknownCertificate` placeholders during a preview
 * @param admins MSP ids of the organisations whose keys the stack holds
 */
export function previewUpdate(
  history: ChannelHistory,
  now: Genesis,
  kind: "system" | "application",
  admins: readonly string[],
): { readonly lines: string[]; readonly signers: string[] } {
  const [before, desired] = [channelRoot(history.wanted, kind), channelRoot(now, kind)];
  const [was, written] = [settingsOf(before), settingsOf(desired)];
  const pending = pendingSettings(
    nextRevisions(history.revisions, managedSettings(now, kind)),
    history.applied,
  );
  const partners = now.partners?.map(({ mspId }) => mspId) ?? [];
  const changes = planChanges(before, alignedWith(before, desired, partners), (name) =>
    pending.includes(name),
  );
  const will = settingsOf(changes.at(-1)?.to ?? before);
  const changed = withoutImplied(changedSettings(was, will), { ...was, ...will }).map((name) => {
    const renewal = name in was && will[name]?.includes(unknownKey) ? " (a renewal keeps the key)" : "";
    return `${name}: ${was[name] ?? "none"} → ${will[name] ?? "none"}${renewal}`;
  });
  const reverted = pending
    .filter((name) => was[name] === written[name] && !name.includes("/CRL/"))
    .map((name) =>
      history.applied.revisions?.[name] === ""
        ? `${name}: ${written[name] ?? "none"}, if the other owners have signed`
        : `${name}: reset to ${written[name] ?? "none"} (an interrupted update may have changed it)`,
    );
  const unknownCrls = [...now.organizations, ...now.ordering.organizations]
    .filter(({ crls }) => crls?.includes(unknownCertificate))
    .map(({ mspId }) => `MSP/${mspId}/CRL: ${unknownKey}`);
  const candidates = admins.map((mspId) => signerInRole(mspId, "admin"));
  const signers = changes.flatMap(({ from, to }) => {
    const update = configUpdate(now.channel, from, to);
    const chosen = minimalSigners(Object.values(update ? signersOf(update, from) : {}), candidates);
    return chosen?.map(({ mspId }) => mspId) ?? ["admins of other owners (written as a proposal)"];
  });
  return { lines: [...changed, ...reverted, ...new Set(unknownCrls)], signers: [...new Set(signers)] };
}

/** Returns why a channel cannot change its Fabric version, or undefined if it can. */
export function cannotChangeVersion(before: ChannelFacts, now: ChannelFacts): string | undefined {
  if (compareVersions(now.version, before.version) < 0)
    return `it has the capabilities of Fabric ${before.version}, which cannot be lowered: older nodes would exit. Restore version: "${before.version}"`;
  if (usesBrokers({ type: before.consensus }) && isFabric3(now.version))
    return `it uses Kafka ordering, which Fabric ${now.version} does not support. Set version: "2.5" and run pulumi up first, then raise the version`;
  return undefined;
}

/**
 * Returns why a channel's brokers cannot change this way, or undefined if they can. Brokers are updated in id order. A
 * new broker must be last, because existing brokers can resolve its name only after their own update.
 */
export function cannotChangeBrokers(before: ChannelFacts, now: ChannelFacts): string | undefined {
  const names = ({ brokers }: ChannelFacts) => brokers.map((address) => address.split(":")[0]);
  const [had, has] = [names(before), names(now)];
  if (!usesBrokers({ type: now.consensus }) || had.every((name, index) => has[index] === name))
    return undefined;
  return `the channel's brokers are ${had.join(", ")} (sorted by id) and cannot become ${has.join(", ")}. In fabric.ordering.kafka, keep each of them with its id, and give a new one a higher id`;
}

/**
 * Returns why the stack cannot sign a change, or undefined if it can. A majority of the channel's current admins must
 * sign, and removing an organisation from the stack deletes its keys.
 * @param signers MSP ids of the organisations in the stack
 */
export function cannotSign(
  before: ChannelFacts,
  now: ChannelFacts,
  signers: readonly string[],
): string | undefined {
  for (const list of ["organizations", "ordering"] as const) {
    // For a custom policy, the step reads the policy from the channel.
    if (list === "organizations" && before.agreement?.policies.Admins !== undefined) continue;
    const present = before[list];
    const removed = present.filter((mspId) => !signers.includes(mspId));
    const needed = Math.floor(present.length / 2) + 1;
    if (removed.length === 0 || present.length - removed.length >= needed) continue;
    if (now[list].join() === present.join()) continue;
    return (
      `${removed.join(", ")} cannot leave the channel and the stack at once: ${needed} of ${present.join(", ")} must sign, but removing an organisation from the stack deletes its keys. ` +
      "Restore the organisation, remove it from the channel only, run pulumi up, then remove it from the stack"
    );
  }
  return undefined;
}
