import { existsSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import type { Finding, Path } from "./findings.js";

/** Read access to the files that a stack file refers to. Paths are relative to the project directory. */
export interface ProjectFiles {
  exists(path: string): boolean;
  /** Returns undefined if the file cannot be read. */
  text(path: string): string | undefined;
}

/** The problems of reading such files. */
export interface FileProblems {
  readonly findings: readonly Finding[];
  /** The settings that are unknown because a file is invalid. */
  readonly assumed: readonly Path[];
}

/** Returns the files of a project directory. */
export function projectFiles(directory: string): ProjectFiles {
  return {
    exists: (path) => existsSync(resolve(directory, path)),
    text(path) {
      try {
        return readFileSync(resolve(directory, path), "utf8");
      } catch {
        return undefined;
      }
    },
  };
}
