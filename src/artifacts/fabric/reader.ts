import { existsSync, realpathSync, statSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { join, relative, resolve } from "node:path";
import { type ChaincodeSettings, definitionsIn } from "../../config/fabric/schema.js";
import { inspectSource } from "../../config/fabric/source/inspect.js";
import { type Finding, formatPath } from "../../config/findings.js";
import { isWithin, listSourceFiles } from "../../config/source-files.js";
import { FileError, tryFile } from "../../files/file-error.js";
import { parseJson } from "../../files/json.js";
import { readText } from "../../files/read.js";
import { chaincodeImage, type IndexFile } from "../../topology/fabric/plan/chaincode/chaincode-build.js";
import { byName } from "../../topology/plan/names.js";
import type { Violation } from "../../topology/rules/rule.js";
import type { PackageReader } from "../reader.js";

type Problem = Violation & { readonly keys: readonly string[] };

/** Checks the source directories of chaincodes, and reads their CouchDB indexes. */
export const chaincodeSources: PackageReader = {
  async read({ fabric }, directory, depth, { imageIds = {} }) {
    const chaincodeIndexes: Record<string, IndexFile[]> = {};
    const findings: Finding[] = [];
    for (const { settings, ...chaincode } of fabric ? definitionsIn(fabric) : []) {
      if (settings.path === undefined || settings.image !== undefined) continue;
      const root = resolve(directory, settings.path);
      const image = chaincodeImage(chaincode, settings);
      const names = await listIndexFiles(directory, root);
      const { files, problem: invalid } = readIndexFiles(root, names);
      const problem = checkSource(root, directory, settings) ?? invalid ?? duplicateIndex(names, settings);
      // Commands such as `status` take the build's ID from the state, and must work whatever the source is.
      if (problem && depth === "package" && Object.hasOwn(imageIds, image)) continue;
      if (!problem) chaincodeIndexes[image] = files;
      else {
        const { keys, ...violation } = problem;
        const path = formatPath(["fabric", ...chaincode.path, ...keys]);
        findings.push({ path, rule: "image-build", severity: "error", ...violation });
      }
    }
    return { packages: { chaincodeIndexes }, findings };
  },
};

function checkSource(
  root: string,
  project: string,
  { path = "", build, detected }: ChaincodeSettings,
): Problem | undefined {
  const entryAt = (file: string) => statSync(resolve(root, file), { throwIfNoEntry: false });
  if (!existsSync(root) || !entryAt(".")?.isDirectory())
    return {
      keys: ["path"],
      message: "there is no such directory",
      found: path,
      allowed: "the directory of the chaincode's source",
      remedy: "correct the path, which is relative to Pulumi.yaml",
    };
  if (root === resolve(project))
    return {
      keys: ["path"],
      message: "this is the project directory, whose keys and state would be copied into the build",
      found: path,
      allowed: "a directory below, beside or above the project directory",
      remedy: "move the chaincode or the Pulumi project into a subdirectory",
    };
  if (build?.dockerfile !== undefined)
    return entryAt(build.dockerfile)?.isFile()
      ? undefined
      : {
          keys: ["build", "dockerfile"],
          message: `there is no such file in ${path}`,
          found: build.dockerfile,
          allowed: "a Dockerfile, relative to `path`",
          remedy: "correct the path, or remove the key to use the built-in Dockerfile",
        };
  const problem = detected ? undefined : inspectSource(project, path, build?.type).problem;
  return problem && { keys: ["path"], ...problem };
}

/** Returns whether the build omits a file below META-INF. A source that cannot be listed is reported elsewhere. */
function ignoredIn(project: string, root: string): (path: string) => boolean {
  try {
    const shipped = listSourceFiles(project, root, { ignore: ["*"], include: ["META-INF"] });
    return (path) => !shipped.some((name) => isWithin(join(root, name), path));
  } catch {
    return () => false;
  }
}

async function listIndexFiles(project: string, root: string): Promise<string[]> {
  const isIgnored = ignoredIn(project, root);
  const entries = await readdir(join(root, "META-INF", "statedb"), {
    recursive: true,
    withFileTypes: true,
  }).catch(() => []);
  return entries
    .filter((entry) => !entry.isDirectory() && !entry.name.startsWith("."))
    .map((entry) => join(entry.parentPath, entry.name))
    .filter((path) => !isIgnored(path))
    .sort(byName)
    .map((path) => relative(root, path));
}

/** Where a peer looks for indexes (Fabric source, internal/ccmetadata/validators.go). */
const indexPath = /^META-INF\/statedb\/couchdb\/(collections\/[\w-]+\/)?indexes\/[^/]+\.json$/;

/** A peer only logs an index that it cannot create, and queries then fail or scan all documents. */
function readIndexFiles(root: string, names: readonly string[]): { files: IndexFile[]; problem?: Problem } {
  const files: IndexFile[] = [];
  for (const name of names) {
    const text = tryFile(() => readIndex(root, name));
    if (text instanceof FileError) {
      const allowed =
        "JSON with index.fields, in META-INF/statedb/couchdb/[collections/NAME/]indexes/NAME.json";
      const { message, remedy } = text;
      return { files, problem: { keys: ["path"], message, found: name, allowed, remedy } };
    }
    files.push({ name, content: Buffer.from(text) });
  }
  return { files };
}

/** Returns an index without its byte order mark, which a peer rejects. @throws FileError */
function readIndex(root: string, name: string): string {
  const path = join(root, name);
  if (!existsSync(path) || realpathSync(path) !== join(realpathSync(root), name))
    throw new FileError(
      "an index file is behind a symbolic link, so a change to it would not be detected",
      "replace the link with a copy",
    );
  if (indexPath.test(name)) {
    const text = readText(path);
    if (Array.isArray(Object(parseJson(text, { duplicateKeys: "last" })).index?.fields)) return text;
  }
  throw new FileError("not a CouchDB index that a peer would create", "correct, move or delete the file");
}

function duplicateIndex(names: readonly string[], { indexes }: ChaincodeSettings): Problem | undefined {
  const twice = Object.keys(indexes).find((index) => names.some((name) => name.endsWith(`/${index}.json`)));
  if (twice === undefined) return undefined;
  return {
    keys: ["indexes", twice],
    message: "the source has an index file with the same name",
    found: `${twice}.json`,
    allowed: "each index either in the source or in the stack file",
    remedy: "remove the key",
  };
}
