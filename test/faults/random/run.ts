import { setTimeout as pause } from "node:timers/promises";
import { messageOf } from "../../../src/runtime/ssh/errors.js";
import { changedContainers, onHost } from "../../e2e/support/hosts.js";
import type { Configuration } from "../../e2e/support/stack.js";
import { type Load, retryUntil } from "../../support/load/load.js";
import { between, longestGap } from "../../support/load/record.js";
import { type Edit, useArchives } from "../edits.js";
import { changingResource, interruptCommand, interruptUp } from "../interrupt.js";
import type { ScenarioContext } from "../scenario.js";
import { withResticArchive } from "../scenarios/backup-steps.js";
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
  #hasNewKeys = false;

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
  /** Called when `certs` has edited the stack file. */
  protected async onRecorded(): Promise<void> {}

  /** @returns a short description of the outcome. @throws Error if an invariant is violated */
  async runStep(step: OwnStep, id: number): Promise<string> {
    if (step.op === "fault") return this.#inject(step.fault, step.member);
    if (step.op === "heal") await this.#undoFaults();
    if (step.op === "restore") {
      if (!this.healthy || !(step.member in (await this.testEnv.containers())))
        return "skipped: the network is not healthy";
      await this.testEnv.loseDisk(step.member);
    }
    const act = () => {
      if (step.op === "command") return this.#command(step.command, step.member);
      if (step.op === "resume") return this.up();
      if (step.op === "backup") return this.#backUp(step.killAt);
      if (step.op === "restore") return this.#restore(step.member, step.killAt);
      if (step.op === "rotate" || step.op === "rotate-ca")
        return this.#rotate(step.op, step.edit, step.interruption);
      return step.op === "heal" ? this.#heal() : this.act(step, id);
    };
    let outcome = "";
    const violations = await this.violationsDuring(async () => {
      outcome = await act();
    });
    if (violations.length > 0) throw new Error(violations.join("; "));
    if (this.healthy && step.op !== "mistake") {
      // Applications load their identities and connection profiles again.
      if (this.#hasNewKeys) await this.load.interrupt();
      this.#hasNewKeys = false;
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
    await withResticArchive(archives);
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

  /** Kills a command after one of its progress lines. @returns the line, in brackets */
  async #kill(command: readonly string[], progress: RegExp, killAt: number | undefined): Promise<string> {
    if (killAt === undefined) return "";
    let lines = 0;
    const when = (line: string) => progress.test(line) && ++lines === killAt;
    const { at } = await interruptCommand(
      this.testEnv.stack,
      { when, delayMs: 700, how: "kill" },
      ...command,
    );
    return at === undefined ? "" : ` (killed at ${at})`;
  }

  async #backUp(killAt: number | undefined): Promise<string> {
    const command = ["backup", "create", "--yes"];
    const killed = await this.#kill(command, /uploaded|restarting|saved in/, killAt);
    const { code, stdout, stderr } = await this.testEnv.stack.tryConsortium(...command);
    if (code !== 0 && this.healthy)
      throw new Error(`the backup of a healthy network failed:\n${stdout}${stderr}`);
    return `${code === 0 ? "done" : "refused"}${killed}`;
  }

  async #restore(member: string, killAt: number | undefined): Promise<string> {
    const { stack } = this.testEnv;
    const command = ["backup", "restore", "latest", member, "--yes"];
    const killed = await this.#kill(command, /creating the volumes|: restoring |phase start/, killAt);
    // Pulumi outlives the killed command for a while.
    if (killed) await retryUntil(Date.now() + 180_000, () => stack.consortium("recover", "update", "--yes"));
    const { code, stderr } = await stack.tryConsortium(...command);
    const isDone = code === 0 || (killed !== "" && stderr.includes("still has data"));
    if (!isDone) throw new Error(`the restore failed:\n${stderr.slice(-3000)}`);
    await this.testEnv.waitUntilHealthy();
    return `block ${await this.compareLedgers()} equal${killed}`;
  }

  async #rotate(command: string, name: string, interruption: Interruption | undefined): Promise<string> {
    const args = ["certs", command, ...(name ? [name] : []), "--yes"];
    const { code, stdout, stderr } = await this.testEnv.stack.tryConsortium(...args);
    if (code !== 0 && this.healthy)
      throw new Error(`${command} failed on a healthy network:\n${stdout}${stderr}`);
    if (code !== 0) return "refused";
    await this.testEnv.keepRotations();
    await this.onRecorded();
    this.#hasNewKeys = true;
    const { phase = "" } = JSON.parse(stdout) as { readonly phase?: string };
    return `${phase} ${await this.up(interruption)}`.trim();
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
    else await testEnv.stack.consortium("recover", "node", lost, "--yes");
    this.#faults.clear();
    this.#converged = true;
    this.onApplied();
    await testEnv.waitUntilHealthy();
    // A rebuild postpones the orderers' new TLS keys.
    if (this.#hasNewKeys) await testEnv.up().then(() => this.load.interrupt());
    await testEnv.up("--expect-no-changes");
    await this.load.waitForCommits(5, 180);
    return `converged, 0 changes, block ${await this.compareLedgers()} equal`;
  }
}

/** Runs steps under load, and reports the outcome and the longest gap of each. */
export async function runSteps<OwnStep extends Step>(
  name: string,
  stage: ScenarioContext,
  steps: readonly OwnStep[],
  createRun: (load: Load) => Run<OwnStep>,
): Promise<void> {
  const { findings, seed } = stage;
  const rows: string[][] = [];
  const times: number[] = [];
  const record = await underLoad(name, stage, async (load) => {
    const run = createRun(load);
    times.push(Date.now());
    for (const [index, step] of steps.entries()) {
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
