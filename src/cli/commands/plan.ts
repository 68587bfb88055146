import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join, relative, resolve } from "node:path";
import { checkWithPackages } from "../../artifacts/check.js";
import { readBuilds } from "../../artifacts/images/builds.js";
import { readers } from "../../artifacts/networks.js";
import { loadStack, throwOnErrors } from "../../config/load.js";
import { UsageError } from "../../operations/errors.js";
import { currentProject, readSettings } from "../../operations/stack/project.js";
import type { CheckedStack } from "../../topology/check.js";
import type { ResolvedBuild } from "../../topology/images/build.js";
import { releaseArchives } from "../../topology/images/sources.js";
import { byName } from "../../topology/names.js";
import { isPlanFile, type PlanSource, planFiles } from "../../topology/plan-text/plan-text.js";
import { groupedBy } from "../../topology/services-on.js";
import type { CliCommand } from "../command.js";
import { unifiedDiff } from "../output/unified-diff.js";
import {
  compareWithPlan,
  lockName,
  lockText,
  substituteInventory,
  substitutePath,
} from "../stack-file/committed-plan.js";

const details = `
Writes each server's configuration to plans/<stack>/<server>.yaml and network-wide settings to plans/<stack>/network.md.
Commit these files so that pull requests show how a change affects each server. The command works offline and reads
only the stack file and the sources and vendor package that it references. The output contains the names of secrets,
but not their values.

Without arguments, the command renders every Pulumi.<stack>.yaml in the project. If a stack's vendor package is missing,
the stack is skipped and listed on stderr. If plans/<stack>.inventory.yaml exists, it is used instead of the stack's
own inventory (list of servers). Use that file for stacks whose inventory is not committed.

The plan includes genesis.lock.yaml, with the genesis settings and names that a running network does not allow to
change. This command and validate fail if the stack file conflicts with that file. Pass --reset-genesis if no network
is running with the previous plan, for example before the first pulumi up or after pulumi destroy.

If a stack file has errors, nothing is written. With --json, the errors use the format of validate --json.

Examples:
  npx consortium plan
  npx consortium plan Pulumi.prod.yaml --check
  npx consortium plan Pulumi.dev.yaml --inventory hosts.yaml --out /tmp/plans

Exit status:
  0  the plans were written or, with --check, are up to date
  1  --check found outdated plans, or a stack file has errors
  2  a file could not be read`;

/** Parsed command-line options. */
export interface PlanOptions {
  readonly out?: string;
  readonly inventory?: string;
  readonly check?: true;
  readonly resetGenesis?: true;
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
      .option("--reset-genesis", "accept changes that a running network would refuse (requires a stack file)")
      .option("--check", "compare with the existing plans and show a diff, without writing files"),
  json: "print the comparison as JSON [{stack, folder, files: [{name, state, diff}]}]",
  async run({ options }, files: readonly string[]) {
    const reports = await planReports(files, options);
    if (!options.check) for (const { folder, files: compared } of reports) writeFolder(folder, compared);
    const status = options.check && reports.flatMap(changedFiles).length > 0 ? 1 : 0;
    return { report: reports.map(documentOf), text: planReportText(reports, options.check), status };
  },
};

/**
 * Plans stack files and compares the results with the plans on disk. If no file is named, stacks whose package is
 * missing on this machine are skipped, with a message on stderr. Writes no files.
 * @throws UsageError when there is nothing to plan
 */
export async function planReports(
  files: readonly string[],
  { out, inventory, resetGenesis }: Omit<PlanOptions, "check">,
): Promise<PlanReport[]> {
  if (resetGenesis && files.length === 0)
    throw new UsageError("--reset-genesis requires a stack file, so that the other stacks are still checked");
  const chosen = files.length > 0 ? files : plannable(stackFiles());
  if (inventory !== undefined && chosen.length !== 1)
    throw new UsageError("--inventory requires exactly one stack file");
  const planned = chosen.map(async (file) => {
    const source = await loadPlanSource(file, inventory);
    const folder = join(out === undefined ? join(source.directory, "plans") : resolve(out), source.stack);
    const within = relative(source.directory, folder);
    const shown = within.startsWith("..") ? folder : within;
    if (!resetGenesis) {
      const names = { folder: shown, file: relative(".", file) };
      throwOnErrors(source.stack, compareWithPlan(folder, source.valid, names));
    }
    const rendered = { ...planFiles(source), [lockName]: lockText(source.valid) };
    return { stack: source.stack, folder, shown, files: compareFolder(folder, rendered, shown) };
  });
  return Promise.all(planned);
}

