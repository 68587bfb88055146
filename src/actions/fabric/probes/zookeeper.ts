import { exchange, shortReason } from "../../../runtime/exchange.js";
import type { ServiceHandle } from "../../../runtime/runtime.js";
import { type ZooKeeperResponse, zookeeperRules } from "../../../topology/fabric/health/quorums/zookeeper.js";
import { mutualTlsCertificate, openClientPort } from "../../gates/client-port.js";
import type { MemberResponse, QuorumProbe } from "../../gates/observe-members.js";
import type { GateMember } from "../../specs.js";

/**
 * Queries a ZooKeeper server's mode and, if it is the leader, its number of synced followers. Never throws: an
 * unresponsive server is reported in `problem`.
 */
export async function queryZooKeeper(
  service: ServiceHandle,
  member: GateMember,
): Promise<MemberResponse<ZooKeeperResponse>> {
  try {
    const reported = readSrvr(await sendFourLetterCommand(service, member, "srvr"));
    return reported.mode === "leader"
      ? { ...reported, ...readMntr(await sendFourLetterCommand(service, member, "mntr")) }
      : reported;
  } catch (error) {
    return { problem: shortReason(error) };
  }
}

async function sendFourLetterCommand(
  service: ServiceHandle,
  member: GateMember,
  word: "srvr" | "mntr",
): Promise<string> {
  return (await exchange(await openClientPort(service, member), word)).toString();
}

const modes = ["leader", "follower", "standalone", "observer"] as const;

/** Parses the response to `srvr`. A server without a quorum reports that it is not serving. */
export function readSrvr(response: string): MemberResponse<ZooKeeperResponse> {
  const mode = modes.find((one) => one === /^Mode: (\w+)/m.exec(response)?.[1]);
  return mode === undefined
    ? { problem: response.trim() || "closed the connection without a response" }
    : { mode };
}

/** Parses a leader's response to `mntr`. The result is empty if the command is not allowed or lacks the metric. */
export function readMntr(response: string): Pick<ZooKeeperResponse, "syncedFollowers"> {
  const synced = /^zk_synced_followers\s+(\d+)/m.exec(response)?.[1];
  return synced === undefined ? {} : { syncedFollowers: Number(synced) };
}

/** Probes ZooKeeper servers with four-letter commands. */
export const zookeeperProbe: QuorumProbe<ZooKeeperResponse> = {
  rules: zookeeperRules,
  silent: {},
  query: queryZooKeeper,
  certificate: mutualTlsCertificate,
};
