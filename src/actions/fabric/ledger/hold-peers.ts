/** Keeps clients from a peer whose ledgers lack a revocation. Otherwise it would run chaincode for the revoked key. */

import { lastConfigIn } from "../../../protocols/fabric/blocks/block.js";
import { shortReason } from "../../../runtime/exchange.js";
import { logWarning } from "../../../runtime/scope.js";
import { quote } from "../../../runtime/ssh/quote.js";
import type { OpenVolume } from "../../../runtime/volume.js";
import { acceptedLine, awaitedFile } from "../../../topology/fabric/plan/peer-start.js";
import { acceptance } from "../../risks.js";
import type { LedgerVolumes } from "./ledger-volumes.js";
import { longestLedger, readAllNodes } from "./stored-configs.js";
import type { StoredNode } from "./stored-nodes.js";

export interface GuardedLedgers extends Pick<LedgerVolumes, "stack" | "orderers" | "peers"> {
  /** The IDs of the risks that the operator has accepted. */
  readonly risks: readonly string[];
}

/** `withVolumes`, bound to connections. */
export type UseVolumes = <T>(access: "read" | "write", work: (open: OpenVolume) => Promise<T>) => Promise<T>;

/**
 * Records in each peer's volume the configuration blocks that it lacks, which its next start awaits. Call it after the
 * CRLs are published. Any missing configuration counts, because an organisation and its revocation may both be ahead.
 * @param running the peers that serve already. One whose volume cannot be written gets a warning, and blocks nothing
 * @throws Error if another peer must wait, and its volume cannot be written
 */
export async function holdPeers(
  { stack, orderers, peers, risks }: GuardedLedgers,
  useVolumes: UseVolumes,
  running: readonly string[] = [],
): Promise<void> {
  const isAccepted = risks.includes("revoked-keys");
  const changed = new Map<string, string>();
  await useVolumes("read", async (open) => {
    const stored = await readAllNodes({ orderers, peers }, open);
    const goals = isAccepted ? new Map() : await configuredHeights(stored.orderers);
    const compare = async ({ name, ledgers, problem, shell }: StoredNode) => {
      // Ledgers that cannot be read may be behind. The start script skips the channels that the peer does not have.
      const heightOf = (channel: string) => (problem ? 0 : (ledgers.get(channel)?.height ?? Infinity));
      const lacking = [...goals].filter(([channel, goal]) => heightOf(channel) < goal);
      const lines =
        isAccepted && !running.includes(name) ? [acceptedLine] : lacking.map((one) => one.join(" "));
      const text = lines.map((line) => `${line}\n`).join("");
      if (!shell) {
        if (problem && lacking.length > 0) warn(name, problem);
        return;
      }
      const recorded = await shell(`[ ! -e ${awaitedFile} ] || cat ${awaitedFile}`).catch(() => undefined);
      if (recorded?.toString() !== text) changed.set(name, text);
    };
    await Promise.all(stored.peers.map(compare));
  });
  if (changed.size === 0) return;
  await useVolumes("write", async (open) => {
    const write = async (peer: (typeof peers)[number]) => {
      const text = changed.get(peer.name) ?? "";
      // An empty volume must stay empty, or it would count as data.
      const script = `[ -d ledgersData ] || exit 0; umask 022; printf %s ${quote(text)} >${awaitedFile}; sync -f .`;
      await open(peer)
        .then((shell) => shell?.(script))
        .catch((error: unknown) => {
          if (text === "" || isAccepted)
            return logWarning(
              `${peer.name} may wait for blocks that it does not need, because its volume cannot be written (${shortReason(error)})\nRepair its disk, and run npx consortium service restart ${peer.name} --stack ${stack}`,
            );
          if (running.includes(peer.name)) return warn(peer.name, shortReason(error));
          throw new Error(
            `${peer.name} was not started: it lacks revocations, and its volume cannot be written (${shortReason(error)})\nRepair its disk. To start it although it serves revoked keys at first, set ${acceptance(stack, "revoked-keys")}`,
          );
        });
    };
    await Promise.all(peers.filter(({ name }) => changed.has(name)).map(write));
  });
}

const warn = (peer: string, reason: string) =>
  logWarning(`${peer} may serve revoked keys if it starts while it reaches no orderer: ${reason}`);

/** Returns the height at which a peer has each channel's latest configuration. */
async function configuredHeights(orderers: readonly StoredNode[]): Promise<Map<string, number>> {
  const heights = new Map<string, number>();
  for (const channel of new Set(orderers.flatMap(({ ledgers }) => [...ledgers.keys()]))) {
    const ledger = longestLedger(channel, orderers);
    if (ledger) heights.set(channel, lastConfigIn((await ledger.block(ledger.height - 1)).bytes()) + 1);
  }
  return heights;
}
