/**
 * Rotation of Raft consenters' TLS keys. The channels identify a consenter by that key, so each orderer restarts with
 * its new key, and the channels accept it before the next orderer stops. For each orderer whose key has changed, the
 * state records the generation of the key that its channels know.
 */
import * as pulumi from "@pulumi/pulumi";
import { heldMembers } from "../../src/steps/gates/member.js";
import { formerChannels, recordedGenesisHash } from "../../src/topology/fabric/known-channels.js";
import { material } from "../../src/topology/fabric/material.js";
import { hasRaftLog } from "../../src/topology/fabric/ordering/traits.js";
import { issuedIn, type RetiredCertificate, summarize } from "../../src/topology/fabric/pki/issued.js";
import type { PlanWithFabric } from "../../src/topology/fabric/types.js";
import type { StoredResource } from "../../src/topology/model/stored-resource.js";
import type { DeploymentTarget, QuorumOptions } from "../deployment-target.js";
import { runStep } from "../quorum/run-step.js";
import { onlyAfter } from "../revision.js";
import { administrators, ordererAdmins, ordererInputs } from "./channel-configuration.js";
import { adminDeadlineSeconds } from "./locations.js";
import type { Organization } from "./organization.js";

const recordSuffix = "-consenter-key";

/** Returns the recorded generations by orderer, including removed orderers. Without a record, the generation is 1. */
function knownGenerations(previous: readonly StoredResource[]): Map<string, number> {
  return new Map(
    previous
      .filter(({ type, name }) => type.endsWith(":Stash") && name.endsWith(recordSuffix))
      .map(({ name, outputs }) => [name.slice(0, -recordSuffix.length), Number(outputs.input)]),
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
  const isStored = (resource: string) => previous.some(({ name }) => name === resource);
  const missing = plan.services.filter(
    ({ name, container }) =>
      orderers.includes(name) && !(isStored(`${name}-in-sync`) && (plan.cluster || isStored(container))),
  );
  const hasExpired = otherCertificates
    .map(summarize)
    .some(({ name, notAfter }) => orderers.includes(name) && Date.parse(notAfter) < Date.now());
  if (missing.length < 2 && !hasExpired && heldMembers().length === 0) return new Map();
  const known = knownGenerations(previous);
  const pinned = new Map(orderers.map((name) => [name, known.get(name) ?? 1]));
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
  const known = knownGenerations(previous);
  const record = (name: string, input: number, opts: pulumi.CustomResourceOptions = {}) =>
    new pulumi.Stash(name + recordSuffix, { input }, { ...opts, parent, protect: plan.data === "keep" });
  const owners = organizations.filter(({ planned }) => planned.orderers.length > 0);
  const newKeys = new Map<string, (gate: pulumi.Resource) => pulumi.Resource>();
  for (const name of raftOrderers(plan)) {
    const owner = owners.find(({ planned }) => planned.orderers.includes(name));
    const generation = owner?.pki.tlsGenerations.get(name) ?? 1;
    if (!owner || generation === (known.get(name) ?? 1)) continue;
    const channels = [
      ...plan.networks.fabric.channels.map((channel) => channel.name),
      ...Object.keys(formerChannels(plan, previous)),
    ];
    const rotate = new pulumi.ResourceHook(`${name}-rotate`, () =>
      runStep({
        step: "rotate-consenter",
        spec: {
          name,
          certificate: owner.pki.material.get(material.tlsCertificate(name)),
          orderers: ordererInputs(plan, owners, target),
          genesisHashes: Object.fromEntries(channels.map((one) => [one, recordedGenesisHash(previous, one)])),
          deadlineSeconds: adminDeadlineSeconds,
        },
        secrets: { ...administrators(owner, organizations), clients: ordererAdmins(owners) },
      }),
    );
    const hooks = { beforeCreate: [rotate], beforeUpdate: [rotate] };
    newKeys.set(name, ({ urn }) => record(name, generation, { dependsOn: onlyAfter(urn), hooks }));
  }
  for (const [name, generation] of known) if (!newKeys.has(name)) record(name, generation);
  return newKeys;
}
