import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import type { GenesisBlock } from "../../src/actions/fabric/channel/first-block.js";
import { peerServices } from "../../src/actions/fabric/relays.js";
import type { DeploymentTarget } from "../../src/program/deployment-target.js";
import type { ChannelOrganization } from "../../src/program/fabric/channel-operation.js";
import { consenterKeys, type KeyRotation, proposeKey } from "../../src/program/fabric/consenter-keys.js";
import type { FabricDeployment } from "../../src/program/fabric/deployment.js";
import { genesisOf } from "../../src/program/fabric/genesis.js";
import { LateJoins } from "../../src/program/fabric/late-joins.js";
import { adminLocation } from "../../src/program/fabric/locations.js";
import { migrations, removeSystemChannel } from "../../src/program/fabric/migration.js";
import type { OrderingService } from "../../src/program/fabric/ordering.js";
import { fabricOutputs } from "../../src/program/fabric/outputs.js";
import { FabricRecords } from "../../src/program/fabric/records.js";
import { Revocations } from "../../src/program/fabric/revocations.js";
import { StateDatabases } from "../../src/program/fabric/state-databases.js";
import { trustRequests } from "../../src/program/fabric/trust-requests.js";
import type { DeployedNetwork, NetworkComponent, UpdateInputs } from "../../src/program/network-type.js";
import { keptRecord } from "../../src/program/teardown.js";
import { hasSystemChannel, systemChannelOf } from "../../src/protocols/fabric/consensus-traits.js";
import type { Status } from "../../src/state/status.js";
import type { FabricGenesisSettings } from "../../src/topology/fabric/changes/history/genesis-record.js";
import { fabricGenesisSettings } from "../../src/topology/fabric/changes/history/genesis-settings.js";
import { formerChannels } from "../../src/topology/fabric/changes/history/known-channels.js";
import { formerChannelsName } from "../../src/topology/fabric/changes/history/records.js";
import { enforcedTrust } from "../../src/topology/fabric/changes/pki/enforced.js";
import { caDatabaseName } from "../../src/topology/fabric/changes/pki/issued.js";
import type { PkiPlan } from "../../src/topology/fabric/changes/pki/plan.js";
import { planPki } from "../../src/topology/fabric/changes/pki/plan.js";
import { material } from "../../src/topology/fabric/plan/material.js";
import { kafkaQuorum } from "../../src/topology/fabric/plan/ordering/kafka/brokers.js";
import { zookeeperQuorum } from "../../src/topology/fabric/plan/ordering/kafka/zookeeper.js";
import { ordererQuorum } from "../../src/topology/fabric/plan/ordering/orderer.js";
import type { PlannedOrganization, PlanWithFabric } from "../../src/topology/fabric/plan/types.js";
import { deployedFabric } from "../../src/topology/fabric/state/status.js";
import type { Plan } from "../../src/topology/plan/model/plan.js";
import { GenesisState } from "../genesis-state.js";
import { Channel } from "./channel.js";
import { channelConfiguration } from "./channel-configuration.js";
import { FabricCa } from "./fabric-ca.js";
import { Kafka, kafkaPartitions, ZooKeeper } from "./kafka.js";
import { Orderers, ordererEndpoints } from "./orderers.js";
import { Organization } from "./organization.js";
import { Peers, peerRollout } from "./peers.js";
import { MessagingPki } from "./pki/messaging-pki.js";
import type { SignerContext } from "./pki/signer-issuer.js";

/**
 * A Fabric network. The constructor creates its keys and genesis record. `deployTo` creates all other resources on a
 * prepared deployment target, in this order:
 *
 * (ZooKeeper → Kafka →) orderers → CouchDB → peers → channel → join → anchors → chaincode → smoke test
 */
export class FabricNetwork extends pulumi.ComponentResource implements NetworkComponent {
  readonly #plan: PlanWithFabric;
  readonly #previous: Status;
  /** All organisations whose keys this stack holds, by name. */
  readonly #organizations: ReadonlyMap<string, Organization>;
  readonly #messaging: MessagingPki | undefined;
  readonly #genesis: GenesisState<FabricGenesisSettings>;
  readonly #caDatabase: pulumi.Stash;
  readonly #pki: PkiPlan;
  readonly #revocations: Revocations;
  readonly #databases: StateDatabases;

