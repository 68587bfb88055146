import { existsSync, realpathSync, statSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { join, relative, resolve } from "node:path";
import { type ChaincodeSettings, definitionsIn } from "../../config/fabric/schema.js";
import { inspectSource } from "../../config/fabric/source/inspect.js";
import { type Finding, formatPath } from "../../config/findings.js";
import { isWithin, listSourceFiles } from "../../config/source-files.js";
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
      const files = await readIndexFiles(directory, root);
      const problem = checkSource(root, directory, settings) ?? checkIndexFiles(root, files, settings);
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

async function readIndexFiles(project: string, root: string): Promise<IndexFile[]> {
  const isIgnored = ignoredIn(project, root);
  const entries = await readdir(join(root, "META-INF", "statedb"), {
    recursive: true,
    withFileTypes: true,
  }).catch(() => []);
  const paths = entries
    .filter((entry) => !entry.isDirectory() && !entry.name.startsWith("."))
    .map((entry) => join(entry.parentPath, entry.name))
    .filter((path) => !isIgnored(path))
    .sort(byName);
  return Promise.all(
    paths.map(async (path) => ({
      name: relative(root, path),
      content: await readFile(path).catch(() => Buffer.alloc(0)),
    })),
  );
}

/** Where a peer looks for indexes (Fabric source, internal/ccmetadata/validators.go). */
const indexPath = /^META-INF\/statedb\/couchdb\/(collections\/[\w-]+\/)?indexes\/[^/]+\.json$/;

/** A peer only logs an index that it cannot create, and queries then fail or scan all documents. */
function checkIndexFiles(
  root: string,
  files: readonly IndexFile[],
  { indexes }: ChaincodeSettings,
): Problem | undefined {
  const linked = files.find(
    ({ name }) =>
      !existsSync(join(root, name)) || realpathSync(join(root, name)) !== join(realpathSync(root), name),
  );
  if (linked)
    return {
      keys: ["path"],
      message: "an index file is behind a symbolic link, so a change to it would not be detected",
      found: linked.name,
      allowed: "regular files under META-INF",
      remedy: "replace the link with a copy",
    };
  const invalid = files.find(({ name, content }) => !indexPath.test(name) || !isIndex(content));
  if (invalid)
    return {
      keys: ["path"],
      message: "not a CouchDB index that a peer would create",
      found: invalid.name,
      allowed: "JSON with index.fields, in META-INF/statedb/couchdb/[collections/NAME/]indexes/NAME.json",
      remedy: "correct, move or delete the file",
    };
  const twice = Object.keys(indexes).find((index) =>
    files.some(({ name }) => name.endsWith(`/${index}.json`)),
  );
  if (twice === undefined) return undefined;
  return {
    keys: ["indexes", twice],
    message: "the source has an index file with the same name",
    found: `${twice}.json`,
    allowed: "each index either in the source or in the stack file",
    remedy: "remove the key",
  };
}

function isIndex(content: Uint8Array): boolean {
  try {
    return Array.isArray(JSON.parse(Buffer.from(content).toString()).index.fields);
  } catch {
    return false;
  }
}
