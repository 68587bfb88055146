import { createReadStream } from "node:fs";
import { availableParallelism, totalmem } from "node:os";
import { openStack } from "../../src/operations/stack/open.js";
import { cachePath, checkoutPath, root } from "../../src/runtime/checkout.js";
import { inParallel } from "../../src/runtime/in-parallel.js";
import type { Plan } from "../../src/topology/plan/model/plan.js";
import { onHosts } from "../../test/e2e/support/hosts.js";
import { inspectNodeImage, type NodeImage } from "../../test/e2e/support/node-image.js";
import { LabStack } from "../../test/e2e/support/stack.js";
import { docker } from "../lab/docker.js";
import { downHosts } from "../lab/down.js";
import { up as labUp, presentHosts } from "../lab/hosts.js";
import { ensureImages, imageIndex } from "../lab/images/build.js";
import type { Inventory } from "../lab/inventory.js";
import { containerOf, currentLab } from "../lab/lab.js";
import { hostNames } from "../lab/names.js";
import type { SimulatedCapacity } from "../lab/simulated-capacity.js";
import { singleHostCapacity, writeSingleHostInventory } from "./one-server.js";
import { type Size, serverCount } from "./schedule.js";
import { countSsh } from "./ssh-use.js";

const lab = currentLab();

/** The image archive of the FISCO BCOS node. */
export const nodeArchive: string = cachePath("images", "fisco-bcos-air.tar");

/** The clean lab hosts for one network size, and an empty stack for them. */
export interface BenchEnvironment {
  readonly servers: Size;
  readonly hosts: readonly string[];
  readonly inventory: Inventory;
  readonly stack: LabStack;
  readonly plan: Plan;
  /** The node of a FISCO BCOS chain. Its image is transferred as part of the first deployment. */
  readonly node?: NodeImage;
}

/** Returns the name of the stack for a number of servers. The name is the prefix of its containers and volumes. */
export function stackOf(servers: Size): string {
  return `bench${servers}`;
}

/** @throws Error if another stack runs on the hosts of these sizes, which are about to be deleted */
export async function rejectOtherStacks(sizes: readonly Size[]): Promise<void> {
  const names = sizes.map(serverCount).flatMap(hostNames);
  const running = (await presentHosts(lab)).filter(({ name, running }) => running && names.includes(name));
  const found = await onHosts(
    "docker ps -a --format '{{.Label \"consortium.stack\"}}'",
    running.map(({ name }) => name),
  );
  const other = findOtherStack(found);
  if (other)
    throw new Error(
      `stack ${other.stack} runs on lab host ${other.host}, which the benchmark would recreate. Destroy that stack first`,
    );
}

/** Returns the first host with a container of another stack. `found` holds one stack name per line. */
export function findOtherStack(
  found: Readonly<Record<string, string>>,
): { readonly host: string; readonly stack: string } | undefined {
  for (const [host, text] of Object.entries(found))
    for (const stack of text.split("\n"))
      if (stack !== "" && !/^bench\d*(-fisco)?$/.test(stack)) return { host, stack };
  return undefined;
}

/** Recreates the hosts and an empty stack for a number of servers, discarding anything left by an interrupted run. */
export async function createBenchEnvironment(
  servers: Size,
  logProgress: (line: string) => void,
): Promise<BenchEnvironment> {
  const hosts = hostNames(serverCount(servers));
  await removeHosts(hosts, logProgress);
  const inventory = await labUp(lab, {
    names: hosts,
    disk: undefined,
    promise: simulatedCapacity(servers),
    logProgress,
  });
  await inParallel(4, hosts, (host) => countSsh(lab, host));
  const [first] = hosts;
  if (servers === 1 && first !== undefined) await writeSingleHostInventory(first, inventory);
  if (servers === "4-fisco") await ensureImages("fisco3", logProgress);
  const node = servers === "4-fisco" ? { node: await inspectNodeImage(nodeArchive, first ?? "") } : {};
  const name = stackOf(servers);
  const file = `dev/bench/stack-${servers}.yaml`;
  const { plan } = await openStack({
    stack: name,
    label: name,
    file: checkoutPath(file),
    folder: root,
  }).desired();
  const old = await LabStack.create(name, file);
  // An interrupted run leaves the stack locked. Releasing the lock is safe, because the hosts have been recreated.
  await old.pulumi("cancel", "--yes", name);
  await old.pulumi("stack", "rm", "--force", "--yes", name);
  const stack = await LabStack.create(name, file);
  const own = Object.fromEntries(Object.entries(inventory).filter(([host]) => hosts.includes(host)));
  return { servers, hosts, inventory: own, stack, plan, ...node };
}

function simulatedCapacity(servers: Size): SimulatedCapacity | undefined {
  if (servers === "4-fisco") return { cpus: undefined, memory: undefined, disk: "60GiB" };
  if (servers !== 1) return undefined;
  return singleHostCapacity({ cpus: availableParallelism(), memoryGiB: Math.floor(totalmem() / 1024 ** 3) });
}

/** Removes the hosts after a network size has been measured, so that they do not affect the next size. */
export async function removeBenchEnvironment(
  { hosts }: BenchEnvironment,
  logProgress: (line: string) => void,
): Promise<void> {
  await removeHosts(hosts, logProgress);
}

/** Removes these hosts, if they exist. */
export async function removeHosts(
  names: readonly string[],
  logProgress: (line: string) => void,
): Promise<void> {
  const present = (await presentHosts(lab)).map(({ name }) => name).filter((name) => names.includes(name));
  if (present.length > 0) await downHosts(lab, present, logProgress);
}

/** Loads each host's images into its engine, bypassing SSH. @throws Error if an image was not built */
export async function loadImages({ plan }: Pick<BenchEnvironment, "plan">): Promise<void> {
  const index = await imageIndex();
  await inParallel(4, [...imagesByServer(plan)], async ([host, names]) => {
    for (const name of names) {
      const image = index.find((one) => one.name === name);
      if (!image)
        throw new Error(`${host} needs the image ${name}, which the lab has not built. Run: npm run setup`);
      const archive = createReadStream(cachePath("images", image.file));
      await docker(["exec", "-i", containerOf(lab, host), "docker", "load", "--quiet"], { stdin: archive });
    }
  });
}

/** Returns the distinct image names by server. */
export function imagesByServer({ services }: Pick<Plan, "services">): ReadonlyMap<string, readonly string[]> {
  const images = new Map<string, string[]>();
  for (const { server, image } of services) {
    const there = images.get(server) ?? [];
    if (!there.includes(image)) images.set(server, [...there, image]);
  }
  return images;
}
