/** The ways to another consensus. Each phase can be begun again. */
const ways = {
  /** From Kafka. */
  "to raft": ["maintenance", "copy", "start", "type", "switch", "try", "open", "deliver"],
  /** From Raft. */
  "to bft": ["maintenance", "copy", "start", "type", "switch", "open", "deliver", "peers"],
} as const;

/** The way back to the consensus from which a migration came. */
const back = ["restore", "start", "reopen"] as const;

/** Where a migration goes that is not taken back. */
export type WayThere = keyof typeof ways;

/** A part of the migration. docs/guides/migrate-raft.md says what each does. */
export type Phase = (typeof ways)[WayThere][number] | (typeof back)[number];

/** Where a migration goes. */
export type Way = WayThere | "back";

/** How far a migration has come. */
export interface Progress {
  readonly way: Way;
  /** The phase that was begun last. `done`: the network has its new consensus. A way back leaves no record. */
  readonly phase: Phase | "done";
}

/** What is left to do, or why that way is closed. */
export type Left = { readonly phases: readonly Phase[] } | { readonly refused: string };

/** The record of a migration that goes this way. One that went another way and is done is over. */
export function recordOf<Record extends Progress>(
  way: WayThere,
  found: Record | undefined,
): Record | undefined {
  return found?.phase === "done" && found.way !== way ? undefined : found;
}

/** What a call has to do, from what the calls before it have left. */
export function phasesLeft(way: Way, found: Progress | undefined): Left {
  if (way !== "back") {
    if (!found) return { phases: ways[way] };
    if (found.way === "back")
      return { refused: "the network is on its way back; finish that first, with --back" };
    if (found.way !== way) return { refused: `the network is on its way ${found.way}; finish that first` };
    return { phases: from(ways[way], found.phase) };
  }
  if (!found) return { refused: "there is nothing to take back: no migration was begun" };
  if (found.way === "back") return { phases: from(back, found.phase) };
  switch (found.phase) {
    // The copies may be incomplete, and nothing has changed that they would bring back.
    case "maintenance":
    case "copy":
    case "start":
      return { phases: from(back, "start") };
    case "type":
    case "switch":
    case "try":
      return { phases: back };
    default:
      return {
        refused: "the channels are open again: peers may have blocks that the copies do not have",
      };
  }
}

/**
 * The record to act on, from those of all servers. A phase is recorded everywhere before it begins, so an interruption leaves
 * at most two consecutive states. Anything else is refused: one server's record must never restore old volumes or skip a phase.
 * @param there the migration that is meant
 * @param way where the caller wants to go
 * @param records by server; undefined for one that has none
 */
export function agreedRecord<Kept extends Progress>(
  there: WayThere,
  way: Way,
  records: Readonly<Record<string, Kept | undefined>>,
): { readonly record: Kept | undefined } | { readonly refused: string } {
  const all = Object.values(records).map((record) => recordOf(there, record));
  const present = all.filter((record) => record !== undefined);
  // A replaced server has no record.
  const counted = present.length > all.length / 2 ? present : all;
  const states = [...new Map(counted.map((record) => [stateOf(record), record])).values()];
  const [one, other] = states;
  if (present.every(isValid)) {
    if (states.length <= 1) return { record: one };
    for (const [earlier, later] of states.length === 2
      ? [
          [one, other],
          [other, one],
        ]
      : []) {
      if (!successors(there, earlier).includes(stateOf(later))) continue;
      // A way back may have skipped this phase, because the copies were incomplete.
      if (earlier?.phase === "restore") {
        const votes = present.filter(({ phase }) => phase === "restore").length;
        return { record: votes > all.length / 2 ? earlier : later };
      }
      // Repeating any other phase is safe. Whether there still is a way back is decided by the later one.
      const turnsBack = earlier?.way !== "back" && (way === "back" || later?.way === "back");
      return { record: turnsBack ? later : earlier };
    }
  }
  const said = Object.entries(records).map(([server, record]) => `${server}: ${stateOf(record)}`);
  return {
    refused:
      `the servers' migration records disagree or are invalid (${said.join("; ")}). ` +
      "Find out why, then copy /var/lib/consortium/STACK/migration.json from a server whose record is right",
  };
}

const stateOf = (record: Progress | undefined) => (record ? `${record.way}, ${record.phase}` : "no record");

function isValid({ way, phase }: Progress): boolean {
  const phases: readonly string[] =
    way === "back" ? back : Object.hasOwn(ways, way) ? [...ways[way], "done"] : [];
  return phases.includes(phase);
}

/** The states that can be recorded right after this one. */
function successors(there: WayThere, record: Progress | undefined): string[] {
  if (!record) return [stateOf({ way: there, phase: ways[there][0] })];
  const { way, phase } = record;
  const [, next] = from(way === "back" ? back : ways[way], phase);
  if (way === "back") return [stateOf(next && { way, phase: next })];
  const left = phasesLeft("back", record);
  const turn = "phases" in left ? left.phases.slice(0, 1) : [];
  return [
    stateOf({ way, phase: next ?? "done" }),
    ...turn.map((first) => stateOf({ way: "back", phase: first })),
  ];
}

function from(way: readonly Phase[], phase: Progress["phase"]): readonly Phase[] {
  return phase === "done" ? [] : way.slice(way.indexOf(phase));
}