  constructor(
    name: string,
    plan: PlanWithFabric,
    update: UpdateInputs,
    opts?: pulumi.ComponentResourceOptions,
  ) {
    super("consortium:fabric:FabricNetwork", name, {}, opts);
    const { previous, mode, conditions, secretEnv: secrets = new Map() } = update;
    const lifetime = plan.networks.fabric.certificates;
    const protect = plan.data === "keep";
    const pki = planPki(plan, previous, conditions);
    this.#plan = plan;
    this.#previous = previous;
    this.#pki = pki;
    const { postponed } = pki.consenters;
    if (postponed.length > 0)
      void pulumi.log.warn(
        `the TLS keys of ${postponed.join(", ")} are replaced by the next pulumi up, because this one restores the orderers first`,
      );

    const signing: SignerContext = {
      previous,
      unavailable: conditions.unavailable,
      mode,
      actions: [],
    };
    const organizations = pki.organizations.map(
      (one) => new Organization(one, { parent: this, protect, lifetime, secrets, signing }),
    );
    this.#organizations = new Map(organizations.map((one) => [one.planned.name, one]));
    const certificates = pulumi
      .all([...pki.database.certificates, ...organizations.flatMap((one) => one.pki.identities)])
      .apply((known) => [...new Set(known)].sort());
    this.#caDatabase = new pulumi.Stash(
      caDatabaseName,
      { input: { ...pki.database, certificates } },
      // Every change waits for this record, so a signer that fails has changed nothing.
      { parent: this, protect, dependsOn: mode.onlyAfter(...signing.actions.map(({ result }) => result)) },
    );
    this.#revocations = new Revocations(plan, update, pki.publication, organizations);
    this.#databases = new StateDatabases(plan, update, organizations);
    this.#messaging =
      pki.messaging &&
      new MessagingPki("messaging", { ...pki.messaging, protect, lifetime }, { parent: this });
    this.#genesis = new GenesisState(
      "consortium:fabric:Genesis",
      name,
      {
        plan,
        mode,
        rules: fabricGenesisSettings,
        record: (desired) => pulumi.output(desired),
        bootstrap: {
          name: `${name}-genesis`,
          action: "fabric:GenesisRecord",
          spec: this.#systemChannelSpec(),
        },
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
    // No certificate reaches a server before the state has recorded it.
    return this.#genesis.checked(this.#caDatabase.urn.apply(() => value));
  }

  async beforePreflight(): Promise<void> {
    await this.#revocations.withNextAdmins(this.#caDatabase);
    await this.#databases.beforeUpdate();
  }

