import * as pulumi from "@pulumi/pulumi";
import type { GenesisBlock } from "../../src/actions/fabric/channel/first-block.js";
import type { StoredResource } from "../../src/state/stored-resource.js";
import type { FabricGenesisSettings } from "../../src/topology/fabric/history/genesis-record.js";
import { fabricGenesisSettings } from "../../src/topology/fabric/history/genesis-settings.js";
import { formerChannels, formerChannelsName } from "../../src/topology/fabric/history/known-channels.js";
import { material } from "../../src/topology/fabric/material.js";
import { kafkaQuorum } from "../../src/topology/fabric/ordering/kafka/brokers.js";
import { zookeeperQuorum } from "../../src/topology/fabric/ordering/kafka/zookeeper.js";
import { ordererQuorum } from "../../src/topology/fabric/ordering/orderer.js";
import { hasSystemChannel, systemChannelOf } from "../../src/topology/fabric/ordering/traits.js";
import { type CaDatabase, issuedIn, type RetiredCertificate } from "../../src/topology/fabric/pki/issued.js";
import { retiredCertificates } from "../../src/topology/fabric/pki/rotation.js";
import { signerKeys } from "../../src/topology/fabric/pki/signer-keys.js";
import type { PlannedOrganization, PlanWithFabric } from "../../src/topology/fabric/types.js";
import type { DeploymentTarget } from "../deployment-target.js";
import { GenesisState } from "../genesis-state.js";
import { heldMembers } from "../journal.js";
import type { DeployedNetwork, NetworkComponent, UpdateInputs } from "../network-type.js";
import { withoutDependency } from "../outputs.js";
import { onlyAfterAll } from "../revision.js";
import { failRun } from "../run-error.js";
import { keptRecord } from "../teardown.js";
import { Channel } from "./channel.js";
import { channelConfiguration, type OrderingService } from "./channel-configuration.js";
import type { ChannelOrganization } from "./channel-operation.js";
import { consenterKeys, type KeyRotation, planConsenterKeys, proposeKey } from "./consenter-keys.js";
import type { FabricDeployment } from "./deployment.js";
import { genesisOf } from "./genesis.js";
import { Kafka, kafkaPartitions, ZooKeeper } from "./kafka.js";
import { adminLocation, peerServices } from "./locations.js";
import { couchdbMaterial, messagingPki } from "./material.js";
import { migrations, removeSystemChannel } from "./migration.js";
import { Orderers, ordererEndpoints } from "./orderers.js";
import { Organization } from "./organization.js";
import { fabricOutputs } from "./outputs.js";
import { Peers, peerRollout } from "./peers.js";
import type { MessagingPki } from "./pki/messaging-pki.js";
import type { SignerContext } from "./pki/signer-issuer.js";
import { FabricRecords } from "./records.js";
import { caDatabase, publishCrls, publishCrlsBeforePreflight } from "./revocations.js";

/**
 * A Fabric network. The constructor creates its keys and genesis record. `deployTo` creates all other resources on a
 * prepared deployment target, in this order:
 *
 * (ZooKeeper → Kafka →) orderers → CouchDB → peers → channel → join → anchors → chaincode → smoke test
 */
export class FabricNetwork extends pulumi.ComponentResource implements NetworkComponent {
  readonly #plan: PlanWithFabric;
  readonly #previous: readonly StoredResource[];
  /** All organisations whose keys this stack holds, by name. */
  readonly #organizations: ReadonlyMap<string, Organization>;
  readonly #messaging: MessagingPki | undefined;
  readonly #genesis: GenesisState<FabricGenesisSettings>;
  readonly #caDatabase: pulumi.Stash;
  readonly #consenterKeys: ReturnType<typeof planConsenterKeys>;
  readonly #retired: readonly RetiredCertificate[];

