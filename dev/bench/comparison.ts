import { timed } from "./measure.js";
import { tableOf } from "./report.js";
import { median } from "./statistics.js";

/** The figures of one run, by the title of their row. */
export type Figures = Record<string, number>;

export interface Contender {
  readonly title: string;
  run(): Promise<Figures>;
}

/** Returns the wall time and the CPU time of an operation. */
export async function timesOf(operation: string, work: () => Promise<unknown>): Promise<Figures> {
  const { seconds, cpuSeconds } = await timed(work);
  return { [`${operation}, s`]: seconds, [`${operation}, CPU s`]: cpuSeconds };
}

/** Runs the contenders in turns. Returns a table of their medians, and of the first one's ratio to each other one. */
export async function compare(contenders: readonly Contender[], runs: number): Promise<string> {
  const results = contenders.map((): Figures[] => []);
  for (let nth = 0; nth < runs; nth++)
    for (const [index, { title, run }] of contenders.entries()) {
      const figures = await run();
      console.log(title, figures);
      results[index]?.push(figures);
    }
  const rows = Object.keys(results[0]?.[0] ?? {}).map((title) => {
    const [own = [], ...others] = results.map((all) => all.flatMap((figures) => figures[title] ?? []));
    const cells = (other: number[]) =>
      other.length === 0
        ? ["", ""]
        : [
            median(other).toFixed(1),
            median(other) === 0 ? "" : `**${(median(own) / median(other)).toFixed(2)}**`,
          ];
    return [title, median(own).toFixed(1), ...others.flatMap(cells)];
  });
  const headings = contenders.flatMap(({ title }, index) => (index === 0 ? [title] : [title, "ratio"]));
  return tableOf([`median of ${runs}`, ...headings], rows);
}
