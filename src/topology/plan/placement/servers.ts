import { isIP } from "node:net";
import { localAddress } from "../../../runtime/host.js";
import type { PlannedServer } from "../model/server.js";
import type { PlannedService } from "../model/service.js";
import type { Placement } from "./placement.js";

/** A server's addresses as written in the stack file. */
interface WrittenAddresses {
  readonly address: string;
  readonly listenAddress?: string | undefined;
  readonly externalAddress?: string | undefined;
}

type ServerAddresses = Pick<PlannedServer, "address" | "listenAddress" | "externalAddress">;

/** Applies the defaults to a server's addresses, and omits those that equal the advertised address. */
export function planAddresses({
  address,
  listenAddress = isIP(address) ? address : "0.0.0.0",
  externalAddress = address,
}: WrittenAddresses): ServerAddresses {
  return {
    address,
    ...(listenAddress === address ? {} : { listenAddress }),
    ...(externalAddress === address ? {} : { externalAddress }),
  };
}

/** Returns the address that a service uses for an advertised address. It reaches its own server without NAT or DNS. */
export function addressFor(
  { bridge }: PlannedService,
  own: ServerAddresses | undefined,
  address: string,
): string {
  // Loopback does not lead out of a bridge network.
  return address !== own?.address || (bridge && own.listenAddress === "0.0.0.0")
    ? address
    : localAddress(own);
}

/** Adapts a service's ports and host entries to a server whose listen address is not its advertised address. */
export function withListenAddress<T extends PlannedService>(
  service: T,
  written: WrittenAddresses | undefined,
): T {
  const server = written && planAddresses(written);
  if (server?.listenAddress === undefined) return service;
  const { address, listenAddress } = server;
  return {
    ...service,
    ports: service.ports.map((port) => (port.address === address ? { ...port, listenAddress } : port)),
    hosts: Object.fromEntries(
      Object.entries(service.hosts).map(([name, at]) => [name, addressFor(service, server, at)]),
    ),
  };
}

/** Returns the placement for servers: each service uses its server's host network and address. */
export function onServers(servers: Readonly<Record<string, WrittenAddresses>> = {}): Placement {
  const ownAddress = (number = 1) => `127.0.${number >> 8}.${number & 255}`;
  const addressesOf = (server: string): ServerAddresses => {
    const written = servers[server];
    if (!written) throw new Error(`server ${server} is not defined in consortium:servers or the inventory`);
    return planAddresses(written);
  };
  const addressOf = (server: string) => addressesOf(server).address;
  return {
    usesHostNetwork: true,
    locate: (server) => ({ path: ["servers", server], subject: "this server" }),
    addressOf,
    ownAddress,
    namesOf: (server) => [addressOf(server)],
    listenAddress: (server) => addressesOf(server).listenAddress ?? addressOf(server),
    externalAddress: (server) => addressesOf(server).externalAddress,
    probedAddress: ownAddress(),
    nameOf: ({ name }) => name,
    containerOf: ({ container }) => container,
    guests: {
      baseOf: (_server, number) => ownAddress(number),
      hostOf: (base) => base,
      place: ({ server, base, portName, port }, bridge) => ({
        server,
        ports: [{ name: portName, port, exposure: "loopback", address: base }],
        bridge,
      }),
    },
    sharedPort: (name, server, port) => ({ name, port, exposure: "private", address: addressOf(server) }),
    ownPort: (name, port) => ({ name, port, exposure: "loopback", address: ownAddress() }),
    hostEntries: (dialled) =>
      Object.fromEntries(dialled.map(({ name, server }) => [name, addressOf(server)])),
  };
}
