/** Decides which Raft consenters get their next TLS key in an update. The channels identify a consenter by that key. */

import { hasRaftLog, usesBrokers } from "../../../../protocols/fabric/consensus-traits.js";
import { summarize } from "../../../../protocols/formats/certificate-summary.js";
import type { Status } from "../../../../state/status.js";
import type { UpdateConditions } from "../../../changes/update-conditions.js";
import { workloadName } from "../../../plan/model/plan.js";
import type { FabricPlan, PlanWithFabric } from "../../plan/types.js";
import { issuedIn, storedSignatures } from "../../state/pki.js";
import { deployedFabric } from "../../state/status.js";
import type { RetiredCertificate } from "./issued.js";
import { latestKey } from "./issued.js";
import { foreignOrdererCounts, orderersToRekey } from "./rotation.js";

export interface ConsenterKeys {
  /** The generations of the consenters that must not get a new key, by name. */
  readonly pinned: ReadonlyMap<string, number>;
  /** The consenters whose retired key is replaced only by the next update, because this one restores them. */
  readonly postponed: readonly string[];
  /** The pinned consenter whose next key is created already, so that other owners can approve it. */
  readonly proposing?: string | undefined;
  /** The certificate that the other owners have signed, with the files of their signatures. */
  readonly signed:
    | { readonly name: string; readonly certificate: string; readonly files: readonly string[] }
    | undefined;
}

/** Returns the names of the stack's orderers if they use Raft. */
export function raftOrderers({ ordering: { consensus, organizations } }: FabricPlan): string[] {
  return hasRaftLog(consensus) ? organizations.flatMap(({ orderers }) => orderers) : [];
}

/**
 * If other owners run consenters, they must sign each new key, and each update builds on the one before. One orderer at a
 * time then proposes its key, and restarts once that is signed.
 */
export function planConsenterKeys(
  plan: PlanWithFabric,
  status: Status,
  retired: readonly RetiredCertificate[],
  conditions: UpdateConditions,
): ConsenterKeys {
  const { fabric } = plan.networks;
  const issued = issuedIn(status);
  const { tlsKeys, deployedKeys, knownKeys } = issued;
  const pin = (names: readonly string[]) =>
    new Map(names.map((name) => [name, deployedKeys?.get(name) ?? 1]));
  const signed = signedProposal(status, retired, conditions);
  const deployed = raftOrderers(fabric).filter((name) => tlsKeys.some(({ identity }) => identity === name));
  if (retired.length > 0 && deployed.length > 0 && restartsTogether(deployed, plan, status, conditions)) {
    const pinned = pin(deployed);
    const postponed = tlsKeys
      .filter(({ identity, generation }) => pinned.get(identity) === generation)
      .filter(({ fingerprint }) => retired.some(({ key }) => key === fingerprint));
    return { pinned, postponed: postponed.map(({ identity }) => identity), signed };
  }
  if (foreignOrdererCounts(fabric).every((count) => count === 0))
    return { pinned: new Map(), postponed: [], signed };
  const waiting = orderersToRekey(fabric, issued).filter(
    (name) => raftOrderers(fabric).includes(name) && name !== signed?.name,
  );
  const proposing = waiting.find((name) => deployedKeys?.get(name) === knownKeys?.get(name));
  return { pinned: pin(waiting), postponed: [], proposing, signed };
}

/**
 * Checks whether an update cannot restart these consenters one at a time: in a restore, a rebuild after data loss, or the
 * renewal of expired certificates. New keys would then leave the channels without a quorum.
 */
function restartsTogether(
  orderers: readonly string[],
  plan: PlanWithFabric,
  status: Status,
  { now, scope }: UpdateConditions,
): boolean {
  // A plain update also recreates them, for example after `destroy --exclude-protected`.
  const missing = plan.services.filter(
    (one) => orderers.includes(one.name) && !status.workloads.has(workloadName(plan, one)),
  );
  // After an interrupted renewal, the orderers may still run with the certificates of the last channel update.
  const listed = deployedFabric(status).configs.flatMap(({ spec }) => {
    const { consensus } = spec.desired.ordering;
    return usesBrokers(consensus) ? [] : consensus.consenters.map(({ certificate }) => certificate);
  });
  const hasExpired = [...issuedIn(status).otherCertificates, ...listed]
    .map(summarize)
    .some(({ name, notAfter }) => orderers.includes(name) && Date.parse(notAfter) < now.getTime());
  return missing.length >= 2 || hasExpired || scope !== "all";
}

/** Returns the last proposal if it is signed, and is for the key that its orderer gets next. */
function signedProposal(
  status: Status,
  retired: readonly RetiredCertificate[],
  { fileExists }: UpdateConditions,
): ConsenterKeys["signed"] {
  const { proposal } = storedSignatures(status);
  if (!proposal?.result.isSigned) return undefined;
  const { name, certificate } = proposal.spec;
  const { files } = proposal.result;
  const { tlsKeys, deployedKeys, knownKeys } = issuedIn(status);
  // Once the orderer has restarted, only the signed certificate can give it its vote back without new signatures.
  if (deployedKeys?.get(name) === knownKeys?.get(name) && !files.every((file) => fileExists(file)))
    return undefined;
  const { key } = summarize(certificate);
  const isNext = latestKey({ keys: tlsKeys }, name)?.fingerprint === key;
  return isNext && retired.every((one) => one.key !== key) ? { name, certificate, files } : undefined;
}