  constructor(
    name: string,
    plan: PlanWithFabric,
    { previous, secrets, unavailable }: UpdateInputs,
    opts?: pulumi.ComponentResourceOptions,
  ) {
    super("consortium:fabric:FabricNetwork", name, {}, opts);
    const keep = plan.data === "keep";
    const { ordering, organizations, failedSigners = [] } = plan.networks.fabric;
    const planned = new Map([...ordering.organizations, ...organizations].map((one) => [one.name, one]));
    const issued = issuedIn(previous);
    const retired = retiredCertificates(plan.networks.fabric, issued);
    this.#consenterKeys = planConsenterKeys(plan, previous, retired);
    const signing: SignerContext = { previous, unavailable, failedSigners, steps: [] };
    const keys = {
      signing,
      keys: issued.keys,
      tlsKeys: issued.tlsKeys,
      retired: retired.map(({ key }) => key),
      pinned: this.#consenterKeys.pinned,
      proposing: this.#consenterKeys.proposing,
      // A held orderer still signs blocks with its revoked key, and nobody would accept them.
      postponed: plan.networks.fabric.revoked.filter(
        ({ identity, serials }) =>
          heldMembers().includes(identity) && serials.some((one) => !issued.enforced.includes(one)),
      ),
    };
    this.#retired = retired;
    this.#previous = previous;
    this.#plan = plan;
    this.#organizations = new Map(
      [...planned.values()].map((organization) => [
        organization.name,
        new Organization(
          organization.name,
          {
            plan,
            organization,
            keep,
            secrets,
            ...keys,
            signerKeys: signerKeys(plan.networks.fabric, organization, issued),
          },
          { parent: this },
        ),
      ]),
    );
    const identities = [...this.#organizations.values()].flatMap(({ pki }) => pki.identities);
    this.#caDatabase = caDatabase({ ...issued, retired }, identities, plan.networks.fabric, {
      parent: this,
      protect: keep,
      // Every change waits for this record, so a signer that fails has changed nothing.
      dependsOn: onlyAfterAll(signing.steps),
    });
    this.#messaging = messagingPki(plan, keep, this);
    this.#genesis = new GenesisState(
      "consortium:fabric:Genesis",
      name,
      {
        plan,
        kind: fabricGenesisSettings,
        record: (desired) => pulumi.output(desired),
        first: { name: `${name}-genesis`, action: "fabric:GenesisRecord", spec: this.#systemChannelSpec() },
        transitions: migrations(plan, previous),
      },
      { parent: this },
    );
  }

  /**
   * Returns the value as an output that resolves only after the configuration has been validated against the genesis
   * record. Resources that use the output therefore wait for that check.
   */
  afterGenesisCheck<T>(value: pulumi.Output<T>): pulumi.Output<T> {
    // No certificate or CRL reaches a server before the state has recorded it.
    return this.#genesis.checked(this.#caDatabase.urn.apply(() => value)).apply(async (known) => {
      // `--target` may have skipped the record.
      const { revoked = [] } = ((await withoutDependency(this.#caDatabase.input)) ??
        {}) as Partial<CaDatabase>;
      if (revoked.length === this.#plan.networks.fabric.revoked.length)
        await publishCrlsBeforePreflight(this.#plan, [...this.#organizations.values()], this.#previous).catch(
          failRun,
        );
      return known;
    });
  }

  /** Creates the network's services and returns its outputs. Call it once. */
  deployTo(target: DeploymentTarget): DeployedNetwork {
    const plan = this.#plan;
    const { organizations, channels: plannedChannels } = plan.networks.fabric;
    const deployment = this.#deploymentOn(target);
    const signers = [...this.#organizations.values()];
    const rotation = { ...this.#consenterKeys, plan, organizations: signers, previous: this.#previous };

    const orderers = this.#orderers(deployment, rotation);
    const ordering = this.#orderingService(orderers, target);
    const rollout = peerRollout(this.#of(organizations), deployment);
    const peers = this.#of(organizations)
      .filter(({ planned }) => planned.peers.length > 0)
      .map((one) => new Peers(one, deployment, { after: orderers ? [orderers.healthGate] : [], rollout }));
    const members = peers.map((one) => channelOrganization(plan, one, ordering.tlsCa));

    // A new channel inherits its ordering service and organisation definitions from the system channel.
    const system = this.#systemChannel(deployment, ordering);
    const ordered = { ...ordering, healthGate: system?.configured ?? ordering.healthGate };
    const channels = plannedChannels.map(
      (channel) =>
        new Channel(
          channel.name,
          { ...deployment, channel, members, ordering: ordered, rollout, signers },
          { parent: this },
        ),
    );

    const verified = [...peers.map(({ healthGate }) => healthGate), ...channels.map(({ smoke }) => smoke)];
    deployment.records.keepOthers(verified);
    const configured = [ordered.healthGate, ...verified];
    const updated = [...configured, ...ordererEndpoints(deployment, { parent: this, after: configured })];
    const genesisHashes = new Map(channels.map(({ name, genesisHash }) => [name, genesisHash]));
    proposeKey(rotation, { parent: this, dependsOn: updated });
    this.#revocations(
      [...genesisHashes, ...(system ? [[system.name, system.genesisHash] as const] : [])],
      updated,
    );

    this.registerOutputs({});
    const outputs = fabricOutputs(
      plan,
      {
        ordererTlsCa: ordering.tlsCa,
        genesisHashes,
        organizations: signers,
        messaging: this.#messaging,
        outside: target.outside,
      },
      members,
    );
    return { ...outputs, offers: { ready: [], material: deployment.material } };
  }

  #deploymentOn(target: DeploymentTarget): FabricDeployment {
    const plan = this.#plan;
    const previous = this.#previous;
    const files = new Map<string, pulumi.Output<string>>([
      ...[...this.#organizations.values()].flatMap(({ pki }) => [...pki.material]),
      ...(this.#messaging?.material ?? []),
      ...couchdbMaterial(plan, this),
    ]);
    if (hasSystemChannel(plan.networks.fabric.ordering.consensus))
      files.set(
        material.genesisBlock,
        this.#genesis.result.apply((one) => (one as GenesisBlock).block),
      );
    const records = new FabricRecords(plan.networks.fabric, previous, {
      parent: this,
      protect: plan.data === "keep",
    });
    return { plan, previous, target, material: files, records };
  }

  /** (ZooKeeper → Kafka →) orderers. A stack without orderers only joins the channels of other owners. */
  #orderers(deployment: FabricDeployment, rotation: KeyRotation): Orderers | undefined {
    const { plan } = deployment;
    const clients = this.#messaging?.clients;
    const [ensemble, brokers, consenters] = [zookeeperQuorum, kafkaQuorum, ordererQuorum].map((name) =>
      plan.quorums.find((quorum) => quorum.name === name),
    );
    const newKeys = consenterKeys(rotation, this);
    const zookeeper =
      ensemble &&
      new ZooKeeper(ensemble, deployment, { parent: this, after: [], client: clients?.zookeeper });
    const kafka =
      zookeeper &&
      brokers &&
      new Kafka(brokers, deployment, { parent: this, after: [zookeeper.healthGate], client: clients?.kafka });
    if (!consenters) return undefined;
    const orderers = new Orderers(consenters, deployment, {
      parent: this,
      after: kafka ? [kafka.usable] : [],
      newKeys,
    });
    kafkaPartitions(plan, this.#genesis.initialValues, clients?.kafka, {
      parent: this,
      dependsOn: [orderers.healthGate],
    });
    return orderers;
  }

  #orderingService(orderers: Orderers | undefined, target: DeploymentTarget) {
    const organizations = this.#of(this.#plan.networks.fabric.ordering.organizations);
    return {
      organizations,
      tlsCa: caBundle(organizations.map(({ pki }) => pki.tlsCaBundle)),
      healthGate: orderers?.healthGate ?? target.end,
      isNew: orderers?.isNew ?? Promise.resolve(false),
      previous: this.#previous,
      migrated: this.#genesis.taken.apply((taken) => taken.includes("kafka-to-raft")),
    };
  }

  /** Configures the system channel on Kafka, and removes it after a migration to Raft. */
  #systemChannel({ plan, target, records }: FabricDeployment, ordering: OrderingService) {
    const { fabric } = plan.networks;
    const signers = [...this.#organizations.values()];
    const name = systemChannelOf(fabric.ordering.consensus);
    if (!name) {
      if (ordering.organizations.length > 0) removeSystemChannel(plan, ordering, signers, this);
      return undefined;
    }
    const system = channelConfiguration(
      {
        plan,
        channel: name,
        kind: "system",
        created: this.#genesis.result.apply((one) => (one as GenesisBlock).hash),
        members: this.#of(fabric.organizations).map(({ pki }) => pki),
        ordering,
        signers,
        target,
        after: Promise.resolve([]),
      },
      this,
    );
    records.channel(name, "system", system.configured);
    return { name, ...system };
  }

  /** Publishes the CRLs in these channels, and in those that the stack file no longer has. */
  #revocations(
    current: readonly (readonly [channel: string, genesisHash: pulumi.Output<string>])[],
    after: pulumi.Resource[],
  ): void {
    const plan = this.#plan;
    const previous = this.#previous;
    const former = formerChannels(plan, previous);
    if (Object.keys(former).length > 0)
      keptRecord(formerChannelsName, former, { parent: this, protect: plan.data === "keep" });
    const genesisHashes = {
      ...Object.fromEntries(Object.entries(former).map(([name, { genesisHash }]) => [name, genesisHash])),
      ...Object.fromEntries(current),
    };
    publishCrls(
      plan,
      [...this.#organizations.values()],
      { genesisHashes, retired: this.#retired, former, previous },
      { parent: this, dependsOn: after },
    );
  }

  /** Returns the input for the genesis block of the system channel, if the network has one. */
  #systemChannelSpec() {
    const { ordering, organizations } = this.#plan.networks.fabric;
    if (!hasSystemChannel(ordering.consensus)) return {};
    const genesis = genesisOf(
      this.#plan,
      ordering.consensus.systemChannel,
      this.#of(ordering.organizations),
      this.#of(organizations).map(({ pki }) => pki),
    );
    return { genesis };
  }

  /** Returns these organisations with their keys. @throws Error if the stack does not hold an organisation's keys */
  #of(planned: readonly PlannedOrganization[]): Organization[] {
    return planned.map(({ name }) => {
      const found = this.#organizations.get(name);
      if (!found) throw new Error(`the stack does not hold the keys of organisation ${name}`);
      return found;
    });
  }
}

/** Returns an organisation as its channels need it. */
function channelOrganization(
  plan: PlanWithFabric,
  peers: Peers,
  ordererTlsCa: pulumi.Output<string>,
): ChannelOrganization {
  const { planned, pki } = peers.organization;
  return {
    organization: planned,
    pki,
    adminContext: adminLocation(plan, planned, pki, ordererTlsCa),
    peers: peerServices(plan, planned),
    running: peers,
  };
}

/** Concatenates certificates into a CA bundle. A single certificate is returned unchanged. */
function caBundle(certificates: readonly pulumi.Input<string>[]): pulumi.Output<string> {
  return pulumi.all([...certificates]).apply((known) => known.join(""));
}
