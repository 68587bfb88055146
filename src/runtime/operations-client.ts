import type { Duplex } from "node:stream";
import { connect } from "node:tls";

/**
 * Presents the client certificate on a connection to an operations port. A failed handshake is a stream error.
 * The node's certificate is not verified, because the requests hold no secret and its answers are untrusted anyway.
 */
export function asOperationsClient(socket: Duplex, cert: string, key: string): Duplex {
  return connect({ socket, cert, key, rejectUnauthorized: false })
    .on("error", () => {})
    .once("close", () => socket.destroy());
}
