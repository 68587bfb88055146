/** The project file, as Pulumi finds and reads it (sdk/go/common/workspace: paths.go, loaders.go). */

import { readFileSync, statSync } from "node:fs";
import { dirname, extname, join, resolve } from "node:path";
import { parse } from "yaml";
import { inputLimits } from "../../files/limits.js";
import { readText } from "../../files/read.js";
import { exceededYamlLimit } from "../../files/yaml-size.js";
import { isMap } from "../is-map.js";
import { type PulumiFile, readPulumiFile } from "./file.js";

/** The package export that deploys a stack file. */
export const programExport = "consortium/program";

/** The extensions of project and stack files, in the order in which Pulumi tries them. */
export const extensions = [".json", ".yaml", ".yml"];

/** A Pulumi project. All paths are absolute. */
export interface PulumiProject {
  readonly file: string;
  /** The directory of `file`. */
  readonly folder: string;
  /** The program's working directory. Paths in the settings are relative to it. */
  readonly programFolder: string;
  /** The directory of the stack files. */
  readonly stackFolder: string;
  /** The text of the program's entry point. Empty if there is none. */
  readonly program: string;
  /** Whether the program is {@link programExport}, rather than the user's own. */
  readonly runsStackFiles: boolean;
  /** The namespace of keys that have none. */
  readonly name: string | undefined;
  /** Undefined if the file cannot be parsed as a map. */
  readonly content: Readonly<Record<string, unknown>> | undefined;
  readonly read: PulumiFile;
}

const statOf = (path: string) => {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
};

export const isFile = (path: string) => statOf(path)?.isFile() === true;

/** Returns the nearest project, from a directory upwards. */
export function readProject(directory: string): PulumiProject | undefined {
  const folder = resolve(directory);
  const file = extensions.map((extension) => join(folder, `Pulumi${extension}`)).find(isFile);
  if (file === undefined) return dirname(folder) === folder ? undefined : readProject(dirname(folder));
  const read = readPulumiFile(file, `Pulumi${extname(file)}`);
  const parsed = read.ok ? read.value : parsedLeniently(file);
  const content = isMap(parsed) ? parsed : undefined;
  const text = (key: string) => (typeof content?.[key] === "string" ? content[key] : undefined);
  const main = resolve(folder, text("main") ?? ".");
  const isFolder = statOf(main)?.isDirectory() === true;
  const entry = (isFolder ? [join(main, "index.js"), join(main, "index.ts")] : [main]).find(isFile);
  const program = entry === undefined ? "" : readFileSync(entry, "utf8");
  return {
    file,
    folder,
    programFolder: isFolder ? main : dirname(main),
    // A text in `config` is the former name of `stackConfigDir`.
    stackFolder: join(folder, text("stackConfigDir") ?? text("config") ?? "."),
    program,
    runsStackFiles: program.includes(programExport),
    name: text("name"),
    content,
    read,
  };
}

/** Pulumi accepts YAML that a stack file must not have, and that must not keep a command from finding the project. */
function parsedLeniently(file: string): unknown {
  try {
    const text = readText(file);
    if (exceededYamlLimit(text, inputLimits.values)) return undefined;
    return parse(text, { logLevel: "error", merge: true, uniqueKeys: false });
  } catch {
    return undefined;
  }
}

/** Returns the file that Pulumi reads for a stack without `--config-file`. It has the project file's extension. */
export function stackFileIn(project: Pick<PulumiProject, "file" | "stackFolder">, stack: string): string {
  return join(project.stackFolder, `Pulumi.${stack}${extname(project.file)}`);
}
