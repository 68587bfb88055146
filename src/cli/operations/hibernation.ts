import { changeRecords, noRecords, readRecords, recordIn } from "../../runtime/kubernetes/records.js";
import {
  forgetHibernation,
  type Hibernation,
  type HibernationFound,
  parseHibernation,
  readHibernation,
  writeHibernation,
} from "../../steps/gates/hibernation.js";
import { observe } from "../../steps/gates/observe.js";
import type { HeightsByService } from "../../topology/heights.js";
import type { Plan } from "../../topology/model/plan.js";
import type { PlannedQuorum } from "../../topology/model/quorum.js";
import { quorumRulesOf } from "../../topology/networks.js";
import { heightsOf } from "../../topology/quorum/heights.js";
import { UsageError } from "../cli-command.js";
import { type CommandContext, quorumWithClient } from "./command-context.js";
import { mergeNetworkRecords, runOnAllServers } from "./server-records.js";

/** Returns the quorums whose members store a ledger. */
export function ledgersOf({ quorums }: Pick<Plan, "quorums">): PlannedQuorum[] {
  return quorums.filter(({ kind }) => quorumRulesOf(kind).ledger !== undefined);
}

/** Queries all ledgers in parallel and returns the heights of those that respond. */
export async function queryHeights(context: CommandContext): Promise<HeightsByService> {
  const found = await Promise.all(
    ledgersOf(context.plan).map(async (quorum) => {
      const health = await observe(quorumWithClient(quorum, context), context.runtime);
      return quorum.members.map(({ name }) => [name, heightsOf(health, name)] as const);
    }),
  );
  return Object.fromEntries(found.flat().filter(([, heights]) => Object.keys(heights).length > 0));
}

/** The combined hibernation records of the servers. */
export interface HibernationState {
  /** The network that the servers are claimed for. */
  readonly network: string;
  /** The latest record of that network; undefined when it is awake. */
  readonly record?: Hibernation;
}

/** Reads every server's record. @throws UsageError when the servers belong to no network, or to several */
export async function readHibernationState(context: CommandContext): Promise<HibernationState> {
  const { cluster } = context.plan;
  if (cluster) {
    const records = await readRecords(cluster.target);
    if (!records?.network) throw new UsageError(noRecords(cluster.target));
    const record = recordIn<Hibernation>(records, "hibernation");
    return { network: records.network, ...(record ? { record } : {}) };
  }
  const found = await runOnAllServers(
    context,
    "reading the hibernation record",
    readHibernation(context.plan.stack),
  );
  return mergeHibernationRecords(context.plan.stack, found.map(parseHibernation));
}

/** Combines the servers' records. @throws UsageError when they belong to no network, or to several */
export function mergeHibernationRecords(stack: string, found: readonly HibernationFound[]): HibernationState {
  const { network, records } = mergeNetworkRecords(stack, found);
  const [latest] = [...records].sort((a, b) => (a.since < b.since ? 1 : -1));
  return { network, ...(latest ? { record: latest } : {}) };
}

/** Writes the record on every server. */
export async function saveHibernationRecord(context: CommandContext, record: Hibernation): Promise<void> {
  if (context.plan.cluster)
    return changeRecords(context.plan.cluster.target, () => ({ hibernation: JSON.stringify(record) }));
  await runOnAllServers(context, "recording the heights", writeHibernation(context.plan.stack, record));
}

/** Removes the record from every server. */
export async function deleteHibernationRecord(context: CommandContext): Promise<void> {
  if (context.plan.cluster)
    return changeRecords(context.plan.cluster.target, () => ({ hibernation: undefined }));
  await runOnAllServers(context, "removing the hibernation record", forgetHibernation(context.plan.stack));
}
