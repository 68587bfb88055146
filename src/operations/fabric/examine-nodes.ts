/** The faults of single peers and orderers that their probes do not explain. */

import { serverOf } from "../../actions/gates/member.js";
import { httpGet } from "../../runtime/exchange.js";
import type { Runtime, ServiceHandle } from "../../runtime/runtime.js";
import { parseEndpoint } from "../../topology/fabric/plan/endpoints.js";
import { foreignMembers } from "../../topology/fabric/plan/partners.js";
import type { PlanWithFabric } from "../../topology/fabric/plan/types.js";
import type { StatusFinding } from "../../topology/health/status/report.js";
import type { PlannedService } from "../../topology/plan/model/service.js";

/** Examines a peer or an orderer. @throws Error if its server cannot be queried */
export async function examineNode(
  plan: PlanWithFabric,
  node: PlannedService,
  runtime: Runtime,
): Promise<StatusFinding[]> {
  const service = await runtime.to({ container: node.container, server: serverOf(plan, node) });
  const { status } = await service.state();
  if (status === "restarting") return diagnoseCrash(node, await service.lastLines());
  return status === "running" && node.role === "peer" ? examinePeer(plan, node, service) : [];
}

/**
 * A LevelDB that does not open, or a block file that is shorter than its index says (Fabric,
 * common/ledger/util/leveldbhelper, and common/ledger/blkstorage/blockfile_mgr.go).
 */
const damagedDatabase =
  /(Error opening leveldb: .*corrupt|Could not open current file for detecting last block).*/;

const recoverCommand = (node: string) => `npx consortium recover node ${node} --with-data`;

function rebuildState(subject: string, damage: string): StatusFinding {
  const next = `npx consortium service restart ${subject} --rebuild-state`;
  const message = `${damage}. Run ${next}, which keeps its blocks and private data. Only if that fails, run ${recoverCommand(subject)}`;
  return { level: "bad", subject, message, next };
}

/** Returns the least destructive repair for a node in a crash loop, if its log shows a known cause. */
export function diagnoseCrash(
  { name: subject, role }: Pick<PlannedService, "name" | "role">,
  log: string,
): StatusFinding[] {
  const recover = recoverCommand(subject);
  // The log lacks entries that the orderer has acknowledged (etcd, raft/log.go).
  if (/tocommit\(\d+\) is out of range/.test(log))
    return [
      {
        level: "bad",
        subject,
        message: `its Raft log has returned to older data; run ${recover}`,
        next: recover,
      },
    ];
  const damage = damagedDatabase.exec(log)?.[0].slice(0, 200);
  if (damage) return [rebuildState(subject, damage)];
  const message = role === "peer" && /^(panic|Error): .*(leveldb|couchdb).*/im.exec(log)?.[0].slice(0, 200);
  return message ? [{ level: "bad", subject, message, alarm: "state-database" }] : [];
}

/** Checks that a peer is connected to an orderer and to its state database. */
async function examinePeer(
  plan: PlanWithFabric,
  peer: PlannedService,
  service: ServiceHandle,
): Promise<StatusFinding[]> {
  const subject = peer.name;
  const message = await couchdbFailure(service, peer);
  if (message) return [{ level: "bad", subject, message, alarm: "state-database" }];
  const { channels, ordering } = plan.networks.fabric;
  if (!channels.some(({ peers }) => peers.includes(subject))) return [];
  // Read the socket table, because peers have no connection metric and their logs vary by version and log level.
  const { code, stdout } = await service.run(["sh", "-c", "ls -l /proc/1/fd && cat /proc/1/net/tcp*"]);
  const dialled = connectedPorts(stdout);
  const foreign = channels
    .flatMap((channel) => foreignMembers(plan.networks.fabric, channel))
    .flatMap(({ orderers }) => orderers);
  const known = [...Object.values(ordering.endpoints), ...foreign.map(parseEndpoint)];
  if (code !== 0 || known.some(({ port }) => dialled.includes(port))) return [];
  const unloaded = await diagnoseUnloadedLedger(subject, service);
  if (unloaded) return [unloaded];
  return [
    { level: "warn", subject, message: "has no connection to an orderer", alarm: "orderer-unreachable" },
  ];
}

/** A peer that cannot load a ledger keeps running, and reports its height (Fabric, core/peer/peer.go). */
export async function diagnoseUnloadedLedger(
  subject: string,
  service: Pick<ServiceHandle, "searchLog">,
): Promise<StatusFinding | undefined> {
  const logged = await service.searchLog("Failed to load ledger");
  const damage = /Failed to load ledger .*corrupt.*/.exec(logged)?.[0].slice(0, 200);
  if (!damage) return undefined;
  // Only the error's stack trace names the database.
  if ((await service.searchLog("/core/ledger/pvtdatastorage.")) === "") return rebuildState(subject, damage);
  const next = recoverCommand(subject);
  const message = `its private data store is damaged: ${damage}. Run ${next}, which loses the private data that no other peer has`;
  return { level: "bad", subject, message, next };
}

/** Returns the remote ports of a process's connections. @param printed its open files, then the socket tables */
export function connectedPorts(printed: string): number[] {
  const established = printed.matchAll(/^ *\d+: \S+ \w+:(\w{4}) 01(?: +\S+){5} +(\d+) /gm);
  return [...established]
    .filter(([, , inode]) => printed.includes(`socket:[${inode}]`))
    .map(([, port]) => Number(`0x${port}`));
}

async function couchdbFailure(
  service: ServiceHandle,
  { ports, env }: PlannedService,
): Promise<string | undefined> {
  const operations = ports.find(({ name }) => name === "operations");
  if (!operations || env.CORE_LEDGER_STATE_STATEDATABASE !== "CouchDB") return undefined;
  const socket = await service.dial(operations.address, operations.port);
  // The peer's /healthz waits up to 30 s for CouchDB to respond.
  const response = await httpGet(socket, operations.address, "/healthz").catch(() => undefined);
  return response && !response.body.includes('"component":"couchdb"')
    ? undefined
    : "the peer's CouchDB health check fails";
}
