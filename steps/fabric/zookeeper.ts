import { exchange, shortReason } from "../../hosts/exchange.js";
import type { ReachedService } from "../../hosts/reach.js";
import {
  type ZooKeeperAnswer,
  zookeeperRules,
} from "../../topology/fabric/ordering/kafka/zookeeper-rules.js";
import type { OwnAnswer, QuorumAsker } from "../gates/asker.js";
import { mutualTlsExpiry, openClientPort } from "../gates/client-port.js";
import type { GateMember } from "../specs.js";

/**
 * Queries a ZooKeeper server for its mode, and a leader for its followers. Never throws: an unresponsive server is
 * reported as a finding.
 */
export async function askZooKeeper(
  service: ReachedService,
  member: GateMember,
): Promise<OwnAnswer<ZooKeeperAnswer>> {
  try {
    const told = readSrvr(await ask(service, member, "srvr"));
    return told.mode === "leader" ? { ...told, ...readMntr(await ask(service, member, "mntr")) } : told;
  } catch (error) {
    return { problem: shortReason(error) };
  }
}

async function ask(service: ReachedService, member: GateMember, word: "srvr" | "mntr"): Promise<string> {
  return (await exchange(await openClientPort(service, member), word)).toString();
}

const modes = ["leader", "follower", "standalone", "observer"] as const;

/** Parses the response to `srvr`. A server without a quorum reports that it is not serving. */
export function readSrvr(answer: string): OwnAnswer<ZooKeeperAnswer> {
  const mode = modes.find((one) => one === /^Mode: (\w+)/m.exec(answer)?.[1]);
  return mode === undefined
    ? { problem: answer.trim() || "closed the connection without a response" }
    : { mode };
}

/** Parses a leader's response to `mntr`. The result is empty if the command is not allowed or lacks the metric. */
export function readMntr(answer: string): Pick<ZooKeeperAnswer, "syncedFollowers"> {
  const synced = /^zk_synced_followers\s+(\d+)/m.exec(answer)?.[1];
  return synced === undefined ? {} : { syncedFollowers: Number(synced) };
}

/** Probes ZooKeeper servers with four-letter commands. */
export const zookeeperAsker: QuorumAsker<ZooKeeperAnswer> = {
  rules: zookeeperRules,
  silent: {},
  ask: askZooKeeper,
  expiry: mutualTlsExpiry,
};
