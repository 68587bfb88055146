/** Clients for the databases of the WeFe demo. No other host can reach them, so each runs in the database's container. */

import { commandLine } from "../../../src/runtime/ssh/quote.js";
import { onHost } from "./hosts.js";

const exec = (host: string, container: string, ...argv: string[]) =>
  onHost(host, commandLine(["docker", "exec", container, ...argv]));

/** Runs SQL in the member's database, as root. */
export function wefeSql(stack: string, statement: string): Promise<string> {
  const client = 'mysql -N -uroot -p"$MYSQL_ROOT_PASSWORD" -e "$0" 2>/dev/null';
  return exec("m1", `${stack}-alpha-mysql`, "sh", "-c", client, statement);
}

/** Evaluates an expression in the union's MongoDB, and returns its value. */
export async function wefeMongo<T>(stack: string, expression: string, password = "wefepass"): Promise<T> {
  const login = ["-u", "wefe", "-p", password, "--authenticationDatabase", "admin", "wefe_union"];
  const script = `print(JSON.stringify(${expression}))`;
  return JSON.parse(await exec("u1", `${stack}-union-mongo`, "mongo", "--quiet", ...login, "--eval", script));
}

/** Runs a command in the member's Redis. */
export function wefeRedis(stack: string, ...command: string[]): Promise<string> {
  return exec("m1", `${stack}-alpha-redis`, "redis-cli", "--no-auth-warning", "-a", "wefepass", ...command);
}

/** Does what the board does when a user initialises the member, so that its gateway listens. */
export async function joinUnion(stack: string): Promise<void> {
  await wefeSql(stack, "UPDATE wefe_board.global_config SET value = 0 WHERE name = 'rsa_private_key'");
}
