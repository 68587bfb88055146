/**
 * Joins peers to channels that have revocations after block 0. A peer checks its clients against the configuration that it
 * has replayed so far, so until then a revoked key could read its blocks and private data. Such a peer restarts instead, and
 * its start script joins it while no client can connect.
 */

import type { ConnectionPool } from "../../../runtime/connection-pool.js";
import { withRuntime } from "../../../runtime/create-runtime.js";
import { Deadline, failedAttempt, pollUntil } from "../../../runtime/poll.js";
import type { Runtime } from "../../../runtime/runtime.js";
import { logProgress } from "../../../runtime/scope.js";
import { messageOf } from "../../../runtime/ssh/errors.js";
import { lacksCrlsCommand, ledgersCommand, storeCommand } from "../../../topology/fabric/plan/peer-start.js";
import type { JoinSpec } from "../../../topology/fabric/state/specs.js";
import { downMembers } from "../../../topology/health/quorum/health.js";
import type { Action } from "../../action.js";
import { type WatchedChannels, waitUntilDispensable } from "../../gates/availability.js";
import { runContainerAction } from "../../gates/container-action.js";
import { waitForQuorum } from "../../gates/wait-for-quorum.js";
import { createUpLease, withLease } from "../../records/lease.js";
import { acceptance } from "../../risks.js";
import type { GateQuorum } from "../../specs.js";
import { OrganizationClient } from "../organization-client.js";
import type { Secrets } from "../specs.js";
import { firstBlockOf } from "./join.js";
import { type PeerContainer, runInPeer, storeOrderers } from "./peer-files.js";

/** A peer that may lack some of its channels. */
export interface JoiningPeer extends PeerContainer {
  readonly stopSeconds: number;
  readonly quorum: GateQuorum;
  readonly joins: readonly JoinSpec[];
}

export interface LateJoinSpec {
  readonly peers: readonly JoiningPeer[];
  /** The channels as deployed. */
  readonly deployed: WatchedChannels;
  /** Set in a recovery, which must not depend on the peers that it does not repair. */
  readonly skipsUnreachable: boolean;
}

/** A peer with block 0 of each channel that its start script must join. */
interface Restart {
  readonly peer: JoiningPeer;
  readonly blocks: ReadonlyMap<string, Uint8Array>;
  readonly hasLedgers: boolean;
}

/** The orderers have had the peer's organisation since before this action, so this covers only their delays. */
const askSeconds = 60;

/** Its secrets are the admins, by organisation. */
export const lateJoin: Action<LateJoinSpec, Readonly<Record<string, Secrets>>> = {
  run: ({ peers, deployed, skipsUnreachable }, admins, _previous, acceptedFor) =>
    withRuntime(async (runtime, connections) => {
      const found = peers.map(async (peer) => {
        const state = runtime.to(peer).then((service) => service.state());
        const { status } = await (skipsUnreachable ? state.catch(() => ({ status: "unknown" })) : state);
        return status === "running" ? restartOf(peer, admins, runtime) : [];
      });
      const restarts = (await Promise.all(found)).flat();
      // Nothing depends on an empty peer yet. Once it has joined, it may take the clients of one that must restart.
      const empty = restarts.filter(({ hasLedgers }) => !hasLedgers);
      const byQuorum = Map.groupBy(empty, ({ peer }) => peer.quorum.name).values();
      await Promise.all(byQuorum.map((all) => restartTogether(all, runtime, connections)));
      for (const restart of restarts.filter(({ hasLedgers }) => hasLedgers)) {
        if (!acceptedFor(restart.peer.quorum.stack).includes("outage"))
          await requireDispensable(restart, deployed, runtime);
        await restartTogether([restart], runtime, connections);
      }
    }),
};

