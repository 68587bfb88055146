/** A queue of byte chunks. Chunks are concatenated only when enough bytes have arrived, which avoids quadratic cost. */
export class ByteQueue {
  #pieces: Buffer[] = [];
  #length = 0;

  get length(): number {
    return this.#length;
  }

  push(piece: Buffer): void {
    if (piece.length === 0) return;
    this.#pieces.push(piece);
    this.#length += piece.length;
  }

  /** Returns up to `count` bytes without consuming them. */
  first(count: number): Buffer {
    const [first] = this.#pieces;
    if (first === undefined) return Buffer.alloc(0);
    if (first.length >= Math.min(count, this.#length)) return first.subarray(0, count);
    let used = 0;
    let length = 0;
    while (length < count && used < this.#pieces.length) length += this.#pieces[used++]?.length ?? 0;
    const joined = Buffer.concat(this.#pieces.splice(0, used));
    this.#pieces.unshift(joined);
    return joined.subarray(0, count);
  }

  /** Consumes the first `count` bytes. Returns undefined if fewer are available. */
  take(count: number): Buffer | undefined {
    if (this.#length < count) return undefined;
    const taken = this.first(count);
    const rest = this.#pieces.shift()?.subarray(count);
    this.#length -= taken.length;
    if (rest !== undefined && rest.length > 0) this.#pieces.unshift(rest);
    return taken;
  }
}
