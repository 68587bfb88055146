/**
 * Finds peers that have validated a transaction differently, from their counters of validation codes. Reading the
 * results in their blocks, as `status` does, would need a key or a mount of the ledger.
 *
 * Peers count from their own start, and are never read at the same block. While two of them agree, the difference of
 * their counters at equal heights is a constant. Each pair of readings bounds it, and bounds that contradict each other
 * prove that the peers disagree.
 */

/** A peer's counters for one channel, since its start. A scrape is not atomic, so they may be of different blocks. */
export interface LedgerCounters {
  readonly height: number;
  /** The blocks that it has stored. */
  readonly stored: number;
  /** The blocks that it has also applied to its state, and whose transactions it has counted. */
  readonly applied: number;
  /** Transactions by validation code. */
  readonly codes: Readonly<Record<string, number>>;
}

/** One scrape of a peer. */
export interface ValidationCounters {
  /** Identifies the process, whose counters begin at 0. */
  readonly process: number;
  /** Identifies the scrape. */
  readonly atMs: number;
  readonly channels: Readonly<Record<string, LedgerCounters>>;
}

/** The counters that a peer had at some height between `from` and `to`. */
interface Sample {
  readonly from: number;
  readonly to: number;
  readonly codes: LedgerCounters["codes"];
}

/** Under load, a sample precedes another peer's for certain only after four scrapes. */
const keptScrapes = 8;

/** Fabric has 29 validation codes. */
const maxCodes = 50;

/** Places each scrape between its neighbours, and adds the start of the process. */
function samplesOf(scrapes: readonly LedgerCounters[]): Sample[] {
  const isApplied = ({ stored, applied }: LedgerCounters) => stored === applied;
  return scrapes.flatMap((own, index) => {
    const before = scrapes[index - 1];
    const after = scrapes[index + 1];
    if (!before || !after) return [];
    const isIdle = before.height === own.height && isApplied(before) && isApplied(own);
    return [
      { from: isIdle ? own.height : before.height - 1, to: after.height, codes: own.codes },
      {
        from: before.height - after.stored,
        to: after.height - before.stored,
        codes: {},
      },
    ];
  });
}

/** The most by which one peer's counters can exceed another's at equal heights, if they agree. */
class UpperBounds {
  /** Undefined until the first pair of samples, in which every code that is not listed had a difference of 0. */
  #byCode: Map<string, number> | undefined;

  tighten(own: readonly Sample[], others: readonly Sample[]): void {
    for (const { from, codes } of own)
      for (const other of others.filter(({ to }) => to <= from)) {
        const unlisted = this.#byCode ? 0 : Number.POSITIVE_INFINITY;
        this.#byCode ??= new Map();
        const all = new Set([...this.#byCode.keys(), ...Object.keys(codes), ...Object.keys(other.codes)]);
        for (const code of [...all].slice(0, maxCodes)) {
          const difference = (codes[code] ?? 0) - (other.codes[code] ?? 0);
          this.#byCode.set(code, Math.min(this.#byCode.get(code) ?? unlisted, difference));
        }
      }
  }

  contradicts(reverse: UpperBounds): boolean {
    const own = this.#byCode;
    const other = reverse.#byCode;
    if (!own || !other) return false;
    return [...own.keys(), ...other.keys()].some((code) => (own.get(code) ?? 0) + (other.get(code) ?? 0) < 0);
  }
}

/** Two peers whose states of a channel differ. */
export type Disagreement = Readonly<Record<"ledger" | "service" | "other", string>>;

/** What is known of two peers since the later one has started. */
interface Comparison {
  readonly processes: string;
  readonly ahead: UpperBounds;
  readonly behind: UpperBounds;
}

/** Compares the peers of each channel. What it knows of a peer ends when that peer restarts. */
export class ValidationComparison {
  readonly #scrapes = new Map<string, readonly ValidationCounters[]>();
  readonly #pairs: readonly Disagreement[];
  readonly #comparisons = new Map<Disagreement, Comparison>();

  constructor(channels: readonly { readonly name: string; readonly nodes: readonly { name: string }[] }[]) {
    // The cost grows only linearly if each peer is compared with the next two. One of them may be down.
    this.#pairs = channels.flatMap(({ name: ledger, nodes }) =>
      nodes.flatMap(({ name: service }, index) =>
        nodes.slice(index + 1, index + 3).map(({ name: other }) => ({ ledger, service, other })),
      ),
    );
  }

  /** Adds a peer's latest scrape, which may be known already. @param reported untrusted input */
  add(peer: string, reported: ValidationCounters): void {
    const earlier = (this.#scrapes.get(peer) ?? []).filter(({ process }) => process === reported.process);
    if (earlier.at(-1)?.atMs !== reported.atMs)
      this.#scrapes.set(peer, [...earlier, reported].slice(-keptScrapes));
  }

  /** Evaluates the recent scrapes. @returns all disagreements that are proved so far */
  compare(): Disagreement[] {
    return this.#pairs.filter((pair) => {
      try {
        this.#tighten(pair);
      } catch {
        // A malformed report must not hide the disagreements of other peers.
      }
      const found = this.#comparisons.get(pair);
      return found?.ahead.contradicts(found.behind);
    });
  }

  #tighten(pair: Disagreement): void {
    const scrapes = [pair.service, pair.other].map((peer) => this.#scrapes.get(peer) ?? []);
    const processes = scrapes.map(([first]) => first?.process).join();
    const known = this.#comparisons.get(pair);
    const comparison =
      known?.processes === processes
        ? known
        : { processes, ahead: new UpperBounds(), behind: new UpperBounds() };
    this.#comparisons.set(pair, comparison);
    const [own = [], others = []] = scrapes.map((all) =>
      samplesOf(all.flatMap(({ channels }) => channels[pair.ledger] ?? [])),
    );
    comparison.ahead.tighten(own, others);
    comparison.behind.tighten(others, own);
  }
}
