import type { PlannedPort, PlannedService } from "../model/service.js";

/**
 * Where services listen, and how one service reaches another. Planners ask this and write no address themselves. On
 * servers the answers are the servers' addresses; in a cluster a pod takes the place of a server, and they are names of
 * Services.
 */
export interface Placement {
  /** Where other servers' services dial a service on this server. @throws Error for an unknown server */
  addressOf(server: string): string;
  /** That address, and every other name under which the server is seen: what certificates must hold. */
  namesOf(server: string): readonly string[];
  /** The address that it binds for them. */
  listenAddress(server: string): string;
  /** The address that it binds for whoever asks for its health. */
  readonly probedAddress: string;
  /** The name under which others find a service, given its {@link hostEntries}. */
  nameOf(service: Pick<PlannedService, "name" | "server">): string;
  /** Name of a service's container. */
  containerOf(service: PlannedService): string;
  readonly guests: Guests;
  /** Where a service listens for its own server only. */
  ownAddress(): string;
  /** A port that other servers dial. */
  sharedPort(name: string, server: string, port: number): PlannedPort;
  /** A port that only its own server dials. */
  ownPort(name: string, port: number): PlannedPort;
  /** Host entries under which services are found, in the order given: name → address. */
  hostEntries(dialled: readonly { readonly name: string; readonly server: string }[]): Record<string, string>;
}

/** Where guests run: programs that only one service dials and that must not share its network, such as chaincodes. */
export interface Guests {
  /** What a service is told once to find all its guests. @param number tells the services of one server apart */
  baseOf(server: string, number: number): string;
  /** The host at which it dials the guest with this port. */
  hostOf(base: string, port: number): string;
  /** @param bridge the Docker network that keeps it apart on a server */
  place(
    guest: {
      readonly server: string;
      readonly base: string;
      readonly portName: string;
      readonly port: number;
    },
    bridge: NonNullable<PlannedService["bridge"]>,
  ): Pick<PlannedService, "server" | "ports" | "bridge">;
}
