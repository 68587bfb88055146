import { type ChildProcessByStdio, spawn } from "node:child_process";
import { appendFile, mkdir, readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import type { Readable } from "node:stream";
import { parse, stringify } from "yaml";
import { labEnvironment } from "../../../dev/lab/environment.js";
import type { Inventory } from "../../../dev/lab/inventory.js";
import { inventoryFile } from "../../../dev/lab/lab.js";
import { stateFolder } from "../../../dev/tools/environment.js";
import type { ChannelReport } from "../../../src/cli/fabric/verify.js";
import type { StackInput } from "../../../src/config/schema.js";
import { eventFile } from "../../../src/operations/event-file.js";
import type { DescribedBlock } from "../../../src/protocols/ledger.js";
import { cachePath, checkoutPath } from "../../../src/runtime/checkout.js";
import { type ProcessResult, tryRun } from "../../../src/runtime/process.js";
import { statusIn } from "../../../src/state/status.js";
import { withAccepted } from "../../support/accepted.js";
import type { ReferenceStack } from "../../support/topology/stack.js";
import { createWorkspace } from "./workspace.js";

/** The parts of a stack file's `config:` that tests edit. */
export interface Configuration {
  "consortium:data"?: StackInput["data"];
  "consortium:accept"?: StackInput["accept"];
  "consortium:backup"?: Readonly<Record<string, unknown>>;
  "consortium:monitoring"?: Readonly<Record<string, unknown>>;
  "consortium:overrides"?: StackInput["overrides"];
  "consortium:cluster"?: StackInput["cluster"];
  "consortium:inventory"?: string;
  "consortium:jumpHosts"?: StackInput["jumpHosts"];
  /** Secrets appear here in Pulumi's encrypted form. */
  "consortium:images"?: {
    archives?: string;
    references?: Record<string, string>;
    registry?: { server: string };
    credentials?: typeof planted & { readonly password?: { readonly secure: string } };
  };
  "consortium:fabric": ReferenceStack["fabric"];
  "consortium:fisco": StackInput["fisco"] & {};
}

/** Login for an unused registry. Its password is a secret that the tests plant. */
const planted = { address: "registry.invalid", username: "reader" } as const;

export type Program = "pulumi" | "consortium";

/** A command line and its working directory. */
export interface Invocation {
  readonly argv: readonly [string, ...string[]];
  readonly cwd: string;
}

/** A stack that deploys the real Pulumi program to the lab and is operated through the real CLI. */
export class LabStack {
  readonly name: string;
  /** Log file with the output of all commands, for the secret search. */
  readonly log: string;
  /** Temporary directory of all commands, also searched for secrets. The path is short because it holds sockets. */
  readonly temporary: string;
  /** The Pulumi project's directory. */
  readonly folder: string;
  readonly #file: string;
  readonly #env: Record<string, string>;
  #password: { readonly secure: string } | undefined;

  protected constructor(name: string, file: string, folder: string, env: Record<string, string>) {
    this.name = name;
    this.#file = file;
    this.folder = folder;
    this.temporary = join(tmpdir(), `consortium-${name}`);
    this.#env = { ...env, TMPDIR: this.temporary };
    this.log = cachePath("stacks", name, "commands.log");
  }

  /** Creates the stack from a test stack file. */
  static async create(name: string, file: string): Promise<LabStack> {
    await mkdir(stateFolder, { recursive: true });
    const folder = await createWorkspace(name, checkoutPath(file));
    const stack = new LabStack(name, checkoutPath(file), folder, await labEnvironment());
    await mkdir(stack.temporary, { recursive: true, mode: 0o700 });
    await writeFile(stack.log, "");
    await stack.pulumi("stack", "select", "--create", name);
    return stack;
  }

  /** Path of the current stack file. */
  get file(): string {
    return join(this.folder, `Pulumi.${this.name}.yaml`);
  }

  /** Command-line options that select this stack. */
  get stackOptions(): readonly string[] {
    return ["--cwd", this.folder, "--stack", this.name];
  }

  /** Path of the stack's audit file. */
  get auditFile(): string {
    return eventFile({ file: this.file });
  }

  /** Socket of the ssh agent that holds the lab's key. */
  get agentSocket(): string {
    return this.#env.SSH_AUTH_SOCK ?? "";
  }

  /** Makes the programs in a directory available to subsequent commands. */
  addToPath(directory: string): void {
    this.#env.PATH = `${directory}${delimiter}${this.#env.PATH}`;
  }

  /** Runs `pulumi ARGS` in the stack's directory. Does not throw on a non-zero exit status. */
  async pulumi(...args: string[]): Promise<ProcessResult> {
    return await this.#run("pulumi", args);
  }

  /** Like `pulumi`, but does not log the output. Use it for output that contains secrets. */
  async pulumiUnlogged(...args: string[]): Promise<ProcessResult> {
    return await this.#runUnlogged("pulumi", args);
  }

  /** Sets a registry login with a secret password, which {@link configure} preserves. */
  async plantRegistryLogin(password: string): Promise<void> {
    const path = "consortium:images.credentials.password";
    const { code, stderr } = await tryRun(
      ["pulumi", "-C", this.folder, "config", "set", "--secret", "--path", path, "--stack", this.name],
      // Pass the value on stdin to keep it out of the process list.
      { cwd: checkoutPath(), env: this.#env, stdin: password },
    );
    if (code !== 0) throw new Error(`pulumi config set: exit status ${code}\n${stderr}`);
    const { config } = parse(await readFile(this.file, "utf8")) as { config: Configuration };
    this.#password = config["consortium:images"]?.credentials?.password;
    if (this.#password?.secure === undefined) throw new Error(`${this.file}: no encrypted password`);
    await this.configure();
  }

  /**
   * Starts `pulumi ARGS` without waiting, so that the caller can interrupt it. It runs in its own process group, as in
   * a terminal, where Ctrl-C reaches the whole group. Its output is not logged.
   */
  spawnPulumi(...args: string[]): ChildProcessByStdio<null, Readable, Readable> {
    return this.#spawn("pulumi", args);
  }

  /** Starts `npx consortium ARGS --stack NAME` without waiting, like {@link spawnPulumi}. */
  spawnConsortium(...args: string[]): ChildProcessByStdio<null, Readable, Readable> {
    return this.#spawn("consortium", [...args, ...this.stackOptions]);
  }

  #spawn(program: Program, args: readonly string[]): ChildProcessByStdio<null, Readable, Readable> {
    const { argv, cwd } = this.invocation(program, args, ["PULUMI_SKIP_CHECKPOINTS=false"]);
    return spawn(argv[0], argv.slice(1), {
      cwd,
      env: { ...process.env, ...this.#env },
      detached: true,
      stdio: ["ignore", "pipe", "pipe"],
    });
  }

  /** Removes the first check of a destroy from the state, which is then like one of 0.3.0 or of a failed first update. */
  async forgetDestroyCheck(): Promise<void> {
    const exported = JSON.parse((await this.pulumi("stack", "export", "--stack", this.name)).stdout);
    const { urn = "" } = statusIn(exported).resources.get("destroy-check") ?? {};
    const { code, stderr } = await this.pulumi("state", "delete", urn, "--yes", "--stack", this.name);
    if (code !== 0) throw new Error(`pulumi state delete: ${stderr}`);
  }

  /** Runs `pulumi destroy`, in any tier, and removes the stack. @throws Error with the last output lines if it fails */
  async destroy(): Promise<void> {
    const { code, stdout, stderr } = await withAccepted(this.name, ["data-loss"], () =>
      this.pulumi("destroy", "--yes", "--skip-preview", "--remove", "--stack", this.name),
    );
    if (code !== 0) throw new Error(`pulumi destroy: exit status ${code}\n${(stdout + stderr).slice(-3000)}`);
  }

  /** Runs `pulumi up`. @returns its output and summary, e.g. `{ created: 232 }`. @throws Error if it fails */
  async up(...args: string[]): Promise<{ text: string; summary: Readonly<Record<string, number>> }> {
    const { code, stdout, stderr } = await this.pulumi(
      ...["up", "--yes", "--skip-preview", "--non-interactive", "--stack", this.name, ...args],
    );
    const text = stdout + stderr;
    if (code !== 0)
      throw new Error(`pulumi up: exit status ${code}\n${text.split("\n").slice(-60).join("\n")}`);
    return { text, summary: parseUpdateSummary(text) };
  }

  /** Runs `npx consortium ARGS --stack NAME --json` and parses the output. @throws Error on a non-zero exit status */
  async consortium<T>(...args: string[]): Promise<T> {
    const { code, stdout, stderr } = await this.tryConsortium(...args);
    if (code !== 0) throw new Error(`consortium ${args.join(" ")}: exit status ${code}\n${stdout}${stderr}`);
    return JSON.parse(stdout) as T;
  }

  /** Runs `npx consortium ARGS --stack NAME --json`. Does not throw on a non-zero exit status. */
  tryConsortium(...args: string[]): Promise<ProcessResult> {
    return this.consortiumRaw(...args, ...this.stackOptions, "--json");
  }

  /** Runs `npx consortium ARGS` without added options. Does not throw on a non-zero exit status. */
  consortiumRaw(...args: string[]): Promise<ProcessResult> {
    return this.#run("consortium", args);
  }

  /** Runs `npx consortium ARGS` without logging the arguments or output. Use it for secret arguments. */
  consortiumUnlogged(...args: string[]): Promise<ProcessResult> {
    return this.#runUnlogged("consortium", args);
  }

  /** Edits the configuration for subsequent commands. Each call starts from the committed file and the lab's jump hosts. */
  async configure(edit: (configuration: Configuration) => void = () => {}): Promise<void> {
    await createWorkspace(this.name, this.#file);
    const document = parse(await readFile(this.file, "utf8")) as { config: Configuration };
    if (this.#password)
      document.config["consortium:images"] = {
        ...document.config["consortium:images"],
        credentials: { ...planted, password: this.#password },
      };
    const jumpHosts = await labJumpHosts();
    if (jumpHosts.length > 0) document.config["consortium:jumpHosts"] = Object.fromEntries(jumpHosts);
    edit(document.config);
    await writeFile(this.file, stringify(document));
  }

  /** @param variables each as `NAME=value` */
  protected invocation(program: Program, args: readonly string[], variables: readonly string[]): Invocation {
    const command = program === "pulumi" ? ["pulumi", "-C", this.folder] : ["./consortium"];
    return {
      argv: ["env", ...variables, ...command, ...args],
      cwd: checkoutPath(),
    };
  }

  #runUnlogged(program: Program, args: readonly string[]): Promise<ProcessResult> {
    const { argv, cwd } = this.invocation(program, args, []);
    return tryRun(argv, { cwd, env: this.#env });
  }

  async #run(program: Program, args: readonly string[]): Promise<ProcessResult> {
    const finished = await this.#runUnlogged(program, args);
    await appendFile(this.log, `$ ${program} ${args.join(" ")}\n${finished.stdout}${finished.stderr}\n`);
    return finished;
  }
}

/** Returns the entries of `consortium:jumpHosts` that the lab's inventory refers to. */
async function labJumpHosts() {
  const inventory = parse(await readFile(inventoryFile, "utf8").catch(() => "{}")) as Inventory;
  return Object.entries(inventory)
    .filter(([name]) => Object.values(inventory).some(({ ssh }) => ssh.jump === name))
    .map(([name, { address, ssh, hostKey }]) => [name, { host: address, user: ssh.user, hostKey }] as const);
}

/** Parses the counts under `Resources:`. `+-` is a replacement. */
export function parseUpdateSummary(text: string): Record<string, number> {
  const block = text.slice(text.lastIndexOf("Resources:"));
  return Object.fromEntries(
    [...block.matchAll(/(\d+) (created|updated|replaced|deleted|unchanged|errored)\b/g)].map(
      ([, count, what]) => [what, Number(count)],
    ),
  );
}

/** Returns the balance of account A of the sample chaincode on every peer. With `write`, first transfers 1 from A to B. */
export async function balances(stack: LabStack, write?: "write") {
  if (write)
    await stack.consortium(
      "chaincode",
      "invoke",
      "mycc",
      "invoke",
      "A",
      "B",
      "1",
      "--org=Org1",
      "--user=User1",
    );
  const { channels } = await stack.consortium<{ readonly channels: readonly ChannelReport[] }>(
    "ledger",
    "verify",
  );
  return (channels[0]?.readings ?? []).map(({ peer, height, responses }) => ({
    peer,
    height,
    A: Number(responses.mycc),
  }));
}

/** Commits a test transaction on a FISCO BCOS chain, and returns it as `block` and `tx` show it. */
export async function showTestTransaction(stack: LabStack) {
  const { chain } = await stack.consortium<{ chain: { block: number } }>("ledger", "verify", "--write");
  const [block, previous] = await Promise.all(
    [chain.block, chain.block - 1].map((number) =>
      stack.consortium<DescribedBlock>("ledger", "block", String(number)),
    ),
  );
  if (block?.previousHash !== previous?.hash)
    throw new Error(`block ${chain.block} does not follow its predecessor`);
  const shown = await stack.consortium<{ block: number }>("ledger", "tx", block?.transactions[0]?.id ?? "");
  return { ...shown, inVerifiedBlock: shown.block === chain.block };
}
