import { type HostSettings, settingsLabelOf } from "./host-settings.js";
import { hostAddress } from "./subnet.js";

/** An existing host container. */
export interface PresentHost {
  readonly name: string;
  /** The address that others dial. Behind NAT, it is on none of the host's interfaces. */
  readonly address: string;
  /** Its address before any `new-address` fault. It stays reserved, because the private address is derived from it. */
  readonly firstAddress: string;
  readonly running: boolean;
  /** Checksum of the inputs it was created from. */
  readonly spec: string;
  /** Size of its dedicated disk; undefined if it shares this machine's. */
  readonly disk: string | undefined;
  /** Simulated capacity (see `--promise`); empty if none. */
  readonly promise: string;
  readonly settings: HostSettings;
}

/** The action that `up` takes for one host. */
export interface HostStep {
  readonly name: string;
  readonly address: string;
  readonly action: "keep" | "start" | "create" | "replace";
}

/**
 * Plans the action for each requested host. Running hosts with unchanged inputs are kept, and new hosts get the lowest
 * free address. Other hosts are unchanged and keep their addresses. A host is replaced if `promise` or its entry in
 * `settings` is set and differs from what the host has.
 */
export function planHosts(
  desired: readonly string[],
  present: readonly PresentHost[],
  subnet: string,
  spec: string,
  promise: string | undefined,
  settings: Readonly<Record<string, HostSettings>>,
): HostStep[] {
  const taken: Addresses[] = [...present];
  return desired.map((name) => {
    const host = present.find((candidate) => candidate.name === name);
    if (host) {
      const reported = promise ?? host.promise;
      const changed = settingsLabelOf(settings[name] ?? host.settings) !== settingsLabelOf(host.settings);
      if (host.spec !== spec || host.promise !== reported || changed)
        return { name, address: host.address, action: "replace" };
      return { name, address: host.address, action: host.running ? "keep" : "start" };
    }
    const address = freeAddress(subnet, taken);
    taken.push({ address, firstAddress: address });
    return { name, address, action: "create" };
  });
}

type Addresses = Pick<PresentHost, "address" | "firstAddress">;

/** Returns the lowest address that none of the hosts has or has reserved. */
export function freeAddress(subnet: string, hosts: readonly Addresses[]): string {
  const taken = new Set(hosts.flatMap((host) => [host.address, host.firstAddress]));
  let index = 0;
  while (taken.has(hostAddress(subnet, index))) index++;
  return hostAddress(subnet, index);
}
