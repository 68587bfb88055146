import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { parse, stringify } from "yaml";
import { ensureImages } from "../../../dev/lab/images/build.js";
import { monitoringImages } from "../../../dev/lab/images/monitoring/image.js";
import { serverOf } from "../../../src/actions/gates/member.js";
import { httpGet } from "../../../src/runtime/exchange.js";
import { poll } from "../../../src/runtime/poll.js";
import { onHost } from "../../e2e/support/hosts.js";
import type { Configuration } from "../../e2e/support/stack.js";
import { type AlertReceiver, type Notification, startAlertReceiver } from "../../support/alert-receiver.js";
import { documented } from "../../support/guides.js";
import type { ScenarioContext } from "../scenario.js";
import { summaryText, type TestEnvironment } from "../test-environment.js";
import { addArchive, ownAddress } from "./backup-steps.js";

type Stage = Pick<ScenarioContext, "testEnv" | "findings">;

/** The receiver of a stack's notifications. */
export interface Webhook {
  readonly received: readonly Notification[];
  /**
   * Injects a fault, waits for these alerts, and records how long each took.
   * @returns a function that runs a repair and waits until they are resolved
   */
  provoke(
    fault: () => Promise<unknown>,
    ...subjects: string[]
  ): Promise<(repair: () => Promise<unknown>) => Promise<void>>;
  /** Records a problem if `work` causes a notification, or an earlier alert is still firing. */
  expectQuiet(what: string, work: () => Promise<unknown>): Promise<void>;
}

/** The limit for a lost quorum, and for other alerts, whose rules wait up to 2 minutes. */
const limitSeconds = (subject: string) => (subject.startsWith("quorum-lost") ? 90 : 300);

/** Follows "Set up" in docs/guides/monitoring.md, and runs `work` with the webhook that receives the notifications. */
export async function withMonitoring(
  stage: Stage,
  server: string,
  work: (webhook: Webhook) => Promise<void>,
) {
  const { testEnv, findings } = stage;
  const receiver = await startAlertReceiver(await ownAddress(testEnv));
  const { received, waitFor } = receiver;
  try {
    await enable(stage, server, receiver);
    findings.expect(await receiver.waitForWatchdog(), "the watchdog did not arrive");
    await checkPanels(stage);
    await work({
      received,
      async provoke(fault, ...subjects) {
        const waits = Promise.all(subjects.map((one) => waitFor("firing", one, limitSeconds(one))));
        const [seconds] = await Promise.all([waits, fault()]);
        return async (repair) => {
          await repair();
          const resolved = await Promise.all(subjects.map((one) => waitFor("resolved", one, 300)));
          for (const [index, one] of subjects.entries())
            findings.note(
              `${one}: notified after ${seconds[index]} s, resolved ${resolved[index]} s after the repair`,
            );
        };
      },
      async expectQuiet(what, quiet) {
        const before = received.length;
        const begun = Date.now();
        await quiet();
        const isLatest = (one: Notification) =>
          one === received.findLast(({ subject }) => subject === one.subject);
        const fired = received.filter(
          (one, index) => one.status === "firing" && (index >= before || isLatest(one)),
        );
        findings.note(
          `${what}: ${fired.length} notifications in ${Math.round((Date.now() - begun) / 1000)} s`,
        );
        findings.expect(
          fired.length === 0,
          `${what} fired ${fired.map(({ subject }) => subject).join(", ")}`,
        );
      },
    });
  } finally {
    receiver.close();
  }
}

/** Stores an Alertmanager configuration as a secret. @returns the stack's `monitoring` settings */
export async function setAlertmanagerConfig({ stack }: TestEnvironment, config: object) {
  const key = "consortium:monitoring.alertmanagerConfig";
  await stack.pulumiUnlogged(
    "config",
    "set",
    "--secret",
    "--path",
    key,
    "--stack",
    stack.name,
    "--",
    stringify(config),
  );
  return (parse(await readFile(stack.file, "utf8")) as { config: Configuration }).config[
    "consortium:monitoring"
  ];
}

