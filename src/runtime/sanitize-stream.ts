import { styleText } from "node:util";
import { sanitizeColouredLines, sanitizeLines } from "./sanitize.js";

/**
 * Patches a stream to escape all text written to it, so that callers do not have to. Colour codes are preserved on a
 * colour terminal. Binary writes are not escaped, because they carry the output of the user's own remote commands.
 */
export function sanitizeStream(stream: NodeJS.WriteStream): void {
  const write = stream.write.bind(stream);
  const show = supportsColour(stream) ? sanitizeColouredLines : sanitizeLines;
  stream.write = (
    chunk: string | Uint8Array,
    encoding?: BufferEncoding | ((error?: Error | null) => void),
    done?: (error?: Error | null) => void,
  ) => {
    const text = typeof chunk === "string" ? show(chunk) : chunk;
    return typeof encoding === "function" ? write(text, encoding) : write(text, encoding, done);
  };
}

/** Checks whether the stream is a colour terminal, or the user has forced colours. */
export function supportsColour(stream: NodeJS.WriteStream): boolean {
  return styleText("red", "x", { stream }) !== "x";
}