  /** Creates the network's services and returns its outputs. Call it once. */
  deployTo(target: DeploymentTarget): DeployedNetwork {
    const plan = this.#plan;
    const { organizations, channels: plannedChannels } = plan.networks.fabric;
    const deployment = this.#deploymentOn(target);
    const signers = [...this.#organizations.values()];
    const rotation = {
      plan,
      pki: this.#pki,
      organizations: signers,
      previous: this.#previous,
      mode: target.mode,
    };

    const orderers = this.#orderers(deployment, rotation);
    const ordering = this.#orderingService(orderers, target);
    const rollout = peerRollout(this.#of(organizations), deployment, this.#databases);
    // The peers of a new network have no channel, so they need no orderer and no revocation.
    const after =
      orderers && this.#previous.networkId !== undefined
        ? [this.#revocations.afterOrderers(orderers.healthGate, target)]
        : [];
    const peers = this.#of(organizations)
      .filter(({ planned }) => planned.peers.length > 0)
      .map((one) => new Peers(one, deployment, { after, rollout }));
    const members = peers.map((one) => channelOrganization(plan, one, ordering.tlsCa));

    // A new channel inherits its ordering service and organisation definitions from the system channel.
    const system = this.#systemChannel(deployment, ordering);
    const ordered = { ...ordering, healthGate: system?.configured ?? ordering.healthGate };
    const lateJoins = new LateJoins(deployment);
    const channels = plannedChannels.map(
      (channel) =>
        new Channel(
          channel.name,
          { ...deployment, channel, members, ordering: ordered, rollout, signers, lateJoins },
          { parent: this },
        ),
    );

    const verified = [...peers.map(({ healthGate }) => healthGate), ...channels.map(({ smoke }) => smoke)];
    deployment.records.keepOthers(verified);
    const configured = [ordered.healthGate, ...verified];
    const updated = [...configured, ...ordererEndpoints(deployment, { parent: this, after: configured })];
    // An update ends at its first failure, so a CA that cannot start would prevent every renewal of the nodes.
    const beforeCas = target.mode.isRenewal ? updated : [];
    for (const one of signers) if (one.planned.fabricCa) new FabricCa(one, deployment, beforeCas);
    const genesisHashes = new Map(channels.map(({ name, genesisHash }) => [name, genesisHash]));
    proposeKey(rotation, { parent: this, dependsOn: updated });
    this.#recordFormerChannels();
    const allHashes = system ? new Map([...genesisHashes, [system.name, system.genesisHash]]) : genesisHashes;
    this.#revocations.register(allHashes, { parent: this, dependsOn: updated });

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
    const trust = enforcedTrust(plan.networks.fabric, this.#pki, this.#previous);
    return { ...outputs, trust, shared: { ready: [], material: deployment.material } };
  }

  #deploymentOn(target: DeploymentTarget): FabricDeployment {
    const plan = this.#plan;
    const previous = this.#previous;
    const files = new Map<string, pulumi.Output<string>>([
      ...[...this.#organizations.values()].flatMap(({ pki }) => [...pki.material]),
      ...(this.#messaging?.material ?? []),
      ...couchdbMaterial(plan, this),
      ...trustRequests(plan, [...this.#organizations.values()]),
    ]);
    if (hasSystemChannel(plan.networks.fabric.ordering.consensus))
      files.set(
        material.genesisBlock,
        this.#genesis.result.apply((one) => (one as GenesisBlock).block),
      );
    const records = new FabricRecords(plan.networks.fabric, deployedFabric(previous), this.#databases, {
      parent: this,
      protect: plan.data === "keep",
    });
    return { plan, previous, target, material: files, records, revocations: this.#revocations };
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
      migrated: this.#genesis.appliedTransitions.apply((taken) => taken.includes("kafka-to-raft")),
    };
  }

  /** Configures the system channel on Kafka, and removes it after a migration to Raft. */
  #systemChannel({ plan, target, records, revocations }: FabricDeployment, ordering: OrderingService) {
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
        revocations,
        after: Promise.resolve([]),
      },
      this,
    );
    records.channel(name, "system", system.configured);
    return { name, ...system };
  }

  /** Remembers the channels that the stack file no longer has, because they still need its revocations. */
  #recordFormerChannels(): void {
    const former = formerChannels(this.#plan, this.#previous);
    if (Object.keys(former).length > 0)
      keptRecord(formerChannelsName, former, { parent: this, protect: this.#plan.data === "keep" });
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

/** Generates each peer's CouchDB password, and the `[admins]` configuration section that contains it. */
function couchdbMaterial(plan: Plan, parent: pulumi.Resource): [string, pulumi.Output<string>][] {
  const peers = plan.services.filter(
    (s) => s.role === "peer" && s.env.CORE_LEDGER_STATE_STATEDATABASE === "CouchDB",
  );
  return peers.flatMap((peer): [string, pulumi.Output<string>][] => {
    const password = new random.RandomPassword(
      `couchdb-${peer.name}-password`,
      { length: 32, special: false },
      { parent },
    ).result;
    const user = peer.env.CORE_LEDGER_STATE_COUCHDBCONFIG_USERNAME ?? "";
    return [
      [material.couchdbPassword(peer.name), password],
      [material.couchdbAdmins(peer.name), pulumi.interpolate`[admins]\n${user} = ${password}\n`],
    ];
  });
}
