import { lastConfigIn, readBlock } from "../../../protocols/fabric/blocks/block.js";
import {
  blocksInFile,
  blocksInTail,
  firstNumberIn,
  type StoredBlock,
} from "../../../protocols/fabric/blocks/block-file.js";
import { limits } from "../../../runtime/limits.js";
import { quote } from "../../../runtime/ssh/quote.js";
import type { VolumeShell } from "../../../runtime/volume.js";

/** The sizes to try, in order, when reading the end of a block file. The last size covers a whole file. */
const tailBytes = [64 * 1024, 2 * 1024 ** 2, 16 * 1024 ** 2, 128 * 1024 ** 2];

/** One channel's blocks, read from a node's block files. Reading needs no identity and works on a stopped node. */
export class StoredLedger {
  readonly #shell: VolumeShell;
  readonly #files: readonly string[];
  readonly #newest: readonly StoredBlock[];
  /** Number of blocks at the time of opening. */
  readonly height: number;

  private constructor(shell: VolumeShell, files: readonly string[], newest: readonly StoredBlock[]) {
    this.#shell = shell;
    this.#files = files;
    this.#newest = newest;
    this.height = (newest.at(-1)?.number ?? -1) + 1;
  }

  /** Opens all non-empty ledgers, by channel. @param directory holds one directory per channel */
  static async openAll(shell: VolumeShell, directory: string): Promise<Map<string, StoredLedger>> {
    const listed = await shell(`[ ! -d ${directory} ] || find ${directory} -name 'blockfile_*' | sort`);
    const found = [...String(listed).matchAll(/^.*\/([a-z][a-z0-9.-]*)\/blockfile_\d+$/gm)];
    const ledgers = new Map<string, StoredLedger>();
    for (const channel of new Set(found.map(([, name = ""]) => name))) {
      const files = found.flatMap(([file, name]) => (name === channel ? file : []));
      // The last file may hold no complete block yet.
      for (const file of files.slice(-2).reverse()) {
        const newest = await readTail(shell, file, Number.POSITIVE_INFINITY);
        if (newest.length === 0) continue;
        ledgers.set(channel, new StoredLedger(shell, files.slice(0, files.indexOf(file) + 1), newest));
        break;
      }
    }
    return ledgers;
  }

  /** @throws Error when the files do not hold this block */
  async block(number: number): Promise<StoredBlock> {
    const among = (blocks: readonly StoredBlock[]) => blocks.find((block) => block.number === number);
    const found =
      among(this.#newest) ?? among(await readTail(this.#shell, await this.#fileOf(number), number));
    if (!found) throw new Error(`block ${number} is not in the block files`);
    return found;
  }

  /** Yields the blocks from this number on, and reads one file at a time. */
  async *blocksFrom(first: number): AsyncGenerator<StoredBlock> {
    if (first >= this.height) return;
    for (const file of this.#files.slice(this.#files.indexOf(await this.#fileOf(first))))
      yield* (await readTail(this.#shell, file, first)).filter(({ number }) => number >= first);
  }

  /** Returns the hash of a block's header, in hex. */
  async hashAt(number: number): Promise<string> {
    return readBlock((await this.block(number)).bytes()).hash;
  }

  /** Returns the configuration block that was in effect after this block. */
  async configAt(number: number): Promise<Uint8Array> {
    return (await this.block(lastConfigIn((await this.block(number)).bytes()))).bytes();
  }

  async #fileOf(number: number): Promise<string> {
    let files = this.#files;
    while (files.length > 1) {
      const middle = files.length >> 1;
      const first = firstNumberIn(await this.#shell(`head -c 20 ${quote(files[middle] ?? "")}`));
      files = first <= number ? files.slice(middle) : files.slice(0, middle);
    }
    return files[0] ?? "";
  }
}

async function readTail(shell: VolumeShell, file: string, from: number): Promise<StoredBlock[]> {
  for (const bytes of tailBytes) {
    const tail = await shell(`tail -c ${bytes} ${quote(file)}`);
    if (tail.length < bytes) return blocksInFile(tail);
    const blocks = blocksInTail(tail);
    if (blocks[0] && blocks[0].number <= from) return blocks;
  }
  throw new Error(`${file} is too large for a block file`);
}

/**
 * Checks whether the latest segments of a write-ahead log or Kafka partition hold a block's last transaction. Greps
 * for the longest part of its signature that contains no NUL or newline.
 * @param segments a shell pattern
 */
export async function isLogged(shell: VolumeShell, segments: string, block: StoredBlock): Promise<boolean> {
  const signature = block.transactions.at(-1)?.subarray(-64).toString("latin1") ?? "";
  const [part = ""] = signature.split(/[\0\n]/).sort((a, b) => b.length - a.length);
  if (part.length < 8) return false;
  const octal = [...part].map((byte) => `\\${byte.charCodeAt(0).toString(8).padStart(3, "0")}`).join("");
  const found = await shell(
    `for file in $(ls -r ${segments} 2>/dev/null | head -n 2); do
  if tr -d '\\000' <"$file" | grep -qF -e "$(printf '${octal}')"; then echo found; break; fi
done`,
    { timeoutSeconds: limits.dockerSeconds },
  );
  return found.length > 0;
}
