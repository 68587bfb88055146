/**
 * Runs a local demo: set-up, lab hosts, one `pulumi up`, and a check that the network works.
 * `npm run demo -- down` removes everything again.
 */

import { existsSync } from "node:fs";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Argument, Command } from "commander";
import { checkoutPath } from "../../src/runtime/checkout.js";
import { tryRun } from "../../src/runtime/process.js";
import { currentProcessId, hasExited } from "../../src/runtime/process-id.js";
import { messageOf } from "../../src/runtime/ssh/errors.js";
import { labEnvironment } from "../lab/environment.js";
import { presentHosts } from "../lab/hosts.js";
import { kubeconfigFile } from "../lab/kubernetes/folder.js";
import { currentLab, inventoryFile } from "../lab/lab.js";
import { stateFolder } from "../tools/environment.js";
import { DemoLog } from "./demo-log.js";
import { inspectPartners, partnersDown, partnersUp } from "./demo-partners.js";
import { type DemoContext, findStack, removeSalt, requireInventory } from "./demo-stack.js";
import { type Demo, demos, projectOf } from "./demos.js";
import { type Reporter, textReporter } from "./setup/run-steps.js";
import { describeMachine } from "./setup/self-check.js";
import { SetUp, type SourceOptions, sourceOptions } from "./setup/set-up.js";
import { demoSteps } from "./setup/steps.js";

interface Timed {
  readonly title: string;
  readonly seconds: number;
}

const lab = currentLab();
const done: Timed[] = [];

let log: DemoLog;
let selfCheck = describeMachine;

async function timed(title: string, work: () => Promise<void>): Promise<void> {
  const startedAt = Date.now();
  log.print(`\n== ${title}`);
  await work();
  done.push({ title, seconds: (Date.now() - startedAt) / 1000 });
}

function report(): void {
  log.print("");
  for (const { title, seconds } of done) log.print(`${title.padEnd(66)} ${seconds.toFixed(1).padStart(7)} s`);
  const total = done.reduce((sum, { seconds }) => sum + seconds, 0);
  log.print(`${"total".padEnd(66)} ${total.toFixed(1).padStart(7)} s`);
}

const node = [process.execPath, "--import", "tsx"] as const;

/** Returns the context for `pulumi`. Requires the lab's SSH key, which is created when the lab first starts. */
async function demoContext(stack: string): Promise<DemoContext> {
  await mkdir(stateFolder, { recursive: true });
  return { checkout: projectOf(stack), env: await labEnvironment() };
}

/** Holds the process ID during a destroy. Without checkpoints, a killed destroy leaves deleted resources in the state. */
const destroyMarker = (stack: string) => join(stateFolder, `${stack}.destroying`);

async function up(name: string, options: SourceOptions): Promise<void> {
  const demo = demoByName(name);
  if (existsSync(destroyMarker(demo.stack)))
    throw new Error(`the teardown of this demo is unfinished. Run it again: npm run demo -- down ${name}`);
  if (demo.proof) await requireInventory(demo.stack, projectOf(demo.stack), inventoryFile);
  const setUp = await SetUp.decide(options);
  selfCheck = () => setUp.selfCheck();
  log.print(await selfCheck());
  const { line, end } = textReporter(log.print);
  const reporter: Reporter = {
    end,
    line(step, text) {
      log.record(`${step.title}: ${text}`);
      line(step, text);
    },
  };
  await timed("set-up: tools, plugins, engine, images", () =>
    setUp.run(demoSteps(demo, setUp.choices), reporter, log.print),
  );
  await deploy(name, demo);
}

async function deploy(name: string, { stack, hosts, promise, proof }: Demo): Promise<void> {
  const promised = promise === undefined ? [] : ["--promise", promise];
  const created = hosts.length === 0 ? ["kubernetes", "up"] : ["up", "--names", hosts.join(","), ...promised];
  await timed(`lab: ${hosts.join(" ") || "a Kubernetes cluster"}`, () =>
    log.run([...node, "dev/lab/main.ts", ...created]),
  );
  const context = await demoContext(stack);
  if (proof) {
    await timed("pulumi up: deploy the network", async () => {
      await findStack(stack, context);
      await log.run(["pulumi", "stack", "select", "--create", stack], context);
      // The outputs include certificates and are meant for programs. `pulumi stack output` shows them.
      await log.run(["pulumi", "up", "--yes", "--suppress-outputs", "--stack", stack], context);
    });
    await timed(proof.title, async () => {
      const check = [checkoutPath("consortium"), ...proof.args, "--stack", stack] as const;
      const { code, stdout, stderr } = await tryRun(check, { cwd: context.checkout, env: context.env });
      log.print(`${stderr}${stdout}`.trimEnd());
      if (code !== 0) throw new Error(`${check.join(" ")}: exit status ${code}`);
    });
  } else await partnersUp(timed, log);
  report();
  log.print(
    `\nInspect the network: ${proof ? `eval "$(./consortium env)" && ${stack === "dev" ? "" : "cd examples && "}npx consortium status` : inspectPartners}`,
  );
  if (!process.stdout.isTTY) log.print(`Read the log:        ${log.file}`);
  log.print(`Remove the network:  npm run demo -- down${name === defaultDemo ? "" : ` ${name}`}`);
}

