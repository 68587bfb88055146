import type { MigrationRecord } from "../../../steps/fabric/migration-record.js";
import { migrationRecord } from "../../../steps/fabric/migration-record.js";
import type { CommandContext } from "../../operations/command-context.js";
import { mergeNetworkRecords, readRecord, writeRecord } from "../../operations/server-records.js";

/** Reads every server's record. @throws UsageError when the servers belong to no network, or to several */
export async function readProgress(context: CommandContext): Promise<{
  readonly network: string;
  readonly records: Readonly<Record<string, MigrationRecord | undefined>>;
}> {
  const { stack } = context.plan;
  const parsed = await readRecord<MigrationRecord>(context, migrationRecord);
  const { network } = mergeNetworkRecords(stack, parsed);
  const records = context.plan.servers.map(({ name }, index) => {
    const record = parsed[index]?.record;
    return [name, record?.network === network ? record : undefined] as const;
  });
  return { network, records: Object.fromEntries(records) };
}

/** Writes the record on every server. */
export async function writeProgress(context: CommandContext, record: MigrationRecord): Promise<void> {
  await writeRecord(context, migrationRecord, record);
}

/** Removes the record from every server. */
export async function deleteProgress(context: CommandContext): Promise<void> {
  await writeRecord(context, migrationRecord, undefined);
}
