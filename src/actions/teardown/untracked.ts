import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import type { Host } from "../../runtime/host.js";
import { scaled } from "../../runtime/limits.js";
import { dockerOf } from "../../runtime/shell.js";
import { quote } from "../../runtime/ssh/quote.js";
import { labelKey } from "../../runtime/stored-names.js";
import type { Action } from "../action.js";

/** The planned containers that the state lacks, and their servers. */
export interface UntrackedSpec {
  readonly network: string;
  readonly servers: readonly Host[];
  readonly containers: readonly { readonly server: string; readonly name: string }[];
}

/** Returns those of the containers that exist, each as `NAME on SERVER`. Skips a server that cannot be queried. */
export const untrackedContainers: Action<UntrackedSpec, Record<string, never>, string[]> = {
  run: ({ network, servers, containers }) =>
    ConnectionPool.during(async (connections) => {
      const filter = quote(`label=${labelKey.network}=${network}`);
      const { lines } = await connections.runOnEach(
        servers,
        ({ ssh }) => `${dockerOf(ssh.user)} ps -a --filter ${filter} --format '{{.Names}}'`,
        { timeoutSeconds: scaled(15) },
      );
      return containers
        .filter(({ server, name }) => lines.some((one) => one.server === server && one.line === name))
        .map(({ server, name }) => `${name} on ${server}`);
    }, failFast),
};
