import { type Dirent, existsSync, lstatSync, readdirSync, readFileSync, statSync } from "node:fs";
import { resolve } from "node:path";
import type { Finding, Path } from "./findings.js";

/** Read access to the files that a stack file refers to. Paths are relative to the project directory. */
export interface ProjectFiles {
  readonly directory: string;
  /** Returns undefined if the file cannot be read. */
  text(path: string): string | undefined;
}

/** A file that holds the value of a setting. */
export interface SettingFile {
  /** Relative to the project directory. */
  readonly file: string;
  readonly setting: Path;
  /** Empty unless the file is missing or malformed. */
  readonly findings: readonly Finding[];
}

/** Returns the files of a project directory. */
export function projectFiles(directory: string): ProjectFiles {
  return {
    directory,
    text(path) {
      try {
        return readFileSync(resolve(directory, path), "utf8");
      } catch {
        return undefined;
      }
    },
  };
}

/** Returns a file's text, or an empty one if there is no such file. @throws Error if it cannot be read */
export function readText(path: string): string {
  return exists(path) && statSync(path).isFile() ? readFileSync(path, "utf8").replace(/^\uFEFF/, "") : "";
}

/** Returns whether a file or directory exists. */
export const exists = (path: string): boolean => existsSync(path);

/** Lists a directory without following links. @throws Error if it cannot be read */
export const entriesOf = (directory: string): Dirent[] => readdirSync(directory, { withFileTypes: true });

/** Checks whether a path is a symbolic link. */
export const isLink = (path: string) => exists(path) && lstatSync(path).isSymbolicLink();
