import * as pulumi from "@pulumi/pulumi";
import type { GenesisBlock } from "../../src/actions/fabric/channel/first-block.js";
import { ledgerVolumes } from "../../src/actions/fabric/ledger/ledger-volumes.js";
import { watchedQuorum } from "../../src/actions/gates/member.js";
import type { StoredResource } from "../../src/state/stored-resource.js";
import {
  endpointRecordName,
  nextEndpointRecord,
} from "../../src/topology/fabric/history/endpoint-history.js";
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
import { ActionResource, runsOnce } from "../action.js";
import type { DeploymentTarget } from "../deployment-target.js";
import { Gates } from "../gates.js";
import { GenesisState } from "../genesis-state.js";
import { heldMembers } from "../journal.js";
import type { DeployedNetwork, NetworkComponent, UpdateInputs } from "../network-type.js";
import { withoutDependency } from "../outputs.js";
import { onlyAfter, onlyAfterAll } from "../revision.js";
import { failRun } from "../run-error.js";
import { keptRecord } from "../teardown.js";
import { Channel } from "./channel.js";
import { channelConfiguration } from "./channel-configuration.js";
import type { ChannelOrganization } from "./channel-operation.js";
import { consenterKeys, planConsenterKeys, proposeKey } from "./consenter-keys.js";
import { dataDirectories } from "./data-directories.js";
import { genesisOf } from "./genesis.js";
import { kafkaAclStep, kafkaPartitions } from "./kafka.js";
import { adminLocation, fabricNode, peerServices } from "./locations.js";
import { couchdbMaterial, messagingPki } from "./material.js";
import { migrations, removeSystemChannel } from "./migration.js";
import { Organization, peerRollout } from "./organization.js";
import { fabricOutputs } from "./outputs.js";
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
            previous,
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
    const messaging = this.#messaging;
    const { ordering, organizations, channels } = plan.networks.fabric;
    const systemChannel = systemChannelOf(ordering.consensus);
    const files = new Map<string, pulumi.Output<string>>([
      ...(systemChannel
        ? ([
            [material.genesisBlock, this.#genesis.result.apply((one) => (one as GenesisBlock).block)],
          ] as const)
        : []),
      ...[...this.#organizations.values()].flatMap(({ pki }) => [...pki.material]),
      ...(messaging?.material ?? []),
      ...couchdbMaterial(plan, this),
    ]);
    const gates = new Gates();
    const kept = { parent: this, protect: plan.data === "keep" };
    const records = new FabricRecords(plan.networks.fabric, this.#previous, kept);
    const signers = [...this.#organizations.values()];
    const rotation = { ...this.#consenterKeys, plan, organizations: signers, previous: this.#previous };
    const clusters = [
      { type: "consortium:fabric:ZooKeeper", name: zookeeperQuorum, client: messaging?.clients.zookeeper },
      { type: "consortium:fabric:Kafka", name: kafkaQuorum, client: messaging?.clients.kafka },
      {
        type: "consortium:fabric:Orderers",
        name: ordererQuorum,
        startCheck: {
          action: "start-check" as const,
          spec: {
            ...ledgerVolumes(plan, (one) => target.templateOf?.(one)),
            hasPartners: plan.partners !== undefined,
          },
        },
        newKeys: consenterKeys(rotation, this),
      },
    ];
    let newOrderers = Promise.resolve(false);
    for (const { type, name, client, startCheck, newKeys } of clusters) {
      const quorum = plan.quorums.find((one) => one.name === name);
      if (!quorum) continue;
      const { healthGate, isNew } = target.quorum(type, quorum, {
        material: files,
        parent: this,
        after: gates.before(...quorum.members),
        ...dataDirectories(plan, quorum, target, { previous: this.#previous }),
        startCheck,
        newKeys,
        record: name === ordererQuorum ? records.version(quorum, target) : undefined,
        client,
      });
      const limited =
        name === kafkaQuorum && client
          ? kafkaAclStep(quorum, target, client, { parent: this, dependsOn: [healthGate] })
          : healthGate;
      gates.set(name, limited);
      if (name === ordererQuorum) newOrderers = isNew;
    }
    // A stack without orderers only joins the channels of other owners.
    const healthGate = gates.has(ordererQuorum) ? gates.of(ordererQuorum) : target.end;
    kafkaPartitions(plan, this.#genesis.initialValues, messaging?.clients.kafka, {
      parent: this,
      dependsOn: [healthGate],
    });

    const orderedBy = this.#of(ordering.organizations);
    const ordererTlsCa = caBundle(orderedBy.map(({ pki }) => pki.tlsCaBundle));
    const rollout = peerRollout(plan, this.#of(organizations), target, this.#previous);
    const members = this.#of(organizations)
      .filter(({ planned }) => planned.peers.length > 0)
      .map((organization): ChannelOrganization => {
        const { planned, pki } = organization;
        return {
          organization: planned,
          pki,
          adminContext: adminLocation(plan, planned, pki, ordererTlsCa),
          peers: peerServices(plan, planned),
          running: organization.run(target, gates, files, rollout, records),
        };
      });
    const ordered = {
      organizations: orderedBy,
      healthGate,
      isNew: newOrderers,
      previous: this.#previous,
      migrated: this.#genesis.taken.apply((taken) => taken.includes("kafka-to-raft")),
    };
    if (!systemChannel && orderedBy.length > 0) removeSystemChannel(plan, ordered, signers, this);
    // A new channel inherits its ordering service and organisation definitions from the system channel.
    const genesisHashes = new Map<string, pulumi.Output<string>>();
    const system = systemChannel
      ? channelConfiguration(
          {
            plan,
            channel: systemChannel,
            kind: "system",
            created: this.#genesis.result.apply((one) => (one as GenesisBlock).hash),
            members: this.#of(organizations).map(({ pki }) => pki),
            ordering: ordered,
            signers,
            target,
            after: Promise.resolve([]),
          },
          this,
        )
      : undefined;
    if (system && systemChannel) records.channel(systemChannel, "system", system.configured);
    const before = system?.configured ?? ordered.healthGate;
    const verified = members.map(({ running }) => running.healthGate);
    for (const channel of channels) {
      const { genesisHash, smoke } = new Channel(
        channel.name,
        {
          plan,
          channel,
          organizations: channel.organizations.map((name) => {
            const member = members.find(({ organization }) => organization.name === name);
            if (!member) throw new Error(`organisation ${name} has no peers`);
            const peers = member.peers.filter((peer) => channel.peers.includes(peer.name));
            const relays = channel.invitation && { relays: { [channel.name]: peers.map(fabricNode) } };
            return { ...member, peers, adminContext: { ...member.adminContext, ...relays } };
          }),
          ordering: { ...ordered, healthGate: before },
          rollout,
          records,
          signers,
          target,
        },
        { parent: this },
      );
      genesisHashes.set(channel.name, genesisHash);
      verified.push(smoke);
    }
    records.keepOthers(verified);
    const updated = [before, ...verified];
    const endpoints = nextEndpointRecord(plan, this.#previous);
    keptRecord(
      endpointRecordName,
      endpoints,
      // The teardown follows the preflight, so a refused update does not record a switch to names.
      { ...kept, dependsOn: onlyAfter(target.end.urn) },
    );
    if (endpoints.switched)
      updated.push(...reconnectOrderers(plan, target, { parent: this, dependsOn: [...updated] }));
    const former = formerChannels(plan, this.#previous);
    if (Object.keys(former).length > 0) keptRecord(formerChannelsName, former, kept);
    const allHashes = {
      ...Object.fromEntries(Object.entries(former).map(([name, { genesisHash }]) => [name, genesisHash])),
      ...Object.fromEntries(genesisHashes),
      ...(systemChannel ? { [systemChannel]: system?.genesisHash } : {}),
    };
    proposeKey(rotation, { parent: this, dependsOn: updated });
    publishCrls(
      plan,
      signers,
      { genesisHashes: allHashes, retired: this.#retired, former, previous: this.#previous },
      { parent: this, dependsOn: updated },
    );
    this.registerOutputs({});
    const outputs = fabricOutputs(
      plan,
      {
        ordererTlsCa,
        genesisHashes,
        organizations: [...this.#organizations.values()],
        messaging,
        outside: target.outside,
      },
      members,
    );
    return { ...outputs, offers: { ready: [], material: files } };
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

/**
 * Restarts the orderers once after the channels have switched to names. A Raft orderer keeps connecting to the old
 * endpoints until it restarts (orderer/consensus/etcdraft/chain.go, writeConfigBlock).
 */
function reconnectOrderers(
  plan: PlanWithFabric,
  { network }: DeploymentTarget,
  opts: pulumi.CustomResourceOptions,
) {
  const orderers = plan.quorums.find(({ name }) => name === ordererQuorum);
  if (!orderers) return [];
  const quorum = { ...watchedQuorum(plan, orderers), stack: network.stack, network: network.id };
  const once = { ...opts, ...runsOnce };
  return [
    new ActionResource(`${ordererQuorum}-reconnect`, { action: "quorum:Restart", spec: { quorum } }, once),
  ];
}

/** Concatenates certificates into a CA bundle. A single certificate is returned unchanged. */
function caBundle(certificates: readonly pulumi.Input<string>[]): pulumi.Output<string> {
  return pulumi.all([...certificates]).apply((known) => known.join(""));
}
