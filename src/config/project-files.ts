import { type Dirent, existsSync, lstatSync, readdirSync, readFileSync, statSync } from "node:fs";
import type { Finding, Path } from "./findings.js";

/** A file that holds the value of a setting. */
export interface SettingFile {
  /** Relative to the project directory. */
  readonly file: string;
  readonly setting: Path;
  /** Empty unless the file is missing or malformed. */
  readonly findings: readonly Finding[];
}

/**
 * Returns the text of a source file for a search, or an empty one if there is no such file. A build gets the file's bytes,
 * so it may have any encoding. @throws Error if it cannot be read
 */
export function readText(path: string): string {
  return exists(path) && statSync(path).isFile() ? new TextDecoder().decode(readFileSync(path)) : "";
}

/** Returns whether a file or directory exists. */
export const exists = (path: string): boolean => existsSync(path);

/** Lists a directory without following links. @throws Error if it cannot be read */
export const entriesOf = (directory: string): Dirent[] => readdirSync(directory, { withFileTypes: true });

/** Checks whether a path is a symbolic link. */
export const isLink = (path: string) => exists(path) && lstatSync(path).isSymbolicLink();
