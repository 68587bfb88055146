import { isDeepStrictEqual } from "node:util";
import type { Configuration } from "../../e2e/support/stack.js";
import { useArchives } from "../edits.js";
import { nodeVariant, useNodes } from "../fisco/environment.js";
import { requireDeclaredChain } from "../fisco/invariants.js";
import { watchChain } from "../fisco/watch.js";
import type { Scenario } from "../scenario.js";
import {
  drawFiscoSteps,
  type FiscoStep,
  initialSettings,
  mistakes,
  operationNames,
} from "./fisco-schedule.js";
import { Run, runSteps } from "./run.js";

/** A randomised run on FISCO BCOS. */
class FiscoRun extends Run<FiscoStep> {
  #settings = initialSettings;
  /** The nodes that the applications know. */
  #known = initialSettings.nodes;
  #rebuilt: string | undefined;

  protected async act(step: FiscoStep): Promise<string> {
    if (step.op === "mistake")
      return this.mistype(useNodes(mistakes[step.edit]?.(this.#settings.nodes) ?? {}));
    if (step.op === "bad build") return this.rollBack(await nodeVariant("broken"));
    this.#settings = step.settings ?? this.#settings;
    if (this.#settings.image === "rebuilt") this.#rebuilt ??= await nodeVariant("rebuilt");
    return this.up("interruption" in step ? step.interruption : undefined);
  }

  protected editStackFile(config: Configuration): void {
    const { nodes, image, logLevel } = this.#settings;
    useNodes(nodes)(config);
    config["consortium:fisco"].logs = { level: logLevel };
    if (image === "rebuilt" && this.#rebuilt) useArchives(config, this.#rebuilt);
  }

  /** A fault is injected unless another node is down, which a planned node without a container is not. */
  protected async quorumMembers(): Promise<readonly string[]> {
    const containers = await this.testEnv.containers();
    return Object.keys(this.#settings.nodes).filter((name) => name in containers);
  }

  protected async violationsDuring(commands: () => Promise<void>): Promise<string[]> {
    return (await watchChain(this.testEnv, commands)).violations;
  }

  protected async checkHealthyNetwork(): Promise<void> {
    await requireDeclaredChain(this.testEnv);
    if (!isDeepStrictEqual(this.#known, this.#settings.nodes)) await this.load.interrupt();
    this.#known = this.#settings.nodes;
  }

  protected compareLedgers(): Promise<number> {
    return requireDeclaredChain(this.testEnv);
  }
}

const name = "random-fisco";

export const randomFisco: Scenario = {
  name,
  title:
    "a random sequence of membership changes, moves, rolling updates, interruptions and faults runs under load",
  holds:
    "no transaction is lost, block hashes match, no command takes the quorum down, no node runs twice, the membership follows the stack file, and up converges",
  starts: "network",
  testEnv: "fisco",
  async run(stage) {
    const { testEnv, findings, chance } = stage;
    const steps = drawFiscoSteps(chance, stage.steps ?? 30);
    const omitted = operationNames.filter(
      (one) => !steps.some((step) => step.op === "apply" && step.edit.startsWith(`${one}:`)),
    );
    if (omitted.length > 0) findings.note(`operations that this run does not include: ${omitted.join(", ")}`);
    await runSteps(name, stage, steps, (load) => new FiscoRun(testEnv, load));
  },
};
