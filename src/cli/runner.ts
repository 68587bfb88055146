import { accessSync, constants, existsSync, statSync } from "node:fs";
import { type Command, InvalidArgumentError, Option } from "commander";
import { asCommand, shareEvent, warnUnrecorded } from "../actions/records/audit.js";
import { recordLocationOf } from "../actions/records/record-store.js";
import type { Risk } from "../actions/risks.js";
import { risks } from "../actions/risks.js";
import { type CommandContext, withSilences } from "../operations/command-context.js";
import { UsageError } from "../operations/errors.js";
import { discoveryWatcher, readQuorumClients } from "../operations/networks.js";
import type { Change, Outcome } from "../operations/outcome.js";
import { recordEvent } from "../operations/record-event.js";
import { resolveStack, resolveStackFile } from "../operations/stack/locate.js";
import { openStack } from "../operations/stack/open.js";
import type { StackRef } from "../operations/stack/stack-ref.js";
import type { EarlyExport } from "../operations/stack/state.js";
import { StateCache } from "../operations/stack/state-cache.js";
import { operationsOf } from "../operations/target.js";
import { quotedText } from "../operations/text/lines.js";
import { paintFor, table } from "../operations/text/table.js";
import { ConnectionPool, interactiveDialPolicy } from "../runtime/connection-pool.js";
import { createRuntime } from "../runtime/create-runtime.js";
import { inScope, logProgress, logToStderr } from "../runtime/scope.js";
import { CommandPool } from "../runtime/ssh/command-pool.js";
import { messageOf } from "../runtime/ssh/errors.js";
import { reportingWaits } from "../runtime/waiting.js";
import type { Plan } from "../topology/plan/model/plan.js";
import type { AnyCommand, CliCommand } from "./command.js";
import { createPrompt } from "./output/prompt.js";
import { explainSystemError } from "./system-error.js";

/** The options that the runner adds to commands. */
type CommonOptions = Partial<
  Record<"stack" | "cwd" | "configFile", string> & Record<"json" | "dryRun" | "yes", true>
>;

/** The state that all commands share when they are registered. */
interface Registration {
  /** The names of the commands that write to the audit log. */
  readonly audited: readonly string[];
  /** Receives the exit status of a command that did not throw. */
  finish(status: number): void;
  readonly early?: EarlyExport | undefined;
}

/** Registers a command and adds the common options that its declaration requires. */
export function register(
  parent: Command,
  declared: AnyCommand,
  registration: Registration,
  siblings: readonly AnyCommand[] = [],
): void {
  const { name, summary, description = `${summary}.`, details = "" } = declared;
  const command = parent
    .command(name, { hidden: "hidden" in declared })
    .summary(summary)
    .description(description)
    .showHelpAfterError(
      `(consortium ${parent.parent ? `${parent.name()} ` : ""}${name} --help shows the usage)`,
    )
    .addHelpText("after", typeof details === "string" ? details : details(registration.audited));
  if ("subcommands" in declared) {
    command.helpCommand(false);
    for (const subcommand of declared.subcommands)
      register(command, subcommand, registration, declared.subcommands);
    return;
  }
  if (declared.needs !== "nothing") {
    const required = declared.requiresStackName === true;
    const help = `stack name${required ? " (required)" : " (default: the selected Pulumi stack)"}`;
    command
      .addOption(new Option("-s, --stack <name>", help).makeOptionMandatory(required))
      .option("--config-file <file>", "stack file, as for pulumi (default: Pulumi.<stack>.yaml)")
      .option("--cwd <dir>", "look for the Pulumi project here; other paths are not affected");
  }
  declared.configure?.(command);
  if (declared.accepts) addAcceptOption(command, declared.accepts);
  if (declared.dryRun)
    command.option("--dry-run", declared.dryRun).option("--yes", "never prompt for confirmation");
  if (declared.json) command.option("--json", declared.json);
  const run = (one: CliCommand<never>, options: CommonOptions, args: readonly never[]): Promise<number> => {
    const runSibling = (sibling: string) =>
      run(siblings.find(({ name }) => name === sibling) as CliCommand<never>, { ...options, yes: true }, []);
    const auditName = auditNameOf(one, parent.parent ? parent.name() : undefined);
    return execute(one, auditName, { options, args, early: registration.early, runSibling });
  };
  command.action(async () => {
    try {
      const work = () => run(declared, command.opts(), command.processedArgs as never[]);
      registration.finish(await withSharedLogins(declared, work));
    } catch (error) {
      throw explainSystemError(error);
    }
  });
}

