import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { parse } from "yaml";
import { z } from "zod";
import { readStackFile, type StackFile } from "../../config/stack-file.js";
import { stackOfFile } from "../../config/stack-name.js";
import { lastLines } from "../../runtime/process.js";
import { settingsFileVariable } from "../../state/component.js";
import { UsageError } from "../errors.js";
import { pulumiMissing } from "./pulumi.js";

/** The package export that deploys a stack file. */
export const programExport = "consortium/program";

/** A Pulumi project. All paths are absolute. */
export interface Project {
  /** The directory of Pulumi.yaml. */
  readonly folder: string;
  /** The program's working directory. Paths in the settings are relative to it. */
  readonly programFolder: string;
  /** The directory of the stack files. */
  readonly stackFolder: string;
  /** Whether the program is {@link programExport}, rather than the user's own. */
  readonly runsStackFiles: boolean;
}

const projectFile = z.looseObject({ main: z.string().optional(), stackConfigDir: z.string().optional() });

/**
 * Finds the nearest Pulumi project, from a directory upwards, as Pulumi does.
 * @throws UsageError if its project file is malformed
 */
export function findProject(directory: string): Project | undefined {
  const file = nearest(resolve(directory), ["Pulumi.yaml", "Pulumi.yml"]);
  if (file === undefined) return undefined;
  const parsed = projectFile.safeParse(parse(readFileSync(file, "utf8"), { logLevel: "silent" }));
  if (!parsed.success) throw new UsageError(`${file}: not a Pulumi project file; check it with pulumi about`);
  const folder = dirname(file);
  const main = resolve(folder, parsed.data.main ?? ".");
  const isFolder = statSync(main, { throwIfNoEntry: false })?.isDirectory() === true;
  const entry = isFolder ? join(main, "index.js") : main;
  return {
    folder,
    programFolder: dirname(entry),
    stackFolder: resolve(folder, parsed.data.stackConfigDir ?? "."),
    runsStackFiles: existsSync(entry) && readFileSync(entry, "utf8").includes(programExport),
  };
}

/** Returns the directory to which paths in the settings are relative. Outside a project, that is `folder` itself. */
export function programFolderOf(folder: string): string {
  return findProject(folder)?.programFolder ?? folder;
}

/** Returns the project of the working directory. @throws UsageError if there is none */
export function currentProject(): Project {
  const project = findProject(".");
  if (project) return project;
  throw new UsageError(
    `no Pulumi.yaml in ${process.cwd()} or its parents. Change to your project, or create one: npx consortium init`,
  );
}

/** Returns the nearest of these files, from a directory upwards. */
export function nearest(directory: string, names: readonly string[]): string | undefined {
  const found = names.map((name) => join(directory, name)).find((path) => existsSync(path));
  return found ?? (dirname(directory) === directory ? undefined : nearest(dirname(directory), names));
}

/** A stack's settings. */
export interface StackSettingsSource extends StackFile {
  /** Set if a program passes the settings to the `Consortium` component. `stack` is then the component's option. */
  readonly component?: true;
}

/** Each program runs at most once per command. */
const fromPrograms = new Map<string, StackSettingsSource>();

/**
 * Reads a stack file. If it has no settings and the project has its own program, returns the settings that the program
 * passes to the `Consortium` component.
 * @param stack the name for the Pulumi CLI. Default: the one in the file name
 * @throws UsageError if that program fails
 */
export function readSettings(file: string, stack = stackOfFile(file)): StackSettingsSource {
  const path = resolve(file);
  const own = readStackFile(file);
  const isEmpty = own.findings.length > 0 && own.findings.every(({ rule }) => /^(stack-)?file$/.test(rule));
  const project = isEmpty ? findProject(dirname(path)) : undefined;
  if (stack === undefined || !project || project.runsStackFiles || !importsPackage(project)) return own;
  const settings = fromPrograms.get(path) ?? settingsOfProgram(project, stack);
  fromPrograms.set(path, settings);
  return settings;
}

function importsPackage({ programFolder }: Project): boolean {
  const manifest = nearest(programFolder, ["package.json"]);
  return manifest !== undefined && /"consortium"\s*:/.test(readFileSync(manifest, "utf8"));
}

/** Runs a preview, which `Consortium.create` ends as soon as it has written its settings. */
function settingsOfProgram({ folder }: Project, stack: string): StackSettingsSource {
  const temporary = mkdtempSync(join(tmpdir(), "consortium-settings-"));
  const file = join(temporary, "settings.json");
  try {
    const { stdout, stderr, error } = spawnSync(
      "pulumi",
      ["preview", "--non-interactive", "--refresh=false", "--stack", stack],
      {
        cwd: folder,
        env: { ...process.env, [settingsFileVariable]: file },
        encoding: "utf8",
        maxBuffer: 256 * 1024 ** 2,
      },
    );
    if (existsSync(file))
      return { ...(JSON.parse(readFileSync(file, "utf8")) as StackFile), component: true };
    if (stdout === null) throw new UsageError(`${pulumiMissing} (${error?.message})`);
    const withoutTraces = `${stdout}\n${stderr}`.replace(/^\s+at .*$/gm, "");
    throw new UsageError(
      `stack ${stack} has no consortium: settings in its stack file, and pulumi preview ended before the program called Consortium.create\n${lastLines(withoutTraces, 12)}`,
    );
  } finally {
    rmSync(temporary, { recursive: true });
  }
}