async function down(name: string): Promise<void> {
  const { stack, hosts, proof } = demoByName(name);
  // Checkpoints take most of a destroy's time, and it creates nothing that the state could lose.
  process.env.PULUMI_SKIP_CHECKPOINTS = "true";
  const context = await demoContext(stack);
  const wasInterrupted = await readFile(destroyMarker(stack), "utf8").then(hasExited, () => false);
  await writeFile(destroyMarker(stack), currentProcessId() ?? "");
  await timed("pulumi destroy", async () => {
    if (!proof) return partnersDown(log);
    if (!(await findStack(stack, context))) return log.print(`there is no stack ${stack}`);
    if (wasInterrupted) await log.run(["pulumi", "cancel", "--yes", "--stack", stack], context);
    await log.run(["pulumi", "destroy", "--yes", "--skip-preview", "--stack", stack], context);
    await log.run(["pulumi", "stack", "rm", "--yes", "--preserve-config", "--stack", stack], context);
    await removeSalt(stack, context);
  });
  await rm(destroyMarker(stack));
  if (hosts.length === 0)
    await timed("cluster down", () => log.run([...node, "dev/lab/main.ts", "kubernetes", "down"]));
  const hasCluster = existsSync(kubeconfigFile);
  const present = (await presentHosts(lab)).map((host) => host.name);
  const other = Object.values(demos).find(
    (demo) =>
      demo.stack !== stack && (demo.hosts[0] === undefined ? hasCluster : present.includes(demo.hosts[0])),
  );
  if (other && (await findStack(other.stack, await demoContext(other.stack))))
    await log.run(["pulumi", "stack", "select", other.stack], await demoContext(other.stack));
  const own = present.filter((host) => hosts.includes(host));
  // If no other demo is running, also remove the lab's network and SSH agent, and stop the Docker engine.
  const which = hasCluster || own.length < present.length ? own : ["--engine"];
  if (which.length > 0)
    await timed("lab down", () => log.run([...node, "dev/lab/main.ts", "down", ...which]));
  report();
}

const defaultDemo = "fabric";

function demoByName(name: string): Demo {
  const demo = demos[name];
  if (!demo) throw new Error(`unknown demo ${name}`);
  return demo;
}

const which = () => new Argument("[network]").choices(Object.keys(demos)).default(defaultDemo);
const listed = Object.entries(demos).map(([name, { shows }]) => `  ${name.padEnd(10)} ${shows}`);

const program = new Command("demo")
  .description("Run a demo network on local lab hosts.")
  .addHelpText(
    "after",
    `\nNetworks:\n${listed.join("\n")}\n\nFor options such as --offline, run: npm run demo -- up --help`,
  )
  .hook("preAction", (_, command) => {
    log = new DemoLog(`demo-${command.name()}-${command.processedArgs[0]}`);
  })
  .showHelpAfterError();
program
  .command("up", { isDefault: true })
  .description("Run the set-up, create hosts, run pulumi up, and verify the network")
  .addArgument(which())
  .addOption(sourceOptions.offline)
  .addOption(sourceOptions.plugins)
  .action(up);
program
  .command("down")
  .description("Run pulumi destroy and remove the hosts, but keep the cache")
  .addArgument(which())
  .action(down);

await program.parseAsync().catch(async (error: unknown) => {
  const text = `\n== self-check, for a bug report\n${await selfCheck()}\n\ndemo: ${messageOf(error)}`;
  log?.record(text);
  console.error(log ? `${text}\nThe log is in ${log.file}` : text);
  process.exitCode = 1;
});
// The connection to a proxy that never answered would keep the process alive.
process.exit();
