/**
 * Runs a local demo: set-up, lab hosts, one `pulumi up`, and a check that the network works.
 * `npm run demo -- down` removes everything again.
 */

import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Argument, Command } from "commander";
import { checkoutPath } from "../../src/cli/checkout.js";
import { currentProcessId, hasExited } from "../../src/runtime/process-id.js";
import { labEnvironment } from "../lab/environment.js";
import { presentHosts } from "../lab/hosts.js";
import { kubeconfigFile } from "../lab/kubernetes/folder.js";
import { currentLab } from "../lab/lab.js";
import { stateFolder } from "../tools/environment.js";
import { inspectPartners, partnersDown, partnersUp } from "./demo-partners.js";
import { type DemoContext, findStack, removeSalt } from "./demo-stack.js";
import { type Demo, demos, projectOf } from "./demos.js";

interface Timed {
  readonly title: string;
  readonly seconds: number;
}

const lab = currentLab();
const done: Timed[] = [];

/** Runs a program attached to the terminal. If it fails, the demo stops and reports its exit status. */
function show(
  argv: readonly [string, ...string[]],
  { checkout, env }: DemoContext = { checkout: checkoutPath(), env: {} },
): Promise<void> {
  const [program, ...args] = argv;
  return new Promise((resolve, reject) => {
    const child = spawn(program, args, {
      cwd: checkout,
      env: { ...process.env, ...env },
      stdio: "inherit",
    });
    child.on("error", reject);
    child.on("close", (code) => {
      if (code === 0) resolve();
      else reject(new Error(`${argv.join(" ")}: exit status ${code ?? "by signal"}`));
    });
  });
}

async function timed(title: string, work: () => Promise<void>): Promise<void> {
  const startedAt = Date.now();
  console.log(`\n== ${title}`);
  await work();
  done.push({ title, seconds: (Date.now() - startedAt) / 1000 });
}

function report(): void {
  console.log("");
  for (const { title, seconds } of done)
    console.log(`${title.padEnd(66)} ${seconds.toFixed(1).padStart(7)} s`);
  const total = done.reduce((sum, { seconds }) => sum + seconds, 0);
  console.log(`${"total".padEnd(66)} ${total.toFixed(1).padStart(7)} s`);
}

const node = [process.execPath, "--import", "tsx"] as const;

/** Returns the context for `pulumi`. Requires the lab's SSH key, which is created when the lab first starts. */
async function demoContext(stack: string): Promise<DemoContext> {
  await mkdir(stateFolder, { recursive: true });
  return { checkout: projectOf(stack), env: await labEnvironment() };
}

/** Holds the process ID during a destroy. Without checkpoints, a killed destroy leaves deleted resources in the state. */
const destroyMarker = (stack: string) => join(stateFolder, `${stack}.destroying`);

async function up(name: string): Promise<void> {
  const { stack, hosts, promise, proof } = demoByName(name);
  if (existsSync(destroyMarker(stack)))
    throw new Error(`the teardown of this demo is unfinished. Run it again: npm run demo -- down ${name}`);
  await timed("set-up: tools, plugins, engine, images", () =>
    show([...node, "dev/scripts/setup.ts", "--demo", name]),
  );
  const promised = promise === undefined ? [] : ["--promise", promise];
  const created = hosts.length === 0 ? ["kubernetes", "up"] : ["up", "--names", hosts.join(","), ...promised];
  await timed(`lab: ${hosts.join(" ") || "a Kubernetes cluster"}`, () =>
    show([...node, "dev/lab/main.ts", ...created]),
  );
  const context = await demoContext(stack);
  if (proof) {
    await timed("pulumi up: deploy the network", async () => {
      await findStack(stack, context);
      await show(["pulumi", "stack", "select", "--create", stack], context);
      // The outputs include certificates and are meant for programs. `pulumi stack output` shows them.
      await show(["pulumi", "up", "--yes", "--suppress-outputs", "--stack", stack], context);
    });
    await timed(proof.title, () =>
      show([checkoutPath("consortium"), ...proof.args, "--stack", stack], context),
    );
  } else await partnersUp(timed);
  report();
  console.log(
    `\nInspect the network: ${proof ? `eval "$(./consortium env)" && ${stack === "dev" ? "" : "cd examples && "}npx consortium status` : inspectPartners}`,
  );
  console.log(`Remove the network:  npm run demo -- down${name === defaultDemo ? "" : ` ${name}`}`);
}

async function down(name: string): Promise<void> {
  const { stack, hosts, proof } = demoByName(name);
  // Checkpoints take most of a destroy's time, and it creates nothing that the state could lose.
  process.env.PULUMI_SKIP_CHECKPOINTS = "true";
  const context = await demoContext(stack);
  const wasInterrupted = await readFile(destroyMarker(stack), "utf8").then(hasExited, () => false);
  await writeFile(destroyMarker(stack), currentProcessId() ?? "");
  await timed("pulumi destroy", async () => {
    if (!proof) return partnersDown();
    if (!(await findStack(stack, context))) return console.log(`there is no stack ${stack}`);
    if (wasInterrupted) await show(["pulumi", "cancel", "--yes", "--stack", stack], context);
    await show(["pulumi", "destroy", "--yes", "--skip-preview", "--stack", stack], context);
    await show(["pulumi", "stack", "rm", "--yes", "--preserve-config", "--stack", stack], context);
    await removeSalt(stack, context);
  });
  await rm(destroyMarker(stack));
  if (hosts.length === 0)
    await timed("cluster down", () => show([...node, "dev/lab/main.ts", "kubernetes", "down"]));
  const hasCluster = existsSync(kubeconfigFile);
  const present = (await presentHosts(lab)).map((host) => host.name);
  const other = Object.values(demos).find(
    (demo) =>
      demo.stack !== stack && (demo.hosts[0] === undefined ? hasCluster : present.includes(demo.hosts[0])),
  );
  if (other && (await findStack(other.stack, await demoContext(other.stack))))
    await show(["pulumi", "stack", "select", other.stack], await demoContext(other.stack));
  const own = present.filter((host) => hosts.includes(host));
  // If no other demo is running, also remove the lab's network and SSH agent, and stop the Docker engine.
  const which = hasCluster || own.length < present.length ? own : ["--engine"];
  if (which.length > 0) await timed("lab down", () => show([...node, "dev/lab/main.ts", "down", ...which]));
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
  .addHelpText("after", `\nNetworks:\n${listed.join("\n")}`)
  .showHelpAfterError();
program
  .command("up", { isDefault: true })
  .description("Run the set-up, create hosts, run pulumi up, and verify the network")
  .addArgument(which())
  .action(up);
program
  .command("down")
  .description("Run pulumi destroy and remove the hosts, but keep the cache")
  .addArgument(which())
  .action(down);

program.parseAsync().catch((error: unknown) => {
  console.error(`demo: ${error instanceof Error ? error.message : String(error)}`);
  process.exitCode = 1;
});
