import { quote } from "../../runtime/ssh/index.js";
import { labelKey } from "../../runtime/stored-names.js";
import { peerCommand } from "../../topology/fabric/peer.js";
import type { PlannedService } from "../../topology/model/service.js";

/**
 * Returns a script that drops a stopped peer's databases, including CouchDB. It runs the peer binary in a temporary
 * container with the peer's environment, ledger and files. The peer rebuilds the databases from its blocks on startup.
 */
export function dropDatabases(stack: string, { container, env }: PlannedService): string {
  const command = dropCommand({ env });
  return [
    "set -eu",
    `peer=${quote(container)}`,
    'work="$peer-rebuild"',
    'docker rm -f "$work" >/dev/null 2>&1 || true',
    `trap 'docker rm -f "$work" >/dev/null' EXIT`,
    `image=$(docker inspect --format '{{.Image}}' "$peer")`,
    `docker inspect --format '{{range .Config.Env}}{{println .}}{{end}}' "$peer" |`,
    '  docker create --name "$work" --env-file /dev/stdin --volumes-from "$peer" --network host --log-driver none \\',
    `    --label ${quote(`${labelKey.stack}=${stack}`)} --label ${labelKey.role}=admin \\`,
    `    --cap-drop ALL --security-opt no-new-privileges "$image" ${command.map(quote).join(" ")} >/dev/null`,
    'docker cp "$peer:/etc/hyperledger/peer" - | docker cp - "$work:/etc/hyperledger"',
    'docker start --attach "$work"',
    "",
  ].join("\n");
}

/** Returns the peer command that drops its databases. */
export function dropCommand({ env }: Pick<PlannedService, "env">): string[] {
  return peerCommand("rebuild-dbs", "CORE_LEDGER_STATE_COUCHDBCONFIG_USERNAME" in env);
}
