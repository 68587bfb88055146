import { ConnectionPool, failFast, type ServerOutput } from "../../runtime/connection-pool.js";
import type { SshHost } from "../../runtime/host.js";
import { noLimit } from "../../runtime/limits.js";
import { dockerOf, sudoOf } from "../../runtime/shell.js";
import { quote } from "../../runtime/ssh/quote.js";
import type { ExecOptions } from "../../runtime/ssh/types.js";
import { labelKey } from "../../runtime/stored-names.js";
import { removeVolume } from "../../runtime/volume-directory.js";
import { withContainerId } from "../../state/edits.js";
import type { StateExport } from "../../state/export.js";
import { networkOf } from "../../state/status.js";
import { UsageError } from "../errors.js";
import { listText } from "../text/lines.js";

/** Kinds of a stack's Docker objects that can be left behind on a server. */
export type LabelledKind = "container" | "network" | "volume";

/** A container, Docker network or volume with the stack's label. */
export interface Labelled {
  readonly server: string;
  readonly name: string;
  /** Network ID; undefined for a short-lived admin container. */
  readonly network: string | undefined;
  readonly role: string | undefined;
  /** Set for a container that was created, but never started. */
  readonly neverStarted?: true;
}

/** The Docker commands for each kind of object, and the template field that holds its name. */
const commands = {
  // `-v` also removes the anonymous volumes, which an image's VOLUME line creates. Named volumes stay.
  container: { list: "ps -a", name: "Names", remove: "rm -f -v" },
  network: { list: "network ls", name: "Name", remove: "network rm" },
  volume: { list: "volume ls", name: "Name" },
} as const satisfies Record<LabelledKind, object>;

/**
 * Lists the objects with the stack's label, including stopped containers.
 * @param filters further values for Docker's `--filter`
 * @throws UsageError when a query fails
 */
export async function listLabelled(
  kind: LabelledKind,
  stack: string,
  servers: readonly SshHost[],
  ...filters: readonly string[]
): Promise<Labelled[]> {
  const labels = `{{.Label "${labelKey.network}"}}|{{.Label "${labelKey.role}"}}`;
  const format = `{{.${commands[kind].name}}}|${labels}${kind === "container" ? "|{{.State}}" : ""}`;
  const options = [`label=${labelKey.stack}=${stack}`, ...filters].map((one) => `--filter ${quote(one)}`);
  const words = `${commands[kind].list} ${options.join(" ")} --format '${format}'`;
  const responses = await runOnEveryServer(servers, ({ ssh }) => `${dockerOf(ssh.user)} ${words}`);
  refuseErrors("not every server could be queried, so nothing was changed", responses);
  return responses.lines.map(({ server, line }) => {
    const [name = "", network, role, state] = line.split("|");
    const found = { server, name, network: network || undefined, role: role || undefined };
    return state === "created" ? { ...found, neverStarted: true } : found;
  });
}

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
  const responses = await runOnEveryServer(
    touched,
    ({ name: server, ssh }) => {
      const names = found.filter((one) => one.server === server).map(({ name }) => quote(name));
      if (kind === "volume")
        return `set -e; for v in ${names.join(" ")}; do ${removeVolume(sudoOf(ssh.user))}; done`;
      return `${dockerOf(ssh.user)} ${commands[kind].remove} ${names.join(" ")}`;
    },
    kind === "volume" ? { timeoutSeconds: noLimit } : {},
  );
  refuseErrors(`removing ${kind}s failed; fix the cause and run the command again`, responses);
}

/**
 * Returns the state with the current IDs of its containers. An update can recreate a container without a new revision,
 * and Pulumi could then neither replace nor delete it. A server that cannot be queried is skipped.
 */
export async function withCurrentContainerIds(
  state: StateExport,
  servers: readonly SshHost[],
): Promise<StateExport> {
  const filter = quote(`label=${labelKey.network}=${networkOf(state)}`);
  const { lines } = await runOnEveryServer(
    servers,
    ({ ssh }) => `${dockerOf(ssh.user)} ps -a --no-trunc --filter ${filter} --format '{{.Names}}|{{.ID}}'`,
  );
  return lines.reduce((result, { server, line }) => {
    const [, name, id] = /^(.+)\|([0-9a-f]{64})$/.exec(line) ?? [];
    return name && id ? withContainerId(result, { server, name, id }) : result;
  }, state);
}

function runOnEveryServer(
  servers: readonly SshHost[],
  commandFor: (server: SshHost) => string,
  options?: Pick<ExecOptions, "timeoutSeconds">,
): Promise<ServerOutput> {
  return ConnectionPool.during(
    (connections) => connections.runOnEach(servers, commandFor, options),
    failFast,
  );
}

function refuseErrors(what: string, { errors }: ServerOutput): void {
  if (errors.length > 0) throw new UsageError(listText(what, errors));
}
