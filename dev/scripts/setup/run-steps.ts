import type { Step, StepResult } from "./step.js";

/** A receiver of progress events. */
export interface Reporter {
  line(step: Step, line: string): void;
  end(result: StepResult): void;
}

/**
 * Runs steps concurrently, so that one step's downloads overlap another's compilation. A step waits for the earlier
 * steps that it needs, and is skipped if one of them failed.
 */
export function runSteps(steps: readonly Step[], reporter: Reporter): Promise<StepResult[]> {
  const results = new Map<string, Promise<StepResult>>();
  for (const step of steps) {
    const needed = Promise.all((step.needs ?? []).flatMap((id) => results.get(id) ?? []));
    results.set(
      step.id,
      needed.then((before) => runStep(step, before.find(isUnsuccessful), reporter)),
    );
  }
  return Promise.all(results.values());
}

async function runStep(step: Step, broken: StepResult | undefined, reporter: Reporter): Promise<StepResult> {
  const startedAt = Date.now();
  const settle = (outcome: StepResult["outcome"], detail: string) => {
    const seconds = Math.round((Date.now() - startedAt) / 100) / 10;
    const result = { id: step.id, title: step.title, outcome, seconds, detail };
    reporter.end(result);
    return result;
  };
  if (broken) return settle("skipped", `needs: ${broken.title}`);
  try {
    const { outcome, detail } = await step.run((line) => reporter.line(step, line));
    return settle(outcome, detail ?? "");
  } catch (error) {
    return settle("failed", error instanceof Error ? error.message : String(error));
  }
}

/** Checks whether a step failed or was skipped. */
export function isUnsuccessful(result: StepResult): boolean {
  return result.outcome === "failed" || result.outcome === "skipped";
}

/** Prints one line per result, and progress every 30 s for long steps. */
export function textReporter(write: (line: string) => void): Reporter {
  const startedAt = Date.now();
  let lastPrintedAt = startedAt;
  return {
    line(step, line) {
      if (Date.now() - lastPrintedAt < 30_000) return;
      lastPrintedAt = Date.now();
      write(
        `  …      ${step.title}: ${Math.round((lastPrintedAt - startedAt) / 1000)} s, ${line.slice(0, 80)}`,
      );
    },
    end(result) {
      write(resultText(result));
    },
  };
}

/** Renders a result as one line, with an error's further lines below it. */
export function resultText({ outcome, title, seconds, detail }: StepResult): string {
  const text = detail.replaceAll("\n", "\n         ");
  return `${outcome.padEnd(8)} ${title.padEnd(34)} ${seconds.toFixed(1).padStart(6)} s  ${text}`;
}
