import * as pulumi from "@pulumi/pulumi";
import type { DiscoverySpec } from "../../src/actions/fabric/probes/discovery.js";
import { discoverySpec } from "../../src/actions/fabric/probes/discovery.js";
import type { StoredResource } from "../../src/state/stored-resource.js";
import { fabricAvailability, hasPendingRevocation } from "../../src/topology/fabric/availability.js";
import { couchdbUser } from "../../src/topology/fabric/couchdb.js";
import { material } from "../../src/topology/fabric/material.js";
import { hasSystemChannel } from "../../src/topology/fabric/ordering/traits.js";
import { domainOf, type IdentityKey } from "../../src/topology/fabric/pki/issued.js";
import { casOf } from "../../src/topology/fabric/pki/rotation.js";
import type { PlannedOrganization, PlanWithFabric } from "../../src/topology/fabric/types.js";
import type { PlannedService } from "../../src/topology/model/service.js";
import { secretEnvName } from "../../src/topology/overrides.js";
import { addressesOf } from "../../src/topology/placement/addresses.js";
import { sidecarsOf } from "../../src/topology/sidecars.js";
import { ActionResource, runAction } from "../action.js";
import type { DeploymentTarget, PreparedServer } from "../deployment-target.js";
import type { Gates } from "../gates.js";
import { ChannelRollout } from "../quorum/channel-rollout.js";
import type { Workload } from "../quorum/member.js";
import type { Material, SecretEnv } from "../service/material.js";
import { dataDirectories } from "./data-directories.js";
import { peerServices } from "./locations.js";
import {
  adminOf,
  type OrganizationPki,
  type OrganizationPkiArgs,
  organizationPki,
} from "./pki/organization-pki.js";
import type { FabricRecords } from "./records.js";

export interface OrganizationArgs
  extends Pick<
    OrganizationPkiArgs,
    "tlsKeys" | "retired" | "pinned" | "proposing" | "postponed" | "signerKeys" | "signing"
  > {
  readonly plan: PlanWithFabric;
  readonly organization: PlannedOrganization;
  readonly previous: readonly StoredResource[];
  /** Protects all keys from deletion. */
  readonly keep: boolean;
  /** The keys of all identities in the state before this run. */
  readonly keys: readonly IdentityKey[];
  /** The secret settings, which include the keys of intermediate CAs. */
  readonly secrets: SecretEnv;
}

/**
 * An organisation whose keys this stack holds: its identities, peers and state databases. The orderers of all
 * organisations form one quorum, which the network component creates.
 */
export class Organization extends pulumi.ComponentResource {
  readonly planned: PlannedOrganization;
  readonly pki: OrganizationPki;
  readonly #plan: PlanWithFabric;
  readonly #previous: readonly StoredResource[];

  constructor(name: string, args: OrganizationArgs, opts: { readonly parent: pulumi.Resource }) {
    super("consortium:fabric:Organization", name, {}, opts);
    const { plan, organization, keep } = args;
    this.planned = organization;
    this.#plan = plan;
    this.#previous = args.previous;
    const isOwn = ({ identity }: { readonly identity: string }) => domainOf(identity) === organization.domain;
    const pki = organizationPki(
      {
        organization: organization.name,
        mspId: organization.mspId,
        domain: organization.domain,
        nodes: nodesOf(plan, organization).map(({ name: node, role, server }) => ({
          name: node,
          role,
          addresses: [...addressesOf(plan, server), ...(plan.networks.fabric.sans?.[node] ?? [])],
        })),
        ordererAdmin:
          !hasSystemChannel(plan.networks.fabric.ordering.consensus) && organization.orderers.length > 0,
        users: organization.users,
        enrollments: organization.enrollments ?? {},
        protect: keep,
        lifetime: plan.networks.fabric.certificates,
        keys: args.keys.filter(isOwn),
        tlsKeys: args.tlsKeys,
        revoked: plan.networks.fabric.revoked.filter(isOwn),
        retired: args.retired,
        postponed: args.postponed,
        cas: casOf(plan.networks.fabric, organization.name),
        given: new Map(
          Object.entries(organization.intermediateCas ?? {}).map(([ca, { entry, chain }]) => [
            ca,
            {
              chain,
              key: args.secrets.get(secretEnvName(["fabric", "intermediateCas", entry, "key"])) ?? "",
            },
          ]),
        ),
        pinned: args.pinned,
        proposing: args.proposing,
        signer: organization.signer,
        signerKeys: args.signerKeys,
        signing: args.signing,
      },
      this,
    );
    this.pki = { ...pki, clientCas: organization.clientCas };
    this.registerOutputs({ caPem: this.pki.caPem, tlsCaPem: this.pki.tlsCaPem });
  }

