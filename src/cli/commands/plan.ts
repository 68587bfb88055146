import { readdirSync } from "node:fs";
import { basename, join, relative, resolve } from "node:path";
import { byName } from "../../topology/names.js";
import { planFiles } from "../../topology/plan-text/plan-text.js";
import { root } from "../checkout.js";
import { UsageError } from "../cli-command.js";
import type { CliCommand } from "../command.js";
import { type ComparedFile, compareFolder, writeFolder } from "../operations/plan-folder.js";
import { loadPlanSource, missingPackage } from "../operations/plan-source.js";

const details = `
Writes each server's configuration to plans/<stack>/<server>.yaml and network-wide settings to plans/<stack>/network.md.
Commit these files so that pull requests show how a change affects each server. The command works offline and reads
only the stack file and any vendor package that it references. The output contains the names of secrets, but not their
values.

Without arguments, the command renders every Pulumi.<stack>.yaml in the project. If a stack's vendor package is missing,
the stack is skipped and listed on stderr. If plans/<stack>.inventory.yaml exists, it is used instead of the stack's
own inventory (list of servers). Use that file for stacks whose inventory is not committed.

If a stack file has errors, nothing is written. With --json, the errors use the format of validate --json.

Examples:
  ./consortium plan
  ./consortium plan Pulumi.prod.yaml --check
  ./consortium plan Pulumi.dev.yaml --inventory .cache/lab/inventory.yaml --out /tmp/plans

Exit status:
  0  the plans were written or, with --check, are up to date
  1  --check found outdated plans, or a stack file has errors
  2  a file could not be read`;

/** Parsed command-line options. */
export interface PlanOptions {
  readonly out?: string;
  readonly inventory?: string;
  readonly check?: true;
}

/** A stack's plan, compared with its directory. */
export interface PlanReport {
  readonly stack: string;
  /** Absolute path. */
  readonly folder: string;
  /** The directory for display, relative to the project. */
  readonly shown: string;
  readonly files: readonly ComparedFile[];
}

export const plan: CliCommand<PlanOptions> = {
  name: "plan",
  summary: "Render each server's configuration for review",
  description: "Render each server's configuration as files for review in pull requests.",
  details,
  needs: "nothing",
  configure: (command) =>
    command
      .argument("[files...]", "stack files (default: every Pulumi.<stack>.yaml of the project)")
      .option("--out <directory>", "output directory (default: plans/ in the project)")
      .option("--inventory <file>", "override consortium:inventory (requires exactly one stack file)")
      .option("--check", "compare with the existing plans and show a diff, without writing files"),
  json: "print the comparison as JSON [{stack, folder, files: [{name, state, diff}]}]",
  async run({ options }, files: readonly string[]) {
    const reports = await planReports(files, options);
    if (!options.check) for (const { folder, files: compared } of reports) writeFolder(folder, compared);
    const status = options.check && reports.some(differs) ? 1 : 0;
    return { report: reports.map(documentOf), text: planReportText(reports, options.check), status };
  },
};

/**
 * Plans stack files and compares them; writes nothing. If no file is named, stack files whose package is missing on
 * this machine are skipped, with a message on stderr.
 * @throws UsageError when there is nothing to plan
 */
export async function planReports(
  files: readonly string[],
  { out, inventory }: Pick<PlanOptions, "out" | "inventory">,
): Promise<PlanReport[]> {
  const chosen = files.length > 0 ? files : plannable(stackFiles());
  if (inventory !== undefined && chosen.length !== 1)
    throw new UsageError("--inventory requires exactly one stack file");
  const planned = chosen.map(async (file) => {
    const source = await loadPlanSource(file, inventory);
    const folder = join(out === undefined ? join(source.directory, "plans") : resolve(out), source.stack);
    const within = relative(source.directory, folder);
    const shown = within.startsWith("..") ? folder : within;
    return { stack: source.stack, folder, shown, files: compareFolder(folder, planFiles(source), shown) };
  });
  return Promise.all(planned);
}

function stackFiles(): string[] {
  const names = readdirSync(root).filter((name) => /^Pulumi\..+\.yaml$/.test(name));
  if (names.length === 0)
    throw new UsageError(`no Pulumi.<stack>.yaml found in ${root}; specify a stack file`);
  return names.sort(byName).map((name) => join(root, name));
}

/** Returns the stack files whose packages are present, and reports the rest on stderr. */
export function plannable(files: readonly string[]): string[] {
  const missing = new Map(files.map((file) => [file, missingPackage(file)]));
  const left = files.filter((file) => missing.get(file) !== undefined);
  if (left.length > 0)
    process.stderr.write(
      `${left.map((file) => basename(file)).join(", ")}: skipped, package not found: ${[...new Set(left.map((file) => missing.get(file)))].join(", ")}. Copy the vendor's package to that path, or build the lab's fixture; see: npm run lab -- --help\n`,
    );
  return files.filter((file) => !left.includes(file));
}

function differs({ files }: PlanReport): boolean {
  return files.some(({ state }) => state !== "same");
}

/** Formats the report: the written files or, with `check`, the diff. */
function planReportText(reports: readonly PlanReport[], check: true | undefined): string {
  const differences = check ? reports.flatMap(({ files }) => files.map(({ diff }) => diff)).join("") : "";
  const lines = reports.map((report) => `${report.shown}: ${check ? verdict(report) : written(report)}\n`);
  return `${differences === "" ? "" : `${differences}\n`}${lines.join("")}`;
}

function verdict(report: PlanReport): string {
  const { files } = report;
  if (!differs(report)) return `${files.length} files, up to date`;
  const count = files.filter(({ state }) => state !== "same").length;
  return `${count} of ${files.length} files differ; if this is intended, run ./consortium plan and commit`;
}

function written({ files }: PlanReport): string {
  const changes = files
    .filter(({ state }) => state !== "same")
    .map(({ name, state }) => `${name} (${state})`);
  return `${files.length} files${changes.length === 0 ? ", unchanged" : `: ${changes.join(", ")}`}`;
}

function documentOf({ stack, folder, files }: PlanReport) {
  return { stack, folder, files: files.map(({ name, state, diff }) => ({ name, state, diff })) };
}
