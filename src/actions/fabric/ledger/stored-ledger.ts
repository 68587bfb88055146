import { lastConfigIn, readBlock } from "../../../protocols/fabric/blocks/block.js";
import {
  blocksInTail,
  firstNumberIn,
  type ParsedBlocks,
  parseBlockFile,
  type StoredBlock,
} from "../../../protocols/fabric/blocks/block-file.js";
import { limits } from "../../../runtime/limits.js";
import { logWarning } from "../../../runtime/scope.js";
import { quote } from "../../../runtime/ssh/quote.js";
import type { VolumeShell } from "../../../runtime/volume.js";

/** The sizes to try, in order, when reading the end of a block file. The last size covers a whole file. */
const tailBytes = [64 * 1024, 2 * 1024 ** 2, 16 * 1024 ** 2, 128 * 1024 ** 2];

/** Where a ledger is. */
interface LedgerSource {
  readonly node: string;
  readonly channel: string;
  readonly shell: VolumeShell;
  readonly files: readonly string[];
}

/** One channel's blocks, read from a node's block files. Reading needs no identity and works on a stopped node. */
export class StoredLedger {
  readonly #source: LedgerSource;
  readonly #newest: ReadonlyMap<number, StoredBlock>;
  /** The last read of older blocks, from a number to the end of its file. */
  #older = { file: "", from: 0, blocks: new Map<number, StoredBlock>() };
  /** Number of blocks at the time of opening. */
  readonly height: number;
  /** The other nodes' ledgers of the channel, which replace damaged blocks. */
  copies: readonly StoredLedger[] = [];
  /** The first damaged block that a read has met. Most blocks are never read. */
  damagedBlock: number | undefined;

  private constructor(source: LedgerSource, newest: readonly StoredBlock[]) {
    this.#source = source;
    this.#newest = this.#index(newest);
    this.height = (newest.at(-1)?.number ?? -1) + 1;
  }

  /** Opens a node's non-empty ledgers, by channel. @param directory holds one directory per channel */
  static async openAll(
    node: string,
    shell: VolumeShell,
    directory: string,
  ): Promise<Map<string, StoredLedger>> {
    const listed = await shell(`[ ! -d ${directory} ] || find ${directory} -name 'blockfile_*' | sort`);
    const found = [...String(listed).matchAll(/^.*\/([a-z][a-z0-9.-]*)\/blockfile_\d+$/gm)];
    const ledgers = new Map<string, StoredLedger>();
    for (const channel of new Set(found.map(([, name = ""]) => name))) {
      const all = found.flatMap(([file, name]) => (name === channel ? file : []));
      // The last file may hold no complete block yet.
      for (const file of all.slice(-2).reverse()) {
        const { blocks: newest, hasDamagedEnd } = await readTail(shell, file, Number.POSITIVE_INFINITY);
        if (hasDamagedEnd) throw new Error(`the last blocks of channel ${channel} are damaged`);
        if (newest.length === 0) continue;
        const files = all.slice(0, all.indexOf(file) + 1);
        ledgers.set(channel, new StoredLedger({ node, channel, shell, files }, newest));
        break;
      }
    }
    return ledgers;
  }

  /** Returns a block with this node's own metadata, or undefined if it is missing or damaged. */
  async ownBlock(number: number): Promise<StoredBlock | undefined> {
    if (number >= this.height || this.#newest.has(number)) return this.#newest.get(number);
    if (this.#older.blocks.has(number)) return this.#older.blocks.get(number);
    const file = await this.#fileOf(number);
    if (file !== this.#older.file || number < this.#older.from) {
      const { blocks } = await readTail(this.#source.shell, file, number);
      this.#older = { file, from: number, blocks: this.#index(blocks) };
    }
    if (!this.#older.blocks.has(number)) this.#reportDamage(number);
    return this.#older.blocks.get(number);
  }

  /** Returns a block, from another node if it is damaged here. @throws Error if no node has it */
  async block(number: number): Promise<StoredBlock> {
    const { node, channel } = this.#source;
    if (number >= this.height) throw new Error(`block ${number} is not in the block files`);
    const own = await this.ownBlock(number);
    if (own) return own;
    for (const copy of this.copies) {
      const found = await copy.ownBlock(number).catch(() => undefined);
      // The other node may have another chain, or may lie.
      if (found && found.hash() === (await this.block(number + 1)).previousHash) return found;
    }
    throw new Error(`block ${number} of channel ${channel} is damaged at ${node}, and no other node has it`);
  }

  /** Yields the blocks from this number on, and reads one file at a time. */
  async *blocksFrom(first: number): AsyncGenerator<StoredBlock> {
    for (let number = first; number < this.height; number += 1) yield await this.block(number);
  }

  #index(blocks: readonly StoredBlock[]): Map<number, StoredBlock> {
    const beforeGap = blocks.find(({ number }, at) => (blocks[at + 1]?.number ?? number + 1) !== number + 1);
    if (beforeGap) this.#reportDamage(beforeGap.number + 1);
    return new Map(blocks.map((block) => [block.number, block]));
  }

  #reportDamage(number: number): void {
    if (this.damagedBlock !== undefined) return;
    this.damagedBlock = number;
    logWarning(`${this.#source.node}: block ${number} of channel ${this.#source.channel} is damaged`);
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
    let { files } = this.#source;
    while (files.length > 1) {
      const middle = files.length >> 1;
      const first = firstNumberIn(await this.#source.shell(`head -c 20 ${quote(files[middle] ?? "")}`));
      files = first <= number ? files.slice(middle) : files.slice(0, middle);
    }
    return files[0] ?? "";
  }
}

async function readTail(shell: VolumeShell, file: string, from: number): Promise<ParsedBlocks> {
  for (const bytes of tailBytes) {
    const tail = await shell(`tail -c ${bytes} ${quote(file)}`);
    if (tail.length < bytes) return parseBlockFile(tail);
    const blocks = blocksInTail(tail);
    if (blocks[0] && blocks[0].number <= from) return { blocks };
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