  /** Creates the organisation's state databases and peers. @returns the peers' readiness gate */
  run(
    target: DeploymentTarget,
    gates: Gates,
    files: Material,
    channels: ChannelRollout,
    records: FabricRecords,
  ): ReturnType<DeploymentTarget["quorum"]> {
    const peers = peerServices(this.#plan, this.planned).map(({ name }) => name);
    const quorum = this.#plan.quorums.find(({ members }) => members.some(({ name }) => peers.includes(name)));
    if (!quorum) throw new Error(`the plan has no peers of ${this.planned.name}`);
    const databases = quorum.members.flatMap((peer) => sidecarsOf(peer, this.#plan.services));
    const before = quorum.members
      .flatMap(({ after = [] }) => after)
      .filter((name) => !databases.some((database) => database.name === name));
    return target.quorum("consortium:fabric:Peers", quorum, {
      material: files,
      channels,
      ...dataDirectories(this.#plan, quorum, target, { previous: this.#previous, channels }),
      record: records.version(quorum, target),
      parent: this,
      after: [...new Set(before)].map((name) => gates.of(name)),
      sidecars: databases.map((service) => ({
        service,
        prove: (container) => {
          const password = files.get(material.couchdbPassword(service.belongsTo ?? ""));
          if (!password) throw new Error(`${service.name} has no password`);
          return couchdbReady(service, target.server(service.server), container, password, { parent: this });
        },
      })),
    });
  }
}

/** Returns the rollout that the peers and chaincodes of all organisations share. */
export function peerRollout(
  plan: PlanWithFabric,
  organizations: readonly Organization[],
  { network }: DeploymentTarget,
  previous: readonly StoredResource[],
): ChannelRollout {
  const admins = organizations.map(({ pki }) => ({ ...adminOf(pki), tlsCa: pki.tlsCaBundle }));
  const secrets = { admins };
  return new ChannelRollout({
    ...{ plan, network, previous, channels: fabricAvailability.channels(plan, previous) },
    // A CRL reaches the channels after the peers, and must not wait for the repair of another organisation's peer.
    isUrgent: hasPendingRevocation(plan.networks.fabric, previous),
    readDiscovery: (peer) =>
      runAction({ action: "read-discovery", spec: discoverySpec(plan, peer), secrets }),
    awaitDiscovery: (peer, before) =>
      runAction({
        action: "await-discovery",
        spec: { ...discoverySpec(plan, peer), before: before as DiscoverySpec["before"] },
        secrets,
      }),
  });
}

/** Returns an organisation's orderers and peers, in plan order. */
function nodesOf(
  { services }: PlanWithFabric,
  { orderers, peers }: PlannedOrganization,
): (PlannedService & { readonly role: "orderer" | "peer" })[] {
  return services.flatMap((service) => {
    if (orderers.includes(service.name)) return { ...service, role: "orderer" as const };
    return peers.includes(service.name) ? { ...service, role: "peer" as const } : [];
  });
}

/** Timeout for CouchDB to respond. */
const deadlineSeconds = 180;

/**
 * Creates the gate that checks that a CouchDB instance is ready for its peer. The gate reruns when the container is
 * replaced.
 * @param password the peer's CouchDB password. Secret
 */
function couchdbReady(
  service: PlannedService,
  server: PreparedServer,
  container: Workload,
  password: pulumi.Input<string>,
  opts: pulumi.CustomResourceOptions,
): ActionResource {
  const [http] = service.ports;
  const [volume] = service.volumes;
  if (!http || !volume) throw new Error(`${service.name} has no port or no volume`);
  return new ActionResource(
    `${service.name}-ready`,
    {
      action: "gate:CouchDB",
      spec: {
        name: service.name,
        server: server.forSteps,
        container: service.container,
        port: http.port,
        user: couchdbUser,
        volume: volume.name,
        deadlineSeconds,
        id: container.id,
      },
      secrets: { password },
    },
    { ...opts, dependsOn: [container.resource] },
  );
}
