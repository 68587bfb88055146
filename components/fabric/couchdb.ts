import type * as command from "@pulumi/command";
import type * as pulumi from "@pulumi/pulumi";
import { couchdbUser } from "../../topology/fabric/couchdb.js";
import type { PlannedService } from "../../topology/model/service.js";
import type { PreparedServer } from "../ground.js";
import type { Running } from "../quorum/member.js";
import { step } from "../step.js";

/** Seconds a CouchDB may take to answer. */
const deadlineSeconds = 180;

/**
 * Proves that a peer's CouchDB serves, and that the peer can start on it. The gate is bound to its container, so it waits again for
 * a new container.
 * @param password with which the peer will log in. Secret
 */
export function couchdbReady(
  service: PlannedService,
  server: PreparedServer,
  container: Running,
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
