import { once, setMaxListeners } from "node:events";
import { connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { asUser } from "../../src/actions/fabric/as-user.js";
import type { Operations } from "../../src/actions/fabric/specs.js";
import { targetsIn } from "../../src/actions/fabric/targets.js";
import { defaultTiming, LoadClient } from "../support/load/client.js";
import { GatewayPeer, peersOf, type UserCredentials } from "../support/load/gateway-peer.js";
import { retryUntil } from "../support/load/load.js";
import { queryEachOrderer } from "./orderers.js";
import { userOf } from "./random/invariants.js";
import type { TestEnvironment } from "./test-environment.js";

const destination = { channel: "mychannel", chaincode: "mycc" };
const timing = { ...defaultTiming, lanes: 1, restMs: 200, laneWaitMs: 500, statusMs: 2000, settleMs: 0 };

/**
 * Submits transactions with a key through every peer while `work` runs.
 * @returns how many were tried, how many a peer has endorsed, and how many the ledger has. A revoked key cannot read its own commit status
 */
export async function submittingWith(
  user: UserCredentials,
  testEnv: TestEnvironment,
  work: () => Promise<unknown>,
): Promise<Readonly<Record<"tried" | "endorsed" | "committed", number>>> {
  const nodes = (await testEnv.operations()).organizations.flatMap(peersOf);
  const prefix = `stolen-${Date.now().toString(36)}`;
  const peers = nodes.map((node) => new GatewayPeer(node, user));
  const clients = peers.map(
    (peer) => new LoadClient(peer.name, `${prefix}-${peer.name}`, [peer], destination, timing),
  );
  try {
    await work();
  } finally {
    for (const client of clients) client.stop();
    for (const peer of peers) peer.close();
  }
  const sent = (await Promise.all(clients.map((client) => client.settled()))).flat();
  const endorsed = sent.filter(({ id }) => id !== undefined).map(({ account }) => account);
  return { tried: sent.length, endorsed: endorsed.length, committed: await countAccounts(testEnv, endorsed) };
}

/** A transaction that was endorsed while its key was valid, and that its holder has kept. */
export interface KeptTransaction {
  /** Sends it straight to the orderers while `work` runs. @throws Error if none has accepted it */
  broadcastDuring<T>(work: () => Promise<T>): Promise<T>;
  isCommitted(): Promise<boolean>;
}

/** @param privateValue if given, it is written to the collection `notes`, and `isCommitted` does not apply */
export async function endorseAndKeep(
  user: UserCredentials,
  testEnv: TestEnvironment,
  privateValue?: string,
): Promise<KeptTransaction> {
  const { organizations } = await testEnv.operations();
  // The gateway passes transient data only to peers that may hold it.
  const [node] = organizations.filter(({ mspId }) => !privateValue || mspId === user.mspId).flatMap(peersOf);
  if (!node) throw new Error("the network has no peer");
  const account = `kept-${Date.now().toString(36)}`;
  const peer = new GatewayPeer(node, user);
  const { channel, chaincode } = destination;
  const envelope = await (privateValue === undefined
    ? peer.envelopeOf(channel, chaincode, ["init", account, "1"])
    : peer.envelopeOf(channel, chaincode, ["private", "notes", account], { value: privateValue })
  ).finally(() => peer.close());
  return {
    async broadcastDuring(work) {
      let isAccepted = false;
      let isOver = false;
      const sending = queryEachOrderer(testEnv, async (client) => {
        for (; !isAccepted && !isOver; await sleep(100))
          if ((await client.broadcast(envelope).catch(() => "unreachable")) === undefined) isAccepted = true;
      });
      const result = await work().finally(() => {
        isOver = true;
        return sending;
      });
      if (!isAccepted) throw new Error("the CRL has reached the orderers before the kept transaction");
      return result;
    },
    isCommitted: async () => (await countAccounts(testEnv, [account])) > 0,
  };
}

async function countAccounts(testEnv: TestEnvironment, accounts: readonly string[]): Promise<number> {
  const operations = await testEnv.operations();
  const [node] = operations.organizations.flatMap(peersOf);
  if (!node) throw new Error("the network has no peer");
  const reader = new GatewayPeer(node, userOf(operations, "Org1", "User1"));
  let count = 0;
  try {
    for (const account of accounts)
      count += await retryUntil(Date.now() + 60_000, async () => {
        const reply = await reader.query(destination.channel, destination.chaincode, ["query", account]);
        if ("refused" in reply && !reply.refused.includes("no account")) throw new Error(reply.refused);
        return Number("answer" in reply);
      });
    return count;
  } finally {
    reader.close();
  }
}

/**
 * Reads a channel from block 0 of one peer, again and again, while `work` runs.
 * @param operations from before the user's revocation
 * @returns how many attempts were made, and the most blocks and private writes that one of them has got
 */
export async function readingWith(
  operations: Operations,
  { user, peer, channel }: Readonly<Record<"user" | "peer" | "channel", string>>,
  work: () => Promise<unknown>,
): Promise<Readonly<Record<"tried" | "blocks" | "privateWrites", number>>> {
  const organization = operations.organizations.find(({ identities }) => user in identities);
  const target = operations.organizations.flatMap(targetsIn).find(({ node }) => node.name === peer);
  if (!organization || !target) throw new Error(`the network lacks ${user} or ${peer}`);
  const dial = async (host: string, port: number) => {
    const socket = connect({ host, port, signal: over.signal });
    await once(socket, "connect", { signal: AbortSignal.timeout(1000) }).catch((error: unknown) => {
      socket.destroy();
      throw error;
    });
    return socket;
  };
  const over = new AbortController();
  setMaxListeners(0, over.signal);
  const read = { tried: 0, blocks: 0, privateWrites: 0 };
  const reading = asUser({ operations, deadlineSeconds: 60, user }, organization, async (client) => {
    for (; !over.signal.aborted; read.tried += 1) {
      let privateWrites = 0;
      await client
        .deliverWithPrivateData(target, channel, { first: 0, last: 1e6, dial }, (number, delivered) => {
          privateWrites += delivered.getPrivateDataMapMap().getLength();
          read.blocks = Math.max(read.blocks, number + 1);
          read.privateWrites = Math.max(read.privateWrites, privateWrites);
          return "continue";
        })
        .catch(() => sleep(100));
    }
  });
  await work().finally(() => {
    over.abort();
    return reading;
  });
  return read;
}