function stackFiles(): string[] {
  const root = currentProject().stackFolder;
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
      `${left.map((file) => basename(file)).join(", ")}: skipped, package not found: ${[...new Set(left.map((file) => missing.get(file)))].join(", ")}. Copy the vendor's package to that path\n`,
    );
  return files.filter((file) => !left.includes(file));
}

function changedFiles({ files }: PlanReport): ComparedFile[] {
  return files.filter(({ state }) => state !== "same");
}

/** Formats the report: the written files or, with `check`, the diff. */
function planReportText(reports: readonly PlanReport[], check: true | undefined): string {
  const differences = check ? reports.flatMap(({ files }) => files.map(({ diff }) => diff)).join("") : "";
  const lines = reports.map((report) => `${report.shown}: ${check ? verdict(report) : written(report)}\n`);
  return `${differences === "" ? "" : `${differences}\n`}${lines.join("")}`;
}

function verdict(report: PlanReport): string {
  const [total, changed] = [report.files.length, changedFiles(report).length];
  if (changed === 0) return `${total} files, up to date`;
  return `${changed} of ${total} files differ; if this is intended, run npx consortium plan and commit`;
}

function written(report: PlanReport): string {
  const changes = changedFiles(report).map(({ name, state }) => `${name} (${state})`);
  return `${report.files.length} files${changes.length === 0 ? ", unchanged" : `: ${changes.join(", ")}`}`;
}

function documentOf({ stack, folder, files }: PlanReport) {
  return { stack, folder, files: files.map(({ name, state, diff }) => ({ name, state, diff })) };
}

/** One file of a plan, compared with the file on disk. */
interface ComparedFile {
  readonly name: string;
  readonly state: "same" | "changed" | "new" | "gone";
  /** The `diff -u` from the file on disk to the plan; empty when they are equal. */
  readonly diff: string;
  /** The planned content; undefined if the file is no longer part of the plan. */
  readonly text: string | undefined;
}

/**
 * Compares a plan with a directory. Ignores files that were not generated from a plan.
 * @param shown the directory name in the diffs
 */
function compareFolder(
  folder: string,
  files: Readonly<Record<string, string>>,
  shown: string,
): ComparedFile[] {
  const present = new Map(
    (existsSync(folder) ? readdirSync(folder, { withFileTypes: true }) : [])
      .filter((entry) => entry.isFile() && /\.(yaml|md)$/.test(entry.name))
      .map((entry): [string, string] => [entry.name, readFileSync(join(folder, entry.name), "utf8")])
      .filter(([name, text]) => files[name] !== undefined || isPlanFile(text)),
  );
  return [...new Set([...present.keys(), ...Object.keys(files)])].sort(byName).map((name) => {
    const before = present.get(name);
    const text = files[name];
    return { name, text, state: stateOf(before, text), diff: unifiedDiff(join(shown, name), before, text) };
  });
}

/** Syncs the directory with the plan: writes changed files and removes obsolete ones. */
function writeFolder(folder: string, compared: readonly ComparedFile[]): void {
  mkdirSync(folder, { recursive: true });
  for (const { name, state, text } of compared) {
    if (text === undefined) rmSync(join(folder, name));
    else if (state !== "same") writeFileSync(join(folder, name), text);
  }
}

function stateOf(before: string | undefined, after: string | undefined): ComparedFile["state"] {
  if (before === undefined) return "new";
  if (after === undefined) return "gone";
  return before === after ? "same" : "changed";
}

