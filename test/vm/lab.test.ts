/**
 * Runs the lab itself in a virtual machine with systemd and cgroup v2, and deploys the smallest network to its host.
 * Pulumi runs outside, with the virtual machine as its jump host. The tests run in order.
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { build } from "esbuild";
import { beforeAll, expect, test } from "vitest";
import { parse } from "yaml";
import { docker } from "../../dev/lab/docker.js";
import { ensureHostImage } from "../../dev/lab/host-image.js";
import { type Inventory, renderInventory } from "../../dev/lab/inventory.js";
import { identityFile, inventoryFile, labFolder } from "../../dev/lab/lab.js";
import { bootMachine, type VirtualMachine } from "../../dev/lab/vm/machine.js";
import { nodeBundle } from "../../dev/tools/bundle.js";
import { cachePath, checkoutPath } from "../../src/runtime/checkout.js";
import { quote } from "../../src/runtime/ssh/quote.js";
import { balances, LabStack } from "../e2e/support/stack.js";

/** The lab's CLI as one file, because tsx takes minutes under emulation. At this depth, it finds the checkout. */
const labProgram = cachePath("vm", "lab.mjs");
let machine: VirtualMachine;

const lab = (...args: string[]) =>
  machine.sudo(
    `CONSORTIUM_LAB=${process.env.CONSORTIUM_LAB ?? ""} CONSORTIUM_TIMEOUT_FACTOR=10 ${process.execPath} ${labProgram} ${args.map(quote).join(" ")} </dev/null`,
  );

beforeAll(async () => {
  machine = await bootMachine(7051, console.log);
  return machine.stop;
});

beforeAll(async () => {
  const image = cachePath("vm", "host.tar");
  await docker(["save", "--output", image, await ensureHostImage(console.log)]);
  await build({
    ...nodeBundle,
    entryPoints: [checkoutPath("dev/lab/main.ts")],
    outfile: labProgram,
    // esbuild cannot be bundled, and `up` does not call it.
    alias: { ...nodeBundle.alias, esbuild: "data:text/javascript,export const build = undefined" },
  });
  await machine.sudo("apt-get install -y docker.io docker-cli </dev/null");
  await machine.copy(
    process.execPath,
    labProgram,
    image,
    checkoutPath("dev/lab/host"),
    identityFile,
    `${identityFile}.pub`,
  );
  await machine.sudo(`docker load --input ${image}`);
});

test("on cgroup v2 with systemd, a lab host starts, and enforces a container's memory limit", async () => {
  expect(await machine.sudo("docker info --format '{{.CgroupDriver}} {{.CgroupVersion}}'")).toBe(
    "systemd 2\n",
  );
  await lab("up", "--names", "s1");
  await lab(
    "ssh",
    "s1",
    "tar -c $(for p in /bin/cat /bin/tail; do echo $p; ldd $p | grep -o '/[^ ]*'; done | sort -u) --dereference --hard-dereference | docker import - probe",
  );
  const run = "docker run --rm --pull=never --memory=32m --memory-swap=32m probe";
  expect(await lab("ssh", "s1", `${run} /bin/cat /sys/fs/cgroup/memory.max`)).toBe("33554432\n");
  expect(await lab("ssh", "s1", `${run} /bin/tail /dev/zero; echo $?`)).toBe("137\n");
});

test("the smallest network runs on that host, and commits a transaction", async () => {
  const { s1 }: Inventory = parse(await machine.sudo(`cat ${inventoryFile}`));
  if (!s1) throw new Error("the lab's inventory lacks s1");
  const inventory = join(labFolder, "vm-lab-inventory.yaml");
  await writeFile(inventory, renderInventory({ s1: { ...s1, ssh: { ...s1.ssh, jump: "vm" } } }));
  const stack = await LabStack.create("vm-lab", "test/vm/stack.yaml");
  const { hostKey, ssh } = machine.server;
  await stack.configure((config) => {
    config["consortium:inventory"] = inventory;
    config["consortium:jumpHosts"] = { vm: { ...ssh, hostKey } };
  });
  try {
    await stack.up();
    expect(await balances(stack, "write")).toMatchObject([{ A: 9 }]);
  } finally {
    // The disk is discarded, so the next run must start without state.
    await stack.pulumi("stack", "rm", "--yes", "--force", stack.name);
  }
});
