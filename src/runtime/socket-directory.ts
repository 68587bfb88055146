import { tmpdir } from "node:os";

/** `sun_path` has 104 bytes on macOS and 108 on Linux, including the final NUL. Node.js truncates a longer path. */
const maxPathBytes = 103;
/** The longest name of our sockets, `/consortium-NETWORK_ID.sock`. */
const nameBytes = 33;

/** Returns the directory for Unix sockets: the temporary directory, or /tmp if its path is too long. */
export function socketDirectory(): string {
  return Buffer.byteLength(tmpdir()) + nameBytes <= maxPathBytes ? tmpdir() : "/tmp";
}
