/**
 * Keeps a revoked key from committing between the start of older ledgers and the publication of their CRLs. Orderers
 * accept transactions as soon as they can accept the CRLs, so no peer runs until the blocks in between have been checked.
 */

import { configOf, lastConfigIn } from "../../../protocols/fabric/blocks/block.js";
import { failFast } from "../../../runtime/connection-pool.js";
import { withRuntime } from "../../../runtime/create-runtime.js";
import type { Runtime } from "../../../runtime/runtime.js";
import { logWarning } from "../../../runtime/scope.js";
import { messageOf } from "../../../runtime/ssh/errors.js";
import { quote } from "../../../runtime/ssh/quote.js";
import { type OpenVolume, type ServiceVolume, withVolumes } from "../../../runtime/volume.js";
import { exposureFile } from "../../../runtime/volume-directory.js";
import {
  holdersText,
  notInForce,
  type RevokedCertificate,
  revokedSigners,
} from "../../../topology/fabric/changes/pki/trust.js";
import type { Action } from "../../action.js";
import { acceptance } from "../../risks.js";
import { type GuardedLedgers, holdPeers } from "./hold-peers.js";
import type { LedgerVolumes } from "./ledger-volumes.js";
import { longestLedger, newestConfig, readAllNodes } from "./stored-configs.js";
import type { StoredLedger } from "./stored-ledger.js";
import { readNodes, type StoredNode } from "./stored-nodes.js";

/** Revoked certificates that the orderers' longest ledgers accept, by channel. */
export type AcceptedKeys = ReadonlyMap<string, readonly RevokedCertificate[]>;

/** Returns the revocations that were in force, and no longer are. */
export const lostRevocations = (accepted: AcceptedKeys) =>
  [...accepted.values()].flat().filter(({ wasEnforced }) => wasEnforced);

/** Reads the orderers' ledgers before a node starts. @throws Error if a revoked key has signed since a recorded height */
export async function acceptedAtStart(spec: ExposureSpec, open: OpenVolume): Promise<AcceptedKeys> {
  if (spec.revoked.length === 0) return new Map();
  requireNoReport(spec, (await readExposure(spec, open)).report);
  return acceptedByOrderers(await readNodes("orderer", spec.orderers, open), spec.revoked);
}

async function acceptedByOrderers(
  orderers: readonly StoredNode[],
  revoked: readonly RevokedCertificate[],
): Promise<AcceptedKeys> {
  const accepted = new Map<string, RevokedCertificate[]>();
  for (const channel of new Set(orderers.flatMap(({ ledgers }) => [...ledgers.keys()]))) {
    const root = await newestConfig(channel, orderers);
    const found = root ? notInForce(revoked, root) : [];
    if (found.length > 0) accepted.set(channel, found);
  }
  return accepted;
}

/**
 * No peer may endorse or commit until the orderers have the CRLs. Afterwards they reject the key, also while a peer is
 * still catching up.
 * @throws Error if the orderers must not start yet
 */
export async function requirePeersStopped(
  { stack, peers, risks }: GuardedLedgers,
  accepted: AcceptedKeys,
  runtime: Runtime,
): Promise<void> {
  const lost = lostRevocations(accepted);
  if (lost.length === 0 || risks.includes("revoked-keys")) return;
  const running = await runningPeers(peers, runtime);
  if (running.length === 0) return;
  const lines = [
    `The orderers were not started: their ledgers have lost the revocation of ${holdersText(lost)}, and running peers would endorse for that key before it is published again.`,
    `Next: npx consortium service stop ${running.join(" ")} --accept outage --stack ${stack}`,
    `Then repeat this command, and start the peers. To accept the risk instead, set ${acceptance(stack, "revoked-keys")}`,
  ];
  throw new Error(lines.join("\n"));
}

async function runningPeers(peers: LedgerVolumes["peers"], runtime: Runtime): Promise<string[]> {
  const states = await Promise.allSettled(peers.map(async (peer) => (await runtime.to(peer)).state()));
  return peers
    .filter((_, index) => states[index]?.status === "fulfilled" && states[index].value.status === "running")
    .map(({ name }) => name);
}

export interface ExposureSpec extends GuardedLedgers {
  readonly revoked: readonly RevokedCertificate[];
}

/**
 * Records the height from which the orderers will accept revoked keys, in lines of `CHANNEL HEIGHT SERIAL...`. The record
 * is in their volumes, so it survives an interruption, and disappears when they return to older data again.
 */
export async function recordExposure({ orderers, revoked, risks }: ExposureSpec, open: OpenVolume) {
  if (risks.includes("revoked-keys")) return;
  const nodes = await readNodes("orderer", orderers, open);
  const accepted = [...(await acceptedByOrderers(nodes, revoked))];
  await writeRecord(
    nodes,
    accepted.map(([channel, keys]) => lineOf(channel, nodes, keys)),
  );
}

/**
 * Like {@link recordExposure}, for orderers that Docker or Kubernetes has started, at a height that nobody knows. If no
 * peer runs, every block that the peers lack is checked. A running peer commits them anyway.
 */
