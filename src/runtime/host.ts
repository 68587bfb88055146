import type { Duplex } from "node:stream";
import type { SshTarget } from "./ssh/target.js";
import type { Connection } from "./ssh/types.js";

/** A server's name in the plan, its network address, and its SSH endpoint. */
export interface Host {
  readonly name: string;
  readonly address: string;
  /** The address that its services bind to, or `0.0.0.0`. Absent if that is `address`. */
  readonly listenAddress?: string;
  readonly ssh: SshTarget;
}

/** The part of a server that is needed to connect to it. */
export type SshHost = Pick<Host, "name" | "ssh">;

/** Returns the address at which a server reaches its own services. Behind NAT, it may not reach its advertised one. */
export function localAddress({ address, listenAddress = address }: Omit<Host, "name" | "ssh">): string {
  return listenAddress === "0.0.0.0" ? "127.0.0.1" : listenAddress;
}

/** Opens a TCP connection from a server. Its own advertised address is replaced by the {@link localAddress}. */
export function dialFrom(server: Host, connection: Connection, host: string, port: number): Promise<Duplex> {
  const dial = (address: string) => connection.connectTcp(address, port);
  if (host !== server.address || server.listenAddress === undefined) return dial(host);
  // A container that was created before `listenAddress` was set still listens on the advertised address.
  return dial(localAddress(server)).catch((error: unknown) => dial(host).catch(() => Promise.reject(error)));
}
