import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

/**
 * Forwards a port to a target, and delays the data in each direction by half the round-trip time. It needs no netem in
 * the kernel. The TCP handshake is not delayed, and bandwidth is not limited.
 * @param host the address of this machine at which it listens
 */
export async function delayProxy(
  target: { readonly host: string; readonly port: number },
  roundTripMs: number,
  host = "127.0.0.1",
) {
  const later = (action: () => void) => setTimeout(action, roundTripMs / 2);
  const forward = (from: Socket, to: Socket) =>
    from
      .on("data", (chunk) => later(() => to.write(chunk)))
      .on("error", () => to.destroy())
      .on("close", () => later(() => to.end()));
  const server = createServer({ noDelay: true }, (client) => {
    const upstream = connect({ ...target, noDelay: true });
    forward(client, upstream);
    forward(upstream, client);
  });
  await once(server.listen(0, host).unref(), "listening");
  return { host, port: (server.address() as AddressInfo).port };
}
