/**
 * Rotation of Raft consenters' TLS keys. The channels identify a consenter by that key, so each orderer restarts with
 * its new key, and the channels accept it before the next orderer stops. For each orderer whose key has changed, the
 * state records the generation of the key that it has started with, and of the key that all its channels know.
 */

import * as pulumi from "@pulumi/pulumi";
import type { ConfigureChannelSpec } from "../../src/actions/fabric/specs.js";
import { heldMembers } from "../../src/actions/gates/member.js";
import { appliedResources } from "../../src/state/applied.js";
import type { StoredResource } from "../../src/state/stored-resource.js";
import { formerChannels, recordedGenesisHash } from "../../src/topology/fabric/history/known-channels.js";
import { material } from "../../src/topology/fabric/material.js";
import { hasRaftLog, usesBrokers } from "../../src/topology/fabric/ordering/traits.js";
import { issuedIn, type RetiredCertificate } from "../../src/topology/fabric/pki/issued.js";
import type { PlanWithFabric } from "../../src/topology/fabric/types.js";
import { summarize } from "../../src/topology/formats/certificate-summary.js";
import { runCheck } from "../action.js";
import type { DeploymentTarget, NewKey, QuorumOptions } from "../deployment-target.js";
import { defined } from "../outputs.js";
import { onlyAfter } from "../revision.js";
import { administrators, ordererAdmins, ordererInputs } from "./channel-configuration.js";
import { adminDeadlineSeconds, allRelays } from "./locations.js";
import type { Organization } from "./organization.js";

const suffixes = { deployed: "-deployed-key", known: "-consenter-key" } as const;
type KeyRecord = keyof typeof suffixes;

/** Returns the recorded generations by orderer, including removed orderers. Without a record, the generation is 1. */
function generations(previous: readonly StoredResource[], record: KeyRecord): Map<string, number> {
  const suffix = suffixes[record];
  return new Map(
    previous
      .filter(({ type, name }) => type.endsWith(":Stash") && name.endsWith(suffix))
      .map(({ name, outputs }) => [name.slice(0, -suffix.length), Number(outputs.input)]),
  );
}

function raftOrderers({ networks: { fabric } }: PlanWithFabric): string[] {
  const { consensus, organizations } = fabric.ordering;
  return hasRaftLog(consensus) ? organizations.flatMap(({ orderers }) => orderers) : [];
}

/**
 * Returns the generations that the consenters keep in a run that cannot restart them one at a time: a restore, a rebuild
 * after data loss, or the renewal of expired certificates. New keys would then leave the channels without a quorum.
 */
export function pinnedConsenterKeys(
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
  if (missing.length < 2 && !hasExpired && heldMembers().length === 0) return new Map();
  const deployed = generations(previous, "deployed");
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

/** Registers the records of the consenters whose key is unchanged. @returns the others, for the orderers' quorum */
export function consenterKeys(
  plan: PlanWithFabric,
  organizations: readonly Organization[],
  target: DeploymentTarget,
  previous: readonly StoredResource[],
  parent: pulumi.Resource,
): QuorumOptions["newKeys"] {
  const stored = { deployed: generations(previous, "deployed"), known: generations(previous, "known") };
  const record = (kind: KeyRecord, name: string, input: number, opts: pulumi.CustomResourceOptions = {}) =>
    new pulumi.Stash(name + suffixes[kind], { input }, { ...opts, parent, protect: plan.data === "keep" });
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
    const channels = [
      ...plan.networks.fabric.channels.map((channel) => channel.name),
      ...Object.keys(formerChannels(plan, previous)),
    ];
    const rotate = new pulumi.ResourceHook(`${name}-rotate`, () =>
      runCheck({
        action: "rotate-consenter",
        spec: {
          name,
          certificate: defined(
            owner.pki.material.get(material.tlsCertificate(name)),
            `the certificate of ${name}`,
          ),
          orderers: ordererInputs(plan, owners, target),
          relays: allRelays(plan, organizations, formerChannels(plan, previous)),
          genesisHashes: Object.fromEntries(channels.map((one) => [one, recordedGenesisHash(previous, one)])),
          deadlineSeconds: adminDeadlineSeconds,
        },
        secrets: { ...administrators(plan, owner, organizations), clients: ordererAdmins(owners) },
      }),
    );
    const hooks = { beforeCreate: [rotate], beforeUpdate: [rotate] };
    newKeys.set(name, {
      isDeployed: stored.deployed.get(name) === generation,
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
