import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Command } from "commander";
import { limits } from "../hosts/limits.js";
import { dial, SshError, type SshTarget } from "../hosts/ssh/index.js";
import { confirm } from "./confirm.js";
import { currentState } from "./current-state.js";
import { type Answering, forgetRefusals } from "./forget-refusal.js";
import { type Forgotten, forgetServer, serversIn } from "./forget-state.js";
import { importState, needingServers, placeOf, planOf, type StackPlace } from "./place.js";
import { recordEvent } from "./record-event.js";
import { nameIn, type StateExport } from "./state.js";
import type { ExitStatus, Finish, Verb } from "./verb.js";

const details = `
Use this when a server is permanently lost, so that pulumi up and destroy do not wait for it. Edit the stack file first:

  to move or drop its services    remove them from the server
  to use a replacement machine    set hostKey to the new machine's key; keep the name and address

The command removes the server's preparation, images, volumes, containers and dependent steps from the state and saves
a backup of the previous state. The server's disks are not touched. Protected volumes require --with-volumes.
It refuses if the server responds, if the stack file still assigns services to the lost machine, or if no other server
responds (this machine may be offline).

Then run pulumi up. If a member of a bootstrapped quorum would start empty, the update fails and prints the command that
accepts the data loss; see docs/guides/teardown.md.

Examples:
  ./consortium forget k4 --stack prod
  ./consortium forget k4 --stack prod --with-volumes --yes --json

Exit status: 0 forgotten, 1 refused, 2 the state could not be read or written.`;

const lostNode =
  "For a lost node, run kubectl delete node NAME, then ./consortium replace SERVICE --with-data";

/** Parsed command-line options. */
interface ForgetOptions {
  readonly stack?: string;
  readonly file?: string;
  readonly withVolumes?: true;
  readonly yes?: true;
  readonly json?: true;
}

/** The removed resources, or the reasons for a refusal. */
export interface ForgetReport {
  readonly stack: string;
  readonly server: string;
  /** URNs of the removed resources. */
  readonly removed: readonly string[];
  /** Empty when the server is forgotten. */
  readonly refused: readonly string[];
  /** Path of the backup of the previous state. */
  readonly backup?: string;
}

export const forget: Verb = {
  register(program: Command, finish: Finish): void {
    program
      .command("forget")
      .summary("Remove a lost server from the state")
      .description("Remove a permanently lost server from the state. Needs no SSH access to it.")
      .argument("<server>", "server name in the stack file")
      .option("--stack <name>", "stack name (default: the selected stack)")
      .option("--file <file>", "stack file (default: Pulumi.<stack>.yaml)")
      .option("--with-volumes", "also remove its protected volumes from the state; their data is lost")
      .option("--yes", "skip the confirmation prompt")
      .option("--json", "print the result as JSON {stack, server, removed, refused, backup}")
      .addHelpText("after", details)
      .action(async (server: string, options: ForgetOptions) => {
        const place = await placeOf(options);
        const plan = needingServers(await planOf(place), lostNode);
        const named = plan.servers.find(({ name }) => name === server)?.ssh;
        const state = await currentState(place, {
          ...plan,
          servers: plan.servers.filter(({ name }) => name !== server),
        });
        const status = await forgetIn(state, { place, server, named }, options);
        if (status !== 0) finish(status);
      });
  },
};

/** The stack and the server to forget. */
interface Meant {
  readonly place: StackPlace;
  readonly server: string;
  /** The address of a server of this name in the stack file, if it has services. */
  readonly named: SshTarget | undefined;
}

/** Removes a server from the state, or reports the reasons for refusing. Returns the exit status. */
export async function forgetIn(
  state: StateExport,
  { place, server, named }: Meant,
  options: Pick<ForgetOptions, "withVolumes" | "yes" | "json">,
): Promise<ExitStatus> {
  const known = serversIn(state).find(({ name }) => name === server)?.ssh;
  const forgotten = forgetServer(state, server);
  const reasons = forgetRefusals({
    server,
    known,
    named,
    answering: known ? await whoAnswers(state, server, known) : { kind: "nothing" },
    protectedNames: forgotten.removed
      .filter((resource) => resource.protect === true)
      .map(({ urn }) => nameIn(urn)),
    protectedToo: options.withVolumes ? "yes" : "no",
  });
  process.stderr.write(intentOf(place, server, forgotten, reasons));
  const print = (more: Pick<ForgetReport, "removed" | "backup">) => {
    const report: ForgetReport = { stack: place.stack, server, refused: reasons, ...more };
    process.stdout.write(`${JSON.stringify(report, null, 2)}\n`);
  };
  if (reasons.length > 0) {
    if (options.json) print({ removed: [] });
    return 1;
  }
  if (!options.yes && !(await confirm("Type the server's name to forget it:", server))) return 1;

  return recordEvent(place, { verb: "forget", arguments: { server } }, async () => {
    const backup = keepBackup(place, server, state);
    await importState(place, forgotten.state);
    if (options.json) print({ removed: forgotten.removed.map(({ urn }) => urn), backup });
    else process.stdout.write(doneText(place, server, backup));
    return 0;
  });
}

