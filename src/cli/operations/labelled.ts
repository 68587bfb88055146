import { ConnectionPool, failFast, type ServerOutput } from "../../runtime/connection-pool.js";
import type { SshHost } from "../../runtime/host.js";
import { dockerOf } from "../../runtime/shell.js";
import { quote } from "../../runtime/ssh/quote.js";
import { labelKey } from "../../runtime/stored-names.js";
import { UsageError } from "../cli-command.js";

/** Kinds of a stack's Docker objects that can be left behind on a server. */
export type LabelledKind = "container" | "network" | "volume";

/** A container, Docker network or volume with the stack's label. */
export interface Labelled {
  readonly server: string;
  readonly name: string;
  /** Network ID; undefined for a short-lived admin container. */
  readonly network: string | undefined;
  readonly role: string | undefined;
}

const fields = `{{.Label "${labelKey.network}"}}|{{.Label "${labelKey.role}"}}`;

/** Lists all containers with the stack's label, running or not. @throws UsageError when a query fails */
export function listStackContainers(stack: string, servers: readonly SshHost[]): Promise<Labelled[]> {
  return listLabelled(stack, servers, (filter) => `ps -a ${filter} --format '{{.Names}}|${fields}'`);
}

/** Lists all volumes with the stack's label. @throws UsageError when a query fails */
export function listStackVolumes(stack: string, servers: readonly SshHost[]): Promise<Labelled[]> {
  return listLabelled(stack, servers, (filter) => `volume ls ${filter} --format '{{.Name}}|${fields}'`);
}

/** Lists all Docker networks with the stack's label. @throws UsageError when a query fails */
export function listStackBridges(stack: string, servers: readonly SshHost[]): Promise<Labelled[]> {
  return listLabelled(stack, servers, (filter) => `network ls ${filter} --format '{{.Name}}|${fields}'`);
}

async function listLabelled(
  stack: string,
  servers: readonly SshHost[],
  words: (filter: string) => string,
): Promise<Labelled[]> {
  const filter = `--filter ${quote(`label=${labelKey.stack}=${stack}`)}`;
  const responses = await runOnEveryServer(servers, ({ ssh }) => `${dockerOf(ssh.user)} ${words(filter)}`);
  refuseErrors("not every server could be queried, so nothing was changed", responses);
  return responses.lines.map(({ server, line }) => {
    const [name = "", network, role] = line.split("|");
    return { server, name, network: network || undefined, role: role || undefined };
  });
}

const removal: Readonly<Record<LabelledKind, string>> = {
  // Also removes the anonymous volumes, which an image's VOLUME line creates. Named volumes stay.
  container: "rm -f -v",
  network: "network rm",
  volume: "volume rm",
};

/**
 * Removes containers, Docker networks or volumes by name, on all servers in parallel.
 * @throws UsageError when it fails on a server; the other servers are still cleaned up.
 */
export async function removeLabelled(
  kind: LabelledKind,
  found: readonly Labelled[],
  servers: readonly SshHost[],
): Promise<void> {
  const touched = servers.filter(({ name }) => found.some(({ server }) => server === name));
  const responses = await runOnEveryServer(touched, ({ name: server, ssh }) => {
    const names = found.filter((one) => one.server === server).map(({ name }) => quote(name));
    return `${dockerOf(ssh.user)} ${removal[kind]} ${names.join(" ")}`;
  });
  refuseErrors(`removing ${kind}s failed; fix the cause and run the command again`, responses);
}

function runOnEveryServer(
  servers: readonly SshHost[],
  commandFor: (server: SshHost) => string,
): Promise<ServerOutput> {
  return ConnectionPool.during((connections) => connections.runOnEach(servers, commandFor), failFast);
}

function refuseErrors(what: string, { errors }: ServerOutput): void {
  if (errors.length > 0) throw new UsageError(`${what}\n${errors.map((line) => `  ${line}`).join("\n")}`);
}
