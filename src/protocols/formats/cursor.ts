/** Reads varints and length-prefixed fields. Past the end it yields NaN and empty fields. */
export class Cursor {
  readonly #bytes: Buffer;
  offset: number;

  constructor(bytes: Buffer, offset: number) {
    this.#bytes = bytes;
    this.offset = offset;
  }

  varint(): number {
    for (let value = 0, weight = 1; weight < 2 ** 49; weight *= 128) {
      const byte = this.#bytes[this.offset++];
      if (byte === undefined) break;
      value += (byte & 127) * weight;
      if (byte < 128) return value;
    }
    return Number.NaN;
  }

  field(): Buffer {
    const length = this.varint();
    this.offset += length;
    return this.#bytes.subarray(this.offset - length, this.offset);
  }

  fields(): Buffer[] {
    const fields: Buffer[] = [];
    for (let left = this.varint(); left > 0 && this.offset < this.#bytes.length; left -= 1)
      fields.push(this.field());
    return fields;
  }
}
