import { setTimeout as pause } from "node:timers/promises";
import { healFaults, injectFault } from "../../../dev/lab/faults/index.js";
import { messageOf } from "../../../src/runtime/ssh/errors.js";
import { changedContainers, onHost } from "../../e2e/support/hosts.js";
import type { Configuration } from "../../e2e/support/stack.js";
import type { Load } from "../../support/load/load.js";
import { between, longestGap } from "../../support/load/record.js";
import { type Edit, useArchives } from "../edits.js";
import { changingResource, interruptUp } from "../interrupt.js";
import type { ScenarioContext } from "../scenario.js";
import type { TestEnvironment } from "../test-environment.js";
import { underLoad } from "../under-load.js";
import { type Interruption, type Step, stepText } from "./schedule.js";

type Fault = Extract<Step, { op: "fault" }>["fault"];

/** Parses a gate's wait time from its progress line. Returns NaN for other lines. */
const waitedSeconds = (line: string) => Number(/waiting.*after (\d+) s/.exec(line)?.[1]);

/** Runs steps on a network and checks the invariants after each. */
export abstract class Run<OwnStep extends Step> {
  protected readonly testEnv: TestEnvironment;
  protected readonly load: Load;
  /** Persistent faults by member. */
  readonly #faults = new Map<string, Fault>();
  #converged = true;

  constructor(testEnv: TestEnvironment, load: Load) {
    this.testEnv = testEnv;
    this.load = load;
  }

  /** Runs a step that depends on the network type. @returns a short description of the outcome */
  protected abstract act(step: OwnStep, id: number): Promise<string>;
  /** Applies the edits of all steps so far. */
  protected abstract editStackFile(config: Configuration): void;
  /** Returns the members of a member's quorum. */
  protected abstract quorumMembers(member: string): Promise<readonly string[]>;
  /** Runs CLI or Pulumi commands. @returns the invariants that they violated, even briefly */
  protected abstract violationsDuring(commands: () => Promise<void>): Promise<string[]>;
  /** Runs after each step that leaves the network healthy. @throws Error if an invariant is violated */
  protected abstract checkHealthyNetwork(): Promise<void>;
  /** @returns a recent block. @throws Error unless all nodes have the same hash for it */
  protected abstract compareLedgers(): Promise<number>;
  /** Called when an update has completed. */
  protected onApplied(): void {}

  /** @returns a short description of the outcome. @throws Error if an invariant is violated */
  async runStep(step: OwnStep, id: number): Promise<string> {
    if (step.op === "fault") return this.#inject(step.fault, step.member);
    if (step.op === "heal") await this.#undoFaults();
    if (step.op === "partition" || step.op === "power cut") return this.#failHosts(step.op);
    const act = () => {
      if (step.op === "command") return this.#command(step.command, step.member);
      if (step.op === "resume") return this.up();
      return step.op === "heal" ? this.#heal() : this.act(step, id);
    };
    let outcome = "";
    const violations = await this.violationsDuring(async () => {
      outcome = await act();
    });
    if (violations.length > 0) throw new Error(violations.join("; "));
    if (this.healthy && step.op !== "mistake") {
      await this.load.waitForCommits(5, 180);
      await this.checkHealthyNetwork();
    }
    return outcome;
  }

  protected get healthy(): boolean {
    return this.#converged && this.#faults.size === 0;
  }

