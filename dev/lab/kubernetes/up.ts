import { checkoutPath } from "../../../src/runtime/checkout.js";
import { inParallel } from "../../../src/runtime/in-parallel.js";
import { Deadline, pollUntil } from "../../../src/runtime/poll.js";
import { withLock } from "../../tools/lock.js";
import { removeCgroups } from "../cgroups.js";
import { ensureImages } from "../images/build.js";
import { containerOf } from "../lab.js";
import { ensureCredentials } from "./credentials.js";
import { cluster, diskOf } from "./folder.js";
import { importImages } from "./images.js";
import { kubectl, tryKubectl } from "./kubectl.js";
import { controlMachine, controlPlane, type Machine, node } from "./machines.js";
import { findSwitch, startSwitch } from "./network.js";
import { cutPower, findMachineProcesses, start } from "./power.js";
import { ensurePrograms, type Programs } from "./programs.js";
import { listMachines } from "./status.js";

/**
 * Brings the cluster up with at least `count` nodes. Stopped machines start with their data. Running machines are
 * unchanged, and no node is removed.
 */
export async function up(count: number, logProgress: (line: string) => void): Promise<void> {
  if (process.getuid?.() !== 0)
    throw new Error("starting the cluster requires root. Run the command with sudo");
  const programs = await ensurePrograms(logProgress);
  await ensureImages("cluster", logProgress);
  const before = await listMachines();
  const found = await findSwitch();
  // Machines that were connected to a stopped switch must be restarted.
  if (!found) for (const { name } of before) await cutPower(name);
  const { subnet } = found ?? (await withLock("subnet", logProgress, startSwitch));
  const control = controlMachine(subnet);
  await ensureCredentials(control.address);
  const present = before.filter(({ name }) => name !== controlPlane).length;
  const numbers = Array.from({ length: Math.max(count, present) }, (_, index) => index + 1);
  await powerOn([control, ...numbers.map((number) => node(subnet, number))], programs, logProgress);
  await kubectl(["apply", `--filename=${checkoutPath("dev", "lab", "kubernetes", "storage-class.yaml")}`]);
  // Pods are not admitted until the default service account exists.
  await kubectl(["wait", "--for=create", "serviceaccount/default", "--timeout=120s"]);
}

/** Starts the machines that are off and waits until all are ready. */
export async function powerOn(
  machines: readonly Machine[],
  programs: Programs,
  logProgress: (line: string) => void,
): Promise<void> {
  const found = await findSwitch();
  if (!found) throw new Error("the cluster is not running. Start it: npm run lab -- kubernetes up");
  const plug = { SWITCH: String(found.process), GATEWAY: found.subnet.replace(/\.0\/24$/, ".1") };
  for (const { name, environment } of machines) {
    if ((await findMachineProcesses(name)).length > 0) continue;
    await removeCgroups(cluster, [name]);
    const CGROUP = containerOf(cluster, name);
    await start("plug.sh", name, [], { ...programs, ...plug, ...environment, CGROUP });
    logProgress(`${name} on`);
  }
  await waitForEndpoint("the API server", controlPlane, ["get", "--raw=/readyz"]);
  const nodes = machines.map(({ name }) => name).filter((name) => name !== controlPlane);
  await inParallel(nodes.length, nodes, async (name) => {
    await importImages(name);
    // Query the kubelet directly, because a node that was off stays Ready until its heartbeat times out.
    await waitForEndpoint(`kubelet of ${name}`, name, ["get", `--raw=/api/v1/nodes/${name}/proxy/healthz`]);
    await kubectl(["wait", "--for=condition=Ready", `node/${name}`, "--timeout=120s"]);
  });
}

async function waitForEndpoint(what: string, machine: string, args: readonly string[]): Promise<void> {
  await pollUntil(new Deadline(180), `${what} (logs: ${diskOf(machine)}/log)`, async () => {
    const { code, stderr } = await tryKubectl([...args, "--request-timeout=5s"], { timeoutSeconds: 20 });
    return code === 0 ? { done: undefined } : { observed: stderr.trim() };
  });
}
