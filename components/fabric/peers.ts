import type * as pulumi from "@pulumi/pulumi";
import { type DiscoverySpec, discoverySpec } from "../../src/actions/fabric/probes/discovery.js";
import { ActionResource, runAction } from "../../src/program/action.js";
import type { PreparedServer, QuorumOptions } from "../../src/program/deployment-target.js";
import { dataDirectories } from "../../src/program/fabric/data-directories.js";
import type { FabricDeployment } from "../../src/program/fabric/deployment.js";
import { adminOf } from "../../src/program/fabric/organization.js";
import type { StateDatabases } from "../../src/program/fabric/state-databases.js";
import { defined } from "../../src/program/outputs.js";
import { ChannelRollout } from "../../src/program/quorum/channel-rollout.js";
import type { Workload } from "../../src/program/quorum/member.js";
import { unpublishedIn } from "../../src/topology/fabric/changes/pki/publication.js";
import { fabricAvailability } from "../../src/topology/fabric/health/availability.js";
import { couchdbUser } from "../../src/topology/fabric/plan/couchdb.js";
import { material as materialNames } from "../../src/topology/fabric/plan/material.js";
import { issuedIn } from "../../src/topology/fabric/state/pki.js";
import type { PlannedService } from "../../src/topology/plan/model/service.js";
import { sidecarsOf } from "../../src/topology/plan/sidecars.js";
import { Quorum } from "../quorum.js";
import type { Organization } from "./organization.js";

/** The peers of one organisation, each with its CouchDB if it has one. */
export class Peers extends Quorum {
  readonly organization: Organization;

  constructor(
    organization: Organization,
    { plan, previous, target, material, records }: FabricDeployment,
    { after, rollout }: Pick<QuorumOptions, "after"> & { readonly rollout: ChannelRollout },
  ) {
    const { name, peers } = organization.planned;
    const quorum = defined(
      plan.quorums.find(({ members }) => members.some((member) => peers.includes(member.name))),
      `the peers of ${name}`,
    );
    const databases = quorum.members.flatMap((peer) => sidecarsOf(peer, plan.services));
    super("consortium:fabric:Peers", quorum, target, {
      parent: organization,
      after,
      material,
      channels: rollout,
      ...dataDirectories(plan, quorum, target, { previous, channels: rollout }),
      record: records.version(quorum, target),
      sidecars: databases.map((service) => ({
        service,
        prove(container) {
          const password = material.get(materialNames.couchdbPassword(service.belongsTo ?? ""));
          const server = target.server(service.server);
          return couchdbReady(
            service,
            server,
            container,
            defined(password, `the password of ${service.name}`),
            { parent: organization },
          );
        },
      })),
    });
    this.organization = organization;
  }
}

/** Returns the rollout that the peers and chaincodes of all organisations share. */
export function peerRollout(
  organizations: readonly Organization[],
  { plan, previous, target: { network, mode } }: FabricDeployment,
  databases: StateDatabases,
): ChannelRollout {
  const admins = organizations.map(({ pki }) => ({ ...adminOf(pki), tlsCa: pki.tlsCaBundle }));
  const secrets = { admins };
  return new ChannelRollout({
    plan,
    network,
    previous,
    mode,
    channels: fabricAvailability.channels(plan, previous),
    // A CRL reaches the channels after the peers, and must not wait for the repair of another organisation's peer.
    isUrgent: unpublishedIn(plan.networks.fabric, issuedIn(previous)).length > 0,
    checkLedgers: (peer, stage) => databases.checkPeer(peer, stage),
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
        server: server.forActions,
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
