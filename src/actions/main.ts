import { text } from "node:stream/consumers";
import { sanitizeStream } from "../runtime/sanitize-stream.js";
import { inScope, logToStderr } from "../runtime/scope.js";
import { messageOf } from "../runtime/ssh/errors.js";
import { SshPool } from "../runtime/ssh/pool.js";
import { exitWithParent } from "./parent.js";
import { loadAction } from "./registry.js";
import { acceptedIn } from "./risks.js";

async function run(name: string): Promise<string> {
  const action = await loadAction(name);
  const { spec, secrets = {} } = JSON.parse(await text(process.stdin));
  const previous = process.env.PULUMI_COMMAND_STDOUT;
  // One login to a jump host for all servers, because sshd blocks an address after a few rejected ones.
  const ssh = new SshPool();
  const result = await inScope({ signal: new AbortController().signal, ssh, log: logToStderr }, () =>
    action.run(spec, secrets, previous ? JSON.parse(previous) : undefined, acceptedIn),
  ).finally(() => ssh.close());
  return result === undefined ? "" : `${JSON.stringify(result)}\n`;
}

/**
 * Runs the action of a Command with `{ spec, secrets }` from stdin. Exits with status 0 and the result on stdout, or with
 * 1 and the error on stdout: Pulumi shows stderr as progress, and would show an error there twice.
 * @param parent the process that started this one
 */
export function runCommand(name: string, parent: number): void {
  exitWithParent(parent);
  sanitizeStream(process.stdout);
  sanitizeStream(process.stderr);
  // An open SSH connection must not keep the process alive.
  const exit = (status: number, output: string) => process.stdout.write(output, () => process.exit(status));
  run(name).then(
    (result) => exit(0, result),
    (error: unknown) => exit(1, `${messageOf(error)}\n`),
  );
}
