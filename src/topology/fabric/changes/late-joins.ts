/** Finds the peers that may replay a channel with revocations, so that other updates need not contact them. */

import type { Status } from "../../../state/status.js";
import { isShared } from "../plan/partners.js";
import type { FabricPlan } from "../plan/types.js";
import { actionNamed, deployedFabric } from "../state/status.js";
import { recordedGenesisHash } from "./history/known-channels.js";
import { revokedIn } from "./pki/trust.js";

/** Returns the channels that may have a revocation after block 0. Other owners can revoke keys at any time. */
export function mayJoinLate(fabric: FabricPlan, previous: Status): string[] {
  const hasRevocations = revokedIn(fabric, previous, fabric.revoked).length > 0;
  return fabric.channels
    .filter(
      (channel) =>
        channel.invitation ||
        ((hasRevocations || isShared(channel)) && recordedGenesisHash(previous, channel.name)),
    )
    .map(({ name }) => name);
}

/** An organisation's planned peers in a channel. */
interface Membership {
  readonly channel: string;
  readonly organization: string;
  readonly peers: readonly { readonly name: string }[];
  /** When each peer was last rebuilt. */
  readonly rebuiltAt: Readonly<Record<string, string>> | undefined;
}

/** Returns those that may not have joined: they are new to the channel, or have lost their data or their server. */
export function peersToJoin(
  { channel, organization, peers, rebuiltAt }: Membership,
  previous: Status,
): string[] {
  const last = actionNamed(deployedFabric(previous).joins, `${channel}-join-${organization}`);
  const joined = last && !last.result.isAbsent ? last.spec.peers : [];
  return peers
    .map(({ name }) => name)
    .filter(
      (name) =>
        joined.every((one) => one.name !== name) || last?.spec.rebuiltAt?.[name] !== rebuiltAt?.[name],
    );
}

/** Returns a warning for each peer that serves a channel, and is added to one that may have revocations. */
export function restartWarnings(fabric: FabricPlan, previous: Status): string[] {
  const { joins } = deployedFabric(previous);
  const channelsOf = (peer: string) =>
    joins.flatMap(({ spec }) => (spec.peers.some(({ name }) => name === peer) ? spec.channel : []));
  const late = mayJoinLate(fabric, previous);
  return fabric.channels
    .filter(({ name }) => late.includes(name))
    .flatMap(({ name, peers }) =>
      peers
        .filter((peer) => channelsOf(peer).length > 0 && !channelsOf(peer).includes(name))
        .map(
          (peer) =>
            `if ${name} has a revocation after block 0, ${peer} restarts, and serves no client in ${channelsOf(peer).join(", ")} until it has replayed the blocks up to there`,
        ),
    );
}
