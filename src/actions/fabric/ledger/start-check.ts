import { isSignedByOrderer } from "../../../protocols/fabric/blocks/block-signature.js";
import { readChannelConfig } from "../../../protocols/fabric/blocks/read.js";
import { hasRaftLog, quorumSize, usesBrokers } from "../../../protocols/fabric/consensus-traits.js";
import { raftQuorum } from "../../../protocols/fabric/quorum-size.js";
import { interactiveDialPolicy } from "../../../runtime/connection-pool.js";
import { withRuntime } from "../../../runtime/create-runtime.js";
import { logWarning } from "../../../runtime/scope.js";
import { messageOf } from "../../../runtime/ssh/errors.js";
import { type OpenVolume, withVolumes } from "../../../runtime/volume.js";
import { stagingDirectory } from "../../../runtime/volume-directory.js";
import type { RevokedCertificate } from "../../../topology/fabric/changes/pki/trust.js";
import { isConsenter } from "../../../topology/fabric/plan/endpoints.js";
import type { HeightsByService } from "../../../topology/health/heights.js";
import { highest } from "../../../topology/health/quorum/heights.js";
import type { Action } from "../../action.js";
import { acceptance } from "../../risks.js";
import type { LedgerVolumes } from "./ledger-volumes.js";
import { acceptedAtStart, recordExposure, requirePeersStopped } from "./revocation-check.js";
import { isLogged } from "./stored-ledger.js";
import { findGap, type Gap, hasEntry, readNodes, type StoredNode } from "./stored-nodes.js";

/** Orderers that are about to start. */
export interface StartCheckSpec extends LedgerVolumes {
  /** Names of the orderers to start. Default: all orderers. */
  readonly starting?: readonly string[];
  /** Heights recorded by `hibernate`. Default: none. */
  readonly recorded?: HeightsByService;
  /** Whether other owners may have ledgers, which cannot be read from here. Default: false. */
  readonly hasPartners?: boolean;
  /** The certificates that must not commit. Default: none. */
  readonly revoked?: readonly RevokedCertificate[];
}

/** Prevents a fork: fails if the orderers could reuse block numbers that a peer has already committed. */
export const startCheck: Action<StartCheckSpec> = {
  run: (spec, _secrets, _previous, acceptedFor) => checkStart(spec, acceptedFor(spec.stack)),
};

/** See {@link startCheck}. @throws Error that names the blocks and the remedy */
export function checkStart(spec: StartCheckSpec, risks: readonly string[]): Promise<void> {
  return withRuntime(async (runtime, connections) => {
    const states = await Promise.allSettled(
      spec.orderers.map(async (one) => (await runtime.to(one)).state()),
    );
    const running = states.filter(
      (state) => state.status === "fulfilled" && state.value.status === "running",
    );
    // If a majority is already running, skip the slow helper pods and read only the running orderers' volumes.
    const access = running.length >= raftQuorum(states.length) ? "inspect" : "read";
    const needsConfirmation = spec.hasPartners && running.length === 0 && !risks.includes("partner-fork");
    const exposure = { ...spec, risks, revoked: access === "read" ? (spec.revoked ?? []) : [] };
    const accepted = await withVolumes(connections, access, async (open) => {
      refuse(await startRefusal(spec, open));
      const keys = await acceptedAtStart(exposure, open);
      await requirePeersStopped(exposure, keys, runtime);
      if (needsConfirmation) refuse(await partnerRefusal(spec, open));
      return keys;
    });
    if (accepted.size > 0) await withVolumes(connections, "write", (open) => recordExposure(exposure, open));
  }, interactiveDialPolicy);
}

function refuse(refusal: string | undefined): void {
  if (refusal !== undefined) throw new Error(refusal);
}

