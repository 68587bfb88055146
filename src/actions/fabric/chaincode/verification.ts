import { readBlock } from "../../../protocols/fabric/blocks/index.js";
import { firstDisagreement, type PeerLedger, validationOf } from "../../../protocols/fabric/validation.js";
import { poll } from "../../../runtime/poll.js";
import { asUser, type Session } from "../as-user.js";
import { isDenied, type OrganizationClient } from "../organization-client.js";
import { callOf, payloadOf, queryChaincodeWithRetry, queryPeerHeight, systemCall, textOf } from "../peers.js";
import type { OperatedChannel, OperatedOrganization } from "../specs.js";
import { type Target, targetsIn } from "../targets.js";

/** The state of one peer in one channel. */
export interface PeerReading {
  readonly organization: string;
  readonly peer: string;
  readonly height: number;
  /** The hash of the compared block. Absent if the peer did not receive that block in time. */
  readonly hash?: string;
  /** The compared block's validation codes and commit hash. */
  readonly validation?: string;
  /** The response to each chaincode's `check`, by chaincode. */
  readonly responses: Readonly<Record<string, string>>;
  /** The chaincodes whose `check` a policy or an ACL denies to the organisation's user. */
  readonly denied?: readonly string[];
}

/** The state of a channel's peers. */
export interface ChannelReading {
  /** The number of the compared block. */
  readonly block: number;
  readonly readings: readonly PeerReading[];
  /** The first transaction that peers with the same blocks have validated differently. */
  readonly disagreement?: string | undefined;
}

/** A peer with the client that queries it. */
interface Connected {
  readonly client: OrganizationClient;
  readonly target: Target;
}

/** How often different responses are read again while blocks arrive. */
const attempts = 20;

/**
 * Reads the hash and the validation results of the highest block, and the response to each check, from every peer of a channel.
 * @param members the channel's organisations, each with only the peers that joined it
 */
export function readChannel(
  session: Session,
  channel: OperatedChannel,
  members: readonly OperatedOrganization[],
): Promise<ChannelReading> {
  return withPeers(session, members, [], async (peers) => {
    const heights = () => Promise.all(peers.map((one) => heightOf(one, channel.name)));
    const block = Math.max(...(await heights())) - 1;
    for (let attempt = 1; ; attempt += 1) {
      const readings = await Promise.all(peers.map((one) => readPeer(one, channel, block)));
      const differ = channel.chaincodes.some(
        ({ name }) => new Set(readings.flatMap(({ responses }) => responses[name] ?? [])).size > 1,
      );
      // Responses are comparable only if all peers stayed at one height.
      const moved =
        differ && new Set([...readings.map(({ height }) => height), ...(await heights())]).size > 1;
      if (moved && attempt < attempts && readings.every(({ hash }) => hash)) continue;
      const [first, ...others] = readings.filter(({ hash }) => hash);
      const other = others.find((one) => one.hash === first?.hash && one.validation !== first?.validation);
      const [a, b] = peers.filter((_, at) => [first, other].includes(readings[at]));
      const disagreement =
        a && b && (await firstDisagreement([ledgerOf(a, channel.name), ledgerOf(b, channel.name)], block));
      return { block, readings, disagreement };
    }
  });
}

function withPeers<T>(
  session: Session,
  [first, ...rest]: readonly OperatedOrganization[],
  connected: readonly Connected[],
  work: (peers: readonly Connected[]) => Promise<T>,
): Promise<T> {
  if (!first) return work(connected);
  return asUser(session, first, (client) =>
    withPeers(session, rest, [...connected, ...targetsIn(first).map((target) => ({ client, target }))], work),
  );
}

async function heightOf({ client, target }: Connected, channel: string): Promise<number> {
  return (await queryPeerHeight(client, target, channel)) ?? 0;
}

async function readPeer(peer: Connected, channel: OperatedChannel, block: number): Promise<PeerReading> {
  const { client, target } = peer;
  const height = await poll(
    { pauseMs: 250, factor: 1.5, maxMs: 2000 },
    () => heightOf(peer, channel.name),
    (known) => known > block || client.deadline.left === 0,
  );
  const reading = { organization: client.adminContext.organization.name, peer: target.node.name, height };
  if (height <= block || height === 0) return { ...reading, responses: {} };
  const responses: Record<string, string> = {};
  const denied: string[] = [];
  for (const { name, check } of channel.chaincodes) {
    if (!check) continue;
    const call = callOf(channel.name, name, check);
    const first = await client.query(target, call);
    if (isDenied(first)) denied.push(name);
    else
      responses[name] =
        "payload" in first ? textOf(first) : await queryChaincodeWithRetry(client, target, call);
  }
  const bytes = await ledgerOf(peer, channel.name).block(block);
  return { ...reading, hash: readBlock(bytes).hash, validation: validationOf(bytes), responses, denied };
}

function ledgerOf({ client, target }: Connected, channel: string): PeerLedger {
  return {
    name: target.node.name,
    async block(number) {
      const call = systemCall("qscc", "GetBlockByNumber", [channel, String(number)], channel);
      return payloadOf(client, target, `block ${number}`, await client.queryWithRetry(target, call));
    },
  };
}
