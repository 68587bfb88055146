import type { Host } from "../../runtime/host.js";
import type { HostOrPod } from "../../runtime/pod.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { memberPortsOf, type PlannedQuorum } from "../../topology/plan/model/quorum.js";
import type { PlannedServer } from "../../topology/plan/model/server.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { persistentVolumes } from "../../topology/rules/data-volume.js";
import type { GateMember, WatchedQuorum } from "../specs.js";

/** How long a gate waits without progress. A broker was measured to take 2 minutes to start on a loaded machine. */
export const deadlineSeconds = 300;

/** Converts a planned service to a gate member, with its client port and any operations or RPC endpoint. */
export function gateMember(service: PlannedService, server: HostOrPod): GateMember {
  const { client, operations } = memberPortsOf(service);
  return {
    name: service.name,
    container: service.container,
    server,
    host: service.name,
    port: client.port,
    ...(client.authority === undefined ? {} : { authority: client.authority }),
    ...(operations ? { operations: { host: operations.address, port: operations.port } } : {}),
    ...(service.memberId === undefined ? {} : { id: service.memberId }),
    ...(service.rekeyed ? { rekeyed: true } : {}),
    ...(service.revocation && { revocation: service.revocation }),
    ...(service.ignoredLedger && { ignoredLedger: service.ignoredLedger }),
    volumes: persistentVolumes(service).map(({ name }) => name),
  };
}

/** Returns the name, address and SSH login of a planned server, for use in action specs. */
export function actionServer({ name, address, listenAddress, ssh }: PlannedServer): Host {
  return { name, address, ...(listenAddress === undefined ? {} : { listenAddress }), ssh };
}

/** Returns the server or pod that a planned service runs on. @throws Error if it is not in the plan */
export function serverOf({ servers, cluster }: Plan, service: Pick<PlannedService, "server">): HostOrPod {
  const pod = cluster?.pods.find(({ name }) => name === service.server);
  if (pod) return pod;
  const server = servers.find(({ name }) => name === service.server);
  if (!server) throw new Error(`no server ${service.server} in the plan`);
  return actionServer(server);
}

/** Converts a planned quorum to the input of a gate. */
export function watchedQuorum(
  plan: Plan,
  { name, kind, members, minInSync, shared }: PlannedQuorum,
): WatchedQuorum {
  return {
    name,
    kind,
    members: members.map((service) => gateMember(service, serverOf(plan, service))),
    deadlineSeconds,
    ...(minInSync === undefined ? {} : { minInSync }),
    ...(shared && { shared }),
  };
}
