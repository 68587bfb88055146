/** Reads the files of a snapshot on this machine, without writing them to its disk. */

import { PassThrough } from "node:stream";
import { buffer } from "node:stream/consumers";
import { extract } from "tar-stream";
import { parseJsonFields } from "../../actions/records/lease-scripts.js";
import type { SavedFiles } from "../command-hooks.js";
import type { Repository } from "./restic.js";

/** Twice the size at which nodes start another block file. A server chooses what it saves. */
const maxFileBytes = 128 * 1024 ** 2;

/** About what restic downloads in the half second for which each of its starts derives a key. */
const bytesPerStart = 16 * 1024 ** 2;

/** Several checks read the last block file of a ledger in turn. */
let lastRead: { readonly key: string; readonly content: Buffer } | undefined;

const listings = new WeakMap<Repository, Map<string, Promise<SavedFiles>>>();

/** Lists the files of a snapshot, once for each command. */
export function savedFiles(repository: Repository, snapshot: string): Promise<SavedFiles> {
  return listings
    .getOrInsert(repository, new Map())
    .getOrInsertComputed(snapshot, () => listFiles(repository, snapshot));
}

async function listFiles(repository: Repository, snapshot: string): Promise<SavedFiles> {
  const listed = (await repository.run(["ls", "--json", "--no-lock", snapshot]))
    .split("\n")
    .map(parseJsonFields)
    .filter(({ type }) => type === "file")
    .map(({ path, size = 0 }) => ({ path: String(path), bytes: Number(size) }));
  const dump = (path: string, stdout: NodeJS.WritableStream) =>
    repository.run(["dump", "--no-lock", snapshot, path], { stdout });
  const read = async (path: string) => {
    const key = `${repository.location} ${snapshot} ${path}`;
    if (lastRead?.key === key) return lastRead.content;
    const stdout = new PassThrough();
    const [content] = await Promise.all([buffer(stdout), dump(path, stdout)]);
    lastRead = { key, content };
    return content;
  };
  return {
    paths: listed.filter(({ bytes }) => bytes <= maxFileBytes).map(({ path }) => path),
    read,
    async *readEach(directory, paths) {
      const all = listed.filter(({ path }) => path.startsWith(`${directory}/`));
      if (all.reduce((sum, { bytes }) => sum + bytes, 0) > paths.length * bytesPerStart) {
        for (const path of paths) yield [path, await read(path)];
        return;
      }
      const wanted = new Set(paths);
      const archive = extract();
      const dumped = dump(directory, archive);
      dumped.catch((error: Error) => archive.destroy(error));
      for await (const entry of archive) {
        const path = `/${entry.header.name}`;
        if (wanted.has(path)) yield [path, await buffer(entry)];
        else entry.resume();
      }
      await dumped;
    },
  };
}
