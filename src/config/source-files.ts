/** Selects the files of a source directory that a build receives. Git, its index and its global settings are not used. */
import { dirname, join, relative, resolve } from "node:path";
import dockerignore from "@balena/dockerignore";
import gitignore, { type Ignore } from "ignore";
import { entriesOf, exists, isLink, readText } from "./project-files.js";

/** Changes which files of a directory are selected. */
export interface FileSelection {
  /** Patterns that apply before those in the directory's .dockerignore. */
  readonly ignore: readonly string[];
  /** Directories that are included even if .dockerignore lists them. */
  readonly include: readonly string[];
}

/** Local files, and files that may hold secrets. No pattern can include them, because images reach every organisation. */
const neverShipped = /^(\.env.*|\.git|\.gitignore|\.idea|\.vscode|\.DS_Store)$/;

/** Returns whether a path is a directory or below it. */
export const isWithin = (directory: string, path: string) => relative(directory, path).split("/")[0] !== "..";

/** Returns an absolute path and its parents, the nearest first. */
export function ancestors(path: string): string[] {
  return dirname(path) === path ? [path] : [path, ...ancestors(dirname(path))];
}

/** Returns the nearest directory that contains a directory and some paths. */
export function commonAncestor(directory: string, paths: readonly string[]): string {
  return ancestors(directory).find((one) => paths.every((path) => isWithin(one, path))) ?? "/";
}

class LinkError extends Error {}

interface Gitignore {
  readonly directory: string;
  readonly patterns: Ignore;
}

function gitignoreIn(directory: string): Gitignore[] {
  const text = readText(join(directory, ".gitignore"));
  return text === "" ? [] : [{ directory, patterns: gitignore({ ignorecase: false }).add(text) }];
}

/** Returns the file that excludes a path. @param files the nearest first @param suffix `/` for a directory */
function excludedBy(files: readonly Gitignore[], path: string, suffix: string): Gitignore | undefined {
  let isIncluded = false;
  for (const file of files) {
    const name = relative(file.directory, path) + suffix;
    const { ignored, unignored } = file.patterns.test(name);
    if (ignored && !isIncluded) return file;
    // Otherwise, the outer file would still exclude everything in a directory that an inner file includes.
    if (ignored) file.patterns.add(`!/${name.replace(/[*?[\\]/g, "\\$&")}`);
    isIncluded ||= unignored;
  }
  return undefined;
}

/**
 * Lists the files and symbolic links of a directory, in a fixed order and relative to it. The .gitignore files apply from the
 * directory downwards that contains both the project and the source, because only that tree is the same for all operators.
 * @param root an absolute path
 * @throws Error if a directory cannot be read, or only a .gitignore further up in a checkout excludes a file
 */
export function listSourceFiles(project: string, root: string, { ignore, include }: FileSelection): string[] {
  const own = readText(join(root, ".dockerignore")).split("\n");
  const patterns = [...ignore, ...own.map((line) => line.trim())];
  const matcher = dockerignore.default({ ignorecase: false }).add(patterns);
  const exceptions = patterns.filter((one) => one.startsWith("!")).map((one) => one.replace(/^!\.?\/?/, ""));
  const isIgnored = (name: string) =>
    !include.some((one) => `${name}/`.startsWith(`${one}/`)) && matcher.ignores(name);
  const mayHoldException = (name: string) =>
    exceptions.some((one) => one.startsWith(`${name}/`) || /[*?[].*\/|\*\*/.test(one));

  const top = commonAncestor(root, [project]);
  // The exclusions compare paths as they are written.
  const link = ancestors(root).find((one) => !isWithin(one, top) && isLink(one));
  if (link) throw new LinkError(`${relative(project, link)} is a symbolic link`);
  const checkout = ancestors(root).find((one) => exists(join(one, ".git"))) ?? top;
  const inherited = ancestors(root)
    .slice(1)
    .filter((one) => isWithin(top, one) || isWithin(checkout, one))
    // ~/.gitignore is commonly Git's global file.
    .filter((one) => one !== resolve(process.env.HOME ?? "/") || one === resolve(project))
    .flatMap(gitignoreIn)
    // A file that excludes the whole source belongs to another repository.
    .filter((file) => !excludedBy([file], root, "/"));

  function walk(prefix: string, outer: readonly Gitignore[]): string[] {
    const directory = join(root, prefix);
    const gitignores = [...gitignoreIn(directory), ...outer];
    const entries = entriesOf(directory);
    return entries.flatMap((entry) => {
      const name = prefix + entry.name;
      const path = join(root, name);
      // A project directory holds keys and state backups, and changes with every command.
      const isProject =
        path === resolve(project) || (entry.isDirectory() && exists(join(path, "Pulumi.yaml")));
      if (isProject || neverShipped.test(entry.name)) return [];
      if (isIgnored(name) && !(entry.isDirectory() && mayHoldException(name))) return [];
      // Go's vendor directory is often ignored, and is created for builds that cannot download modules.
      const vendor = /^(.*?\/)??vendor(?=\/|$)/.exec(name)?.[0];
      const isVendored = vendor !== undefined && exists(join(root, vendor, "modules.txt"));
      const excluding = !isVendored && excludedBy(gitignores, path, entry.isDirectory() ? "/" : "");
      if (excluding && !isWithin(top, excluding.directory))
        throw new Error(
          `${name} is excluded only by ${relative(project, excluding.directory)}/.gitignore, which a copy of the project may lack`,
        );
      if (excluding) return [];
      if (entry.isDirectory()) return walk(`${name}/`, gitignores);
      return entry.isFile() || entry.isSymbolicLink() ? [name] : [];
    });
  }
  return walk("", inherited).sort();
}

/** Describes an error of listing or reading a source. @param directory as in the stack file */
export function unreadableSource(directory: string, error: unknown) {
  return {
    message: `the source cannot be read: ${error instanceof Error ? error.message : error}`,
    found: directory,
    allowed: "the files that the build needs",
    remedy:
      error instanceof LinkError
        ? "name the link's target instead"
        : "list the other files in a .gitignore in that directory",
  };
}
