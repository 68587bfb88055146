import { migrationRecord as kept, type MigrationRecord } from "../../../steps/fabric/migration-record.js";
import { claimed, onAll } from "../../server-records.js";
import type { Site } from "../../site.js";

/** Reads every server's record. @throws UsageError when the servers belong to no network, or to several */
export async function readProgress(site: Site): Promise<{
  readonly network: string;
  readonly records: Readonly<Record<string, MigrationRecord | undefined>>;
}> {
  const { stack } = site.plan;
  const found = await onAll(site, "reading the migration record", kept.read(stack));
  const parsed = found.map(kept.parse);
  const { network } = claimed(stack, parsed);
  const records = site.plan.servers.map(({ name }, index) => {
    const record = parsed[index]?.record;
    return [name, record?.network === network ? record : undefined] as const;
  });
  return { network, records: Object.fromEntries(records) };
}

/** Writes the record on every server. */
export async function writeProgress(site: Site, record: MigrationRecord): Promise<void> {
  await onAll(site, "recording the migration", kept.write(site.plan.stack, record));
}

/** Removes the record from every server. */
export async function forgetProgress(site: Site): Promise<void> {
  await onAll(site, "removing the migration record", kept.forget(site.plan.stack));
}
