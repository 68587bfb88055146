/** Checks the private data store in a copy of a peer's volume. It is the only database that blocks cannot rebuild. */

import { posix } from "node:path";
import { journalRecords, liveTables, verifyTable } from "../../../protocols/formats/leveldb.js";
import { shortReason } from "../../../runtime/exchange.js";

interface SavedVolume {
  readonly paths: readonly string[];
  readEach(directory: string, paths: readonly string[]): AsyncIterable<readonly [string, Buffer]>;
}

const store = "/0/ledgersData/pvtdataStore";

/**
 * Returns what is damaged in the store, or undefined if it is sound or the volume has none.
 * @param verified the files that have passed this check before, with the same content
 */
export async function damagedPrivateData(
  volume: SavedVolume,
  verified: ReadonlySet<string>,
): Promise<string | undefined> {
  const paths = volume.paths.filter((path) => posix.dirname(path) === store);
  if (paths.length === 0) return undefined;
  const unverified = paths.filter((path) =>
    path.endsWith(".ldb") ? !verified.has(path) : /\/(CURRENT|MANIFEST-\d+|\d+\.log)$/.test(path),
  );
  const damage = new Map<string, string>();
  const tablesOf = new Map<string, string[]>();
  let manifest = "CURRENT";
  for await (const [path, content] of volume.readEach(store, unverified)) {
    const name = posix.basename(path);
    try {
      if (name === "CURRENT") manifest = /^MANIFEST-\d+/.exec(content.toString())?.[0] ?? "MANIFEST";
      else if (name.endsWith(".ldb")) verifyTable(content);
      else if (name.endsWith(".log")) journalRecords(content);
      else tablesOf.set(name, liveTables(content));
    } catch (error) {
      damage.set(name, shortReason(error));
    }
  }
  const present = new Set(paths.map((path) => posix.basename(path)));
  const journals = [...present].filter((name) => name.endsWith(".log"));
  const used = [manifest, ...journals, ...(tablesOf.get(manifest) ?? [])];
  const name = used.find((one) => damage.has(one) || !present.has(one));
  return name && `pvtdataStore/${name}: ${damage.get(name) ?? "the file is missing"}`;
}
