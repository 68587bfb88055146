import { serverOf } from "../../actions/gates/member.js";
import { UsageError } from "../../operations/errors.js";
import { selectionHelp, selectService } from "../../operations/selection.js";
import { openStack } from "../../operations/stack/open.js";
import { operationsOf } from "../../operations/target.js";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import { createRuntime } from "../../runtime/create-runtime.js";
import { noLimit } from "../../runtime/limits.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import type { CliCommand } from "../command.js";

const details = `
Standard input, output and error are passed through unchanged. If you press Ctrl-C or the output pipe closes, the
command disconnects, but the program might keep running in the container.

No TTY is allocated, because docker exec -it and kubectl exec -it already handle terminals. Use them for a shell.

The audit log (npx consortium audit) records the service and the program name, but not the arguments.
${selectionHelp}

Examples:
  npx consortium service exec --stack prod node0.org1.example.com -- env
  npx consortium service exec --stack prod 'server:k1' -- df -h
  npx consortium service exec --stack prod node1 -- sh -c 'cat > /tmp/probe' <probe

Exit status: the exit status of the program, or one of the following:
  2    the service is unreachable
  130  you pressed Ctrl-C
  141  the output pipe was closed`;

/** The shell's exit statuses for SIGINT and SIGPIPE. */
const interrupted = 130;
const unread = 141;

export const exec: CliCommand = {
  name: "exec",
  summary: "Run a program in a service's container",
  details,
  needs: "stack",
  configure: (command) =>
    command
      .usage("[options] <service> -- <program> [arguments...]")
      .argument("<service>", "service name or a pattern that matches one service")
      .argument("<program...>", "the program and its arguments, after --")
      .hook("preAction", (self) => {
        const { json, yes, dryRun } = self.opts();
        if ((json || yes || dryRun) && !self.parent?.args.includes("--"))
          throw new UsageError(
            "put -- before the program name; otherwise exec treats the program's options as its own",
          );
      }),
  dryRun: "show the selected service without running the program",
  json: "print {stack, service, program, status} as JSON; the program's output goes to stderr",
  async run({ stackRef, options }, pattern: string, words: readonly string[]) {
    const plan = await openStack(stackRef).deployed();
    const service = selectService(plan, pattern);
    await operationsOf(plan).requireOwnership();
    const audit = { service: service.name, program: words[0] ?? "" };
    const report = { stack: stackRef.stack, ...audit };
    const apply = async () => {
      const output = options.json ? process.stderr : process.stdout;
      const status = await runInContainer(plan, service, words, output);
      return { report: { ...report, status }, status };
    };
    const text = `stack ${stackRef.stack}: run ${audit.program} in ${service.name}\n`;
    return { report, text, change: { confirm: false, audit, apply } };
  },
};

/** Runs a program in a container, attached to this process's standard streams, and returns its exit status. */
async function runInContainer(
  plan: Plan,
  service: PlannedService,
  words: readonly string[],
  output: NodeJS.WritableStream,
): Promise<number> {
  const stop = new AbortController();
  const onInterrupt = () => stop.abort(interrupted);
  // If the output pipe closes, the program's exit status is unknown and must not be reported as 0.
  const onUnread = () => stop.abort(unread);
  process.once("SIGINT", onInterrupt);
  process.stdout.once("error", onUnread);
  process.stderr.once("error", onUnread);
  try {
    return await ConnectionPool.during(async (connections) => {
      const server = serverOf(plan, service);
      const streams = {
        stdin: process.stdin,
        signal: stop.signal,
        timeoutSeconds: noLimit,
        onStdout: (chunk: Buffer) => output.write(chunk),
        onStderr: (chunk: Buffer) => process.stderr.write(chunk),
      };
      const handle = await createRuntime(connections).to({ container: service.container, server });
      return (await handle.exec(words, streams)).code;
    }, failFast);
  } catch (error) {
    if (stop.signal.aborted) return Number(stop.signal.reason);
    throw new UsageError(messageOf(error));
  } finally {
    process.off("SIGINT", onInterrupt);
    process.stdout.off("error", onUnread);
    process.stderr.off("error", onUnread);
    // An open stdin would keep this process alive after the program exits.
    process.stdin.destroy();
  }
}
