/** Networks with short-lived certificates, which only `maintain` operates. */

import { X509Certificate } from "node:crypto";
import { mkdtemp, readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { healFaults, injectFault } from "../../../dev/lab/faults/index.js";
import { statusIn } from "../../../src/state/status.js";
import { type AlertReceiver, startAlertReceiver } from "../../support/alert-receiver.js";
import { startBackupServer } from "../../support/backup-server.js";
import type { Load } from "../../support/load/load.js";
import { organizationOf } from "../edits.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { underLoad } from "../under-load.js";
import { configureBackups, ownAddress } from "./backup-steps.js";
import { configureMonitoring } from "./monitoring-steps.js";
import { servedCertificates } from "./rotated.js";

/** Long enough for a renewal, a backup and a rehearsal on a slow machine. */
const lifetimeMinutes = 15;
const renewBeforeMinutes = 9;
/** The pause between two runs, which stands for a day. */
const pauseMs = 45_000;

interface Report {
  readonly steps: readonly { readonly step: string; readonly result: string; readonly problems: string[] }[];
}

/** Runs the scheduled command, and keeps what its runs have done. */
class Scheduler {
  /** The number of runs in which each step was done. */
  readonly done = new Map<string, number>();
  readonly renewalSeconds: number[] = [];
  runs = 0;
  #expiryMs = 0;
  readonly #stage: ScenarioContext;

  constructor(stage: ScenarioContext) {
    this.#stage = stage;
  }

  /** Reads the certificates that the nodes present. @returns when the first one expires */
  async observe(): Promise<number> {
    const served = await servedCertificates(this.#stage.testEnv);
    this.#expiryMs = Math.min(...[...served.values()].map(({ validTo }) => Date.parse(validTo)));
    return this.#expiryMs;
  }

  get dueMs(): number {
    return this.#expiryMs - renewBeforeMinutes * 60_000;
  }

  /** @param expectedFailures the steps that must fail */
  async run(load: Load, ...expectedFailures: string[]): Promise<Report["steps"]> {
    const { testEnv, findings } = this.#stage;
    const begun = Date.now();
    const { code, stdout, stderr } = await testEnv.stack.tryConsortium("maintain", "--yes");
    if (!stdout) throw new Error(`maintain: exit status ${code}\n${stderr}`);
    const { steps } = JSON.parse(stdout) as Report;
    this.runs += 1;
    findings.logProgress(
      `maintain, exit status ${code}: ${steps.map((one) => `${one.step} ${one.result}`).join(", ")}`,
    );
    for (const { step, result, problems } of steps) {
      if (result === "done") this.done.set(step, (this.done.get(step) ?? 0) + 1);
      findings.expect(
        (result === "failed") === expectedFailures.includes(step),
        `run ${this.runs}: ${step} is ${result}: ${problems.join("; ")}`,
      );
    }
    if (steps.some(({ step, result }) => step === "renewal" && result === "done")) {
      this.renewalSeconds.push(Math.round((Date.now() - begun) / 1000));
      const before = this.#expiryMs;
      findings.expect(
        (await this.observe()) > before,
        `run ${this.runs}: a node still presents its old certificate`,
      );
      const { workloads } = statusIn(await testEnv.state());
      const replacedMs = Math.max(...[...workloads.values()].map(({ since = "" }) => Date.parse(since)));
      findings.expect(replacedMs < before, `run ${this.runs} replaced a certificate after it had expired`);
      // The applications take their new certificates.
      await load.interrupt();
    }
    return steps;
  }

  /** Runs the command again and again, until this time. */
  async runUntil(load: Load, endMs: number): Promise<void> {
    while (Date.now() < endMs) {
      await this.run(load);
      await pause(pauseMs);
    }
  }

  summarize(lifetimes: number): void {
    const { findings } = this.#stage;
    const counts = ["renewal", "backup", "prune", "rehearsal"].map(
      (step) => [step, this.done.get(step) ?? 0] as const,
    );
    findings.note(`${this.runs} runs: ${counts.map(([step, count]) => `${step} ${count}`).join(", ")}`);
    findings.note(`the runs with a renewal took ${this.renewalSeconds.join(", ")} s`);
    for (const [step, count] of counts)
      findings.expect(count >= (step === "renewal" ? lifetimes : 1), `${step} was done ${count} times`);
  }
}

/** Deploys the network with backups and short-lived certificates, and then edits the stack file. */
async function withMaintainedNetwork(stage: ScenarioContext, work: (scheduler: Scheduler) => Promise<void>) {
  const { testEnv, findings } = stage;
  const backend = await startBackupServer("s3", await ownAddress(testEnv));
  try {
    testEnv.stack.addToPath(backend.tools);
    await configureBackups(stage, backend);
    await testEnv.configurePermanently((config) => {
      config["consortium:fabric"].certificates = {
        duration: `${lifetimeMinutes}m`,
        renewBefore: `${renewBeforeMinutes}m`,
      };
      Object.assign(config["consortium:backup"] ?? {}, { maxAge: "40m" });
    });
    await testEnv.up();
    await testEnv.configure((config) => {
      config["consortium:fabric"].ordering.batch = { timeout: "7s" };
      organizationOf(config, "Org1").users = ["User1", "Pending"];
    });
    const scheduler = new Scheduler(stage);
    await scheduler.observe();
    await work(scheduler);

    const planned = await testEnv.stack.consortiumRaw("plan", ...testEnv.stack.stackOptions);
    findings.expectOutput(planned.stdout, "→ 7s");
    const listed = await testEnv.stack.consortium<{ name: string; serial: string }[]>("certs", "list");
    const { stdout: log } = await testEnv.stack.tryConsortium("audit");
    findings.expectOutput(log, '"operation":"renewal"');
    for (const { name, serial } of listed)
      findings.expect(log.includes(serial), `the audit log lacks the certificate of ${name}`);
    findings.expect(!JSON.stringify(listed).includes("Pending"), "the undeployed user has a certificate");
  } finally {
    await backend.close();
  }
}

/** Exports the bundle of Org1's user. @returns when its certificate expires */
async function exportBundle({ testEnv: { stack } }: ScenarioContext): Promise<number> {
  const out = join(await mkdtemp(join(stack.temporary, "bundle-")), "sdk");
  await stack.consortium("sdk", "Org1", "--user=User1", `--out=${out}`, "--yes");
  return Date.parse(new X509Certificate(await readFile(join(out, "msp/signcerts/cert.pem"))).validTo);
}

/** The server is off when a renewal is due. */
async function runWithServerOff(
  stage: ScenarioContext,
  scheduler: Scheduler,
  load: Load,
  receiver: AlertReceiver,
) {
  const { testEnv, findings } = stage;
  await pause(Math.max(0, scheduler.dueMs - Date.now()));
  await injectFault(testEnv.lab, "stop", ["s3"], {});
  const steps = await scheduler.run(load, "renewal");
  findings.expectOutput(JSON.stringify(steps), "s3 is unreachable");
  const [seconds] = await Promise.all([
    receiver.waitFor("firing", "maintain-failed", 120),
    healFaults(testEnv.lab, ["s3"]).then(() => testEnv.waitUntilHealthy()),
  ]);
  findings.note(`with s3 off, the renewal was refused, and maintain-failed fired within ${seconds} s`);
}

export const compressedYear: Scenario = {
  name: "compressed-year",
  title: `certificates live for ${lifetimeMinutes} minutes, and only maintain runs for three lifetimes; one server is off during one run, and the stack file has an undeployed edit`,
  holds:
    "nothing is lost; no node's certificate expires; the edit stays undeployed; an alert precedes the expiry of an exported bundle, and ends with the next export",
  starts: "nothing",
  testEnv: "spare",
  async run(stage) {
    const { testEnv, findings } = stage;
    const receiver = await startAlertReceiver(await ownAddress(testEnv));
    try {
      await configureMonitoring(stage, "s2", receiver);
      await withMaintainedNetwork(stage, async (scheduler) => {
        const issuedMs = (await scheduler.observe()) - lifetimeMinutes * 60_000;
        const afterLifetimes = (count: number) => issuedMs + count * lifetimeMinutes * 60_000;
        const bundleMs = await exportBundle(stage);
        const alerted = receiver.waitFor("firing", "export-expiry", (bundleMs - Date.now()) / 1000).then(
          () =>
            findings.note(
              `export-expiry fired ${Math.round((bundleMs - Date.now()) / 1000)} s before the bundle expired`,
            ),
          (error: Error) => findings.problem(error.message),
        );
        await underLoad("compressed-year", stage, async (load) => {
          await scheduler.runUntil(load, afterLifetimes(1));
          await alerted;
          if (Date.now() > scheduler.dueMs) await scheduler.run(load);
          await exportBundle(stage);
          const resolved = receiver
            .waitFor("resolved", "export-expiry", 180)
            .catch((error: Error) => findings.problem(error.message));
          await runWithServerOff(stage, scheduler, load, receiver);
          await Promise.all([resolved, scheduler.runUntil(load, afterLifetimes(3))]);
        });
        scheduler.summarize(3);
        const fired = receiver.received.filter(({ status }) => status === "firing");
        findings.note(`alerts: ${[...new Set(fired.map(({ subject }) => subject))].join(", ")}`);
      });
    } finally {
      receiver.close();
    }
  },
};

export const kubernetesMaintained: Scenario = {
  name: "kubernetes-maintained",
  title: `certificates live for ${lifetimeMinutes} minutes, and only maintain runs for one lifetime; the stack file has an undeployed edit`,
  holds:
    "nothing is lost; no node's certificate expires; the edit stays undeployed; maintain names the exported bundle before it expires",
  starts: "nothing",
  testEnv: "kubernetesRaft",
  run: (stage) =>
    withMaintainedNetwork(stage, async (scheduler) => {
      const expiryMs = await scheduler.observe();
      const bundleMs = await exportBundle(stage);
      let namedMs = Infinity;
      await underLoad("kubernetes-maintained", stage, async (load) => {
        while (Date.now() < expiryMs + 30_000) {
          const steps = await scheduler.run(load);
          if (JSON.stringify(steps).includes("consortium sdk")) namedMs = Math.min(namedMs, Date.now());
          await pause(pauseMs);
        }
      });
      stage.findings.expect(namedMs < bundleMs, "no run named the exported bundle before it expired");
      scheduler.summarize(1);
    }),
};
