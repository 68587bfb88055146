import type { SshHost } from "../../runtime/host.js";
import { rootShell } from "../../runtime/shell.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { dial } from "../../runtime/ssh/index.js";
import { markerHashOf } from "../../topology/drift/marker.js";
import { UsageError } from "../cli-command.js";
import { nameIn, type StateExport } from "./state.js";
import { revealSecrets } from "./state-secrets.js";

/** Timeout of the preparation script when Docker is already installed. */
const prepareSeconds = 180;

/**
 * Returns each server's last applied preparation script. A script that writes no marker is from an older release and
 * is left to the next `up`.
 */
export function preparationScripts({ deployment }: StateExport): ReadonlyMap<string, string> {
  return new Map(
    (deployment?.resources ?? []).flatMap(({ urn, type, inputs }): [string, string][] => {
      const name = nameIn(urn);
      const stdin = revealSecrets(inputs?.stdin);
      return type === "command:remote:Command" &&
        name.endsWith("-prepare") &&
        typeof stdin === "string" &&
        markerHashOf(stdin, "prepare") !== undefined
        ? [[name.slice(0, -"-prepare".length), stdin]]
        : [];
    }),
  );
}

/**
 * Reruns the idempotent preparation script on all servers in parallel.
 * @throws UsageError when it fails on a server; the other servers are still prepared.
 */
export async function rerunPreparation(state: StateExport, servers: readonly SshHost[]): Promise<void> {
  const scripts = preparationScripts(state);
  const failures: string[] = [];
  await Promise.all(
    servers.map(async ({ name, ssh }) => {
      const stdin = scripts.get(name);
      if (stdin === undefined) return;
      try {
        const connection = await dial(ssh);
        try {
          const { code, stderr } = await connection.exec(rootShell(ssh.user), {
            stdin,
            timeoutSeconds: prepareSeconds,
          });
          if (code !== 0) failures.push(`${name}: exit status ${code}: ${stderr.trim()}`);
        } finally {
          await connection.close();
        }
      } catch (error) {
        failures.push(`${name}: ${messageOf(error)}`);
      }
    }),
  );
  if (failures.length > 0)
    throw new UsageError(
      `the preparation script failed; fix the cause and run the command again\n${failures.map((line) => `  ${line}`).join("\n")}`,
    );
}
