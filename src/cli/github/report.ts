/** Maximum length of quoted output. It leaves room for other text within GitHub's limit of 65536 characters. */
const maxCharacters = 60_000;

/** The workflow run that a report links to. */
export interface Run {
  readonly commit: string;
  /** URL of the run's log. */
  readonly log: string;
}

/** Returns the hidden line that later runs use to find a report. */
export function markerOf(kind: "preview" | "drift", stack: string): string {
  return `<!-- consortium ${kind} ${stack} -->`;
}

/** Renders the pull request comment with a stack's preview. */
export function previewReport(stack: string, exitStatus: number, text: string, run: Run): string {
  const verdict =
    exitStatus === 0 ? "" : exitStatus === 1 ? ": **refused**" : `: **failed**, exit status ${exitStatus}`;
  return [
    markerOf("preview", stack),
    `### Preview of \`${stack}\`${verdict}`,
    "",
    fenced(shortened(text, maxCharacters)),
    "",
    footer(run),
  ].join("\n");
}

/** The fields of `npx consortium drift --json` that a report uses. */
export interface DriftFound {
  readonly drift: readonly {
    readonly server: string;
    readonly kind: string;
    readonly name: string;
    readonly expected: string;
    readonly found: string;
    readonly remedy: string;
  }[];
  /** The skipped comparisons and their reasons, for example when the Pulumi state cannot be read. */
  readonly skippedChecks: readonly string[];
}

/** Renders the issue about a stack's drift. */
export function driftReport(stack: string, { drift, skippedChecks }: DriftFound, run: Run): string {
  const lines = [
    ...drift.flatMap(({ server, kind, name, expected, found, remedy }) => [
      `${server} ${kind} ${name}`,
      `  expected: ${expected}`,
      `  found:    ${found}`,
      `  remedy:   ${remedy}`,
    ]),
    ...skippedChecks.map((what) => `not compared: ${what}`),
  ];
  return [
    markerOf("drift", stack),
    `The servers of \`${stack}\` differ from the last applied state (\`npx consortium drift --stack ${stack}\`):`,
    "",
    fenced(shortened(lines.join("\n"), maxCharacters)),
    "",
    "This issue is closed automatically when a complete drift check finds no differences.",
    "",
    footer(run),
  ].join("\n");
}

function footer({ commit, log }: Run): string {
  return `<sub>${commit.slice(0, 12)} · [log of this run](${log})</sub>`;
}

/** Wraps text in a code fence that is longer than any backtick run in the text. */
function fenced(text: string): string {
  const shown = text.trimEnd();
  const longest = Math.max(2, ...[...shown.matchAll(/`+/g)].map(([ticks]) => ticks.length));
  const fence = "`".repeat(longest + 1);
  return `${fence}\n${shown}\n${fence}`;
}

/** Shortens text by removing lines from the middle, which keeps the first errors and the summary. */
function shortened(text: string, characters: number): string {
  if (text.length <= characters) return text;
  const half = Math.floor(characters / 2);
  const head = text.slice(0, half).replace(/\n[^\n]*$/, "");
  const tail = text.slice(-half).replace(/^[^\n]*\n/, "");
  const missing = text.length - head.length - tail.length;
  return `${head}\n\n… ${missing} characters omitted; see the log of this run …\n\n${tail}`;
}
