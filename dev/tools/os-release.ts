import { readFile } from "node:fs/promises";

/** The fields of an os-release file. */
export type OsRelease = ReadonlyMap<string, string>;

/** Reads this machine's /etc/os-release. It is empty if there is none, as on macOS. */
export async function readOsRelease(): Promise<OsRelease> {
  return parseOsRelease(await readFile("/etc/os-release", "utf8").catch(() => ""));
}

export function parseOsRelease(text: string): OsRelease {
  return new Map(
    text.split("\n").flatMap((line) => {
      const match = /^([A-Z_]+)="?([^"]*)"?$/.exec(line);
      return match?.[1] === undefined ? [] : [[match[1], match[2] ?? ""] as const];
    }),
  );
}
