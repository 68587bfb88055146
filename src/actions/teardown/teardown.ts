import { interactiveDialPolicy } from "../../runtime/connection-pool.js";
import type { Host } from "../../runtime/host.js";
import { noLimit } from "../../runtime/limits.js";
import { logProgress, logWarning } from "../../runtime/scope.js";
import { dockerOf, outputOf, rootShell, sudoOf } from "../../runtime/shell.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { type DialPolicy, dial } from "../../runtime/ssh/index.js";
import { quote } from "../../runtime/ssh/quote.js";
import { labelKey } from "../../runtime/stored-names.js";
import { removeVolume } from "../../runtime/volume-directory.js";
import type { Action } from "../action.js";
import { removeScript } from "./remove-script.js";

/** The data policy for destroying a stack. */
export interface TeardownSpec {
  readonly stack: string;
  readonly network: string;
  readonly data: "keep" | "delete";
  readonly servers: readonly Host[];
  /** Servers that the stack used earlier, with their last known addresses. They may still hold volumes. */
  readonly formerServers?: readonly Host[];
  /** The stack's own registry, `host:port`. */
  readonly registry?: string;
  /** The mirror whose CA the stack installed, `host[:port]`. */
  readonly mirror?: string;
}

/**
 * Returns a command that removes this network's volumes from a server and prints their names; missing volumes are
 * ignored. It runs after the containers and Docker networks in the state are deleted. Any that still exist were left
 * behind by a killed run, and are removed first.
 */
export function removeVolumesCommand(stack: string, network: string, user: string): string {
  const docker = dockerOf(user);
  const filters = [`${labelKey.stack}=${stack}`, `${labelKey.network}=${network}`]
    .map((label) => `--filter ${quote(`label=${label}`)}`)
    .join(" ");
  // Each list is assigned to a variable first, because `set -e` ignores a failed command inside a `for` list.
  return [
    "set -eu",
    // The first update may have failed before it installed Docker.
    "command -v docker >/dev/null || [ -S /var/run/docker.sock ] || exit 0",
    `left=$(${docker} ps -aq ${filters})`,
    `for c in $left; do ${docker} rm -f -v "$c" >/dev/null; done`,
    `nets=$(${docker} network ls -q ${filters})`,
    `for n in $nets; do ${docker} network rm "$n" >/dev/null; done`,
    `names=$(${docker} volume ls -q ${filters})`,
    `for v in $names; do ${removeVolume(sudoOf(user))}; done`,
  ].join("; ");
}

async function removeVolumes(spec: TeardownSpec, server: Host, policy?: DialPolicy): Promise<string[]> {
  const connection = await dial(server.ssh, policy);
  try {
    const command = removeVolumesCommand(spec.stack, spec.network, server.ssh.user);
    const { code, stdout, stderr } = await connection.exec(command, { timeoutSeconds: noLimit });
    if (code !== 0)
      throw new Error(`${server.name}: removing volumes failed (exit ${code}): ${stderr.trim()}`);
    const files = await connection.exec(rootShell(server.ssh.user), { stdin: removeScript(spec) });
    logProgress(`${server.name}: ${outputOf(server.name, "removing the stack's files", files).trim()}`);
    return stdout.split("\n").filter((name) => name !== "");
  } finally {
    await connection.close();
  }
}

/** Runs when the stack is destroyed, after its containers are deleted. Removes the data unless the stack keeps it. */
export const teardown: Action<TeardownSpec> = {
  async run(spec) {
    if (spec.data === "keep") return { kept: true };
    const results = await Promise.allSettled(spec.servers.map((server) => removeVolumes(spec, server)));
    const failures = results.flatMap((r) => (r.status === "rejected" ? [String(r.reason)] : []));
    if (failures.length > 0) throw new Error(failures.join("\n"));
    // A former server may have been decommissioned, which must not prevent the teardown.
    const former = (spec.formerServers ?? []).map((server) =>
      removeVolumes(spec, server, interactiveDialPolicy).catch((error: unknown) => {
        logWarning(
          `former server ${server.name} was not cleaned up: ${messageOf(error)}\n` +
            `If it still exists, list its volumes there: docker volume ls --filter label=${labelKey.network}=${spec.network}`,
        );
        return [];
      }),
    );
    const removed = results.flatMap((r) => (r.status === "fulfilled" ? r.value : []));
    return { removed: [...removed, ...(await Promise.all(former)).flat()].sort() };
  },
};
