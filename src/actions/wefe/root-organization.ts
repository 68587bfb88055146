import { ConnectionPool } from "../../runtime/connection-pool.js";
import { dockerRuntime } from "../../runtime/docker/runtime.js";
import type { Host } from "../../runtime/host.js";
import { rootOrganizationId as id, sqlString } from "../../topology/wefe/plan/root-organization.js";
import type { Action } from "../action.js";

/** `wefe:RootOrganization`: renames the IAM root organisation in a member's MySQL (WeFe documentation, 7.5). */
export interface RootOrganizationSpec {
  readonly server: Host;
  /** MySQL's container. */
  readonly container: string;
  readonly name: string;
  /** ID of the container. The action runs again for a new container, because its data may be new too. */
  readonly id: string;
}

/**
 * A shell command for the MySQL container. It runs the SQL from standard input and prints the result unescaped. The
 * password is passed in the environment, because an argument would be visible in the process list.
 */
export const mysqlClient =
  'MYSQL_PWD="$MYSQL_ROOT_PASSWORD" exec mysql --batch --raw --skip-column-names -uroot welab_iam';

/** Sets the name and verifies it by reading it back. Idempotent. */
export const rootOrganization: Action<RootOrganizationSpec> = {
  run: ({ server, container, name }) =>
    ConnectionPool.during(async (connections) => {
      const mysql = await dockerRuntime(connections).to({ server, container });
      const { code, stdout, stderr } = await mysql.run(["sh", "-c", mysqlClient], { stdin: renameSql(name) });
      if (code !== 0) throw new Error(`${server.name}: ${container}: ${stderr.trim()}`);
      const wrong = findNameMismatch(stdout, name);
      if (wrong !== undefined) throw new Error(`${server.name}: ${wrong}`);
      return { name };
    }),
};

/** Compares the output of `mysql --batch --raw` with the desired name. Returns the problem, or undefined. */
export function findNameMismatch(output: string, name: string): string | undefined {
  const found = output.replace(/\n$/, "");
  if (found === name) return undefined;
  return found === ""
    ? `welab_iam.org_info has no row ${id}, so the root organisation cannot be named. Start IAM once, then run pulumi up again`
    : `MySQL stored the root organisation's name as ${JSON.stringify(found)} instead of ${JSON.stringify(name)}. Choose a name that the column org_info.org_name can hold`;
}

/** Returns SQL that sets the root organisation's name and reads it back. */
export function renameSql(name: string): string {
  return [
    "SET NAMES utf8mb4;",
    `UPDATE org_info SET org_name = ${sqlString(name)} WHERE id = '${id}';`,
    `SELECT org_name FROM org_info WHERE id = '${id}';`,
    "",
  ].join("\n");
}
