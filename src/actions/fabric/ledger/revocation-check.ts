/** Keeps a revoked key from committing between the start of older ledgers and the publication of their CRLs. */

import type { Runtime } from "../../../runtime/runtime.js";
import { holdersText, notInForce, type RevokedCertificate } from "../../../topology/fabric/pki/trust.js";
import { acceptance, acceptedIn } from "../../risks.js";
import type { LedgerVolumes } from "./ledger-volumes.js";
import { newestConfig } from "./stored-configs.js";
import type { StoredNode } from "./stored-nodes.js";

/** Returns the revoked certificates that the orderers' longest ledgers accept, by channel. */
export async function acceptedByOrderers(
  orderers: readonly StoredNode[],
  revoked: readonly RevokedCertificate[],
): Promise<Map<string, RevokedCertificate[]>> {
  const accepted = new Map<string, RevokedCertificate[]>();
  for (const channel of new Set(orderers.flatMap(({ ledgers }) => [...ledgers.keys()]))) {
    const root = await newestConfig(channel, orderers);
    const found = root ? notInForce(revoked, root) : [];
    if (found.length > 0) accepted.set(channel, found);
  }
  return accepted;
}

/**
 * Returns why the orderers must not start yet. They order as soon as they have a leader, so no peer may endorse until
 * they have the CRLs. Afterwards they reject the key, also while a peer is still catching up.
 * @param lost the revocations that their ledgers have lost
 */
export async function runningPeersRefusal(
  { stack, peers }: Pick<LedgerVolumes, "stack" | "peers">,
  lost: readonly RevokedCertificate[],
  runtime: Runtime,
): Promise<string | undefined> {
  if (lost.length === 0 || acceptedIn(stack).includes("revoked-keys")) return undefined;
  const states = await Promise.allSettled(peers.map(async (peer) => (await runtime.to(peer)).state()));
  const running = peers
    .filter((_, index) => states[index]?.status === "fulfilled" && states[index].value.status === "running")
    .map(({ name }) => name);
  if (running.length === 0) return undefined;
  return [
    `The orderers were not started: their ledgers have lost the revocation of ${holdersText(lost)}, and running peers would endorse for that key before it is published again.`,
    `Next: npx consortium service stop ${running.join(" ")} --accept outage --stack ${stack}`,
    `Then repeat this command, and start the peers. To accept the risk instead, set ${acceptance(stack, "revoked-keys")}`,
  ].join("\n");
}
