import { mkdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** Temporary directory of the fast tests. Its path is short because Unix socket paths are limited to 107 characters. */
export const temporaryFiles = join(tmpdir(), `consortium-t${process.pid}`);

/** Creates the directory. It is removed after the run, with any files that tests left in it. */
export function setup(): () => void {
  mkdirSync(temporaryFiles, { recursive: true });
  return () => rmSync(temporaryFiles, { recursive: true, force: true });
}