/** Runs a command with one login for each server. On a terminal, one that only inspects names the servers that are late. */
async function withSharedLogins({ dryRun }: CliCommand<never>, work: () => Promise<number>): Promise<number> {
  const ssh = new CommandPool();
  const run = () => inScope({ signal: new AbortController().signal, ssh, log: logToStderr }, work);
  try {
    return await (dryRun === undefined && process.stderr.isTTY ? reportingWaits(logProgress, run) : run());
  } finally {
    await ssh.close();
  }
}

function addAcceptOption(command: Command, allowed: readonly Risk[]): void {
  const parse = (id: string, earlier: readonly string[] = []) => {
    if (allowed.some((one) => one === id.replace(/^(unread-ledger|empty-start):.+/, "$1")))
      return [...earlier, id];
    throw new InvalidArgumentError(`Use one of ${allowed.join(", ")}.`);
  };
  const rows = table(
    allowed.map((id) => [id, risks[id]]),
    { indent: "  " },
  );
  command
    .option(
      "--accept <id>",
      "continue despite this risk, and record that in the audit log (repeatable)",
      parse,
    )
    .addHelpText("after", `\nIDs for --accept:\n${rows.join("\n")}`);
}

/** Returns the names of the commands that write to the audit log, which is stored next to a stack file. */
export function auditedCommands(commands: readonly AnyCommand[], parent?: string): string[] {
  return commands.flatMap((command) => {
    if ("subcommands" in command) return auditedCommands(command.subcommands, command.name);
    return command.dryRun && command.needs !== "nothing" ? auditNameOf(command, parent) : [];
  });
}

function auditNameOf({ name, auditName }: CliCommand<never>, parent: string | undefined): string {
  return auditName ?? (parent === undefined ? name : `${parent} ${name}`);
}

interface Execution {
  readonly options: CommonOptions;
  readonly args: readonly never[];
  readonly early: EarlyExport | undefined;
  /** Runs another subcommand on the same stack, without its prompt. Returns its exit status. */
  runSibling(name: string): Promise<number>;
}

/** Runs a command, applies its change, prints the outcome and returns the exit status. */
async function execute(
  declared: CliCommand<never>,
  auditName: string,
  { options, args, early, runSibling }: Execution,
): Promise<number> {
  const invocation = {
    options: options as never,
    paint: paintFor(process.stdout),
    show: (text: string) => (options.json ? process.stderr : process.stdout).write(text),
  };
  const complete = async (planned: Outcome, target: Target) => {
    const { change } = planned;
    let outcome = planned;
    if (change && !options.dryRun) {
      const isSkipped = options.yes && (change.confirm === false || !change.confirm?.isRequired);
      if (!isSkipped && !(await confirm(change))) return 1;
      outcome = await applyChange(change, change.auditName ?? auditName, target);
    }
    const { report, text, notice, offer, status = 0 } = outcome;
    const output = options.json && report !== undefined ? `${JSON.stringify(report, null, 2)}\n` : text;
    if (output) process.stdout.write(output);
    if (notice) process.stderr.write(notice);
    const isOffered = offer && process.stdin.isTTY && !options.yes && !options.dryRun && !options.json;
    return isOffered && (await ask(offer.question)) === "yes" ? runSibling(offer.subcommand) : status;
  };
  if (declared.needs === "nothing") return complete(await declared.run(invocation, ...args), {});
  const selected = { ...options, cache: new StateCache() };
  const stackRef = await (declared.needs === "stack file"
    ? resolveStackFile(selected)
    : resolveStack(selected, early));
  if (!stackRef.applied && existsSync(stackRef.file)) requireReadable(stackRef.file);
  // Its updates would run without settings.
  if (declared.dryRun && stackRef.applied?.origin === "another file")
    throw new UsageError(
      `stack ${stackRef.stack} was deployed from another file than ${stackRef.file}. Pass it with --config-file`,
    );
  if (declared.needs === "stack" || declared.needs === "stack file")
    return complete(await declared.run({ ...invocation, stackRef }, ...args), { stackRef });
  const work = async (context: CommandContext) =>
    complete(await declared.run({ ...invocation, stackRef, context }, ...args), { stackRef, context });
  const stack = openStack(stackRef);
  const warn = declared.expectsEdits && (() => {});
  const plan = declared.needs === "deployed plan" ? await stack.deployed(warn) : (await stack.desired()).plan;
  return declared.needs === "plan" ? withPlanContext(plan, work) : withCommandContext(stackRef, plan, work);
}

