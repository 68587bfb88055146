import { connect } from "node:net";
import { Duplex } from "node:stream";
import { RegistryClient } from "../../../../src/actions/images/registry-client.js";
import { TunnelAgent } from "../../../../src/actions/images/tunnel-agent.js";
import type { TestRegistry } from "./registry-double.js";

/** Opens a stream that is not a socket, like an SSH channel. Node's TLS handles such streams differently. */
function channelTo(port: number): Promise<Duplex> {
  const socket = connect({ port, host: "127.0.0.1", allowHalfOpen: true });
  const channel = new Duplex({
    read: () => void socket.resume(),
    write: (piece: Buffer, _, done) => void socket.write(piece, () => done()),
    final: (done) => void socket.end(done),
    destroy: (error, done) => {
      socket.destroy();
      done(error);
    },
  });
  socket.on("data", (piece) => {
    if (!channel.push(piece)) socket.pause();
  });
  // Like sshd: end the readable side first, even with writes pending, and close shortly afterwards.
  const ended = () => {
    if (!channel.readableEnded) channel.push(null);
    setTimeout(() => channel.destroy(), 20);
  };
  socket.once("end", ended);
  socket.once("close", ended);
  return new Promise((resolve, reject) => {
    socket.once("connect", () => resolve(channel));
    socket.on("error", reject);
  });
}

/** Returns a client for a registry on loopback, without SSH. */
export function clientOf(
  { port, caCertificate, username, password }: Omit<TestRegistry, "close">,
  address = "127.0.0.1",
): RegistryClient {
  const open = () => channelTo(port);
  const agent = new TunnelAgent({ open, address, caCertificate, connections: 3 });
  return new RegistryClient({ host: `${address}:${port}`, username, password, agent });
}
