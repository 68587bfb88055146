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
 * Asks a ZooKeeper server for its mode, and a leader for its followers. Never throws: a server that does not answer is
 * a finding.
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

/** Reads the answer to `srvr`; a server without a quorum says that it is not serving. */
export function readSrvr(answer: string): OwnAnswer<ZooKeeperAnswer> {
  const mode = modes.find((one) => one === /^Mode: (\w+)/m.exec(answer)?.[1]);
  return mode === undefined
    ? { problem: answer.trim() || "closed the connection without an answer" }
    : { mode };
}

/**
 * Reads a leader's answer to `mntr`. Returns no figure when the server does not allow the command or does not know this
 * figure.
 */
export function readMntr(answer: string): Pick<ZooKeeperAnswer, "syncedFollowers"> {
  const synced = /^zk_synced_followers\s+(\d+)/m.exec(answer)?.[1];
  return synced === undefined ? {} : { syncedFollowers: Number(synced) };
}

/** Asks ZooKeeper servers with their four-letter commands. */
export const zookeeperAsker: QuorumAsker<ZooKeeperAnswer> = {
  rules: zookeeperRules,
  silent: {},
  ask: askZooKeeper,
  expiry: mutualTlsExpiry,
};
