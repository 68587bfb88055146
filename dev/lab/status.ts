import { inParallel } from "../../src/runtime/in-parallel.js";
import { execInHost, tryDocker } from "./docker.js";
import { presentHosts } from "./hosts.js";
import { containerOf, type Lab } from "./lab.js";
import { privateAddressOf } from "./subnet.js";

/** The current state of a host. */
export interface HostStatus {
  readonly name: string;
  readonly address: string;
  /** The address on its interface if it is behind NAT. */
  readonly privateAddress: string | undefined;
  /** Simulated capacity, e.g. `cpus=8,memory=32GiB`; empty if none. */
  readonly promise: string;
  readonly state: "up" | "stopped" | "no engine";
  /** Containers inside it, running ones first. */
  readonly containers: readonly string[];
  /** Number of SSH logins accepted since the host was created. */
  readonly acceptedLogins: number;
}

/** Returns the state of all hosts, ordered by address, or an empty list if no engine is running. */
export async function status(lab: Lab): Promise<HostStatus[]> {
  if ((await tryDocker(["version"], { timeoutSeconds: 20 })).code !== 0) return [];
  const hosts = await presentHosts(lab);
  return inParallel(4, hosts, async ({ name, address, firstAddress, running, promise, settings }) => {
    const host = { name, address, privateAddress: settings.nat && privateAddressOf(firstAddress), promise };
    if (!running) return { ...host, state: "stopped", containers: [], acceptedLogins: 0 };
    const format = "{{.Names}} ({{.Image}}, {{.Status}})";
    const listing = await tryDocker([
      "exec",
      containerOf(lab, name),
      "docker",
      "ps",
      "--all",
      "--format",
      format,
    ]);
    return {
      ...host,
      state: listing.code === 0 ? "up" : "no engine",
      containers: listing.stdout.split("\n").filter((line) => line !== ""),
      acceptedLogins: await acceptedLogins(lab, name),
    };
  });
}

/** Counts the SSH logins (one per handshake) that a host has accepted since it was created. */
export async function acceptedLogins(lab: Lab, name: string): Promise<number> {
  const count = await execInHost(
    containerOf(lab, name),
    "grep -c '^Accepted publickey' /var/log/sshd-auth.log || true",
  );
  return Number(count.trim());
}