export async function recordLateExposure(
  { orderers, peers, risks }: GuardedLedgers,
  channel: string,
  lost: readonly RevokedCertificate[],
): Promise<void> {
  if (risks.includes("revoked-keys")) return;
  await withRuntime(async (runtime, connections) => {
    if ((await runningPeers(peers, runtime)).length > 0) return;
    await withVolumes(connections, "read", async (open) => {
      const records = [...(await readRecords(orderers, open))];
      if (records.some((line) => line.startsWith(`${channel} `))) return;
      const stored = await readAllNodes({ orderers, peers }, open);
      if (longestLedger(channel, stored.peers))
        await writeRecord(stored.orderers, [lineOf(channel, stored.peers, lost)]);
    });
  }, failFast);
}

const lineOf = (channel: string, nodes: readonly StoredNode[], keys: readonly RevokedCertificate[]) =>
  [channel, longestLedger(channel, nodes)?.height, ...keys.map(({ serial }) => serial)].join(" ");

/** @throws Error if no orderer has taken the record. One with a full or read-only disk must not block the others */
async function writeRecord(orderers: readonly StoredNode[], lines: readonly string[]): Promise<void> {
  if (lines.length === 0) return;
  const script = `printf '%s\\n' ${lines.map(quote).join(" ")} >>${exposureFile}; sync`;
  const writes = orderers.flatMap(({ shell, ledgers }) => (shell && ledgers.size > 0 ? [shell(script)] : []));
  await Promise.allSettled(writes);
  await Promise.any(writes).catch(({ errors }: AggregateError) => {
    throw new Error(`no orderer's volume can be written: ${messageOf(errors[0])}`);
  });
}

/** {@link closeExposure} and {@link holdPeers} as an action. */
export const exposureCheck: Action<ExposureSpec> = {
  run: (spec) =>
    withRuntime(async (runtime, connections) => {
      await withVolumes(connections, "inspect", (open) => closeExposure(spec, open));
      const running = await runningPeers(spec.peers, runtime);
      await holdPeers(spec, (access, work) => withVolumes(connections, access, work), running);
    }, failFast),
};

/** Ends {@link recordExposure}, after the publication. @throws Error, and keeps the record, as {@link acceptedAtStart} does */
export async function closeExposure(spec: ExposureSpec, open: OpenVolume): Promise<void> {
  const { nodes, report } = await readExposure(spec, open);
  requireNoReport(spec, report);
  if (report) logWarning(report);
  await Promise.allSettled(nodes.map(({ shell }) => shell?.(`rm -f ${exposureFile}`)));
}

async function readExposure({ orderers, revoked }: ExposureSpec, open: OpenVolume) {
  const records = await readRecords(orderers, open);
  const nodes = records.size > 0 ? await readNodes("orderer", orderers, open) : [];
  const found = new Set<string>();
  for (const record of records) {
    const [channel = "", height, ...serials] = record.split(" ");
    const ledger = longestLedger(channel, nodes);
    if (!ledger && nodes.some(({ problem }) => problem))
      throw new Error(`no ledger of ${channel} can be checked for revoked keys. Run npx consortium status`);
    if (!ledger) continue;
    const keys = revoked.filter(({ serial }) => serials.includes(serial));
    for await (const { number, signers } of blocksOfRevokedKeys(ledger, Number(height), keys))
      found.add(`  channel ${channel}, block ${number}: signed by ${holdersText(signers)}`);
  }
  const lines = [
    "The orderers have accepted revoked keys before they had the CRLs again:",
    ...[...found].slice(0, 10),
    ...(found.size > 10 ? [`  and ${found.size - 10} more`] : []),
  ];
  return { nodes, report: found.size > 0 ? lines.join("\n") : undefined };
}

function requireNoReport({ stack, risks }: ExposureSpec, report: string | undefined): void {
  if (!report || risks.includes("revoked-keys")) return;
  const lines = [
    report,
    "No peer was started, because it would commit these blocks.",
    "Next: close the orderers' ports to clients. Then stop all nodes and return their volumes to the older data again, or repeat backup restore with --discard-data.",
    `If the same blocks are reported again, they were submitted before that data was saved. To commit them, set ${acceptance(stack, "revoked-keys")}`,
  ];
  throw new Error(lines.join("\n"));
}

/** Every orderer has the record, so one that cannot be read is skipped. */
async function readRecords(orderers: readonly ServiceVolume[], open: OpenVolume): Promise<Set<string>> {
  const texts = orderers.map((orderer) =>
    open(orderer)
      .then((shell) => shell?.(`[ ! -e ${exposureFile} ] || cat ${exposureFile}`))
      .catch(() => undefined),
  );
  return new Set((await Promise.all(texts)).join("\n").match(/^[a-z][a-z0-9.-]* \d+( [0-9a-f]+)+$/gm));
}

/** Yields the blocks with transactions of these keys, up to the configuration that rejects them all. */
async function* blocksOfRevokedKeys(
  ledger: StoredLedger,
  first: number,
  keys: readonly RevokedCertificate[],
) {
  for await (const { number, transactions, bytes } of ledger.blocksFrom(first)) {
    const signers = transactions.flatMap((one) => revokedSigners(keys, one));
    if (signers.length > 0) yield { number, signers };
    if (lastConfigIn(bytes()) === number && notInForce(keys, configOf(bytes()).root).length === 0) return;
  }
}
