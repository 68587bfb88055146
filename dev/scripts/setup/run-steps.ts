import type { Step, StepResult } from "./step.js";

/** A receiver of progress events. */
export interface Reporter {
  begin(step: Step): void;
  line(step: Step, line: string): void;
  end(result: StepResult): void;
}

/** Runs steps in order. Dependents of a failed step are skipped, and the other steps still run. */
export async function runSteps(steps: readonly Step[], reporter: Reporter): Promise<StepResult[]> {
  const results: StepResult[] = [];
  for (const step of steps) {
    const startedAt = Date.now();
    const broken = results.find((result) => isUnsuccessful(result) && step.needs?.includes(result.id));
    const settle = (outcome: StepResult["outcome"], detail: string) => {
      const seconds = Math.round((Date.now() - startedAt) / 100) / 10;
      const result = { id: step.id, title: step.title, outcome, seconds, detail };
      results.push(result);
      reporter.end(result);
    };
    if (broken) {
      settle("skipped", `needs: ${broken.title}`);
      continue;
    }
    reporter.begin(step);
    try {
      const { outcome, detail } = await step.run((line) => reporter.line(step, line));
      settle(outcome, detail ?? "");
    } catch (error) {
      settle("failed", error instanceof Error ? error.message : String(error));
    }
  }
  return results;
}

/** Checks whether a step failed or was skipped. */
export function isUnsuccessful(result: StepResult): boolean {
  return result.outcome === "failed" || result.outcome === "skipped";
}

/** Prints one line per result, and progress every 15 s for long steps. */
export function textReporter(write: (line: string) => void): Reporter {
  let startedAt = Date.now();
  let lastPrintedAt = 0;
  return {
    begin() {
      startedAt = Date.now();
      lastPrintedAt = startedAt;
    },
    line(step, line) {
      if (Date.now() - lastPrintedAt < 15_000) return;
      lastPrintedAt = Date.now();
      write(
        `  …      ${step.title}: ${Math.round((lastPrintedAt - startedAt) / 1000)} s, ${line.slice(0, 80)}`,
      );
    },
    end(result) {
      const [first = "", ...rest] = result.detail.split("\n");
      write(
        `${result.outcome.padEnd(8)} ${result.title.padEnd(34)} ${result.seconds.toFixed(1).padStart(6)} s  ${first}`,
      );
      for (const line of rest) write(`         ${line}`);
    },
  };
}