/** Probes the server's last known address. A missing response is conclusive only if another server responds. */
async function whoAnswers(state: StateExport, server: string, target: SshTarget): Promise<Answering> {
  if (target.jump && (await failureOf(target.jump)) !== undefined)
    return { kind: "unknown", reason: `cannot log in to its jump host ${target.jump.host}` };
  const failure = await failureOf(target);
  if (failure === undefined) return { kind: "the server" };
  if (failure.failure === "host-key") return { kind: "another machine" };
  if (!["unreachable", "handshake", "lost", "timeout"].includes(failure.failure))
    return { kind: "unknown", reason: failure.message };
  const others = serversIn(state).filter(({ name }) => name !== server);
  if (others.length === 0) return { kind: "nothing" };
  const found = await Promise.all(others.map(({ ssh }) => reaches(ssh, target)));
  const witness = others[found.indexOf(true)];
  if (witness)
    return {
      kind: "unknown",
      reason: `${witness.name} still receives an SSH banner from ${target.host}; only this machine or its jump host cannot reach it`,
    };
  return found.includes(false)
    ? { kind: "nothing" }
    : { kind: "unknown", reason: "no other server of the stack responds either; this machine may be offline" };
}

/** Checks from another server whether SSH responds at the target's address. Undefined if that server is down. */
async function reaches(from: SshTarget, { host, port }: SshTarget): Promise<boolean | undefined> {
  const link = await dial(from).catch(() => undefined);
  if (!link) return undefined;
  try {
    const signal = AbortSignal.timeout(limits.openSeconds * 1000);
    const [greeting] = await once(await link.connectTcp(host, port), "data", { signal });
    return String(greeting).startsWith("SSH-");
  } catch {
    return false;
  } finally {
    await link.close();
  }
}

/** Tries to log in to a server and returns the error, if any. */
async function failureOf(target: SshTarget): Promise<SshError | undefined> {
  try {
    await (await dial(target)).close();
    return undefined;
  } catch (error) {
    if (error instanceof SshError) return error;
    throw error;
  }
}

/** Formats the planned changes, or the reasons for a refusal. */
export function intentOf(
  { stack }: Pick<StackPlace, "stack">,
  server: string,
  { removed }: Pick<Forgotten, "removed">,
  reasons: readonly string[],
): string {
  if (reasons.length > 0)
    return [
      `cannot forget server ${server} of stack ${stack}:`,
      ...reasons.map((one) => `  ${one}`),
      "",
    ].join("\n");
  return [
    `stack ${stack}: remove from the state, without touching the disks of ${server}:`,
    ...removed.map(
      ({ urn, type, protect }) =>
        `  ${type.split(":").at(-1)} ${nameIn(urn)}${protect === true ? ", protected" : ""}`,
    ),
    "",
  ].join("\n");
}

/** Saves the previous state, with its secrets encrypted, next to the audit log. */
function keepBackup({ file, label }: StackPlace, server: string, state: StateExport): string {
  const folder = join(dirname(file), ".consortium");
  mkdirSync(folder, { recursive: true });
  const time = new Date().toISOString().replace(/[:.]/g, "-");
  const backup = join(folder, `${label}-before-forget-${server}-${time}.json`);
  writeFileSync(backup, JSON.stringify(state), { mode: 0o600 });
  return backup;
}

function doneText({ stack }: StackPlace, server: string, backup: string): string {
  return [
    `Removed ${server} from the state. Backup of the previous state: ${backup}`,
    `Next: pulumi up --stack ${stack}`,
    "",
  ].join("\n");
}
