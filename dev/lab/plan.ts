import { hostAddress } from "./subnet.js";

/** An existing host container. */
export interface PresentHost {
  readonly name: string;
  readonly address: string;
  readonly running: boolean;
  /** Checksum of the inputs it was created from. */
  readonly spec: string;
  /** Size of its dedicated disk; undefined if it shares this machine's. */
  readonly disk: string | undefined;
  /** Simulated capacity (see `--promise`); empty if none. */
  readonly promise: string;
}

/** The action that `up` takes for one host. */
export interface HostStep {
  readonly name: string;
  readonly address: string;
  readonly action: "keep" | "start" | "create" | "replace";
}

/**
 * Plans the action for each requested host. Running hosts with unchanged inputs are kept, and new hosts get the lowest
 * free address. Other hosts are unchanged and keep their addresses. If `promise` is set, hosts with a different
 * simulated capacity are replaced.
 */
export function planHosts(
  desired: readonly string[],
  present: readonly PresentHost[],
  subnet: string,
  spec: string,
  promise: string | undefined,
): HostStep[] {
  const taken = new Set(present.map((host) => host.address));
  return desired.map((name) => {
    const host = present.find((candidate) => candidate.name === name);
    if (host) {
      const reported = promise ?? host.promise;
      if (host.spec !== spec || host.promise !== reported)
        return { name, address: host.address, action: "replace" };
      return { name, address: host.address, action: host.running ? "keep" : "start" };
    }
    let index = 0;
    while (taken.has(hostAddress(subnet, index))) index++;
    const address = hostAddress(subnet, index);
    taken.add(address);
    return { name, address, action: "create" };
  });
}
