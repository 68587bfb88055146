import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { copyFile, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { type Document, parseDocument } from "yaml";
import { cachePath, checkoutPath } from "../../../src/runtime/checkout.js";
import { type ProcessResult, tryRun } from "../../../src/runtime/process.js";
import { withAccepted } from "../../../test/support/accepted.js";
import { labEnvironment } from "../environment.js";
import { inventoryFile } from "../lab.js";

/** The owners whose stack files are in this directory. */
export type OwnerName = "bank" | "insurer";

type Program = "pulumi" | "consortium";

const pathOf = (program: Program) => (program === "pulumi" ? program : checkoutPath(program));

/** Runs commands with the variable that the partner checks recommend. */
export async function ignoringPartners<T>(stack: string, commands: () => Promise<T>): Promise<T> {
  return withAccepted(stack, ["partner-outage", "partner-fork"], commands);
}

/** An owner's own Pulumi project, with its own state backend and passphrase. Its stack has the owner's name. */
export class Owner {
  readonly name: OwnerName;
  readonly folder: string;
  readonly #onLine: ((line: string) => void) | undefined;

  /** @param onLine receives each command and its output */
  constructor(name: OwnerName, onLine?: (line: string) => void) {
    this.name = name;
    this.folder = cachePath("partners", name);
    this.#onLine = onLine;
  }

  get #stackFile(): string {
    return join(this.folder, `Pulumi.${this.name}.yaml`);
  }

  /** Creates the project with an empty stack, instead of any earlier one. */
  async create(): Promise<void> {
    await rm(this.folder, { recursive: true, force: true });
    await mkdir(join(this.folder, "state"), { recursive: true });
    const files = {
      "Pulumi.yaml": `name: ${this.name}\nmain: index.js\nruntime: {name: nodejs, options: {typescript: false}}\nplugins: { providers: [{ name: consortium, path: ${JSON.stringify(checkoutPath("bin"))} }] }\n`,
      "index.js": 'export { default } from "consortium/program";\n',
      passphrase: randomBytes(24).toString("hex"),
    };
    for (const [name, text] of Object.entries(files))
      await writeFile(join(this.folder, name), text, { mode: 0o600 });
    await copyFile(checkoutPath("dev", "lab", "partners", `${this.name}.yaml`), this.#stackFile);
    await this.edit((file) => {
      file.setIn(["config", "consortium:inventory"], inventoryFile);
      file.setIn(["config", "consortium:images"], file.createNode({ archives: cachePath("images") }));
    });
    await this.run("pulumi", "stack", "init", this.name);
  }

  /** Edits the stack file. */
  async edit(change: (file: Document) => void): Promise<void> {
    const file = parseDocument(await readFile(this.#stackFile, "utf8"));
    change(file);
    await writeFile(this.#stackFile, String(file));
  }

  /** Sets a key below `consortium:fabric`, or deletes it. @param path keys joined by dots */
  set(path: string, value: unknown): Promise<void> {
    this.#onLine?.(`${this.name} edits fabric.${path}: ${JSON.stringify(value) ?? "removed"}`);
    const keys = ["config", "consortium:fabric", ...path.split(".")];
    return this.edit((file) =>
      value === undefined ? file.deleteIn(keys) : file.setIn(keys, file.createNode(value)),
    );
  }

  /** Returns the variables with which `pulumi` uses this owner's state. */
  async environment(): Promise<Record<string, string>> {
    return {
      ...(await labEnvironment()),
      PULUMI_BACKEND_URL: `file://${join(this.folder, "state")}`,
      PULUMI_CONFIG_PASSPHRASE_FILE: join(this.folder, "passphrase"),
    };
  }

  /** Runs a command for the stack, in the project directory. Does not throw on a non-zero exit status. */
  async attempt(program: Program, ...args: string[]): Promise<ProcessResult> {
    const words = [...args, ...(args[1] === "init" ? [] : ["--stack", this.name])];
    const onLine = args.includes("--show-secrets") ? undefined : this.#onLine;
    onLine?.(`${this.name}$ ${program === "pulumi" ? "" : "npx "}${program} ${words.join(" ")}`);
    const options = { cwd: this.folder, env: await this.environment(), ...(onLine && { onLine }) };
    return tryRun([pathOf(program), ...words], options);
  }

  /** Starts a command in its own process group, so that the caller can interrupt it. */
  async spawn(program: Program, ...args: string[]) {
    return spawn(pathOf(program), [...args, "--stack", this.name], {
      cwd: this.folder,
      env: { ...process.env, ...(await this.environment()) },
      detached: true,
      stdio: ["ignore", "pipe", "pipe"],
    });
  }

  /** Like {@link attempt}, but returns the output, and throws if the command fails. */
  async run(program: Program, ...args: string[]): Promise<string> {
    const { code, stdout, stderr } = await this.attempt(program, ...args);
    if (code === 0) return stdout + stderr;
    throw new Error(
      `${this.name}: ${program} ${args.join(" ")}: exit status ${code}\n${(stdout + stderr).slice(-3000)}`,
    );
  }

  /** Runs `pulumi up`. */
  up(...args: string[]): Promise<string> {
    return this.run(
      "pulumi",
      "up",
      "--yes",
      "--skip-preview",
      "--suppress-outputs",
      "--non-interactive",
      ...args,
    );
  }

  /** Runs `pulumi destroy`, although the stack may have partners. */
  destroy(): Promise<string> {
    return ignoringPartners(this.name, () =>
      this.run("pulumi", "destroy", "--yes", "--skip-preview", "--non-interactive"),
    );
  }

  /** Copies a file of this project into another owner's project directory. @returns its name there */
  async send(path: string, to: Pick<Owner, "folder">): Promise<string> {
    await copyFile(join(this.folder, path), join(to.folder, basename(path)));
    return basename(path);
  }
}

/** Returns the option with the fingerprint that a command printed. */
export function fingerprintIn(output: string): string[] {
  return ["--fingerprint", /fingerprint: (\w+)/.exec(output)?.[1] ?? "missing"];
}

/** The chaincode in the bank's stack file. */
export const firstDefinition = {
  image: "mycc",
  version: "1.0",
  sequence: 1,
  policy: "OR('BankMSP.peer')",
  init: { function: "init", args: ["A", "10", "B", "20"] },
  check: { function: "query", args: ["A"] },
};

/** The next definition, which both owners must endorse. */
export const secondDefinition = {
  ...firstDefinition,
  version: "2.0",
  sequence: 2,
  policy: "AND('BankMSP.peer','InsurerMSP.peer')",
};
