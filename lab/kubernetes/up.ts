import { inParallel } from "../../hosts/in-parallel.js";
import { source } from "../../ops/checkout.js";
import { Deadline, until } from "../../steps/fabric/wait.js";
import { removeCgroups } from "../cgroups.js";
import { ensureImages } from "../images/build.js";
import { containerOf } from "../lab.js";
import { ensureCredentials } from "./credentials.js";
import { cluster, diskOf } from "./folder.js";
import { importImages } from "./images.js";
import { kubectl, tryKubectl } from "./kubectl.js";
import { controlMachine, controlPlane, type Machine, node } from "./machines.js";
import { findSwitch, startSwitch } from "./network.js";
import { cutPower, processesOf, start } from "./power.js";
import { ensurePrograms, type Programs } from "./programs.js";
import { machinesOf } from "./status.js";

/**
 * Brings the cluster up with at least `count` nodes. Stopped machines start with their data. Running machines are
 * unchanged, and no node is removed.
 */
export async function up(count: number, say: (line: string) => void): Promise<void> {
  if (process.getuid?.() !== 0) throw new Error("the cluster's machines need root: use sudo");
  const programs = await ensurePrograms(say);
  await ensureImages("kubernetes", say);
  const before = await machinesOf();
  const found = await findSwitch();
  // Machines that were connected to a stopped switch must be restarted.
  if (!found) for (const { name } of before) await cutPower(name);
  const { subnet } = found ?? (await startSwitch());
  const control = controlMachine(subnet);
  await ensureCredentials(control.address);
  const present = before.filter(({ name }) => name !== controlPlane).length;
  const numbers = Array.from({ length: Math.max(count, present) }, (_, index) => index + 1);
  await powerOn([control, ...numbers.map((number) => node(subnet, number))], programs, say);
  await kubectl(["apply", `--filename=${source("lab", "kubernetes", "storage-class.yaml")}`]);
  // Pods are not admitted until the default service account exists.
  await kubectl(["wait", "--for=create", "serviceaccount/default", "--timeout=120s"]);
}

/** Starts the machines that are off and waits until all are ready. */
export async function powerOn(
  machines: readonly Machine[],
  programs: Programs,
  say: (line: string) => void,
): Promise<void> {
  const found = await findSwitch();
  if (!found) throw new Error("the cluster is not running. Start it: npm run lab -- kubernetes up");
  const plug = { SWITCH: String(found.process), GATEWAY: found.subnet.replace(/\.0\/24$/, ".1") };
  for (const { name, environment } of machines) {
    if ((await processesOf(name)).length > 0) continue;
    await removeCgroups(cluster, [name]);
    const CGROUP = containerOf(cluster, name);
    await start("plug.sh", name, [], { ...programs, ...plug, ...environment, CGROUP });
    say(`${name} on`);
  }
  await answers("the API server", controlPlane, ["get", "--raw=/readyz"]);
  const nodes = machines.map(({ name }) => name).filter((name) => name !== controlPlane);
  await inParallel(nodes.length, nodes, async (name) => {
    await importImages(name);
    // A node that was off keeps its Ready condition until its heartbeat times out.
    await answers(`kubelet of ${name}`, name, ["get", `--raw=/api/v1/nodes/${name}/proxy/healthz`]);
    await kubectl(["wait", "--for=condition=Ready", `node/${name}`, "--timeout=120s"]);
  });
}

async function answers(what: string, machine: string, args: readonly string[]): Promise<void> {
  await until(new Deadline(180), `${what} (logs: ${diskOf(machine)}/log)`, async () => {
    const { code, stderr } = await tryKubectl([...args, "--request-timeout=5s"], { timeoutSeconds: 20 });
    return code === 0 ? { done: undefined } : { instead: stderr.trim() };
  });
}
