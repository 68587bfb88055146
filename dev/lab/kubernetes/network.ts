import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { overlaps, parseNetwork } from "../../../src/protocols/formats/ipv4.js";
import { Deadline, pollUntil } from "../../../src/runtime/poll.js";
import { run } from "../../../src/runtime/process.js";
import { docker } from "../docker.js";
import { containerOf, type Lab } from "../lab.js";
import { routedNetworks } from "../network.js";
import { chooseSubnet } from "../subnet.js";
import { cluster, clusterFolder, diskOf } from "./folder.js";
import { cutPower, findMachineProcesses, start } from "./power.js";

const subnetFile = join(clusterFolder, "subnet");

/** The machine name of the virtual network switch that connects the cluster's machines. */
export const switchName = "switch";

/** The running switch that machines connect to. */
export interface Switch {
  /** The /24 of the cluster's machines. */
  readonly subnet: string;
  readonly process: number;
}

/** Reads the /24 assigned at the cluster's first start. Returns undefined if there is no cluster. */
export async function readSubnet(): Promise<string | undefined> {
  return readFile(subnetFile, "utf8").catch(() => undefined);
}

/** Sets the /24 for the cluster's first start. */
export async function writeSubnet(subnet: string): Promise<void> {
  await mkdir(clusterFolder, { recursive: true, mode: 0o700 });
  await writeFile(subnetFile, subnet);
}

/** Returns the switch if it is running. */
export async function findSwitch(): Promise<Switch | undefined> {
  const [process] = await findMachineProcesses(switchName);
  const subnet = await readSubnet();
  if (process === undefined || subnet === undefined) return undefined;
  // switch.sh sets its process name to this path when its setup is complete.
  const line = await readFile(`/proc/${process}/cmdline`, "utf8").catch(() => "");
  return line.startsWith(diskOf(switchName)) ? { subnet, process } : undefined;
}

/** Starts the switch and connects the local machine to it. All cluster machines must be off. */
export async function startSwitch(): Promise<Switch> {
  await cutPower(switchName);
  const subnet = await ensureSubnet();
  await start("switch.sh", switchName, [subnet.replace(/\.0\/24$/, ""), cluster.name], {});
  return pollUntil(new Deadline(30), "the cluster's switch", async () => {
    const found = await findSwitch();
    return found ? { done: found } : { observed: `not started yet, see ${diskOf(switchName)}.log` };
  });
}

/** Adds routes between lab hosts and the cluster's machines, load balancers and pods, without changing this machine's. */
export async function connectHosts(lab: Lab, hosts: readonly string[]): Promise<void> {
  const found = await findSwitch();
  if (!found) throw new Error("the lab's cluster is not running");
  const prefix = found.subnet.replace(/\.0\/24$/, "");
  const ip = (process: string | number, ...lines: string[]) =>
    run(["nsenter", `--net=/proc/${process}/ns/net`, "ip", "-batch", "-"], { stdin: lines.join("\n") });
  for (const [index, host] of hosts.entries()) {
    const format = "{{.State.Pid}} {{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}";
    const [process = "", address] = (await docker(["inspect", "--format", format, containerOf(lab, host)]))
      .trim()
      .split(" ");
    const own = `${prefix}.${100 + index}`;
    await ip(
      found.process,
      `link add host-${host} type veth peer name cluster netns ${process}`,
      `link set host-${host} master lan up`,
      `route add ${address} via ${own}`,
    );
    await ip(
      process,
      `address add ${own}/24 dev cluster`,
      "link set cluster up",
      `route add 10.244.0.0/16 via ${prefix}.1`,
    );
  }
}

async function ensureSubnet(): Promise<string> {
  const taken = await routedNetworks();
  const before = await readSubnet();
  if (before === undefined) {
    const subnet = chooseSubnet(taken);
    await writeSubnet(subnet);
    return subnet;
  }
  const own = parseNetwork(before);
  const networks = taken.map(parseNetwork);
  if (networks.some((other) => own && other && other.bits > 0 && overlaps(own, other)))
    throw new Error(
      `the cluster's network ${before} overlaps another network on this machine. Recreate the cluster: npm run lab -- kubernetes down, then up`,
    );
  return before;
}
