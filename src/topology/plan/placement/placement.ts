import type { Path } from "../../../config/findings.js";
import type { PlannedPort, PlannedService } from "../model/service.js";

/**
 * Determines where services listen and how they reach each other. Planners get all addresses from this interface. On
 * servers, it returns server addresses. On a cluster, each `server` parameter names a pod, and it returns Service
 * names.
 */
export interface Placement {
  /** Whether services use their server's network, and therefore bind to its address and need host entries. */
  readonly usesHostNetwork: boolean;
  /** Returns the configuration path for a finding about a server, and how its message refers to that server. */
  locate(server: string): { readonly path: Path; readonly subject: string };
  /** Returns the address at which remote services reach this server. @throws Error for an unknown server */
  addressOf(server: string): string;
  /** Returns the result of {@link addressOf} and all other names of the server. Certificates must include them all. */
  namesOf(server: string): readonly string[];
  /** Returns the bind address for remote connections. */
  listenAddress(server: string): string;
  /** Returns the address at which applications reach this server, or undefined if that is {@link addressOf}. */
  externalAddress(server: string): string | undefined;
  /** The bind address for health probes. */
  readonly probedAddress: string;
  /** Returns the name at which other services reach a service, given its {@link hostEntries}. */
  nameOf(service: Pick<PlannedService, "name" | "server">): string;
  /** Returns the name of a service's container. */
  containerOf(service: PlannedService): string;
  readonly guests: Guests;
  /** Returns the bind address for local connections. */
  ownAddress(): string;
  /** Returns a port that other servers connect to. */
  sharedPort(name: string, server: string, port: number): PlannedPort;
  /** Returns a port for local connections only. */
  ownPort(name: string, port: number): PlannedPort;
  /** Returns the host entries for these services, in the given order: name → address. */
  hostEntries(dialled: readonly { readonly name: string; readonly server: string }[]): Record<string, string>;
}

/** Placement of guests. A guest is an isolated process, such as a chaincode, that only one service connects to. */
export interface Guests {
  /** Returns the base address of a service's guests. @param number the service's index among those on its server */
  baseOf(server: string, number: number): string;
  /** Returns the host of the guest with this port. */
  hostOf(base: string, port: number): string;
  /** @param bridge the Docker network that isolates the guest on a server */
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
