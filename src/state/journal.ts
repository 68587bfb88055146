/** The journal: the operations that have started and not finished. The runner writes it, and every command reads it. */

import { z } from "zod";
import type { StateExport } from "./export.js";
import { blocksNothing, type OperationKind, type PhaseName, phaseOf } from "./phases.js";
import { parseJson } from "./read.js";
import { damaged, formatRecord, StatusError } from "./records.js";
import type { State } from "./resources.js";
import { nameIn, resourcesOf, withComponent } from "./resources.js";

/** The journal is the output of a component, which exists from a stack's first journaled operation on. */
export const journalType = "consortium:index:Journal";

const updateMode = z.object({
  /**
   * - `volumes`: prepares the servers and creates the volumes. No node changes.
   * - `recovery`: starts the nodes with their deployed keys.
   * - `all`: an ordinary update.
   * - `renewal`: repeats the last update from its record, which renews the certificates that are due.
   */
  scope: z.enum(["volumes", "recovery", "all", "renewal"]),
  /** The members that the update leaves unchanged. */
  held: z.array(z.string()).readonly().optional(),
  /** The members that start with empty volumes. */
  rebuilt: z.array(z.string()).readonly().optional(),
  /** The unreachable servers, which the update excludes. */
  unreachable: z.array(z.string()).readonly().optional(),
  /** The runner's machine (`pidScope`) and process. The mode and the lease apply only to updates there, while it runs. */
  host: z.string(),
  pid: z.int().min(1),
});

const entry = z.object({
  kind: z.string(),
  /** The last phase that has started. */
  phase: z.string(),
  /** ISO 8601. */
  since: z.string(),
  /** `user@host`. */
  by: z.string(),
  /** The command that continues the operation. */
  next: z.string(),
  /** What the operation must remember. No secrets. */
  facts: z.unknown(),
  /** Set if the phase runs `pulumi up`. */
  update: updateMode.optional(),
});

/** The version of the stored journal. A journal without one has version 1. */
const version = 1;

/** The journal as the state and its replicas store it. Each write increments `serial`. */
export const journalSchema = z
  .object({
    version: z.literal(version).optional(),
    serial: z.int().min(0),
    entries: z.array(entry).readonly(),
  })
  .transform(({ serial, entries }) => ({ serial, entries }));

/** Returns the value that the state and the replicas store. */
export const storedJournal = (journal: Journal): object => ({ version, ...journal });

export type Journal = z.output<typeof journalSchema>;
export type UpdateMode = z.output<typeof updateMode>;
export type StoredEntry = z.output<typeof entry>;
/** The entry of a known operation. */
export type JournalEntry<Facts = unknown> = StoredEntry & {
  readonly phase: PhaseName;
  readonly facts: Facts;
};

/** The journal of a stack that has had no operation. */
export const emptyJournal: Journal = { serial: 0, entries: [] };

/** @throws StatusError if the journal is invalid, or of a later version */
export function readStoredJournal(state: State): Journal {
  const json = state.find(({ type }) => type === journalType)?.outputs?.json;
  if (json === undefined) return emptyJournal;
  const stored = parseJson("journal", () => json);
  const found = Object(stored).version;
  if (Number.isInteger(found) && found > version)
    throw new StatusError(
      `the journal has version ${found}, but this version of consortium reads only version ${version}. Nothing was changed. Install the version that wrote it`,
    );
  const { data } = journalSchema.safeParse(stored);
  if (!data) throw damaged("journal", "invalid");
  return data;
}

/** Returns a state with this journal. Its resource has the parent and the protection of the format's record. */
export function withJournal(state: StateExport, journal: Journal, now: Date): StateExport {
  const format = resourcesOf(state).find((one) => nameIn(one.urn) === formatRecord.name);
  return withComponent(state, format, {
    type: journalType,
    name: "journal",
    ...(format?.protect && { protect: true }),
    modified: now.toISOString(),
    outputs: { json: JSON.stringify(storedJournal(journal)) },
  });
}

/** Returns the entry of one kind of operation. */
export function entryOf<Facts>({ entries }: Journal, kind: OperationKind): JournalEntry<Facts> | undefined {
  return entries.find((one) => one.kind === kind) as JournalEntry<Facts> | undefined;
}

/** Returns the unfinished entries that other work depends on, latest first. An earlier one may be waiting for a later one. */
export function unfinishedIn({ entries }: Pick<Journal, "entries">): StoredEntry[] {
  return entries.filter((one) => !phaseOf(one).isFinished && !blocksNothing(one)).toReversed();
}

/** Returns the command that gives up an unfinished entry, if that is safe in its phase. */
export function abandonCommand(entry: Pick<StoredEntry, "kind" | "phase" | "next">): string | undefined {
  return phaseOf(entry).canAbandon && `${entry.next.replace(/ --accept \S+/g, "")} --abandon`;
}

/** Describes an unfinished entry, with the command that continues it. */
export function unfinishedText({ kind, phase, since, by, next }: StoredEntry): string {
  const what = phaseOf({ kind, phase }).summary ?? `${kind} is not finished: it is in phase ${phase}`;
  return `${what} (since ${since.replace(/\.\d+Z$/, "Z")}, by ${by}). Next: ${next}`;
}
