import { openRecordStore } from "../../actions/records/open.js";
import { type RecordType, recordLocationOf } from "../../actions/records/record-store.js";
import type { RecordFound } from "../../actions/records/server-record.js";
import { UsageError } from "../cli-command.js";
import type { CommandContext } from "./command-context.js";

/** A stack's network ID and that network's records. */
export interface NetworkRecords<Record> {
  /** The network ID in the servers' ownership records. */
  readonly network: string;
  readonly records: readonly Record[];
}

/** Combines the servers' records. @throws UsageError when they belong to no network, or to several */
export function mergeNetworkRecords<Record extends { readonly network: string }>(
  stack: string,
  found: readonly RecordFound<Record>[],
): NetworkRecords<Record> {
  const networks = [...new Set(found.flatMap(({ network }) => network ?? []))];
  const [network, ...others] = networks;
  if (network === undefined || others.length > 0)
    throw new UsageError(
      network === undefined
        ? `stack ${stack} is not deployed on any server; run pulumi up`
        : `the ownership records on the servers of stack ${stack} contain several network IDs (${networks.join(", ")}); check that this is the right stack file`,
    );
  const records = found.flatMap(({ record }) => record ?? []).filter((record) => record.network === network);
  return { network, records };
}

/** Reads all replicas of a record in parallel. The results are in the order of the plan's servers. */
export function readRecord<Value>(
  { plan, connections }: CommandContext,
  type: RecordType,
): Promise<RecordFound<Value>[]> {
  const replicas = openRecordStore(recordLocationOf(plan), connections).replicas<Value>(type);
  return Promise.all(replicas.map((replica) => replica.read()));
}

/** Writes all replicas of a record in parallel, or deletes them if `value` is undefined. */
export async function writeRecord(
  { plan, connections }: CommandContext,
  type: RecordType,
  value: object | undefined,
): Promise<void> {
  const replicas = openRecordStore(recordLocationOf(plan), connections).replicas(type);
  await Promise.all(replicas.map((replica) => replica.write(value)));
}
