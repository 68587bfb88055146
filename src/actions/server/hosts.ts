import { ConnectionPool } from "../../runtime/connection-pool.js";
import type { Host } from "../../runtime/host.js";
import { quote } from "../../runtime/ssh/quote.js";
import { storedPaths } from "../../runtime/stored-names.js";
import type { Action } from "../action.js";

type Hosts = Readonly<Record<string, string>>;

/** Writes the file that a server's containers mount as /etc/hosts. They see the change without a restart. */
export const writeHosts: Action<{ readonly server: Host; readonly stack: string; readonly hosts: Hosts }> = {
  run: ({ server, stack, hosts }) =>
    ConnectionPool.during(async (connections) => {
      await connections.runAsRoot(server, "writing the hosts file", hostsScript(stack, hosts));
    }),
};

/**
 * Returns a script that writes the stack's hosts file: these entries, earlier entries for other names, and the server's
 * own /etc/hosts. Earlier entries stay, because a removed member is still connected to until the update has finished.
 * @param hosts name → IP address
 * @param root prefix of every path: "" on a server, a temporary directory in tests
 */
export function hostsScript(stack: string, hosts: Hosts, root = ""): string {
  const entries = Object.entries(hosts).map(([name, address]) => quote(`${address} ${name} # consortium`));
  return `set -eu
file=${quote(storedPaths(stack, root).hosts)}
# Docker creates a directory if it starts a container while the file is missing.
if [ -d "$file" ]; then rmdir "$file"; fi
touch "$file"
{ printf '%s\\n' ${entries.join(" ")}; cat "$file"; } | awk '/ # consortium$/ && !seen[$2]++' >"$file.new"
cat ${quote(`${root}/etc/hosts`)} >>"$file.new"
# Written in place: running containers have mounted this inode.
cmp -s "$file.new" "$file" || cat "$file.new" >"$file"
rm "$file.new"
chmod 0644 "$file"
if selinuxenabled 2>/dev/null; then chcon -t container_file_t "$file"; fi
`;
}
