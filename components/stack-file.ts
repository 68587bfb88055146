import { existsSync, readdirSync, realpathSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import { valueAt } from "../src/config/errors/issues.js";
import { secretPlaceholder } from "../src/config/errors/redact.js";
import { readStackFile } from "../src/config/stack-file.js";
import { stackOfFile } from "../src/config/stack-name.js";
import { readYaml } from "../src/config/yaml/yaml-file.js";

/** Returns the default path of the stack's file. Pulumi does not tell a program which file it has read. */
export function stackFilePath(): string {
  const root = pulumi.runtime.getRootDirectory();
  // Without symbolic links, a relative path to the file is the same for every operator.
  const projectDirectory = existsSync(root) ? realpathSync(root) : ".";
  const project = readYaml(resolve(projectDirectory, "Pulumi.yaml"), "Pulumi.yaml");
  const folder = project.ok ? valueAt(project.value, ["stackConfigDir"]) : undefined;
  return resolve(
    projectDirectory,
    typeof folder === "string" ? folder : ".",
    `Pulumi.${pulumi.getStack()}.yaml`,
  );
}

/**
 * Returns a top-level setting as the stack file shows it, with its secrets masked. After `--config-file`, that is the file
 * beside it which has the same public values. Undefined if it is configured elsewhere, such as in ESC.
 * @param value the decrypted setting
 */
export function writtenValue(key: string, value: unknown): unknown {
  const own = stackFilePath();
  const written = readStackFile(own).raw[key];
  if (written !== undefined || !existsSync(dirname(own))) return written;
  return readdirSync(dirname(own))
    .filter((name) => stackOfFile(name) !== undefined)
    .map((name) => readStackFile(join(dirname(own), name)).raw[key])
    .find((candidate) => matches(candidate, value));
}

function matches(written: unknown, value: unknown): boolean {
  if (written === secretPlaceholder) return true;
  if (typeof value !== "object" || value === null) return String(written) === String(value);
  return (
    isDeepStrictEqual(Object.keys(Object(written)).sort(), Object.keys(value).sort()) &&
    Object.entries(value).every(([key, inner]) => matches(Object(written)[key], inner))
  );
}
