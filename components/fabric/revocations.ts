import * as pulumi from "@pulumi/pulumi";
import { ledgerVolumes } from "../../src/actions/fabric/ledger/ledger-volumes.js";
import { watchedQuorum } from "../../src/actions/gates/member.js";
import { acceptance, acceptedIn } from "../../src/actions/risks.js";
import type { Revocation } from "../../src/config/fabric/certificates.js";
import { systemChannelOf } from "../../src/protocols/fabric/consensus-traits.js";
import { scaled } from "../../src/runtime/limits.js";
import { sanitizeLines } from "../../src/runtime/sanitize.js";
import type { Status } from "../../src/state/status.js";
import {
  formerChannels,
  recordedGenesisHash,
} from "../../src/topology/fabric/changes/history/known-channels.js";
import { crlRecordName, domainOf } from "../../src/topology/fabric/changes/pki/issued.js";
import type { Publication } from "../../src/topology/fabric/changes/pki/publication.js";
import { beforeNodes } from "../../src/topology/fabric/changes/pki/publication.js";
import { organizationsOf } from "../../src/topology/fabric/changes/pki/rotation.js";
import {
  holdersText,
  revokedCertificates,
  withRemovedNodes,
} from "../../src/topology/fabric/changes/pki/trust.js";
import { ordererQuorum } from "../../src/topology/fabric/plan/ordering/orderer.js";
import type { PlanWithFabric } from "../../src/topology/fabric/plan/types.js";
import { issuedIn } from "../../src/topology/fabric/state/pki.js";
import { channelBeingDeleted } from "../../src/topology/fabric/state/status.js";
import { ActionResource, requireCurrentState, runAction, runCheck } from "../action.js";
import type { DeploymentTarget } from "../deployment-target.js";
import { currentMode, skipsNodes } from "../journal.js";
import { defined, withoutDependency } from "../outputs.js";
import { failRun } from "../run-error.js";
import { administrators, ordererInputs } from "./channel-configuration.js";
import { adminDeadlineSeconds, allRelays } from "./locations.js";
import type { Organization } from "./organization.js";
import { bundleSpec } from "./pki/public-bundle.js";

/** A channel that cannot order delays the update by this long. */
const firstAttemptSeconds = 45;

/** The same for revocations that it has had before. The update may be the repair of that channel. */
const recheckSeconds = scaled(15);

/** Publishes CRLs and rotated CAs in the stack's channels, including those that the stack file no longer has. */
export class CrlPublisher {
  readonly #plan: PlanWithFabric;
  readonly #previous: Status;
  readonly #publication: Publication;
  readonly #organizations: readonly Organization[];
  /** Whether this update has seen that every channel has what can be published. */
  #isVerified = false;

  constructor(
    plan: PlanWithFabric,
    previous: Status,
    publication: Publication,
    organizations: readonly Organization[],
  ) {
    this.#plan = plan;
    this.#previous = previous;
    this.#publication = publication;
    this.#organizations = organizations;
  }

