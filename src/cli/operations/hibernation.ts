import { observe } from "../../actions/gates/observe.js";
import type { Hibernation, HibernationFound } from "../../actions/records/hibernation.js";
import type { RecordType } from "../../actions/records/record-store.js";
import type { HeightsByService } from "../../topology/heights.js";
import type { Plan } from "../../topology/model/plan.js";
import type { PlannedQuorum } from "../../topology/model/quorum.js";
import { quorumRulesOf } from "../../topology/networks.js";
import { heightsOf } from "../../topology/quorum/heights.js";
import { type CommandContext, quorumWithClient } from "./command-context.js";
import { mergeNetworkRecords, readRecord, writeRecord } from "./server-records.js";

const hibernation: RecordType = { name: "hibernation" };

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
  /** The network ID in the servers' ownership records. */
  readonly network: string;
  /** The latest record of that network; undefined when it is awake. */
  readonly record?: Hibernation;
}

/** Reads every server's record. @throws UsageError when the servers belong to no network, or to several */
export async function readHibernationState(context: CommandContext): Promise<HibernationState> {
  return mergeHibernationRecords(context.plan.stack, await readRecord(context, hibernation));
}

/** Combines the servers' records. @throws UsageError when they belong to no network, or to several */
export function mergeHibernationRecords(stack: string, found: readonly HibernationFound[]): HibernationState {
  const { network, records } = mergeNetworkRecords(stack, found);
  const [latest] = [...records].sort((a, b) => (a.since < b.since ? 1 : -1));
  return { network, ...(latest ? { record: latest } : {}) };
}

/** Writes the record on every server or into the namespace, or removes it if `record` is undefined. */
export function writeHibernationRecord(
  context: CommandContext,
  record: Hibernation | undefined,
): Promise<void> {
  return writeRecord(context, hibernation, record);
}