/** Returns the reason why the orderers must not start, with a remedy, or undefined when they may. */
export async function startRefusal(spec: StartCheckSpec, open: OpenVolume): Promise<string | undefined> {
  const peers = await readNodes("peer", spec.peers, open);
  const orderers = await readNodes("orderer", spec.orderers, open);
  const starts = ({ name }: StoredNode) => spec.starting?.includes(name) ?? true;
  const refusal = (reason: string, details: readonly string[], next: string) =>
    [
      `The orderers were not started: ${reason}.`,
      ...details.map((line) => `  ${line}`),
      `Next: ${next}`,
    ].join("\n");

  for (const orderer of orderers)
    if (!orderer.problem && (await hasEntry(orderer, stagingDirectory)))
      return refusal(
        `the ledger copy into ${orderer.name} is incomplete`,
        [],
        "run the same npx consortium recover quorum command again.",
      );
  const unreadable = orderers.filter(({ problem }) => problem);
  if (unreadable.length >= raftQuorum(orderers.length) && unreadable.some(starts))
    return refusal(
      "their ledgers cannot be compared with the peers'",
      unreadable.map(({ name, problem }) => `${name}: ${problem}`),
      "fix the problem and run the command again.",
    );
  for (const { name, problem } of peers)
    if (problem) logWarning(`the orderers were not compared with ${name}: ${problem}`);

  const stale = await staleQuorums(spec, { orderers, peers }, open);
  if (stale.some(({ orderer }) => starts(orderer))) {
    const survivor = orderers.find(
      (one) => one.ledgers.size > 0 && stale.every(({ orderer }) => orderer !== one),
    );
    return refusal(
      "they lack blocks that a peer has committed, and would fork the chain",
      [
        ...new Set(stale.map(({ gap }) => gap.text)),
        ...unreadable.map(({ name, problem }) => `${name} cannot be read: ${problem}`),
      ],
      survivor && stale.every(hasRaftLog)
        ? `npx consortium recover quorum --from ${survivor.name} --stack ${spec.stack}`
        : unreadable.length > 0
          ? "restore access to the orderers that cannot be read, which may have these blocks, and run the command again."
          : 'restore a newer backup of the ordering service, or see "A peer is ahead" in docs/recovery/lost-quorum.md.',
    );
  }

  const recorded = Object.entries(
    orderers.map(({ name }) => spec.recorded?.[name] ?? {}).reduce(highest, {}),
  );
  const lower = recorded.flatMap(([channel, before]) => {
    const now = Math.max(...orderers.map(({ ledgers }) => ledgers.get(channel)?.height ?? 0));
    return now < before
      ? `channel ${channel}: the height is ${now}, but the height at hibernation was ${before}`
      : [];
  });
  if (lower.length === 0) return undefined;
  return refusal(
    "their data is older than the hibernation",
    lower,
    `if you restored a backup and accept losing the later blocks, run: npx consortium network wake --accept lower-heights --stack ${spec.stack}`,
  );
}

/**
 * Returns a refusal if the stack's orderers can order a channel alone. If all its servers were restored from disk
 * snapshots, only the other owners have the later blocks.
 */
export async function partnerRefusal(
  { stack, endpoints, orderers: volumes }: LedgerVolumes,
  open: OpenVolume,
): Promise<string | undefined> {
  const orderers = await readNodes("orderer", volumes, open);
  const heights: Record<string, number> = {};
  for (const [channel, ledger] of orderers.flatMap(({ ledgers }) => [...ledgers])) {
    const { type, consenters } = readChannelConfig(await ledger.configAt(ledger.height - 1)).ordering;
    const voters = orderers.filter(({ name }) => isConsenter(name, endpoints[name], consenters));
    if (usesBrokers({ type }) || voters.length >= quorumSize({ type }, consenters.length))
      heights[channel] = Math.max(heights[channel] ?? 0, ledger.height);
  }
  if (Object.keys(heights).length === 0) return undefined;
  return [
    "The orderers were not started: all of them are stopped, and they would fork the chain if another owner has later blocks.",
    ...Object.entries(heights).map(([channel, height]) => `  channel ${channel}: their height is ${height}`),
    `Next: if no server was restored from a backup or a disk snapshot, or no other owner reports a greater height, run the command again with ${acceptance(stack, "partner-fork")}`,
    'Otherwise, see "Backup and restore" in docs/guides/partners.md.',
  ].join("\n");
}

/** An orderer that lacks a peer's blocks. */
export interface StaleOrderer {
  readonly orderer: StoredNode;
  readonly gap: Gap;
  /** The consensus type and consenters in the orderer's own ledger. The orderer uses them even if they are stale. */
  readonly type: string;
  readonly consenters: readonly string[];
}

/** Returns the stale orderers if there are enough of them to form a quorum. A lagging minority is not returned. */
export async function staleQuorums(
  { endpoints, brokers }: LedgerVolumes,
  { orderers, peers }: Readonly<Record<"orderers" | "peers", readonly StoredNode[]>>,
  open: OpenVolume,
): Promise<StaleOrderer[]> {
  const found: StaleOrderer[] = [];
  // Assume that an unreadable peer has all of the orderers' blocks.
  const witnesses = peers.some(({ problem }) => problem) ? [...peers, ...orderers] : peers;
  for (const channel of new Set(witnesses.flatMap(({ ledgers }) => [...ledgers.keys()]))) {
    const stale = (
      await Promise.all(orderers.map((one) => findStaleOrderer(channel, one, witnesses)))
    ).flat();
    if (brokers.length > 0) stale.push(...(await emptyOnKafka(channel, orderers, peers)));
    else stale.push(...(await emptyConsenters(channel, orderers, peers)));
    const canOrder = async ({ orderer, gap, type, consenters }: StaleOrderer) => {
      if (usesBrokers({ type })) return gap.forked || !(await isGapInKafka(brokers, channel, gap, open));
      const votes = ({ name }: StoredNode) => isConsenter(name, endpoints[name], consenters);
      const quorum = quorumSize({ type }, consenters.length);
      const voters = orderers.filter(votes);
      const isStale = (voter: StoredNode) => stale.some((one) => one.orderer === voter);
      // If no orderer is known to have the blocks, count unreadable orderers as stale: they may have been restored too.
      const known = voters.some((one) => one.ledgers.has(channel) && !isStale(one));
      return (
        votes(orderer) && voters.filter((one) => isStale(one) || (!known && one.problem)).length >= quorum
      );
    };
    for (const one of stale)
      if (await canOrder(one)) {
        found.push(...stale);
        break;
      }
  }
  return found;
}