  /**
   * Publishes what the channels lack now, so that a server that fails the preflight does not keep a stolen key valid.
   * Every update does this, because a ledger may have returned to older data.
   */
  async publishBeforePreflight(): Promise<void> {
    if (currentMode() || !this.#hasWork()) return;
    const { failures } = await this.#publishMissing(this.#recordedHashes());
    this.#isVerified = failures.length === 0;
    for (const { text } of failures) await pulumi.log.warn(sanitizeLines(text));
  }

  /**
   * Returns the orderers' health gate, delayed until their channels have the revocations. Only then may peers start,
   * because this update may have started the orderers on older ledgers.
   */
  afterOrderers(
    healthGate: ActionResource<"gate:Healthy">,
    target: DeploymentTarget,
  ): pulumi.Input<pulumi.Resource> {
    if (!this.#hasWork() || skipsNodes()) return healthGate;
    const published = withoutDependency(healthGate.result).then(async (result) => {
      if (result !== undefined) await this.#requireKeysKeptOut(target).catch(failRun);
      return healthGate;
    });
    return pulumi.output(published);
  }

  async #requireKeysKeptOut(target: DeploymentTarget): Promise<void> {
    if (!this.#isVerified) await this.#requirePublished();
    const { stack, orderers, peers } = ledgerVolumes(this.#plan, (one) => target.templateOf?.(one));
    const revoked = this.#revoked(this.#publication.signed);
    await runCheck({ action: "exposure-check", spec: { stack, orderers, peers, revoked } });
  }

  async #requirePublished(): Promise<void> {
    const { stack, networks } = this.#plan;
    // Other owners' channels are reached through the peers.
    const relayed = this.#access().channels.relays ?? {};
    const own = Object.entries(this.#recordedHashes()).filter(([name]) => !Object.hasOwn(relayed, name));
    const { failures } = await this.#publishMissing(Object.fromEntries(own));
    // The last action of an ordinary update reports a new revocation. A recovery cannot tell a new one from a lost one.
    const isPending = !currentMode() && this.#publication.unpublished.revocations.length > 0;
    const isFatal = ({ channel, accepted }: (typeof failures)[number]) =>
      accepted
        ? !isPending || accepted.some(({ wasEnforced }) => wasEnforced)
        : currentMode() && networks.fabric.channels.some(({ name }) => name === channel);
    const text = sanitizeLines(failures.map((one) => one.text).join("\n"));
    if (failures.some(isFatal) && !acceptedIn(stack).includes("revoked-keys"))
      throw new Error(
        `${text}\nNo peer was started. To continue although these keys can commit, set ${acceptance(stack, "revoked-keys")}`,
      );
    if (failures.length > 0 && currentMode()) await pulumi.log.warn(text);
  }

  #hasWork(): boolean {
    if (pulumi.runtime.isDryRun() || !pulumi.runtime.hasEngine()) return false;
    return (
      this.#revoked(this.#publication.signed).length > 0 && Object.keys(this.#recordedHashes()).length > 0
    );
  }

  #revoked(entries: readonly Revocation[]) {
    const { fabric } = this.#plan.networks;
    const failed = organizationsOf(fabric).filter(({ name }) => fabric.failedSigners?.includes(name));
    return revokedCertificates(fabric, issuedIn(this.#previous), entries).filter((one) =>
      failed.every(({ mspId }) => mspId !== one.mspId),
    );
  }

  /** Publishes the revocations that need not wait for a node, in the channels that lack them. */
  async #publishMissing(genesisHashes: Readonly<Record<string, string | undefined>>) {
    await requireCurrentState();
    const { listed, waiting } = beforeNodes(this.#publication, await this.#nodesInUse());
    for (const { identity } of waiting)
      await pulumi.log.info(
        `the revocation of ${identity} is not complete until that node has its next key. If this update fails, stop the node and run the update again`,
      );
    const revoked = this.#revoked(listed);
    if (revoked.length === 0) return { failures: [] };
    const { channels, secrets } = this.#access();
    const organizations = this.#organizations.map((one) => withCrlsOf(listed, one));
    const deadlineSeconds =
      currentMode() || revoked.some((one) => !one.wasEnforced) ? firstAttemptSeconds : recheckSeconds;
    const ledgers = ledgerVolumes(this.#plan);
    const spec = {
      ...channels,
      genesisHashes,
      organizations,
      revoked,
      ledgers,
      deadlineSeconds,
      withRemovedNodes: withRemovedNodes(revoked, this.#plan.services),
    };
    const results = Object.entries(await runAction({ action: "publish-crls-first", spec, secrets }));
    for (const [channel, { accepted, error }] of results)
      if (accepted && error === undefined)
        await pulumi.log.info(`${channel} has the revocations of ${holdersText(accepted)}`);
    const failures = results.flatMap(([channel, { accepted, error }]) => {
      if (error === undefined) return [];
      const state = accepted ? "is not in force" : "cannot be confirmed";
      const text = `the revocation of ${holdersText(accepted ?? revoked)} ${state} in ${channel}: ${error}`;
      return { channel, accepted, text };
    });
    return { failures };
  }

  async #nodesInUse(): Promise<readonly string[]> {
    const plan = this.#plan;
    const pending = this.#publication.unpublished.revocations.map(({ identity }) => identity);
    const quorums = plan.quorums
      .filter(({ members }) => members.some(({ name }) => pending.includes(name)))
      .map((one) => watchedQuorum(plan, one));
    return quorums.length > 0 ? runAction({ action: "nodes-in-use", spec: { quorums } }) : [];
  }

  /** Stores the newest CRLs, so that commands can publish them without the CAs' keys. */
  record(opts: pulumi.CustomResourceOptions): void {
    const { signed } = this.#publication;
    const organizations = this.#organizations
      .map((one) => withCrlsOf(signed, one))
      .filter(({ crls }) => crls.length > 0);
    if (organizations.length > 0) new pulumi.Stash(crlRecordName, { input: organizations }, opts);
  }

  /**
   * Registers the action that completes the revocations and rotations, if there are any.
   * @param current the hash of block 0 of each channel in the stack file, and of the system channel
   * @param opts must depend on all nodes and channels
   */
  register(current: ReadonlyMap<string, pulumi.Output<string>>, opts: pulumi.CustomResourceOptions): void {
    const plan = this.#plan;
    const { organizations, completes } = this.#publication;
    if (organizations.length === 0) return;
    const { ordering, channels: planned } = plan.networks.fabric;
    const quorum = plan.quorums.find(({ name }) => name === ordererQuorum);
    const former = Object.entries(formerChannels(plan, this.#previous)).map(([name, one]) => [
      name,
      one.genesisHash,
    ]);
    const { channels, secrets } = this.#access();
    const spec = {
      ...channels,
      ...completes,
      quorum: quorum && watchedQuorum(plan, quorum),
      managed: [systemChannelOf(ordering.consensus) ?? [], planned.map(({ name }) => name)].flat(),
      genesisHashes: Object.fromEntries([...former, ...current]),
      organizations: this.#organizations
        .filter((one) => organizations.includes(one.planned.name))
        .map(({ pki }) => bundleSpec(pki)),
      deadlineSeconds: adminDeadlineSeconds,
    };
    new ActionResource("fabric-revocations", { action: "fabric:Revocations", spec, secrets }, opts);
  }

  /** Returns the nodes through which the channels are reached, and the admins that sign. */
  #access() {
    const plan = this.#plan;
    const organizations = this.#organizations;
    const owner = organizations.find(({ planned }) => planned.orderers.length > 0) ?? organizations[0];
    return {
      channels: {
        relays: allRelays(plan, organizations, formerChannels(plan, this.#previous)),
        orderers: ordererInputs(plan, organizations),
      },
      secrets: { ...administrators(plan, defined(owner, "an organisation"), organizations), clients: {} },
    };
  }

  /** Returns the hash of block 0 of each deployed channel. */
  #recordedHashes(): Record<string, string | undefined> {
    const previous = this.#previous;
    const names = [
      ...this.#plan.networks.fabric.channels.map(({ name }) => name),
      ...Object.keys(formerChannels(this.#plan, previous)),
    ];
    const hashes = names.map((name) => [name, recordedGenesisHash(previous, name)] as const);
    return Object.fromEntries(
      hashes.filter(([name, hash]) => hash && name !== channelBeingDeleted(previous)),
    );
  }
}

/** Returns an organisation's CAs, with CRLs that list its keys among these. */
function withCrlsOf(revoked: readonly Revocation[], { pki, planned }: Organization) {
  const own = revoked.filter(({ identity }) => domainOf(identity) === planned.domain);
  return {
    mspId: pki.mspId,
    caCertificate: pki.caPem,
    tlsCaCertificate: pki.tlsCaPem,
    crls: [...pki.crlsOf(own), ...(pki.clientCas?.crls ?? [])],
  };
}
