/**
 * Rotation of Raft consenters' TLS keys. The channels identify a consenter by that key, so each orderer restarts with
 * its new key, and the channels accept it before the next orderer stops. For each orderer whose key has changed, the
 * state records the generation of the key that it has started with, and of the key that all its channels know.
 */

import { existsSync, rmSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";
import type { ConfigureChannelSpec } from "../../src/actions/fabric/specs.js";
import { appliedResources } from "../../src/state/applied.js";
import { channelBeingDeleted } from "../../src/state/in-progress.js";
import type { StoredResource } from "../../src/state/stored-resource.js";
import { formerChannels, recordedGenesisHash } from "../../src/topology/fabric/history/known-channels.js";
import { material } from "../../src/topology/fabric/material.js";
import { hasRaftLog, usesBrokers } from "../../src/topology/fabric/ordering/traits.js";
import { sharesOrdering } from "../../src/topology/fabric/partners.js";
import type { KeyRecord } from "../../src/topology/fabric/pki/issued.js";
import {
  issuedIn,
  keyGenerations,
  keyRecordSuffixes,
  latestKey,
  type RetiredCertificate,
} from "../../src/topology/fabric/pki/issued.js";
import { foreignOrdererCounts, orderersToRekey } from "../../src/topology/fabric/pki/rotation.js";
import type { PlanWithFabric } from "../../src/topology/fabric/types.js";
import { summarize } from "../../src/topology/formats/certificate-summary.js";
import { ActionResource, lastRun, reportWaiting, runAction, runCheck } from "../action.js";
import type { NewKey, QuorumOptions } from "../deployment-target.js";
import { currentMode } from "../journal.js";
import { defined } from "../outputs.js";
import { onlyAfter } from "../revision.js";
import { keptRecord } from "../teardown.js";
import { administrators, ordererAdmins, ordererInputs } from "./channel-configuration.js";
import { adminDeadlineSeconds, allRelays, relaysOf } from "./locations.js";
import type { Organization } from "./organization.js";

function raftOrderers({ networks: { fabric } }: PlanWithFabric): string[] {
  const { consensus, organizations } = fabric.ordering;
  return hasRaftLog(consensus) ? organizations.flatMap(({ orderers }) => orderers) : [];
}

/**
 * Returns the generations that the consenters keep in a run that cannot restart them one at a time: a restore, a rebuild
 * after data loss, or the renewal of expired certificates. New keys would then leave the channels without a quorum.
 */
function pinnedInRecovery(
  plan: PlanWithFabric,
  previous: readonly StoredResource[],
  retired: readonly RetiredCertificate[],
): Map<string, number> {
  if (retired.length === 0) return new Map();
  const { tlsKeys, otherCertificates } = issuedIn(previous);
  const orderers = raftOrderers(plan).filter((name) => tlsKeys.some(({ identity }) => identity === name));
  // A container's resource has the container's name, and a StatefulSet's has the pod's name.
  const workloads = previous
    .filter(({ type }) => /:(Container|StatefulSet)$/.test(type))
    .map(({ name }) => name);
  const missing = plan.services.filter(
    ({ name, container, server }) =>
      orderers.includes(name) && !workloads.includes(container) && !workloads.includes(server),
  );
  // After an interrupted renewal, the orderers may still run with the certificates of the last channel update.
  const applied = appliedResources<ConfigureChannelSpec>(previous, "fabric:ChannelConfig").flatMap(
    ({ spec }) => {
      const { consensus } = spec.desired.ordering;
      return usesBrokers(consensus) ? [] : consensus.consenters.map(({ certificate }) => certificate);
    },
  );
  const hasExpired = [...otherCertificates, ...applied]
    .map(summarize)
    .some(({ name, notAfter }) => orderers.includes(name) && Date.parse(notAfter) < Date.now());
  // A plain update also recreates them, for example after `destroy --exclude-protected`.
  if (missing.length < 2 && !hasExpired && (currentMode()?.scope ?? "all") === "all") return new Map();
  const deployed = keyGenerations(previous, "deployed");
  const pinned = new Map(orderers.map((name) => [name, deployed.get(name) ?? 1]));
  const postponed = tlsKeys
    .filter(({ identity, generation }) => pinned.get(identity) === generation)
    .filter(({ fingerprint }) => retired.some(({ key }) => key === fingerprint))
    .map(({ identity }) => identity);
  if (postponed.length > 0)
    void pulumi.log.warn(
      `the TLS keys of ${postponed.join(", ")} are replaced by the next pulumi up, because this one restores the orderers first`,
    );
  return pinned;
}

const proposalName = "consenter-key-proposal";

/** Returns the last proposal if it is signed, and is for the key that its orderer gets next. */
function signedProposal(previous: readonly StoredResource[], retired: readonly RetiredCertificate[]) {
  const last = lastRun(previous, "fabric:KeyProposal", proposalName);
  if (!last?.result.isSigned) return undefined;
  const [deployed, known] = (["deployed", "known"] as const).map((kind) =>
    keyGenerations(previous, kind).get(last.spec.name),
  );
  // Once the orderer has restarted, only the signed certificate can give it its vote back without new signatures.
  if (deployed === known && !last.result.files.every((file) => existsSync(file))) return undefined;
  const { key } = summarize(last.spec.certificate);
  const isNext = latestKey({ keys: issuedIn(previous).tlsKeys }, last.spec.name)?.fingerprint === key;
  return isNext && retired.every((one) => one.key !== key)
    ? { ...last.spec, files: last.result.files }
    : undefined;
}

/**
 * Decides which consenters keep their TLS keys in this run. If other owners run consenters, they must sign each new key,
 * and each update builds on the one before. One orderer at a time then proposes its key, and restarts once that is signed.
 */
export function planConsenterKeys(
  plan: PlanWithFabric,
  previous: readonly StoredResource[],
  retired: readonly RetiredCertificate[],
) {
  const { fabric } = plan.networks;
  const [pinned, signed] = [pinnedInRecovery(plan, previous, retired), signedProposal(previous, retired)];
  if (pinned.size > 0 || foreignOrdererCounts(fabric).every((count) => count === 0))
    return { pinned, signed };
  const [deployed, known] = [keyGenerations(previous, "deployed"), keyGenerations(previous, "known")];
  const waiting = orderersToRekey(fabric, issuedIn(previous)).filter(
    (name) => raftOrderers(plan).includes(name) && name !== signed?.name,
  );
  return {
    pinned: new Map(waiting.map((name) => [name, deployed.get(name) ?? 1])),
    proposing: waiting.find((name) => deployed.get(name) === known.get(name)),
    signed,
  };
}

/** The network whose consenters get new keys. */
export interface KeyRotation extends Pick<ReturnType<typeof planConsenterKeys>, "proposing" | "signed"> {
  readonly plan: PlanWithFabric;
  readonly organizations: readonly Organization[];
  readonly previous: readonly StoredResource[];
}

/** Returns the inputs of the actions that propose a consenter's certificate, and that submit it. */
function keyUpdates(
  { plan, organizations, previous }: KeyRotation,
  name: string,
  certificate: pulumi.Input<string>,
) {
  const { channels } = plan.networks.fabric;
  const owners = organizations.filter(({ planned }) => planned.orderers.length > 0);
  const owner = defined(
    owners.find(({ planned }) => planned.orderers.includes(name)),
    `the owner of ${name}`,
  );
  const former = formerChannels(plan, previous);
  const genesisHashes = Object.fromEntries(
    [...channels.map((one) => one.name), ...Object.keys(former)].map((one) => [
      one,
      recordedGenesisHash(previous, one),
    ]),
  );
  const shared = channels.filter((one) => sharesOrdering(one) && genesisHashes[one.name]);
  // An only orderer cannot submit while it has no vote, so a peer forwards the update to the other owners' orderers.
  const forwarded = (raftOrderers(plan).length === 1 ? shared : []).flatMap((one) => {
    const relays = relaysOf(plan, organizations, one);
    return relays ? [[one.name, relays] as const] : [];
  });
  const relays = { ...Object.fromEntries(forwarded), ...allRelays(plan, organizations, former) };
  const spec = {
    name,
    certificate,
    orderers: ordererInputs(plan, owners),
    deleted: channelBeingDeleted(previous),
    relays,
    genesisHashes,
    deadlineSeconds: adminDeadlineSeconds,
  };
  const secrets = { ...administrators(plan, owner, organizations), clients: ordererAdmins(owners) };
  return {
    propose: {
      action: "fabric:KeyProposal",
      spec: { ...spec, channels: shared.map((one) => one.name) },
      secrets,
    },
    submit: { action: "rotate-consenter", spec, secrets },
  } as const;
}

/** Registers the proposal of the next key, if one is due. It must follow all other updates of the channels. */
export function proposeKey(rotation: KeyRotation, opts: pulumi.CustomResourceOptions): void {
  const certificate = rotation.organizations.find(({ pki }) => pki.proposedCertificate)?.pki
    .proposedCertificate;
  if (!rotation.proposing || !certificate) return;
  reportWaiting(
    "key rotation",
    new ActionResource(proposalName, keyUpdates(rotation, rotation.proposing, certificate).propose, opts)
      .result,
  );
}

/** Registers the records of the consenters whose key is unchanged. @returns the others, for the orderers' quorum */
export function consenterKeys(rotation: KeyRotation, parent: pulumi.Resource): QuorumOptions["newKeys"] {
  const { plan, organizations, previous } = rotation;
  const stored = { deployed: keyGenerations(previous, "deployed"), known: keyGenerations(previous, "known") };
  const record = (kind: KeyRecord, name: string, input: number, opts: pulumi.CustomResourceOptions = {}) =>
    keptRecord(name + keyRecordSuffixes[kind], input, { ...opts, parent, protect: plan.data === "keep" });
  const owners = organizations.filter(({ planned }) => planned.orderers.length > 0);
  const newKeys = new Map<string, NewKey>();
  for (const [name, owner] of owners.flatMap((one) =>
    one.planned.orderers.map((node) => [node, one] as const),
  )) {
    const generation = owner.pki.tlsGenerations.get(name) ?? 1;
    if (generation === (stored.known.get(name) ?? 1)) continue;
    if (!raftOrderers(plan).includes(name)) {
      // A migration to Raft writes the current keys into the channels.
      for (const records of Object.values(stored)) records.set(name, generation);
      continue;
    }
    const signed = rotation.signed?.name === name ? rotation.signed : undefined;
    const certificate =
      signed?.certificate ??
      defined(owner.pki.material.get(material.tlsCertificate(name)), `the certificate of ${name}`);
    const { propose, submit } = keyUpdates(rotation, name, certificate);
    const rotate = new pulumi.ResourceHook(`${name}-rotate`, () => runCheck(submit));
    const hooks = { beforeCreate: [rotate], beforeUpdate: [rotate] };
    newKeys.set(name, {
      isDeployed: stored.deployed.get(name) === generation,
      async requireConsent() {
        if (propose.spec.channels.length === 0) return;
        const { isSigned, waiting = [] } = await runAction(propose);
        if (isSigned) return;
        // They are stale. Without them, the next update keeps the old key and goes on.
        for (const file of signed?.files ?? []) rmSync(file, { force: true });
        throw new Error(
          `${name} keeps its TLS key, and was not restarted:\n  ${waiting.join("\n  ")}\nNext: pulumi up`,
        );
      },
      announce({ urn }) {
        // Recorded first: once one channel has the key, the orderer must never return to the old one.
        const deployed = record("deployed", name, generation, { dependsOn: onlyAfter(urn) });
        return record("known", name, generation, { dependsOn: [deployed], hooks });
      },
    });
  }
  for (const kind of ["deployed", "known"] as const)
    for (const [name, generation] of stored[kind]) if (!newKeys.has(name)) record(kind, name, generation);
  return newKeys;
}
