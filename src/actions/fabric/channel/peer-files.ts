/** Tells a running peer's start script where to find the revocations of a channel. */

import type { Runtime, ServiceLocation } from "../../../runtime/runtime.js";
import { storeCommand } from "../../../topology/fabric/plan/peer-start.js";
import type { JoinSpec } from "../../../topology/fabric/state/specs.js";

/** A peer's container. */
export interface PeerContainer extends ServiceLocation {
  readonly name: string;
}

/** Runs a command in a peer's container. @returns its output @throws Error if it fails */
export async function runInPeer(
  peer: PeerContainer,
  command: readonly string[],
  runtime: Runtime,
  stdin: string | Uint8Array = "",
): Promise<string> {
  const { code, stdout, stderr } = await (await runtime.to(peer)).run(command, { stdin });
  if (code !== 0) throw new Error(`${peer.name}: ${stderr.trim().slice(-500) || `exit status ${code}`}`);
  return stdout;
}

/** Each orderer that does not respond delays a peer's start by 3 s, and another owner can list any number. */
const maxForeignOrderers = 9;

/** Stores a channel's orderers and their TLS CAs in a peer's volume. */
export async function storeOrderers(
  peer: PeerContainer,
  { channel, adminContext: { orderers }, invitation }: JoinSpec,
  runtime: Runtime,
): Promise<void> {
  const lines = invitation
    ? invitation.orderers.slice(0, maxForeignOrderers).map((one) => `${one} ${one.split(":")[0]}\n`)
    : orderers.nodes.map(({ address, port, name }) => `${address}:${port} ${name}\n`);
  await runInPeer(peer, storeCommand(channel, "ca.pem"), runtime, (invitation ?? orderers).tlsCaCertificate);
  await runInPeer(peer, storeCommand(channel, "orderers"), runtime, lines.join(""));
}
