/** Servers whose machines the user's program creates. The stack file lists them without a host key. */

import type { Finding } from "../../config/findings.js";
import { isMap } from "../../config/is-map.js";
import { unknownAddress } from "../../protocols/formats/ipv4.js";
import { pendingHostKey } from "../../runtime/ssh/host-key.js";
import type { MachineAddresses } from "../../state/machines.js";
import type { Status } from "../../state/status.js";
import { firewallsOf } from "./firewall/openings.js";
import { callerName } from "./flows.js";
import { appliedPlan, type Plan } from "./model/plan.js";
import type { PlannedServer } from "./model/server.js";
import { reservedMiB } from "./needs.js";

type Raw = Readonly<Record<string, unknown>>;

/** What is known about a server's machine. Without a host key, it has not booted. */
export interface MachineFacts extends MachineAddresses {
  readonly hostKey?: string | undefined;
}

/** By server. */
export type KnownMachines = Readonly<Record<string, MachineFacts>>;

/** Returns the servers of a stack file that need a machine from the program. */
export function serversWithoutMachine({ servers }: Raw): string[] {
  const entries = Object.entries(isMap(servers) ? servers : {});
  return entries.flatMap(([name, one]) => (isMap(one) && one.hostKey === undefined ? name : []));
}

/**
 * Returns the machines in a status. A server that was deployed from the stack file keeps its host key, so the program
 * can take over only that machine. After `recover server`, only the addresses of its services are left.
 */
export function knownMachines(status: Status): KnownMachines {
  const applied = (appliedPlan(status)?.servers ?? []).map(({ name, address, externalAddress, ssh }) => {
    const login = status.servers.includes(name) && { sshHost: ssh.host, hostKey: ssh.hostKey };
    return [name, { address, externalAddress, ...login }] as const;
  });
  const booted = [...status.machines].map(([name, { addresses, hostKey }]) => [
    name,
    { ...addresses, hostKey },
  ]);
  return Object.fromEntries([...applied, ...booted]);
}

/**
 * Completes the servers of a stack file. What is unknown gets a placeholder: the SSH client refuses
 * {@link pendingHostKey}, and certificates omit an {@link unknownAddress}.
 */
export function withMachines(raw: Raw, known: KnownMachines): Raw {
  const names = serversWithoutMachine(raw);
  if (names.length === 0) return raw;
  const completed = names.map((name, index) => {
    const written = Object(raw.servers)[name];
    const { address = unknownAddress(index), externalAddress, sshHost, hostKey } = known[name] ?? {};
    const { ssh = {} } = written;
    return [
      name,
      {
        address,
        ...(externalAddress !== undefined && { externalAddress }),
        ...written,
        hostKey: hostKey ?? pendingHostKey,
        ...(sshHost !== undefined && isMap(ssh) && { ssh: { host: sshHost, ...ssh } }),
      },
    ];
  });
  return { ...raw, servers: { ...Object(raw.servers), ...Object.fromEntries(completed) } };
}

/** Returns the servers of a plan whose machines have not booted. */
export function pendingServers({ servers }: Pick<Plan, "servers">): PlannedServer[] {
  return servers.filter(({ ssh }) => ssh.hostKey === pendingHostKey);
}

/**
 * Returns an error for each deployed server whose machine the program would no longer declare, and Pulumi would delete.
 * @param requested the servers for which the program creates machines
 */
export function droppedMachines(plan: Plan, previous: Status, requested: readonly string[]): Finding[] {
  return plan.servers
    .filter(
      ({ name }) =>
        previous.machines.has(name) && previous.servers.includes(name) && !requested.includes(name),
    )
    .map(({ name }) => ({
      path: `servers.${name}.hostKey`,
      rule: "machine",
      severity: "error",
      message:
        "the program has created this server's machine. With a host key in the stack file it no longer would, and Pulumi would delete the machine with its data",
      remedy: "remove hostKey. To pin a key yourself, return it from the program as the machine's hostKey",
    }));
}

/** A TCP port that a machine's firewall must open. */
export interface IngressRule {
  readonly port: number;
  /** The service and the name of its port, e.g. `kafka1 client`, or `ssh`. */
  readonly service: string;
  /** The names of other machines, `operator` for where Pulumi or the jump host runs, and `clients` for applications. */
  readonly from: readonly string[];
  /** The addresses and CIDR networks of partners, and of servers that have their own entry in the stack file. */
  readonly fromAddresses: readonly string[];
}

/** Returns the rules of `consortium firewall` for a machine, without the sources on that machine itself. */
export function ingressOf(plan: Plan, machines: readonly string[]): (server: string) => IngressRule[] {
  const firewalls = firewallsOf({ ...plan, bridges: [] }, { operator: [], clients: [] });
  const named = ["operator", "clients", ...machines.map(callerName)];
  return (server) => {
    const firewall = firewalls.find((one) => one.server === server);
    return (firewall ? [firewall.ssh, ...firewall.services] : [])
      .filter(({ from }) => from.length > 0)
      .map(({ port, service, from }) => ({
        port,
        service,
        from: from.flatMap(({ name }) => (named.includes(name) ? name : [])),
        fromAddresses: from.flatMap(({ name, network }) => (named.includes(name) ? [] : network)),
      }));
  };
}

/** Returns what a server's services need under the tier and the overrides, with the memory reserved for the system. */
export function machineNeeds(plan: Plan, server: string): PlannedServer["needs"] {
  const {
    cpus = 0,
    memoryMiB = 0,
    diskMiB = 0,
  } = plan.servers.find(({ name }) => name === server)?.needs ?? {};
  return { cpus, memoryMiB: memoryMiB + reservedMiB(plan, server), diskMiB };
}
