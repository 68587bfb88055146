/** The lowest port to allocate. FISCO BCOS rejects 1024 (libinitializer/Common.h: isValidPort). */
const minPort = 1025;

/** Port offset between instances of a role on one server, as in Fabric's samples. */
const step = 1000;

/**
 * Returns the preferred secondary port. If the main port is set explicitly, the default secondary port is shifted by
 * the same amount as the main port. Setting one port therefore pins all ports of a service.
 * @param main the role's default main port
 * @param other the role's default secondary port
 */
export function secondaryPort(written: number | undefined, main: number, other: number): number {
  const port = other + ((written ?? main) - main);
  return port >= minPort && port <= 65_535 ? port : other;
}

/** Allocates unique ports per server. Explicit ports must be claimed before any allocation. */
export class PortPlan {
  readonly #taken = new Map<string, Set<number>>();

  /** Claims an explicit port. Duplicate claims are detected by the `port-twice` rule, not here. */
  claim(server: string, port: number): number {
    this.#of(server).add(port);
    return port;
  }

  /** Allocates the preferred port, or the next free one in steps of 1000. */
  allocate(server: string, preferred: number): number {
    const taken = this.#of(server);
    let port: number = preferred;
    while (taken.has(port)) port += step;
    return this.claim(server, port);
  }

  /** Returns the ports that are taken on any server so far. */
  all(): number[] {
    return [...this.#taken.values()].flatMap((ports) => [...ports]);
  }

  #of(server: string): Set<number> {
    return this.#taken.getOrInsert(server, new Set());
  }
}
