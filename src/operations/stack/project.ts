import { existsSync, readFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { renderFindings } from "../../config/findings.js";
import { type PulumiProject, readProject } from "../../config/pulumi/project.js";
import { readStackFile, type SettingsOrigin, type StackFile } from "../../config/stack-file.js";
import { type KnownMachines, withMachines } from "../../topology/plan/machines.js";
import { UsageError } from "../errors.js";

export { programExport } from "../../config/pulumi/project.js";

/**
 * Finds the nearest Pulumi project, from a directory upwards, as Pulumi does.
 * @throws UsageError if its project file is malformed
 */
export function findProject(directory: string): PulumiProject | undefined {
  const project = readProject(directory);
  if (!project || project.content) return project;
  const reasons = renderFindings(project.read.findings);
  throw new UsageError(
    `${project.file}: not a Pulumi project file; check it with pulumi about\n${reasons}`.trimEnd(),
  );
}

/** Returns the directory to which paths in the settings are relative. Outside a project, that is `folder` itself. */
export function programFolderOf(folder: string): string {
  return findProject(folder)?.programFolder ?? folder;
}

/** Returns the project of the working directory. @throws UsageError if there is none */
export function currentProject(): PulumiProject {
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
export function hasOwnProgram({ programFolder, runsStackFiles }: PulumiProject): boolean {
  const manifest = runsStackFiles ? undefined : nearest(programFolder, ["package.json"]);
  return manifest !== undefined && /"consortium"\s*:/.test(readFileSync(manifest, "utf8"));
}

/** Where a command finds a stack's settings. */
export interface SettingsSources {
  /** The stack file. It may be missing if `applied` is set. */
  readonly file: string;
  /** The project's directory. Default: the nearest project above `file`. */
  readonly folder?: string;
  /** Set if the stack file does not have valid settings: those of the last update, and where they came from. */
  readonly applied?: {
    readonly raw: StackFile["raw"];
    readonly origin: "program" | "ESC environment" | "another file" | "last update";
  };
  /** Set if the program may create machines: what the state has of them. */
  readonly machines?: KnownMachines;
}

/** Returns a stack's settings, with the addresses and host keys of its machines. */
export function readSettings({ file, folder, applied, machines }: SettingsSources): StackFile {
  const own = readStackFile(file, folder);
  const { raw, findings } = applied ? { raw: applied.raw, findings: [] } : own;
  return { ...own, findings, raw: machines ? withMachines(raw, machines) : raw };
}

/** Describes a stack's settings for the rules of an update. */
export function originOf(
  file: StackFile,
  { stack, configFile }: { readonly stack?: string; readonly configFile?: string },
): SettingsOrigin {
  return {
    file,
    stack,
    configFile: configFile && relative(file.directory, configFile),
    refusals: file.refusals,
  };
}

/** Names the place where the operator changes a setting. */
export const settingsLocation = ({ file, applied }: SettingsSources) =>
  applied ? `your ${applied.origin}` : file;