/** Fails early, because an unreadable file would otherwise get the exit status of an invalid one. */
function requireReadable(file: string): void {
  if (statSync(file).isDirectory()) throw new UsageError(`${file} is a directory, but must be a stack file`);
  accessSync(file, constants.R_OK);
}

interface Target {
  readonly stackRef?: StackRef;
  readonly context?: CommandContext;
}

/** Applies a confirmed change and records it in the audit log. */
export async function applyChange(
  change: Change,
  auditName: string,
  { stackRef, context }: Target,
): Promise<Outcome> {
  let outcome: Outcome = {};
  const apply = async () => {
    // The state may have changed during the prompt, and the change may write it.
    stackRef?.cache?.end();
    outcome = await asCommand(auditName, () => change.apply()).catch((error: unknown) => {
      if (!change.onError) throw error;
      return { ...change.onError(messageOf(error)), status: 1 };
    });
    if (outcome.status) await context?.silences?.end([]);
    return outcome.status ?? 0;
  };
  const { audit, shared } = change;
  if (!stackRef || !audit) return apply().then(() => outcome);
  const entry = { command: auditName, arguments: audit };
  const kind = shared ?? (audit.accepted ? "override" : undefined);
  await recordEvent(stackRef, entry, async (time) => {
    if (!kind) return apply();
    const share = async () =>
      shareEvent(recordLocationOf(context?.plan ?? (await openStack(stackRef).deployed(() => {}))), {
        kind,
        time,
        ...entry,
      });
    try {
      await share();
    } catch (error) {
      if (kind === "export")
        throw new UsageError(
          `the key was not exported, because the shared audit log cannot be written:\n${quotedText(messageOf(error))}\nNext: make one server or the cluster reachable and writable, and run the command again. To find the cause, run: npx consortium check --stack ${stackRef.stack}`,
        );
      // A restore to new servers creates the log's directory.
      return apply().finally(() => share().catch((again: unknown) => warnUnrecorded(kind, again)));
    }
    return apply();
  });
  return outcome;
}

/** Prompts for confirmation and returns whether the user confirmed. Returns false if stdin is not a terminal. */
async function confirm({
  confirm: prompt = { question: "Continue? Type yes:", answer: "yes" },
}: Change): Promise<boolean> {
  if (prompt === false) return true;
  if (!process.stdin.isTTY) {
    process.stderr.write(
      `consortium: cannot prompt without a terminal; nothing was changed. ${prompt.withoutTerminal ?? "Pass --yes to continue"}\n`,
    );
    return false;
  }
  if ((await ask(prompt.question)) === prompt.answer) return true;
  process.stderr.write("nothing was changed\n");
  return false;
}

async function ask(question: string): Promise<string> {
  using terminal = createPrompt();
  return (await terminal.question(`${question} `)).trim();
}

/**
 * Runs `work` with connections to a stack's servers, then closes them. Does not run a Pulumi program. Client
 * certificates, if members require them, are read from the stack outputs.
 * @throws UsageError when required outputs cannot be read.
 */
export async function withCommandContext<T>(
  stackRef: StackRef,
  plan: Plan,
  work: (context: CommandContext) => Promise<T>,
): Promise<T> {
  await operationsOf(plan).requireOwnership();
  const clients = await readQuorumClients(plan, stackRef);
  return ConnectionPool.during((connections) => {
    const runtime = createRuntime(connections);
    const watchDiscovery = discoveryWatcher(stackRef, { plan, runtime });
    return withSilences({ plan, connections, runtime, clients, watchDiscovery, accepted: [] }, work);
  });
}

/** Like {@link withCommandContext}, but requires neither ownership nor outputs, and gives up on a server soon. */
function withPlanContext<T>(plan: Plan, work: (context: CommandContext) => Promise<T>): Promise<T> {
  return ConnectionPool.during(
    (connections) =>
      work({ plan, connections, runtime: createRuntime(connections), clients: {}, accepted: [] }),
    interactiveDialPolicy,
  );
}