/** Builds the monitoring images, and adds them to the stack's archives. */
export async function addMonitoringImages({ testEnv, findings }: Stage) {
  await ensureImages("monitoring", findings.logProgress);
  for (const { name } of monitoringImages) await addArchive(testEnv, name);
}

/** Adds monitoring to the stack file, for the next update. */
export async function configureMonitoring(
  stage: Stage,
  server: string,
  { config }: AlertReceiver,
): Promise<void> {
  await addMonitoringImages(stage);
  const secret = await setAlertmanagerConfig(stage.testEnv, config);
  await stage.testEnv.configurePermanently((edited) =>
    Object.assign(edited, { "consortium:monitoring": { ...secret, server } }),
  );
}

async function enable(stage: Stage, server: string, receiver: AlertReceiver): Promise<void> {
  const { testEnv, findings } = stage;
  const { url } = receiver;
  await configureMonitoring(stage, server, receiver);
  const before = await testEnv.containers();
  const { text: printed } = await testEnv.up();
  const after = await testEnv.containers();
  const replaced = Object.keys(before).filter((name) => !isDeepStrictEqual(before[name], after[name]));
  findings.expect(replaced.length === 0, `enabling monitoring replaced ${replaced.join(", ")}`);
  findings.expect(
    !`${printed}${JSON.stringify(await testEnv.state())}`.includes(url),
    "the webhook's URL is not secret",
  );
  findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
}

/** Queries the stack's Prometheus. @returns the values of the resulting series */
export function queryPrometheus(testEnv: TestEnvironment, query: string): Promise<number[]> {
  return testEnv.withContext(async ({ plan, runtime }) => {
    const service = plan.services.find(({ role }) => role === "prometheus");
    const [port] = service?.ports ?? [];
    if (!service || !port) throw new Error("the plan has no Prometheus");
    const handle = await runtime.to({ ...service, server: serverOf(plan, service) });
    const path = `/api/v1/query?${new URLSearchParams({ query })}`;
    const { status, body } = await httpGet(await handle.dial(port.address, port.port), port.address, path);
    if (status !== 200) throw new Error(`${query}: ${body}`);
    return (JSON.parse(body).data.result as { value: [number, string] }[]).map(({ value }) =>
      Number(value[1]),
    );
  });
}

/** Runs the query of each exported Grafana panel, and checks that all targets are up. */
export async function checkPanels({ testEnv, findings }: Stage): Promise<void> {
  const directory = join(testEnv.stack.temporary, "monitoring");
  const [command, subcommand, _directory, ...options] = documented("monitoring.md", /^monitoring export/);
  await testEnv.stack.consortium(command ?? "", subcommand ?? "", directory, ...options);
  const { panels } = JSON.parse(await readFile(join(directory, "dashboard.json"), "utf8"));
  for (const { title, targets } of [
    { title: "all targets are up", targets: [{ expr: "min(up) == 1" }] },
    { title: "all services are up", targets: [{ expr: "min(consortium_service_up) == 1" }] },
    ...panels,
  ]) {
    const found = await poll(
      { pauseMs: 3000 },
      () => queryPrometheus(testEnv, targets[0].expr),
      (values, elapsedMs) => values.length > 0 || elapsedMs > 60_000,
    );
    findings.expect(found.length > 0, `no data: ${title}`);
  }
}

/** Stops or starts containers behind the stack's back. */
export async function docker(
  testEnv: TestEnvironment,
  action: "kill" | "start",
  ...names: string[]
): Promise<void> {
  const { services } = await testEnv.plan();
  const chosen = services.filter(({ name }) => names.includes(name));
  if (chosen.length !== names.length) throw new Error(`the plan lacks one of ${names.join(", ")}`);
  await Promise.all(chosen.map(({ server, container }) => onHost(server, `docker ${action} ${container}`)));
}
