import type * as command from "@pulumi/command";
import type * as pulumi from "@pulumi/pulumi";
import { couchdbUser } from "../../src/topology/fabric/couchdb.js";
import type { PlannedService } from "../../src/topology/model/service.js";
import type { PreparedServer } from "../deployment-target.js";
import type { Workload } from "../quorum/member.js";
import { step } from "../step.js";

/** Timeout for CouchDB to respond. */
const deadlineSeconds = 180;

/**
 * Creates the gate that verifies that a peer's CouchDB is ready for the peer. It runs again when the container is
 * replaced.
 * @param password the peer's CouchDB password. Secret
 */
export function couchdbReady(
  service: PlannedService,
  server: PreparedServer,
  container: Workload,
  password: pulumi.Input<string>,
  opts: pulumi.CustomResourceOptions,
): command.local.Command {
  const [http] = service.ports;
  const [volume] = service.volumes;
  if (!http || !volume) throw new Error(`${service.name} has no port or no volume`);
  return step(
    `${service.name}-ready`,
    {
      step: "couchdb-ready",
      spec: {
        step: "couchdb-ready",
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
