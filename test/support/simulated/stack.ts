import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { build } from "esbuild";
import { parse, stringify } from "yaml";
import { buildPlugins } from "../../../dev/providers/build.js";
import { simulatedVariable } from "../../../dev/providers/docker/simulated.js";
import { nodeBundle } from "../../../dev/tools/bundle.js";
import { toolEnvironment } from "../../../dev/tools/environment.js";
import { cachePath, checkoutPath } from "../../../src/runtime/checkout.js";
import { lastLines, type ProcessResult, run, tryRun } from "../../../src/runtime/process.js";
import type { StateExport } from "../../../src/state/export.js";

/** One run of a step. */
export interface StepRun {
  readonly name: string;
  /** The process that ran it. */
  readonly pid: number;
  readonly specBytes: number;
  readonly hasLastResult: boolean;
}

/** A stack that the real engine, program and keys deploy to simulated hosts. No connection is opened. */
export class SimulatedStack {
  readonly folder: string;
  /** The variables for the Pulumi CLI. */
  readonly env: Readonly<Record<string, string>>;

  private constructor(folder: string, env: Readonly<Record<string, string>>) {
    this.folder = folder;
    this.env = {
      ...toolEnvironment(),
      PULUMI_BACKEND_URL: `file://${folder}`,
      [simulatedVariable]: "1",
      ...env,
    };
  }

  /** Creates an empty stack named `sim`. Requires `npm run setup`. @param env additional variables for Pulumi */
  static async create(name: string, env: Readonly<Record<string, string>> = {}): Promise<SimulatedStack> {
    const folder = cachePath("simulated", name);
    await rm(folder, { recursive: true, force: true });
    await mkdir(folder, { recursive: true });
    const entryPoints = { stubs: checkoutPath("test/support/simulated/main.ts") };
    await build({ ...nodeBundle, entryPoints, outdir: folder });
    const { providers } = await buildPlugins(join(folder, "plugins"));
    const loader = 'import { load } from "../../../bin/bundle.mjs";';
    const stubbed = `${loader}
(await import("./stubs.js")).stubActions((await load("actions/registry")).actions);`;
    const files = {
      // Commands import `consortium/action`, which this package then provides.
      "package.json": JSON.stringify({
        name: "consortium",
        type: "module",
        exports: { ".": "./public.mjs", "./action": "./action.mjs", "./package.json": "./package.json" },
      }),
      "action.mjs": `${stubbed}\nawait import("../../../bin/action.mjs");\n`,
      "run.mjs": `${stubbed}\nexport default (await import("./program.mjs")).default;\n`,
      "program.mjs": 'export { default } from "../../../run.mjs";\n',
      "public.mjs": `${loader}\nexport const { Consortium } = await load("public");\n`,
      "pulumi-resource-consortium": `#!/usr/bin/env node\n${stubbed}\nawait import("../../../bin/pulumi-resource-consortium");\n`,
      "Pulumi.yaml": stringify({
        ...parse(await readFile(checkoutPath("Pulumi.yaml"), "utf8")),
        plugins: {
          providers: [...providers, { name: "consortium", directory: "." }].map(({ name, directory }) => ({
            name,
            path: directory,
          })),
        },
      }),
    };
    for (const [file, text] of Object.entries(files))
      await writeFile(join(folder, file), text, { mode: 0o755 });
    const stack = new SimulatedStack(folder, env);
    await stack.pulumi("stack", "init");
    return stack;
  }

  /** Replaces the package's program by a user's own. */
  async useProgram(source: string): Promise<void> {
    const manifest = join(this.folder, "package.json");
    await writeFile(
      manifest,
      JSON.stringify({ ...JSON.parse(await readFile(manifest, "utf8")), dependencies: { consortium: "*" } }),
    );
    await writeFile(join(this.folder, "program.mjs"), source);
  }

  /** Writes the settings to the stack file. */
  async configure(settings: object): Promise<void> {
    const file = join(this.folder, "Pulumi.sim.yaml");
    const config = Object.fromEntries(
      Object.entries(settings).map(([key, one]) => [`consortium:${key}`, one]),
    );
    const document = { ...parse(await readFile(file, "utf8")), config };
    await writeFile(file, stringify(document, { aliasDuplicateObjects: false }));
  }

  /** Runs a program in the project's directory. */
  run(argv: [string, ...string[]]): Promise<ProcessResult> {
    return tryRun(argv, { cwd: this.folder, env: this.env });
  }

  /** Runs the Pulumi CLI and returns its output. @throws Error if it fails */
  async pulumi(...args: string[]): Promise<string> {
    const { code, stdout, stderr } = await this.run([
      "pulumi",
      ...args,
      "--stack",
      "sim",
      "--non-interactive",
    ]);
    if (code !== 0) throw new Error(`pulumi ${args.join(" ")} failed\n${lastLines(stdout + stderr, 60)}`);
    return stdout + stderr;
  }

  /** Returns the state, with its secrets encrypted. */
  async exportState(): Promise<StateExport> {
    return JSON.parse(await this.pulumi("stack", "export"));
  }

  async importState(state: StateExport): Promise<void> {
    await writeFile(join(this.folder, "state.json"), JSON.stringify(state));
    await this.pulumi("stack", "import", "--file", "state.json");
  }

  /** Runs a command that needs no server, and returns its output. @throws Error if it fails */
  consortium(...args: string[]): Promise<string> {
    return run([checkoutPath("consortium"), ...args, "--stack", "sim"], { cwd: this.folder, env: this.env });
  }

  /** Runs `consortium plan` without the passphrase and the SSH agent. */
  plan(...args: string[]): Promise<ProcessResult> {
    const unset = ["PULUMI_CONFIG_PASSPHRASE", "PULUMI_CONFIG_PASSPHRASE_FILE", "SSH_AUTH_SOCK"];
    const command = [checkoutPath("consortium"), "plan", "--stack", "sim", ...args];
    return this.run(["env", ...unset.flatMap((name) => ["-u", name]), ...command]);
  }

  /** Runs `pulumi up`, and returns its output and the steps that ran. @throws Error if it fails */
  async up(...args: string[]): Promise<{ readonly text: string; readonly steps: readonly StepRun[] }> {
    const log = join(this.folder, "steps.jsonl");
    await writeFile(log, "");
    const text = await this.pulumi("up", "--yes", "--skip-preview", ...args);
    const lines = (await readFile(log, "utf8")).split("\n").filter(Boolean);
    return { text, steps: lines.map((line) => JSON.parse(line) as StepRun) };
  }
}