  #write(mistake?: Edit): Promise<void> {
    return this.testEnv.configure((config) => {
      this.editStackFile(config);
      mistake?.(config);
    });
  }

  /** Runs `pulumi up`, which must succeed on a healthy network. During a fault, a blocked gate is interrupted. */
  protected async up(interruption?: Interruption, ...args: string[]): Promise<string> {
    await this.#write();
    const { how = "ctrl-c", delayMs = 0, at } = interruption ?? {};
    const mustSucceed = this.healthy;
    const operations = new Set<string | undefined>([undefined]);
    const when = (line: string) =>
      (at === "first member"
        ? /in-sync updated/.test(line)
        : operations.add(changingResource(line)).size - 1 === at) ||
      (this.#faults.size > 0 && waitedSeconds(line) >= 15);
    const run = await interruptUp(this.testEnv.stack, { how, delayMs, when }, ...args);
    this.#converged = run.code === 0;
    if (run.code === 0) {
      this.onApplied();
      return "applied";
    }
    if (run.at === undefined && mustSucceed) throw new Error(`pulumi up failed:\n${run.text.slice(-3000)}`);
    if (run.at === undefined) return "failed";
    // An update outlives its provider, and releases its lock.
    if (how === "kill") await this.testEnv.stack.consortium("recover", "update", "--yes");
    return `interrupted at ${run.at.slice(0, 200)}`;
  }

  /** Applies an edit that must be refused before anything changes. */
  protected async mistype(mistake: Edit | undefined): Promise<string> {
    const before = await this.testEnv.containers();
    await this.#write(mistake);
    const refusal = await this.testEnv.pulumiError("up", "--yes", "--skip-preview");
    await this.#write();
    const replaced = changedContainers(before, await this.testEnv.containers());
    if (refusal === "" || replaced.length > 0 || / deleted /.test(refusal))
      throw new Error(
        `the mistake was not refused before any change (${replaced.join(", ")}):\n${refusal.slice(-2000)}`,
      );
    return "refused";
  }

  /** Deploys the archives of an image that exits at startup, and reverts to the previous ones. */
  protected async rollBack(archives: string): Promise<string> {
    await this.#write((config) => useArchives(config, archives));
    const when = (line: string) => waitedSeconds(line) >= 15;
    const { code } = await interruptUp(this.testEnv.stack, { how: "ctrl-c", delayMs: 0, when });
    if (code === 0) throw new Error("the update succeeded although the image exits at startup");
    await this.load.waitForCommits(5, 60);
    return `failed; rollback ${await this.up()}`;
  }

  async #command(command: string, member: string): Promise<string> {
    if (command === "up --replace")
      return this.up(undefined, "--replace", `**::${(await this.testEnv.service(member)).container}`);
    const { code, stdout, stderr } = await this.testEnv.stack.tryConsortium(
      "service",
      command,
      member,
      "--yes",
    );
    if (code !== 0 && this.healthy)
      throw new Error(`${command} failed on a healthy network:\n${stdout}${stderr}`);
    if (code === 0 && command === "stop" && !this.#faults.has(member)) this.#faults.set(member, "stop");
    return code === 0 ? "done" : "refused";
  }

  /** Cuts the second host off for a minute, or the power of all. The network must recover without a command. */
  async #failHosts(fault: "partition" | "power cut"): Promise<string> {
    const { lab, hosts } = this.testEnv;
    if (fault === "power cut") await injectFault(lab, "power-cut", hosts, {});
    else {
      await injectFault(lab, "network-cut", hosts.slice(1, 2), {});
      await pause(60_000);
      await this.load.waitForCommits(5, 180);
      await healFaults(lab, hosts);
    }
    const seconds = await this.testEnv.waitUntilHealthy();
    await this.load.waitForCommits(5, 180);
    return `healthy after ${Math.round(seconds)} s`;
  }

  async #inject(fault: Fault, member: string): Promise<string> {
    const testEnv = this.testEnv;
    const containers = await testEnv.containers();
    const members = await this.quorumMembers(member);
    if (members.some((name) => containers[name]?.status !== "running"))
      return "skipped: a member is down already";
    const service = await testEnv.service(member);
    if (fault === "crash") {
      await testEnv.kill(service);
      await pause(2000);
      if (this.healthy) await testEnv.waitUntilHealthy();
      return "done";
    }
    this.#faults.set(member, fault);
    if (fault === "lose disk") await testEnv.loseDisk(member);
    else
      await onHost(
        service.server,
        `docker ${{ stop: "kill", pause: "pause", "remove container": "rm -fv" }[fault]} ${service.container}`,
      );
    return "done";
  }

  async #undoFaults(): Promise<void> {
    for (const [member, { host, id, status }] of Object.entries(await this.testEnv.containers()))
      if (this.#faults.has(member) && status !== "running")
        await onHost(host, `docker ${status === "paused" ? "unpause" : "start"} ${id}`);
  }

  async #heal(): Promise<string> {
    const testEnv = this.testEnv;
    const [lost] = [...this.#faults].find(([, fault]) => fault === "lose disk") ?? [];
    await this.#write();
    if (lost === undefined) await testEnv.up("--refresh");
    else await testEnv.stack.consortium("recover", "node", lost, "--accept=pending-changes", "--yes");
    this.#faults.clear();
    this.#converged = true;
    this.onApplied();
    await testEnv.waitUntilHealthy();
    await testEnv.up("--expect-no-changes");
    await this.load.waitForCommits(5, 180);
    return `converged, 0 changes, block ${await this.compareLedgers()} equal`;
  }
}

/** Runs a partition, a power cut and these steps under load, and reports the outcome and the longest gap of each. */
export async function runSteps(
  name: string,
  stage: ScenarioContext,
  steps: readonly Step[],
  createRun: (load: Load) => Run<Step>,
): Promise<void> {
  const { findings, seed } = stage;
  const rows: string[][] = [];
  const all: readonly Step[] = [{ op: "partition" }, { op: "power cut" }, ...steps];
  const times: number[] = [];
  const record = await underLoad(name, stage, async (load) => {
    const run = createRun(load);
    times.push(Date.now());
    for (const [index, step] of all.entries()) {
      const outcome = await run.runStep(step, index).catch((error: unknown) => {
        const history = [...rows, [index + 1, stepText(step), "FAILED"]].map((row) => `  ${row.join(" | ")}`);
        const repeat = `npm run faults -- --only ${name} --seed ${seed} --steps ${steps.length} --no-record`;
        throw new Error(
          [messageOf(error), `seed ${seed}:`, ...history, `To repeat it: ${repeat}`].join("\n"),
        );
      });
      times.push(Date.now());
      rows.push([String(index + 1), stepText(step), outcome]);
      findings.logProgress(rows[index]?.join(" | ") ?? "");
    }
  });
  const gapOf = (index: number) => longestGap(between(record, times[index] ?? 0, times[index + 1] ?? 0));
  findings.detail({
    title: `Steps of seed ${seed}`,
    header: ["", "step", "outcome", "longest gap, s"],
    rows: rows.map((row, index) => [...row, (gapOf(index) / 1000).toFixed(1)]),
  });
}