async function findStaleOrderer(
  channel: string,
  orderer: StoredNode,
  peers: readonly StoredNode[],
): Promise<StaleOrderer[]> {
  const own = orderer.ledgers.get(channel);
  if (!own) return [];
  const heightOf = ({ ledgers }: StoredNode) => ledgers.get(channel)?.height ?? 0;
  for (const peer of [...peers].sort((a, b) => heightOf(b) - heightOf(a))) {
    const gap = await findGap(orderer, peer, channel).catch((error: unknown) => {
      throw new Error(
        `channel ${channel}: ${orderer.name} cannot be compared with ${peer.name}: ${messageOf(error)}`,
      );
    });
    if (!gap) continue;
    const { type, consenters } = readChannelConfig(await own.configAt(own.height - 1)).ordering;
    return [{ orderer, gap, type, consenters }];
  }
  return [];
}

/** Returns all orderers if none has a ledger, as after the loss of their only server. They would start again at block 0. */
async function emptyConsenters(
  channel: string,
  orderers: readonly StoredNode[],
  peers: readonly StoredNode[],
): Promise<StaleOrderer[]> {
  if (orderers.some(({ ledgers, problem }) => problem || ledgers.size > 0)) return [];
  for (const { name, ledgers } of peers) {
    const ledger = ledgers.get(channel);
    if (!ledger || ledger.height < 2) continue;
    const last = await ledger.block(ledger.height - 1);
    const { type, consenters } = readChannelConfig(await ledger.configAt(last.number)).ordering;
    const text = `channel ${channel}: ${name} has block ${last.number}, and no orderer has a ledger`;
    return orderers.map((orderer) => ({ orderer, gap: { forked: false, last, text }, type, consenters }));
  }
  return [];
}

/** Finds Kafka orderers without a ledger. They can fork the chain, because they replay even a stale topic. */
async function emptyOnKafka(
  channel: string,
  orderers: readonly StoredNode[],
  peers: readonly StoredNode[],
): Promise<StaleOrderer[]> {
  const empty = orderers.filter(({ ledgers, problem }) => !problem && !ledgers.has(channel));
  if (empty.length === 0) return [];
  const [known] = orderers.flatMap(({ ledgers }) => ledgers.get(channel) ?? []);
  let gap: Gap | undefined;
  for (const { name, ledgers } of peers) {
    const theirs = ledgers.get(channel);
    // Block 0 comes from the system channel's topic.
    if (!theirs || theirs.height - 1 <= (gap?.last.number ?? 0)) continue;
    const last = await theirs.block(theirs.height - 1);
    if (known && !isSignedByOrderer(last.bytes(), await known.configAt(known.height - 1))) continue;
    gap = {
      forked: false,
      last,
      text: `channel ${channel}: ${name} has block ${last.number}, which Kafka lacks`,
    };
  }
  return empty.flatMap((orderer) => (gap ? { orderer, gap, type: "kafka", consenters: [] } : []));
}

/**
 * Checks whether the topic still has the missing transactions, from which an orderer would cut identical blocks. One
 * up-to-date replica is not enough, because Kafka truncates it if a replica restored from a backup becomes the leader.
 */
async function isGapInKafka(
  brokers: LedgerVolumes["brokers"],
  channel: string,
  { last }: Gap,
  open: OpenVolume,
): Promise<boolean> {
  let current = 0;
  let behind = 0;
  for (const broker of brokers) {
    const shell = await open(broker).catch(() => undefined);
    if (!shell) continue;
    if (await isLogged(shell, `${channel}-0/*.log`, last)) {
      current++;
      continue;
    }
    // In a record batch of version 2 (byte 16), the low bits of byte 22 name the compression codec.
    const batch = await shell(
      `for file in $(ls -r ${channel}-0/*.log 2>/dev/null | head -n 1); do head -c 23 "$file"; done`,
    );
    if (batch[16] === 2 && (batch[22] ?? 0) & 7) {
      logWarning(
        `cannot verify that Kafka topic ${channel} contains the peers' latest transactions, because its records are compressed`,
      );
      return true;
    }
    if (batch.length > 0) behind++;
  }
  return current > 0 && current >= behind;
}
