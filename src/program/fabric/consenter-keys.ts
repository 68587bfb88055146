/**
 * Rotation of Raft consenters' TLS keys. The channels identify a consenter by that key, so each orderer restarts with
 * its new key, and the channels accept it before the next orderer stops. For each orderer whose key has changed, the
 * state records the generation of the key that it has started with, and of the key that all its channels know.
 */

import { rmSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";
import { allRelays, relaysOf } from "../../actions/fabric/relays.js";
import type { Status } from "../../state/status.js";
import { formerChannels, recordedGenesisHash } from "../../topology/fabric/changes/history/known-channels.js";
import { raftOrderers } from "../../topology/fabric/changes/pki/consenter-keys.js";
import type { KeyRecord } from "../../topology/fabric/changes/pki/issued.js";
import { keyRecordSuffixes } from "../../topology/fabric/changes/pki/issued.js";
import type { PkiPlan } from "../../topology/fabric/changes/pki/plan.js";
import { material } from "../../topology/fabric/plan/material.js";
import { sharesOrdering } from "../../topology/fabric/plan/partners.js";
import type { PlanWithFabric } from "../../topology/fabric/plan/types.js";
import { issuedIn } from "../../topology/fabric/state/pki.js";
import { channelBeingDeleted } from "../../topology/fabric/state/status.js";
import { ActionResource, reportWaiting, runAction, runCheck } from "../action.js";
import type { NewKey, QuorumOptions } from "../deployment-target.js";
import type { Mode } from "../mode.js";
import { defined } from "../outputs.js";
import { keptRecord } from "../teardown.js";
import { adminDeadlineSeconds } from "./locations.js";
import { administrators, ordererAdmins, ordererInputs } from "./ordering.js";
import type { OwnOrganization } from "./organization.js";

const proposalName = "consenter-key-proposal";

/** The network whose consenters get new keys. */
export interface KeyRotation {
  readonly pki: PkiPlan;
  readonly plan: PlanWithFabric;
  readonly organizations: readonly OwnOrganization[];
  readonly previous: Status;
  readonly mode: Mode;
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
  const forwarded = (raftOrderers(plan.networks.fabric).length === 1 ? shared : []).flatMap((one) => {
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
  const { proposing } = rotation.pki.consenters;
  if (!proposing || !certificate) return;
  reportWaiting(
    "key rotation",
    new ActionResource(proposalName, keyUpdates(rotation, proposing, certificate).propose, opts).result,
  );
}

/** Registers the records of the consenters whose key is unchanged. @returns the others, for the orderers' quorum */
export function consenterKeys(rotation: KeyRotation, parent: pulumi.Resource): QuorumOptions["newKeys"] {
  const { plan, pki, organizations, previous } = rotation;
  const { deployedKeys, knownKeys } = issuedIn(previous);
  const stored = { deployed: new Map(deployedKeys), known: new Map(knownKeys) };
  const planned = pki.organizations.flatMap(({ nodes }) => nodes);
  const record = (kind: KeyRecord, name: string, input: number, opts: pulumi.CustomResourceOptions = {}) =>
    keptRecord(name + keyRecordSuffixes[kind], input, { ...opts, parent, protect: plan.data === "keep" });
  const owners = organizations.filter(({ planned }) => planned.orderers.length > 0);
  const newKeys = new Map<string, NewKey>();
  for (const [name, owner] of owners.flatMap((one) =>
    one.planned.orderers.map((node) => [node, one] as const),
  )) {
    const generation = planned.find((node) => node.name === name)?.tls.generation ?? 1;
    if (generation === (stored.known.get(name) ?? 1)) continue;
    if (!raftOrderers(plan.networks.fabric).includes(name)) {
      // A migration to Raft writes the current keys into the channels.
      for (const records of Object.values(stored)) records.set(name, generation);
      continue;
    }
    const signed = pki.consenters.signed?.name === name ? pki.consenters.signed : undefined;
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
        const deployed = record("deployed", name, generation, { dependsOn: rotation.mode.onlyAfter(urn) });
        return record("known", name, generation, { dependsOn: [deployed], hooks });
      },
    });
  }
  for (const kind of ["deployed", "known"] as const)
    for (const [name, generation] of stored[kind]) if (!newKeys.has(name)) record(kind, name, generation);
  return newKeys;
}
