// @module-tag full
/**
 * Deploys every starter of `init`, every tier and the demos on servers, and scans them from an unrelated host, without a
 * firewall. The hosts' capacity is simulated. wefe.test.ts and kubernetes.test.ts scan their own demos. FISCO BCOS
 * and WeFe's closed-source services are stubs, and the stub has no SM cryptography.
 */
import { readFile, rm } from "node:fs/promises";
import { relative } from "node:path";
import { afterEach, expect, test } from "vitest";
import { parse } from "yaml";
import { down } from "../../dev/lab/down.js";
import { up as labUp } from "../../dev/lab/hosts.js";
import { ensureImages } from "../../dev/lab/images/build.js";
import { buildAirVariant } from "../../dev/lab/images/fisco-bcos-air/variants.js";
import { currentLab, inventoryFile } from "../../dev/lab/lab.js";
import { hostNames } from "../../dev/lab/names.js";
import { Owner } from "../../dev/lab/partners/owner.js";
import { parseCapacityOption } from "../../dev/lab/simulated-capacity.js";
import { ensureWefePackage } from "../../dev/lab/wefe-package/build.js";
import { demos, projectOf } from "../../dev/scripts/demos.js";
import { stateFolder } from "../../dev/tools/environment.js";
import { checkoutPath, root } from "../../src/runtime/checkout.js";
import { run } from "../../src/runtime/process.js";
import { statusIn } from "../../src/state/status.js";
import { appliedPlan } from "../../src/topology/plan/model/plan.js";
import { admissionAt, reachablePorts } from "./support/exposure.js";
import { createShipped } from "./support/shipped.js";
import { LabStack } from "./support/stack.js";

const lab = currentLab();
const logProgress = () => {};
const outsider = "outsider";

const startHosts = (names: readonly string[], capacity?: string) =>
  labUp(lab, {
    names: [...names],
    disk: undefined,
    promise: capacity === undefined ? undefined : parseCapacityOption(capacity),
    logProgress,
  });

afterEach(async () => {
  await down(lab, logProgress);
  await rm(stateFolder, { recursive: true, force: true });
});

/** Returns how each reachable port of a deployed stack answers a client without credentials, by role and port name. */
async function exposureOf(exportedState: string): Promise<string[]> {
  const { servers, services } = appliedPlan(statusIn(JSON.parse(exportedState))) ?? expect.unreachable();
  await startHosts([outsider]);
  const rows = await Promise.all(
    servers.map(async ({ name, address }) => {
      const planned = services
        .filter(({ server }) => server === name)
        .flatMap(({ role, ports }) => ports.map((one) => [one.port, `${role} ${one.name}`] as const));
      const names = new Map<number, string>([[22, "sshd"], ...planned]);
      const ports = await reachablePorts(outsider, name, address);
      return Promise.all(
        ports.map(
          async (port) => `${names.get(port) ?? port}: ${await admissionAt(outsider, address, port)}`,
        ),
      );
    }),
  );
  return [...new Set(rows.flat())].sort();
}

async function deployAndScan(stack: LabStack): Promise<string[]> {
  await stack.up();
  const isFabric = (await readFile(stack.file, "utf8")).includes("consortium:fabric");
  await stack.consortium("ledger", "verify", "--write", ...(isFabric ? ["--org", "Org1"] : []));
  return exposureOf((await stack.pulumiUnlogged("stack", "export", "--stack", stack.name)).stdout);
}

const sshd = "sshd: SSH key";
const registry = "registry registry: TLS and password";
/** Fabric authenticates each request by its signature, and the Raft and gossip members also by their TLS certificates. */
const raft = ["orderer grpc: TLS", "peer grpc: TLS"];
const kafka = [
  ...raft,
  "kafka client: client certificate",
  "zookeeper client: client certificate",
  "zookeeper election: client certificate",
  "zookeeper quorum: client certificate",
];
const fisco3 = ["fisco-air-node p2p: client certificate", "fisco-air-node rpc: client certificate"];
const fisco2 = ["fisco-node channel: client certificate", "fisco-node p2p: client certificate"];
/** The union authenticates by its members' keys. A gateway listens only after its member has joined (wefe.test.ts). */
const wefe = [...fisco2, "wefe-service union: plain text"];

