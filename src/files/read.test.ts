import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { readTextFrom } from "./read.js";

const byteByByte = (bytes: Buffer) => Readable.from([...bytes].map((byte) => Buffer.of(byte)));

test("a stream is decoded as a whole, without its byte order mark", async () => {
  expect(await readTextFrom(byteByByte(Buffer.from("\ufeffMüller")))).toBe("Müller");
});

test("a stream in another encoding is refused with its line", async () => {
  await expect(readTextFrom(byteByByte(Buffer.from("a\nMüller", "latin1")))).rejects.toThrow(
    "line 2 is not UTF-8",
  );
});

test("an endless stream is refused at the limit", async () => {
  const endless: Readable = new Readable({ read: () => endless.push(Buffer.alloc(65_536, " ")) });
  await expect(readTextFrom(endless)).rejects.toThrow("larger than 1 MiB");
});
