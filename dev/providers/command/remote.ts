import { limits } from "../../../src/runtime/limits.js";
import { outputSinks } from "../../../src/runtime/ssh/output.js";
import type { SshPool } from "../../../src/runtime/ssh/pool.js";
import { describeTarget } from "../../../src/runtime/ssh/target.js";
import { Fields } from "../rpc/fields.js";
import type { Kind } from "../rpc/kind.js";
import { checkConnection, getPooledConnection } from "./connection.js";
import { type CommandOutcome, commandKind, type Run } from "./run.js";

/** Implements command.remote.Command over the shared SSH connections. */
export function remoteKind(pool: SshPool): Kind {
  return {
    required: ["connection"],
    optional: ["addPreviousOutputInEnv", "create", "delete", "logging", "stdin", "triggers", "update"],
    refused: { environment: "pass the values on standard input" },
    check: (inputs) => checkConnection(inputs.object("connection")),
    ...commandKind((run) => runRemotely(pool, run)),
  };
}

async function runRemotely(pool: SshPool, run: Run): Promise<CommandOutcome> {
  const connection = run.inputs.object("connection") ?? new Fields({});
  const conn = getPooledConnection(pool, connection);
  const stdin = run.inputs.text("stdin");
  const collected = outputSinks({}, server(connection));
  const { code } = await conn.exec(run.command, {
    signal: run.operation.signal,
    timeoutSeconds: limits.installSeconds,
    onStdout: (chunk) => {
      collected.stdout(chunk);
      run.onStdout(chunk.toString());
    },
    onStderr: (chunk) => {
      collected.stderr(chunk);
      run.onStderr(chunk.toString());
    },
    ...(stdin === undefined ? {} : { stdin }),
  });
  const outcome = { code, ...collected.text() };
  if (code !== 0) outcome.stdout = `${outcome.stdout.trimEnd()}\n(on ${server(connection)})`.trimStart();
  return outcome;
}

function server(connection: Fields): string {
  return describeTarget({
    host: connection.text("host") ?? "",
    port: connection.number("port") ?? 22,
    user: connection.text("user") ?? "root",
    hostKey: "",
  });
}
