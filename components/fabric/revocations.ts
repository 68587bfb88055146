import * as pulumi from "@pulumi/pulumi";
import { watchedQuorum } from "../../src/actions/gates/member.js";
import type { Revocation } from "../../src/config/fabric/certificates.js";
import { sanitizeLines } from "../../src/runtime/sanitize.js";
import type { Status } from "../../src/state/status.js";
import { formerChannels, recordedGenesisHash } from "../../src/topology/fabric/history/known-channels.js";
import { ordererQuorum } from "../../src/topology/fabric/ordering/orderer.js";
import { systemChannelOf } from "../../src/topology/fabric/ordering/traits.js";
import { domainOf } from "../../src/topology/fabric/pki/issued.js";
import type { Publication } from "../../src/topology/fabric/pki/publication.js";
import { beforePreflight } from "../../src/topology/fabric/pki/publication.js";
import { channelBeingDeleted } from "../../src/topology/fabric/state/status.js";
import type { PlanWithFabric } from "../../src/topology/fabric/types.js";
import { ActionResource, requireCurrentState, runAction } from "../action.js";
import { currentMode } from "../journal.js";
import { defined } from "../outputs.js";
import { administrators, ordererInputs } from "./channel-configuration.js";
import { adminDeadlineSeconds, allRelays } from "./locations.js";
import type { Organization } from "./organization.js";
import { bundleSpec } from "./pki/public-bundle.js";

/** A channel that cannot order delays the update by this long. */
const firstAttemptSeconds = 45;

/** Publishes CRLs and rotated CAs in the stack's channels, including those that the stack file no longer has. */
export class CrlPublisher {
  readonly #plan: PlanWithFabric;
  readonly #previous: Status;
  readonly #publication: Publication;
  readonly #organizations: readonly Organization[];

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

  /** Publishes new revocations now, so that a server that fails the preflight does not keep a stolen key valid. */
  async publishBeforePreflight(): Promise<void> {
    const plan = this.#plan;
    if (currentMode() || pulumi.runtime.isDryRun() || !pulumi.runtime.hasEngine()) return;
    if (!beforePreflight(this.#publication, []).isDue) return;
    const genesisHashes = this.#recordedHashes();
    if (Object.keys(genesisHashes).length === 0) return;
    await requireCurrentState();
    const quorums = plan.quorums
      .filter(({ members }) => members.some(({ role }) => role === "peer" || role === "orderer"))
      .map((one) => watchedQuorum(plan, one));
    const inUse = await runAction({ action: "nodes-in-use", spec: { quorums } });
    if (inUse.length === 0) return;
    const { listed, added, waiting, isDue } = beforePreflight(this.#publication, inUse);
    for (const { identity } of waiting)
      await pulumi.log.info(
        `the revocation of ${identity} waits for its next key. If this update fails, stop the node and run the update again`,
      );
    if (!isDue) return;
    const { channels, secrets } = this.#access();
    const organizations = this.#organizations.map((one) => withCrlsOf(listed, one));
    const spec = { ...channels, genesisHashes, organizations, deadlineSeconds: firstAttemptSeconds };
    const errors = await runAction({ action: "publish-crls-first", spec, secrets });
    const identities =
      [...new Set(added.map(({ identity }) => identity))].join(", ") || "the client CAs' CRLs";
    for (const channel of Object.keys(genesisHashes))
      await (Object.hasOwn(errors, channel)
        ? pulumi.log.warn(
            sanitizeLines(`${channel} did not get the revocations before the preflight: ${errors[channel]}`),
          )
        : pulumi.log.info(`${channel} has the revocations of ${identities}`));
  }

  /**
   * Registers the step that completes the revocations and rotations, if there are any.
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
