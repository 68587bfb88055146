/** A test file in the report that `reporter.ts` writes. */
export interface FileResult {
  /** Relative to the checkout. */
  readonly path: string;
  readonly project: string;
  readonly seconds: number;
  /** Of the worker and its child processes, without lab hosts. Absent if no test ran. */
  readonly cpuSeconds?: number;
  /** Of its lab's hosts, with their containers. */
  readonly labCpuSeconds?: number;
  readonly status: "passed" | "failed";
  /** The error of its import or of a hook. */
  readonly message: string;
  readonly assertionResults: readonly {
    readonly fullName: string;
    readonly status: string;
    readonly failureMessages: readonly string[] | null;
  }[];
}

/** Every test of this file must run. */
const lifecycle = "test/e2e/lifecycle.test.ts";

const groups = [
  { title: "unit tests", projects: ["unit", "program"], listed: 10 },
  { title: "integration tests", projects: ["integration", "docker"], listed: Infinity },
  { title: "end-to-end tests", projects: ["e2e"], listed: Infinity },
];

const messageLength = 1500;

/**
 * Returns the times, the failures and the counts of a CI run. The failures are repeated here, because the end of the log
 * may be all that is kept.
 * @param failedSteps the set-up, lint and the type check can fail without a failed test
 */
export function summarize(files: readonly FileResult[], failedSteps: readonly string[]) {
  const tests = files.flatMap(({ assertionResults }) => assertionResults);
  const passed = tests.filter(({ status }) => status === "passed").length;
  const failures = files.flatMap(failuresIn);
  if (!files.some(({ path, assertionResults }) => path === lifecycle && assertionResults.length > 0))
    failures.push(`${lifecycle} did not run`);
  const failed = failures.length || failedSteps.length;
  const lines = [
    "Times include imports and hooks. Files run in parallel, so their sums exceed the elapsed time.",
    ...timesOf(files),
    "",
    ...[...failures, ...failedSteps].map((failure) => `FAILED ${failure.slice(0, messageLength)}`),
    `${passed} passed, ${failed} failed`,
  ];
  return { lines, failed };
}

function timesOf(files: readonly FileResult[]): string[] {
  return groups.flatMap(({ title, projects, listed }) => {
    const own = files
      .filter(({ project }) => projects.includes(project))
      .sort((a, b) => b.seconds - a.seconds);
    if (own.length === 0) return [];
    const minutes = own.reduce((sum, { seconds }) => sum + seconds, 0) / 60;
    return [
      "",
      `${title}: ${minutes.toFixed(1)} min in ${own.length} files${own.length > listed ? "; the slowest:" : ""}`,
      ...own.slice(0, listed).map(({ path, seconds, cpuSeconds, labCpuSeconds, assertionResults }) => {
        const cpu = cpuSeconds === undefined ? "" : `, ${cpuSeconds.toFixed(0)} CPU s`;
        const lab = labCpuSeconds === undefined ? "" : ` and ${labCpuSeconds.toFixed(0)} in its lab`;
        const skipped = assertionResults.filter(isSkipped).length;
        return `${seconds.toFixed(0).padStart(6)} s  ${path}${cpu}${lab}${skipped > 0 ? ` (${skipped} skipped, or left to test:full)` : ""}`;
      }),
    ];
  });
}

const isSkipped = ({ status }: { readonly status: string }) => status !== "passed" && status !== "failed";

function failuresIn({ path, status, message, assertionResults: tests }: FileResult): string[] {
  const failed = tests.filter((test) => test.status === "failed");
  const skipped = path === lifecycle ? tests.filter(isSkipped) : [];
  return [
    ...skipped.map(({ fullName }) => `${path} ${fullName}: it was skipped`),
    ...failed.map(({ fullName, failureMessages }) => `${path} ${fullName}\n${failureMessages?.join("\n")}`),
    ...(status === "failed" && failed.length === 0 ? [`${path}\n${message}`] : []),
  ];
}
