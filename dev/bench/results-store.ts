import { appendFile, copyFile, readFile, rename, writeFile } from "node:fs/promises";
import type { Measurement } from "./measure.js";
import { csvLine, header, parseResults } from "./results-file.js";
import { ofCompleteRounds } from "./schedule.js";

/** A results file that is written incrementally. */
export interface Results {
  readonly measured: readonly Measurement[];
  /** Adds a measurement and writes it to the file immediately. */
  add(one: Measurement): Promise<void>;
}

/** Starts a new file, and backs up the previous one to `backupFile`. */
export async function startResults(file: string, backupFile: string): Promise<Results> {
  await copyFile(file, backupFile).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== "ENOENT") throw error;
  });
  return write(file, []);
}

/**
 * Reopens an existing results file. Keeps complete rounds and drops interrupted ones.
 * @throws Error if the file exists and is not a valid results file
 */
export async function resumeResults(file: string): Promise<Results> {
  const text = await readFile(file, "utf8").catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return "";
    throw error;
  });
  return write(file, ofCompleteRounds(parseResults(text)));
}

async function write(file: string, kept: readonly Measurement[]): Promise<Results> {
  const measured = [...kept];
  await writeFile(`${file}.partial`, header + measured.map(csvLine).join(""));
  await rename(`${file}.partial`, file);
  return {
    measured,
    async add(one) {
      await appendFile(file, csvLine(one));
      measured.push(one);
    },
  };
}
