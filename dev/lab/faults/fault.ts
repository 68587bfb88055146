import type { Lab } from "../lab.js";

/** Fault-specific command-line options. */
export interface FaultOptions {
  /** Name of the process to kill, as the kernel reports it (at most 15 characters), e.g. `java`. */
  readonly process?: string;
  /** Outgoing rate in tc syntax, e.g. `1mbit`. */
  readonly rate?: string;
  /** Delay of outgoing packets in tc syntax, e.g. `100ms`. */
  readonly delay?: string;
  /** Clock offset in seconds; positive is ahead. */
  readonly offsetSeconds?: number;
}

/** A server failure that can be injected into lab hosts. */
export interface Fault {
  readonly name: string;
  /** One line for the help text. */
  readonly summary: string;
  /** Injects the fault into all hosts at once. Throws if this machine or a host does not support it. */
  apply(lab: Lab, hosts: readonly string[], options: FaultOptions): Promise<void>;
  /** Reverts the fault; a no-op if it was not injected. Undefined for transient faults. */
  heal?(lab: Lab, host: string): Promise<void>;
}
