import { existsSync, readFileSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { parse } from "yaml";
import { z } from "zod";
import { readStackFile, type StackFile } from "../../config/stack-file.js";
import { type KnownMachines, withMachines } from "../../topology/plan/machines.js";
import { UsageError } from "../errors.js";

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

/** Checks whether a project's own program may use the `Consortium` component. */
export function hasOwnProgram({ programFolder, runsStackFiles }: Project): boolean {
  const manifest = runsStackFiles ? undefined : nearest(programFolder, ["package.json"]);
  return manifest !== undefined && /"consortium"\s*:/.test(readFileSync(manifest, "utf8"));
}

/** Where a command finds a stack's settings. */
export interface SettingsSources {
  /** The stack file. It may be missing if `applied` is set. */
  readonly file: string;
  /** Set if the stack file does not have the settings: those of the last update, and where they came from. */
  readonly applied?: {
    readonly raw: StackFile["raw"];
    readonly origin: "program" | "ESC environment" | "another file";
  };
  /** Set if the program may create machines: what the state has of them. */
  readonly machines?: KnownMachines;
}

/** Returns a stack's settings, with the addresses and host keys of its machines. */
export function readSettings({ file, applied, machines }: SettingsSources): StackFile {
  const own = readStackFile(file);
  const { raw, findings } = applied ? { raw: applied.raw, findings: [] } : own;
  return { ...own, findings, raw: machines ? withMachines(raw, machines) : raw };
}

/** Names the place where the operator changes a setting. */
export const settingsLocation = ({ file, applied }: SettingsSources) =>
  applied ? `your ${applied.origin}` : file;
