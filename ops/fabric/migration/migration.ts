import type { ChannelOrderer, ConfigureChannelSecrets } from "../../../steps/fabric/specs.js";
import { observe } from "../../../steps/gates/observe.js";
import type { WayThere } from "../../../topology/fabric/migration/phases.js";
import { ordererQuorum } from "../../../topology/fabric/ordering/orderer.js";
import type { PlanWithFabric } from "../../../topology/fabric/with-fabric.js";
import type { PlannedQuorum } from "../../../topology/model/quorum.js";
import type { Heights } from "../../../topology/quorum/rules.js";
import type { Say } from "../../power.js";
import { type Site, watched } from "../../site.js";
import { dialledOrderers } from "../dialled-orderers.js";

/** A network on its way to another consensus. */
export interface Migration {
  readonly way: WayThere;
  /** As the stack file has it: as before the migration. */
  readonly site: Site;
  /** The plan of the same network after it. */
  readonly target: PlanWithFabric;
  /** Its id. */
  readonly network: string;
  /** Only a network on Kafka has one. */
  readonly systemChannel: string | undefined;
  /** Who reads, signs and sends. */
  readonly administrators: Pick<ConfigureChannelSecrets, "sender" | "admins">;
  /** Certificates of the authorities that vouch for the orderers, PEM. */
  readonly tlsCaCertificate: string;
  /** Hashes of block 0 by channel, for the stack's own channels. */
  readonly genesisHashes?: ReadonlyMap<string, string | undefined>;
  readonly say: Say;
}

/** The type of the consensus before and after, as a channel names it. */
export function consensusTypes({ site, target }: Pick<Migration, "site" | "target">) {
  const before = site.plan.networks.fabric;
  if (!before) throw new Error("the plan has no Fabric network");
  return {
    before: before.ordering.consensus.type,
    after: target.networks.fabric.ordering.consensus.type,
  };
}

/** The orderers' quorum after the migration. */
export function ordererQuorumOf({ target }: Pick<Migration, "target">): PlannedQuorum {
  const quorum = target.quorums.find(({ name }) => name === ordererQuorum);
  if (!quorum) throw new Error("the plan has no orderers");
  return quorum;
}

/** The orderers in the plan's order. */
export function orderersOf(migration: Migration): ChannelOrderer[] {
  return dialledOrderers(ordererQuorumOf(migration), migration.site.plan, migration.tlsCaCertificate);
}

/** Block heights by orderer. @throws Error when one does not answer */
export async function ordererHeights({
  site,
  target,
}: Pick<Migration, "site" | "target">): Promise<ReadonlyMap<string, Heights>> {
  const quorum = ordererQuorumOf({ target });
  const { members } = await observe(watched(quorum, { ...site, plan: target }), site.reach);
  return new Map(
    quorum.members.map(({ name }) => {
      const { heights = {}, problem = "it does not run" } = members[name] ?? {};
      if (Object.keys(heights).length === 0) throw new Error(`${name} tells no heights: ${problem}`);
      return [name, heights];
    }),
  );
}

/** Every channel that an orderer has, also those that the stack does not know; the system channel first. */
export async function channelsOf(migration: Migration): Promise<string[]> {
  const heights = await ordererHeights(migration);
  const all = new Set([...heights.values()].flatMap((one) => Object.keys(one)));
  const { systemChannel } = migration;
  if (systemChannel === undefined) return [...all].sort();
  if (!all.delete(systemChannel)) throw new Error(`no orderer has the system channel ${systemChannel}`);
  return [systemChannel, ...[...all].sort()];
}
