/** Size of a tar header. Contents are padded to a multiple of it. */
export const blockBytes = 512;

/**
 * Returns the ustar header of a regular file, without time or owner. For a path over 100 bytes, the directory goes in
 * the prefix field.
 * @throws Error for a name over 100 bytes or a directory over 155
 */
export function fileHeader(path: string, size: number): Buffer {
  const header = Buffer.alloc(blockBytes);
  const cut = Buffer.byteLength(path) > 100 ? path.lastIndexOf("/") : -1;
  const name = path.slice(cut + 1);
  const folder = path.slice(0, Math.max(cut, 0));
  if (Buffer.byteLength(name) > 100 || Buffer.byteLength(folder) > 155)
    throw new Error(`path too long for a tar archive: ${path}`);
  header.write(name, 0, 100);
  header.write(folder, 345, 155);
  header.write("0000644\0", 100);
  header.write("0000000\0", 108);
  header.write("0000000\0", 116);
  writeSize(header, size);
  header.write("00000000000\0", 136);
  header.write("        ", 148);
  header.write("0", 156);
  header.write("ustar\u000000", 257);
  const sum = header.reduce((total, byte) => total + byte, 0);
  header.write(`${sum.toString(8).padStart(6, "0")}\0 `, 148);
  return header;
}

/** Writes the size field. Sizes below 8 GiB are 11 octal digits. Larger sizes are binary, with the first bit set. */
function writeSize(header: Buffer, size: number): void {
  if (size < 8 ** 11) header.write(`${size.toString(8).padStart(11, "0")}\0`, 124);
  else {
    header.writeBigUInt64BE(BigInt(size), 128);
    header.writeUInt8(0x80, 124);
  }
}
