import { Option } from "commander";
import { withLock } from "../../tools/lock.js";
import { chooseSource, deployedStacks, type SourceDecision } from "../../tools/source.js";
import { choosePlugins, installedPlugins, type PluginKind, pluginKinds } from "./plugins.js";
import { ensurePrerequisites } from "./prerequisites.js";
import { isUnsuccessful, type Reporter, runSteps } from "./run-steps.js";
import { selfCheck } from "./self-check.js";
import type { Step, StepResult } from "./step.js";
import type { Choices } from "./steps.js";

export interface SourceOptions {
  readonly offline?: true;
  readonly plugins?: PluginKind;
}

/** The command-line options for {@link SourceOptions}. */
export const sourceOptions = {
  offline: new Option("--offline", "build from source, and contact no download host").env(
    "CONSORTIUM_OFFLINE",
  ),
  plugins: new Option("--plugins <kind>", "the providers. Default: official if downloads work")
    .choices(pluginKinds)
    .env("CONSORTIUM_PLUGINS"),
};

/** One run of the set-up, for `npm run setup` and for the demo. */
export class SetUp {
  readonly decision: SourceDecision;
  readonly choices: Choices;
  #results: readonly StepResult[] = [];

  private constructor(decision: SourceDecision, plugins: PluginKind) {
    this.decision = decision;
    this.choices = { source: decision.source, plugins };
  }

  /** Chooses the sources, and installs nothing. */
  static async decide({ offline, plugins }: SourceOptions): Promise<SetUp> {
    // Go's installer does not add its directory to the PATH, and Debian gives the sbin directories only to root.
    process.env.PATH = `/usr/local/go/bin:${process.env.PATH ?? ""}:/usr/sbin:/sbin`;
    // An older Go then fetches the toolchain that the modules require.
    process.env.GOTOOLCHAIN = "auto";
    const decision = await chooseSource({ offline: offline ?? false });
    const facts = {
      source: decision.source,
      installed: await installedPlugins(),
      stacks: await deployedStacks(),
    };
    return new SetUp(decision, choosePlugins({ requested: plugins, ...facts }));
  }

  /** The results of the steps, once they have run. */
  get results(): readonly StepResult[] {
    return this.#results;
  }

  /** Returns the table that is printed at the start, and after a failure. */
  selfCheck(): Promise<string> {
    return selfCheck(this.decision, this.choices.plugins, this.#results);
  }

  /** Checks the steps' prerequisites, and runs the steps. @throws Error if one is missing, or a step has failed */
  async run(steps: readonly Step[], reporter: Reporter, write: (line: string) => void): Promise<void> {
    const installed = await ensurePrerequisites(steps.flatMap(({ purposes = [] }) => purposes));
    if (installed.length > 0) write(`installed ${installed.join(" ")}`);
    this.#results = await withLock("setup", write, () => runSteps(steps, reporter));
    if (this.#results.some(isUnsuccessful))
      throw new Error("the set-up is not complete; see the failed steps above");
  }
}
