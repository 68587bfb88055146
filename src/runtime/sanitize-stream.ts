import { styleText } from "node:util";
import { sanitizeColouredLines, sanitizeLines } from "./sanitize.js";

/**
 * Patches a stream to escape all text written to it, so callers need not escape. Colours pass through on a colour
 * terminal. Binary writes are unchanged: they are the output of commands that the user runs on a server.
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
