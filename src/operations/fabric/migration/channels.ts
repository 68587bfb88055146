import type { common } from "@hyperledger/fabric-protos";
import { ChannelOrderers } from "../../../actions/fabric/channel/channel-orderers.js";
import { OrdererClient } from "../../../actions/fabric/orderer-client.js";
import {
  authorizeUpdate,
  type ChannelChange,
  configOf,
  lastConfigIn,
  readBlock,
  readChannelConfig,
} from "../../../protocols/fabric/blocks/index.js";
import { shortReason } from "../../../runtime/exchange.js";
import { Deadline, pollUntil } from "../../../runtime/poll.js";
import { logProgress } from "../../../runtime/scope.js";
import { bftMigrationBlockers } from "../../../topology/fabric/changes/migration/bft-blockers.js";
import {
  type ObservedConsensus,
  observedConsensus,
  stateChange,
} from "../../../topology/fabric/changes/migration/changes.js";
import {
  notSettled,
  type ObservedOrdererChannel,
} from "../../../topology/fabric/changes/migration/settled.js";
import { endpointText } from "../../../topology/fabric/plan/endpoints.js";
import type { ChannelOrderer } from "../../../topology/fabric/state/specs.js";
import { type Migration, orderersOf } from "./migration.js";

/** Timeout for a channel update to be committed, and for every orderer to receive the block. */
const deadlineSeconds = 300;

/** A phase's change to a channel configuration; undefined if it is already applied. */
export type Edit = (present: common.ConfigGroup) => ChannelChange | undefined;

/** Updates the channels one at a time. After each update, waits until every orderer reports the desired state. */
export async function changeChannels(
  migration: Migration,
  channels: readonly string[],
  edit: Edit,
  desired: ObservedConsensus,
): Promise<void> {
  const orderers = orderersOf(migration);
  for (const channel of channels) {
    const requested = channelOrderers(migration, channel, deadlineSeconds);
    const { config, root } = configOf(await requested.configBlock());
    const change = edit(root);
    if (change) {
      logProgress(`${channel}: ${change.what}`);
      await requested.change(config, change);
    }
    await pollUntil(
      new Deadline(deadlineSeconds),
      `every orderer to apply the update of ${channel}`,
      async () => {
        try {
          const observed = await Promise.all(
            orderers.map((orderer) => readChannelState(migration, orderer, channel)),
          );
          const instead = notSettled(observed, desired);
          return instead === undefined ? { done: true } : { observed: instead };
        } catch (error) {
          return { observed: shortReason(error) };
        }
      },
    );
  }
}

function channelOrderers(migration: Migration, channel: string, seconds: number): ChannelOrderers {
  const { administrators, genesisHashes, context } = migration;
  const genesisHash = genesisHashes?.get(channel);
  const spec = { channel, genesisHash, orderers: orderersOf(migration), deadlineSeconds: seconds };
  return new ChannelOrderers(
    spec,
    { ...administrators, stack: context.plan.stack, clients: {} },
    context.runtime,
  );
}

/** Reads a channel's state from one orderer. @throws Error when the orderer does not return the blocks */
async function readChannelState(
  { administrators, context }: Migration,
  orderer: ChannelOrderer,
  channel: string,
): Promise<ObservedOrdererChannel> {
  const client = new OrdererClient(orderer, administrators.sender, context.runtime);
  const block = async (which: number | "newest") => {
    const found = await client.block(channel, which);
    if (found instanceof Uint8Array) return found;
    throw new Error(`${orderer.name} did not return block ${which} of ${channel}: ${found.status}`);
  };
  const newest = await block("newest");
  const config = lastConfigIn(newest);
  const { number, hash } = readBlock(newest);
  const { root } = configOf(config === number ? newest : await block(config));
  return { orderer: orderer.name, ...observedConsensus(root), newest: { number, hash }, config };
}

/** Returns the obstacles to migrating a channel: configuration that Fabric would reject, or missing signatures. */
export async function channelObstacles(
  migration: Migration,
  channel: string,
  change: Edit,
): Promise<string[]> {
  const block = await channelOrderers(migration, channel, 30).configBlock();
  const present = configOf(block).root;
  const closed = stateChange(present, "maintenance")?.to;
  if (!closed) return [];
  const unfit =
    migration.direction === "to bft"
      ? bftMigrationBlockers(
          readChannelConfig(block),
          Object.values(migration.target.networks.fabric.ordering.endpoints).map(endpointText),
        )
      : [];
  if (unfit.length > 0) return unfit.map((why) => `${channel}: ${why}`);
  const refusals = [
    [present, closed],
    [closed, change(closed)?.to],
  ].flatMap(([from, to]) => {
    const decision = from && to && authorizeUpdate(channel, from, to, migration.administrators);
    return decision && "refused" in decision ? [`${channel}: ${decision.refused}`] : [];
  });
  return [...new Set(refusals)];
}

/**
 * Returns the reasons why the backups must not be restored. A channel that accepts transactions may have newer blocks,
 * whatever the migration records show. Ignores unreachable orderers, because a failed migration leaves them stopped.
 */
export async function restoreObstacles(migration: Migration): Promise<string[]> {
  const requested = migration.target.networks.fabric.channels.flatMap(({ name }) =>
    orderersOf(migration).map(async (orderer) => {
      const observed = await readChannelState(migration, orderer, name).catch(() => undefined);
      return observed?.state === "normal"
        ? [
            `${name} accepts transactions at ${orderer.name} (${observed.type}, block ${observed.newest.number}), so restoring the backups would lose blocks`,
          ]
        : [];
    }),
  );
  return (await Promise.all(requested)).flat();
}
