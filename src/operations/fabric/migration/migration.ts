import { ordererConnections } from "../../../actions/fabric/orderer-connections.js";
import type { ConfigureChannelSecrets } from "../../../actions/fabric/specs.js";
import { observe } from "../../../actions/gates/observe.js";
import type { ForwardDirection } from "../../../topology/fabric/changes/migration/phases.js";
import { ordererQuorum } from "../../../topology/fabric/plan/ordering/orderer.js";
import type { PlanWithFabric } from "../../../topology/fabric/plan/types.js";
import type { ChannelOrderer } from "../../../topology/fabric/state/specs.js";
import type { Heights } from "../../../topology/health/quorum/rules.js";
import type { PlannedQuorum } from "../../../topology/plan/model/quorum.js";
import { type CommandContext, quorumWithClient } from "../../command-context.js";

/** The context of a consensus migration. */
export interface Migration {
  readonly direction: ForwardDirection;
  /** The context with the plan before the migration. */
  readonly context: CommandContext;
  /** The plan after the migration. */
  readonly target: PlanWithFabric;
  /** The peers that the migration neither waits for nor restarts. */
  readonly skipped?: readonly string[];
  /** Network ID. */
  readonly network: string;
  /** Set only with Kafka ordering. */
  readonly systemChannel: string | undefined;
  /** The identities that read, sign and submit channel updates. */
  readonly administrators: Pick<ConfigureChannelSecrets, "sender" | "admins">;
  /** Certificates of the orderers' TLS CAs, PEM. */
  readonly tlsCaCertificate: string;
  /** Hashes of block 0 by channel, for the stack's own channels. */
  readonly genesisHashes?: ReadonlyMap<string, string | undefined>;
}

/** Returns the consensus types before and after the migration, as named in the channel configuration. */
export function consensusTypes({ context, target }: Pick<Migration, "context" | "target">) {
  const before = context.plan.networks.fabric;
  if (!before) throw new Error("the plan has no Fabric network");
  return {
    before: before.ordering.consensus.type,
    after: target.networks.fabric.ordering.consensus.type,
  };
}

/** Returns the orderer quorum after the migration. */
export function ordererQuorumOf({ target }: Pick<Migration, "target">): PlannedQuorum {
  const quorum = target.quorums.find(({ name }) => name === ordererQuorum);
  if (!quorum) throw new Error("the plan has no orderers");
  return quorum;
}

/** Returns the orderers in plan order. */
export function orderersOf(migration: Migration): ChannelOrderer[] {
  return ordererConnections(ordererQuorumOf(migration), migration.context.plan, migration.tlsCaCertificate);
}

/** Queries the block heights of each orderer. @throws Error when one does not respond */
export async function ordererHeights({ context, target }: Migration): Promise<ReadonlyMap<string, Heights>> {
  const quorum = ordererQuorumOf({ target });
  const { members } = await observe(quorumWithClient(quorum, { ...context, plan: target }), context.runtime);
  return new Map(
    quorum.members.map(({ name }) => {
      const { heights = {}, problem = "it is not running" } = members[name] ?? {};
      if (Object.keys(heights).length === 0) throw new Error(`${name} reports no heights: ${problem}`);
      return [name, heights];
    }),
  );
}

/** Lists the channels on the orderers, including those not in the stack file. The system channel comes first. */
export async function listOrdererChannels(migration: Migration): Promise<string[]> {
  const heights = await ordererHeights(migration);
  const all = new Set([...heights.values()].flatMap((one) => Object.keys(one)));
  const { systemChannel } = migration;
  if (systemChannel === undefined) return [...all].sort();
  if (!all.delete(systemChannel)) throw new Error(`no orderer has the system channel ${systemChannel}`);
  return [systemChannel, ...[...all].sort()];
}
