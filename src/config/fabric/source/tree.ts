import { dirname, isAbsolute, join, relative, resolve } from "node:path";
import { exists, readText } from "../../project-files.js";
import { ancestors, listSourceFiles } from "../../source-files.js";
import type { BuildUnit, SourceFinding, SourceProblem, Toolchain } from "./types.js";

export class SourceError extends Error {
  readonly problem: SourceProblem;

  constructor(problem: SourceProblem) {
    super(problem.message);
    this.problem = problem;
  }
}

/** What the reader of one language returns. Its paths are absolute. */
export type Inspected = Toolchain & {
  readonly units: readonly BuildUnit[];
  readonly findings: readonly SourceFinding[];
};

/** The files around a chaincode, without the ignored ones, which must not affect its build. All paths are absolute. */
export class SourceTree {
  readonly #project: string;
  readonly #ignore: readonly string[];
  readonly #listed = new Map<string, string[]>();

  /** @param ignore patterns of local build output */
  constructor(project: string, ignore: readonly string[]) {
    this.#project = project;
    this.#ignore = ignore;
  }

  /** Returns the files below a directory whose relative names match. */
  files(directory: string, pattern: RegExp): string[] {
    const names =
      this.#listed.get(directory) ??
      listSourceFiles(this.#project, directory, { ignore: this.#ignore, include: [] });
    this.#listed.set(directory, names);
    return names.filter((name) => pattern.test(name)).map((name) => join(directory, name));
  }

  /** Returns those of a directory's files and subdirectories that exist. */
  present(directory: string, ...names: readonly string[]): string[] {
    return names
      .map((name) => join(directory, name))
      .filter(
        (path) =>
          exists(path) && this.files(directory, /./).some((file) => `${file}/`.startsWith(`${path}/`)),
      );
  }

  /** Returns an empty text for a missing file. */
  text(directory: string, name: string): string {
    return this.present(directory, name).map(readText).join("");
  }

  /** Returns a path as the stack file would have it. */
  show(path: string): string {
    return relative(this.#project, path) || ".";
  }

  /**
   * Resolves a manifest's reference to a shared module.
   * @param expected the target must have one of these files, so that a source cannot ship an arbitrary directory
   * @throws SourceError
   */
  shared(manifest: string, reference: string, ...expected: readonly string[]): string {
    const target = resolve(dirname(manifest), reference);
    if (!isAbsolute(reference) && target !== this.#project && this.present(target, ...expected).length > 0)
      return target;
    throw new SourceError({
      message: `${this.show(manifest)} refers to a module that the build cannot include`,
      found: reference,
      allowed: `a relative path to a directory with ${expected.join(" or ")}, other than the project directory`,
      remedy: "check the module out at a relative path, or depend on a published version",
    });
  }
}

/** Returns a file's text without comments in the style of C or XML. */
export const readCode = (path: string) =>
  readText(path).replace(/(^|[ \t])\/\/.*|^[ \t]*\/\*[\s\S]*?\*\/|<!--[\s\S]*?-->/gm, "");

/** A file with its text, without comments. */
export interface CodeFile {
  readonly path: string;
  readonly code: string;
}

export const codeFile = (path: string): CodeFile => ({ path, code: readCode(path) });

/** Returns the first group of each match. */
export const captures = (text: string, pattern: RegExp) =>
  [...text.matchAll(pattern)].map(([, one = ""]) => one);

/** Compares dotted version numbers. */
export const byVersion = (a: string, b: string) => a.localeCompare(b, "en", { numeric: true });

/** Returns a directory and those above it that may be its workspace. A workspace outside a checkout is the operator's own. */
export function enclosing(directory: string): string[] {
  const all = ancestors(directory);
  return all.slice(0, all.findIndex((one) => exists(join(one, ".git"))) + 1 || undefined);
}

/** Returns a module after all modules that it depends on. */
export function withDependencies(
  module: string,
  of: (module: string) => string[],
  visited = new Set<string>(),
): string[] {
  if (visited.has(module)) return [];
  visited.add(module);
  return [...of(module).flatMap((one) => withDependencies(one, of, visited)), module];
}