const fabricOptions = "--chaincode-image registry.bank.internal/mycc:1";
const sampleChaincode = {
  image: "mycc",
  init: { function: "init", args: ["A", "10", "B", "20"] },
  check: { function: "query", args: ["A"] },
};
const wefeOptions = "--network wefe --members alpha";

test.each([
  { tier: "trial", options: fabricOptions, hosts: 3, open: raft },
  { tier: "economy", options: `${fabricOptions} --topology kafka`, hosts: 4, open: kafka },
  { tier: "production", options: fabricOptions, hosts: 3, open: raft },
  { tier: "professional", options: fabricOptions, hosts: 3, open: raft },
  { tier: "enterprise", options: fabricOptions, hosts: 3, open: raft },
  { tier: "trial", options: "--network fisco", hosts: 4, open: fisco3 },
  { tier: "economy", options: "--network fisco", hosts: 4, open: fisco3 },
  { tier: "production", options: "--network fisco", hosts: 4, open: fisco3 },
  { tier: "trial", options: "--network fisco --fisco-version 2.9.1", hosts: 4, open: fisco2 },
  { tier: "trial", options: wefeOptions, hosts: 2, open: wefe },
  { tier: "economy", options: wefeOptions, hosts: 5, open: wefe },
  { tier: "production", options: wefeOptions, hosts: 5, open: wefe },
])("the starter of init --tier $tier $options deploys, and exposes only these ports", async (starter) => {
  const { tier, options, hosts, open } = starter;
  await startHosts(hostNames(hosts), "cpus=72,memory=160GiB,disk=2000GiB");
  const init = `init --yes --dry-run --stack starter --tier ${tier} ${options} --servers ${inventoryFile}`;
  const { config } = parse(await run([checkoutPath("consortium"), ...init.split(" ")], { cwd: root }));
  if (tier !== "trial") config["consortium:backup"] = "none";
  const { "consortium:fabric": fabric, "consortium:fisco": chain, "consortium:wefe": federation } = config;
  if (fabric) fabric.channels.mychannel.chaincodes.mycc = sampleChaincode;
  let archives = ".cache/images";
  if (chain?.version.startsWith("2.")) await ensureImages("fisco", logProgress);
  // The stub reports the starter's version.
  else if (chain) archives = await buildAirVariant("renumbered", chain.version);
  if (federation) {
    await ensureWefePackage(logProgress);
    const demo = await readFile(checkoutPath("examples/Pulumi.wefe-demo.yaml"), "utf8");
    federation.package = parse(demo).config["consortium:wefe"].package;
  }
  const stack = await createShipped("starter", config, {
    archives,
    registry: { server: federation?.union.server ?? "s1" },
  });
  expect(await deployAndScan(stack)).toEqual([...open, registry, sshd].sort());
});

test.each([
  { name: "fabric", open: raft },
  { name: "kafka", open: kafka },
  { name: "fisco", open: fisco2 },
  { name: "fisco3", open: fisco3 },
])("the demo $name exposes only these ports", async ({ name, open }) => {
  const { stack: stackName, hosts, promise } = demos[name] ?? expect.unreachable();
  if (name === "fisco" || name === "fisco3") await ensureImages(name, logProgress);
  await startHosts(hosts, promise);
  const file = relative(root, `${projectOf(stackName)}/Pulumi.${stackName}.yaml`);
  const stack = await LabStack.create(stackName, file);
  expect(await deployAndScan(stack)).toEqual([...open, registry, sshd].sort());
});

test("the demo partners exposes only these ports", async () => {
  await startHosts(demos.partners?.hosts ?? []);
  const open: string[] = [];
  for (const owner of [new Owner("bank"), new Owner("insurer")]) {
    try {
      await owner.create();
      await owner.up();
      open.push(...(await exposureOf((await owner.attempt("pulumi", "stack", "export")).stdout)));
    } finally {
      await rm(owner.folder, { recursive: true, force: true });
    }
  }
  expect([...new Set(open)].sort()).toEqual([...raft, sshd].sort());
});
