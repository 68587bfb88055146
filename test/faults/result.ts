/** Load metrics during a fault, combined with the ledger audit afterwards. */
export interface LoadResult {
  readonly committed: number;
  /** Committed transactions that are missing from a peer's ledger. */
  readonly lost: number;
  /** Transactions whose commit status the client never received. Present: in every ledger. Absent: in no ledger. */
  readonly unknownPresent: number;
  readonly unknownAbsent: number;
  /** Transactions that were not endorsed and therefore not submitted. */
  readonly refused: number;
  readonly invalid: number;
  /** Longest interval without a commit for any one application. */
  readonly gapSeconds: number;
  /** Duration of the load. */
  readonly seconds: number;
}

/** A table of per-scenario data, e.g. the points at which an update was killed. */
export interface Detail {
  readonly title: string;
  readonly header: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** The result of one scenario. */
export interface ScenarioResult {
  readonly name: string;
  /** Start time, ISO 8601. */
  readonly at: string;
  readonly seed: number;
  readonly seconds: number;
  /** Failed expectations. Empty if the network survived. */
  readonly problems: readonly string[];
  readonly load?: LoadResult;
  /** Changes made by the update after the fault. */
  readonly rerun?: string;
  readonly notes: readonly string[];
  readonly details: readonly Detail[];
}

/** A result in `results.json`. */
export interface RecordedResult extends ScenarioResult {
  /** The nodes' program, such as `Fabric` or `FISCO BCOS 3.16.4`. That of a stub starts with `stub of`. */
  readonly program: string;
  /** The commit that ran, with `-dirty` if the checkout had changes, or `unknown`. */
  readonly commit: string;
  /** If that commit is unknown, the one that added the result. */
  readonly addedIn?: string;
  /** The CPUs and memory of the lab's machine, if they were recorded. */
  readonly machine?: string;
}

export const isStub = ({ program }: RecordedResult) => program.startsWith("stub of");

/** Collects a scenario's findings. A problem does not abort the scenario, so the remaining metrics are collected. */
export class Findings {
  readonly #problems: string[] = [];
  readonly #notes: string[] = [];
  readonly #details: Detail[] = [];
  readonly #begun = Date.now();
  #load: LoadResult | undefined;
  #rerun: string | undefined;
  /** Prints a line without recording it. */
  readonly logProgress: (line: string) => void;

  /** @param logProgress prints each finding as it is recorded */
  constructor(logProgress: (line: string) => void) {
    this.logProgress = logProgress;
  }

  /** Records a failed expectation. */
  problem(text: string): void {
    this.logProgress(`PROBLEM: ${text}`);
    this.#problems.push(text);
  }

  /** Records a problem unless the condition holds. */
  expect(holds: boolean, otherwise: string): void {
    if (!holds) this.problem(otherwise);
  }

  /** Records a problem unless the output contains `words`. */
  expectOutput(output: string, words: string): void {
    this.expect(
      output.includes(words),
      `expected "${words}" in the output: ${output.slice(-800) || "(empty)"}`,
    );
  }

  /** Records a note for the report. */
  note(text: string): void {
    this.logProgress(text);
    this.#notes.push(text);
  }

  detail(detail: Detail): void {
    this.#details.push(detail);
  }

  /** Records the changes made by the update after the fault. */
  rerun(text: string): void {
    this.logProgress(`re-run: ${text}`);
    this.#rerun = text;
  }

  /** Records the load metrics. Lost transactions are a problem. */
  load(load: LoadResult): void {
    const { committed, lost, gapSeconds } = load;
    this.logProgress(`${committed} committed, ${lost} lost, longest gap ${gapSeconds} s`);
    this.#load = load;
    this.expect(lost === 0, `${lost} committed transactions are lost`);
  }

  result(name: string, seed: number): ScenarioResult {
    return {
      name,
      at: new Date(this.#begun).toISOString(),
      seed,
      seconds: Math.round((Date.now() - this.#begun) / 1000),
      problems: this.#problems,
      ...(this.#load ? { load: this.#load } : {}),
      ...(this.#rerun === undefined ? {} : { rerun: this.#rerun }),
      notes: this.#notes,
      details: this.#details,
    };
  }
}
