import { changeRecords, noRecords, readRecords, recordIn } from "../hosts/kubernetes/records.js";
import {
  forgetHibernation,
  type Hibernation,
  type HibernationFound,
  parseHibernation,
  readHibernation,
  writeHibernation,
} from "../steps/gates/hibernation.js";
import { observe } from "../steps/gates/observe.js";
import type { HeightsByService } from "../topology/heights.js";
import type { Plan } from "../topology/model/plan.js";
import type { PlannedQuorum } from "../topology/model/quorum.js";
import { quorumRulesOf } from "../topology/networks.js";
import { heightsOf } from "../topology/quorum/heights.js";
import { claimed, onAll } from "./server-records.js";
import { type Site, watched } from "./site.js";
import { UsageError } from "./verb.js";

/** Returns the quorums whose members store a ledger. */
export function ledgersOf({ quorums }: Pick<Plan, "quorums">): PlannedQuorum[] {
  return quorums.filter(({ kind }) => quorumRulesOf(kind).ledger !== undefined);
}

/** Queries all ledgers in parallel and returns the heights of those that respond. */
export async function heightsNow(site: Site): Promise<HeightsByService> {
  const found = await Promise.all(
    ledgersOf(site.plan).map(async (quorum) => {
      const health = await observe(watched(quorum, site), site.reach);
      return quorum.members.map(({ name }) => [name, heightsOf(health, name)] as const);
    }),
  );
  return Object.fromEntries(found.flat().filter(([, heights]) => Object.keys(heights).length > 0));
}

/** The combined hibernation records of the servers. */
export interface Sleep {
  /** The network that the servers are claimed for. */
  readonly network: string;
  /** The latest record of that network; undefined when it is awake. */
  readonly record?: Hibernation;
}

/** Reads every server's record. @throws UsageError when the servers belong to no network, or to several */
export async function readSleep(site: Site): Promise<Sleep> {
  const { cluster } = site.plan;
  if (cluster) {
    const records = await readRecords(cluster.target);
    if (!records?.network) throw new UsageError(noRecords(cluster.target));
    const record = recordIn<Hibernation>(records, "hibernation");
    return { network: records.network, ...(record ? { record } : {}) };
  }
  const found = await onAll(site, "reading the hibernation record", readHibernation(site.plan.stack));
  return sleepOf(site.plan.stack, found.map(parseHibernation));
}

/** Combines the servers' records. @throws UsageError when they belong to no network, or to several */
export function sleepOf(stack: string, found: readonly HibernationFound[]): Sleep {
  const { network, records } = claimed(stack, found);
  const [latest] = [...records].sort((a, b) => (a.since < b.since ? 1 : -1));
  return { network, ...(latest ? { record: latest } : {}) };
}

/** Writes the record on every server. */
export async function writeSleep(site: Site, record: Hibernation): Promise<void> {
  if (site.plan.cluster)
    return changeRecords(site.plan.cluster.target, () => ({ hibernation: JSON.stringify(record) }));
  await onAll(site, "recording the heights", writeHibernation(site.plan.stack, record));
}

/** Removes the record from every server. */
export async function forgetSleep(site: Site): Promise<void> {
  if (site.plan.cluster) return changeRecords(site.plan.cluster.target, () => ({ hibernation: undefined }));
  await onAll(site, "removing the hibernation record", forgetHibernation(site.plan.stack));
}
