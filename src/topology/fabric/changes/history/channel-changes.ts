import {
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
} from "../../../../protocols/fabric/blocks/index.js";
import { alignedWith } from "../../../../protocols/fabric/blocks/partners.js";
import { usesBrokers } from "../../../../protocols/fabric/consensus-traits.js";
import { type Applied, managedSettings, nextRevisions, pendingSettings, type Revisions } from "../managed.js";
import type { ChannelFacts } from "./records.js";

/** Returns the facts of a channel as the stack describes it. */
export function channelFacts({
  organizations,
  ordering,
  version,
  agreement,
  invited,
}: Genesis): ChannelFacts {
  return {
    organizations: organizations.map(({ mspId }) => mspId),
    ordering: ordering.organizations.map(({ mspId }) => mspId),
    brokers: usesBrokers(ordering.consensus) ? ordering.consensus.brokers : [],
    version,
    consensus: ordering.consensus.type,
    ...(agreement?.policies.Admins !== undefined && { customAdmins: true }),
    ...(invited && { invited: true }),
  };
}

/** The stored state of a channel's earlier updates. */
export interface ChannelHistory {
  /** The input of the last successful update. */
  readonly desired: Genesis;
  /** The result of the last successful update. */
  readonly applied: Applied;
  /** The revisions at the last attempted update. */
  readonly revisions: Revisions;
}

/**
 * Returns one line per setting that a channel's next update may change, and the admins who sign it.
 * @param planned the desired configuration. It may contain `unknownCertificate` placeholders during a preview
 * @param admins MSP ids of the organisations whose keys the stack holds
 * @param revoked the serial numbers in the CRLs that are not signed yet, by MSP ID
 */
export function previewUpdate(
  history: ChannelHistory,
  planned: Genesis,
  kind: "system" | "application",
  admins: readonly string[],
  revoked: ReadonlyMap<string, readonly string[]> = new Map(),
): { readonly lines: string[]; readonly signers: string[] } {
  const before = channelRoot(history.desired, kind);
  const was = settingsOf(before);
  const unsigned: Record<string, string> = {};
  // A placeholder stays only for a CRL with new entries, because it counts as a change that an admin signs.
  const withAppliedCrls = <Bundle extends Genesis["organizations"][number]>(bundle: Bundle): Bundle => {
    const { mspId, crls } = bundle;
    if (!crls?.includes(unknownCertificate)) return bundle;
    const { organizations, ordering } = history.desired;
    const applied =
      [...organizations, ...ordering.organizations].find((one) => one.mspId === mspId)?.crls ?? [];
    const added = (revoked.get(mspId) ?? [])
      .map((serial) => `MSP/${mspId}/CRL/${serial}`)
      .filter((name) => !was[name]);
    for (const name of added) unsigned[name] = "revoked";
    return { ...bundle, crls: added.length > 0 ? [...applied, unknownCertificate] : applied };
  };
  const now = {
    ...planned,
    organizations: planned.organizations.map(withAppliedCrls),
    ordering: { ...planned.ordering, organizations: planned.ordering.organizations.map(withAppliedCrls) },
  };
  const desired = channelRoot(now, kind);
  const written = settingsOf(desired);
  const pending = pendingSettings(
    nextRevisions(history.revisions, managedSettings(now, kind)),
    history.applied,
  );
  const partners = now.partners?.map(({ mspId }) => mspId) ?? [];
  const changes = planChanges(before, alignedWith(before, desired, partners), (name) =>
    pending.includes(name),
  );
  const will = { ...settingsOf(changes.at(-1)?.to ?? before), ...unsigned };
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
  const candidates = admins.map((mspId) => signerInRole(mspId, "admin"));
  const signers = changes.flatMap(({ from, to }) => {
    const update = configUpdate(now.channel, from, to);
    const chosen = minimalSigners(Object.values(update ? signersOf(update, from) : {}), candidates);
    return chosen?.map(({ mspId }) => mspId) ?? ["admins of other owners (written as a proposal)"];
  });
  return { lines: [...changed, ...reverted], signers: [...new Set(signers)] };
}
