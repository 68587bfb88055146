import type { Placement } from "./placement.js";

/** Returns the placement for servers: each service uses its server's host network and address. */
export function onServers(servers: Readonly<Record<string, { readonly address: string }>> = {}): Placement {
  const ownAddress = (number = 1) => `127.0.${number >> 8}.${number & 255}`;
  const addressOf = (server: string): string => {
    const address = servers[server]?.address;
    if (address === undefined)
      throw new Error(`server ${server} is not defined in consortium:servers or the inventory`);
    return address;
  };
  return {
    usesHostNetwork: true,
    locate: (server) => ({ path: ["servers", server], subject: "this server" }),
    addressOf,
    ownAddress,
    namesOf: (server) => [addressOf(server)],
    listenAddress: addressOf,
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
