import { httpGet } from "../../runtime/exchange.js";
import type { Runtime, ServiceHandle } from "../../runtime/runtime.js";
import { serverOf } from "../../steps/gates/member.js";
import type { PlanWithFabric } from "../../topology/fabric/with-fabric.js";
import type { PlannedService } from "../../topology/model/service.js";
import type { StatusFinding } from "../../topology/status/report.js";

/** Checks that each selected peer is connected to an orderer and to its state database. */
export async function examinePeers(
  plan: PlanWithFabric,
  services: readonly PlannedService[],
  runtime: Runtime,
): Promise<StatusFinding[]> {
  const peers = services.filter(({ role }) => role === "peer");
  // An unreachable peer already has a finding.
  const found = await Promise.all(peers.map((peer) => examine(plan, peer, runtime).catch(() => [])));
  return found.flat();
}

async function examine(
  plan: PlanWithFabric,
  peer: PlannedService,
  runtime: Runtime,
): Promise<StatusFinding[]> {
  const service = await runtime.to({ container: peer.container, server: serverOf(plan, peer) });
  const { status } = await service.state();
  const subject = peer.name;
  const says =
    status === "restarting"
      ? databaseFailureIn(await service.lastLines())
      : status === "running" && (await couchdbFailure(service, peer));
  if (says) return [{ level: "bad", subject, says, alarm: "state-database" }];
  const { channels, ordering } = plan.networks.fabric;
  if (status !== "running" || !channels.some(({ peers }) => peers.includes(subject))) return [];
  // Peers expose no metric for this, and their log output depends on the version and log level.
  const { code, stdout } = await service.run(["sh", "-c", "ls -l /proc/1/fd && cat /proc/1/net/tcp*"]);
  const dialled = connectedPorts(stdout);
  if (code !== 0 || Object.values(ordering.endpoints).some(({ port }) => dialled.includes(port))) return [];
  return [{ level: "warn", subject, says: "has no connection to an orderer", alarm: "orderer-unreachable" }];
}

/** Parses the remote ports of a process's connections from its open files followed by the kernel's socket tables. */
export function connectedPorts(printed: string): number[] {
  const established = printed.matchAll(/^ *\d+: \S+ \w+:(\w{4}) 01(?: +\S+){5} +(\d+) /gm);
  return [...established]
    .filter(([, , inode]) => printed.includes(`socket:[${inode}]`))
    .map(([, port]) => Number(`0x${port}`));
}

/** Returns the log line that shows that a peer exited with a database error. */
export function databaseFailureIn(log: string): string | undefined {
  return /^(panic|Error): .*(leveldb|couchdb).*/im.exec(log)?.[0].slice(0, 200);
}

async function couchdbFailure(
  service: ServiceHandle,
  { ports, env }: PlannedService,
): Promise<string | undefined> {
  const operations = ports.find(({ name }) => name === "operations");
  if (!operations || env.CORE_LEDGER_STATE_STATEDATABASE !== "CouchDB") return undefined;
  const socket = await service.dial(operations.address, operations.port);
  // The peer responds only after its CouchDB has responded, or after 30 s.
  const response = await httpGet(socket, operations.address, "/healthz").catch(() => undefined);
  return response && !response.body.includes('"component":"couchdb"')
    ? undefined
    : "its CouchDB health check fails";
}