/** Returns nothing if the peer can join its channels while it serves. @throws Error if it reaches no orderer of one */
async function restartOf(
  peer: JoiningPeer,
  admins: Readonly<Record<string, Secrets>>,
  runtime: Runtime,
): Promise<Restart[]> {
  const ledgers = await ledgersOf(peer, runtime);
  const blocks = new Map<string, Uint8Array>();
  for (const spec of peer.joins.filter(({ channel }) => !ledgers.includes(channel))) {
    const { adminContext, channel } = spec;
    const admin = admins[adminContext.organization.name] as Secrets;
    const block = await OrganizationClient.use(adminContext, admin, (client) => firstBlockOf(client, spec));
    await storeOrderers(peer, spec, runtime);
    const output = await pollUntil(new Deadline(askSeconds), `the orderers of ${channel}`, () =>
      runInPeer(peer, lacksCrlsCommand(channel), runtime, block).then((done) => ({ done }), failedAttempt),
    ).catch((error: unknown) => {
      const remedy = spec.invitation
        ? " If their CA or addresses have changed, accept a new invitation. FORBIDDEN means that the admission was withdrawn"
        : "";
      throw new Error(
        `${peer.name} has not joined ${channel}: ${messageOf(error)}\nCheck that the peer reaches the orderers.${remedy}`,
      );
    });
    if (output.includes("lacks")) blocks.set(channel, block);
  }
  return blocks.size > 0 ? [{ peer, blocks, hasLedgers: ledgers.length > 0 }] : [];
}

const ledgersOf = async (peer: PeerContainer, runtime: Runtime) =>
  (await runInPeer(peer, ledgersCommand(), runtime)).split("\n").filter(Boolean);

/** Unlike a restart, a replay can take hours, so an unavoidable outage also needs the operator's consent. */
async function requireDispensable(
  { peer, blocks }: Restart,
  deployed: WatchedChannels,
  runtime: Runtime,
): Promise<void> {
  const { stack } = peer.quorum;
  const outages = await waitUntilDispensable(deployed, peer.name, runtime);
  if (outages.length === 0) return;
  const lines = [
    `${peer.name} has not joined ${[...blocks.keys()].join(", ")}. It would have to serve no client until it has replayed the blocks up to the latest revocation:`,
    ...outages.map((outage) => `  ${outage}`),
    `Next: add another peer to its organisation, or run pulumi up with ${acceptance(stack, "outage")}`,
    `To let revoked keys read those blocks and their private data during the replay instead, set ${acceptance(stack, "revoked-keys")}`,
  ];
  throw new Error(lines.join("\n"));
}

/** @param restarts peers of one quorum */
async function restartTogether(
  restarts: readonly Restart[],
  runtime: Runtime,
  connections: ConnectionPool,
): Promise<void> {
  const quorum = restarts[0]?.peer.quorum;
  if (!quorum) return;
  await withLease(createUpLease(quorum), connections, "give back", async () => {
    await Promise.all(restarts.map((restart) => restartAndWait(restart, runtime)));
  });
}

async function restartAndWait({ peer, blocks }: Restart, runtime: Runtime): Promise<void> {
  const { name, quorum } = peer;
  const channels = [...blocks.keys()];
  const title = `${name} has not joined ${channels.join(", ")}`;
  logProgress(
    `${name} restarts, and serves no client until it has the revocations of ${channels.join(", ")}`,
  );
  for (const [channel, block] of blocks)
    await runInPeer(peer, storeCommand(channel, "block"), runtime, block);
  await runContainerAction("restart", peer, runtime);
  await waitForQuorum(
    {
      title,
      goal: `${name} has the revocations`,
      quorum,
      evaluate: (health) => downMembers(quorum, health).filter(({ member }) => member === name),
    },
    runtime,
  );
  const ledgers = await ledgersOf(peer, runtime);
  if (channels.some((channel) => !ledgers.includes(channel)))
    throw new Error(`${title}. Its log has the cause: npx consortium logs ${name} --stack ${quorum.stack}`);
}