/** The inputs for rendering a stack's plan. */
interface ReviewedStack extends PlanSource {
  readonly stack: string;
  /** The project directory. */
  readonly directory: string;
  readonly valid: NonNullable<CheckedStack["valid"]>;
}

/**
 * Reads and plans a stack file, offline. A stack with `consortium:inventory` uses the first available of these: the
 * `inventory` argument, `plans/<stack>.inventory.yaml`, or the stack's own inventory. The committed file is preferred
 * because a lab's inventory exists on only one machine and depends on that machine's size.
 * @throws ConfigurationError with all errors; UsageError when a file cannot be read
 */
async function loadPlanSource(file: string, inventory?: string): Promise<ReviewedStack> {
  const stackFile = readSettings(file);
  const { stack, directory, raw, findings } = stackFile;
  if (Object.keys(raw).length === 0 && !findings.some(({ rule }) => rule === "file"))
    throwOnErrors(stack, findings);
  const chosen = inventoryOf(stackFile, file, inventory);
  const loaded = loadStack({ ...raw, ...chosen }, { stack, directory });
  // Archives are not committed, so a build on an archived base image is planned by its source alone.
  const { builds = {}, checksums = {} } =
    loaded.settings && loaded.assumed.length === 0 ? await readBuilds(loaded.settings, directory) : {};
  const idOf = (build: ResolvedBuild | undefined) =>
    build && Object.values(build.bases).every(({ archived }) => !archived) ? build.id : undefined;
  const sources = Object.entries(checksums);
  const imageIds = Object.fromEntries(
    sources.map(([name, checksum]) => [name, idOf(builds[name]) ?? checksum]),
  );
  const checked = await checkWithPackages(
    { ...loaded, findings: [...findings, ...loaded.findings] },
    directory,
    "package",
    { imageIds },
  );
  const unreadable = checked.findings.find(({ rule }) => rule === "file");
  if (unreadable)
    throw new UsageError(
      `${unreadable.path}: ${unreadable.message}${unreadable.path === file ? "" : `; commit an inventory as ${substitutePath(stack)}, or pass --inventory`}`,
    );
  throwOnErrors(stack, checked.findings);
  if (!checked.valid) throw new UsageError(`${file}: cannot be planned`);
  const { plan, settings } = checked.valid;
  const inventories = settings.inventory === undefined ? [] : [settings.inventory];
  const files = [relative(directory, resolve(file)), ...inventories];
  const built = Object.fromEntries([
    ...sources.map(([name, checksum]) => [name, `built from source ${checksum}`]),
    ...[...groupedBy(releaseArchives(settings), ({ name }) => name)].map(([name, own]) => [
      name,
      `built from ${own.map(({ location, sha256 = "not pinned" }) => `${location} (${sha256})`).join(", ")}`,
    ]),
  ]);
  const images = { ...settings.images, references: { ...settings.images.references, ...built } };
  return { stack, directory, plan, images, files, valid: checked.valid };
}

/**
 * Returns the path of the stack's vendor package if it is missing on this machine. A stack cannot be planned without
 * its package, but packages are large and proprietary, so they are not in the repository.
 */
function missingPackage(file: string): string | undefined {
  const stackFile = readSettings(file);
  const { stack, directory, raw } = stackFile;
  const { settings } = loadStack({ ...raw, ...inventoryOf(stackFile, file) }, { stack, directory });
  if (settings === undefined) return undefined;
  const paths = readers.flatMap((reader) => reader.path(settings) ?? []);
  return paths.find((path) => !existsSync(join(directory, path)));
}

function inventoryOf(
  stackFile: ReturnType<typeof readSettings>,
  file: string,
  given?: string,
): { readonly inventory?: string } {
  if (given === undefined) return substituteInventory(stackFile);
  if (stackFile.raw.servers !== undefined)
    throw new UsageError(
      `${file} defines its servers inline; --inventory requires a stack with consortium:inventory`,
    );
  return { inventory: relative(stackFile.directory, resolve(given)) };
}
