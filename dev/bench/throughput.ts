/** Measures transactions per second with Hyperledger Caliper, for the settings in docs/guides/scale.md. */
import { cp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { stringify } from "yaml";
import { cachePath, checkoutPath } from "../../src/runtime/checkout.js";
import { lastLines, run } from "../../src/runtime/process.js";
import type { Configuration } from "../../test/e2e/support/stack.js";
import { inventoryFile } from "../lab/lab.js";
import {
  createBenchEnvironment,
  loadImages,
  rejectOtherStacks,
  removeBenchEnvironment,
} from "./environment.js";
import { tableOf } from "./report.js";
import { median } from "./statistics.js";

const folder = cachePath("bench", "caliper");

/** `Orderer` in test-network's configtx.yaml. Its `AbsoluteMaxBytes` of 99 MB does not limit these blocks. */
const sampleBatch = { timeout: "2s", maxMessageCount: 10, preferredMaxBytes: "512KiB" };
/** As `init` writes it for production. */
const productionBatch = { timeout: "2s", maxMessageCount: 500, preferredMaxBytes: "2MiB" };
/** Keeps more than 500 calls waiting for their commit, at a rate that 2 CPUs sustain. */
const slowBatch = { timeout: "10s", maxMessageCount: 2000, preferredMaxBytes: "8MiB" };

interface Variant {
  readonly name: string;
  readonly batch: object;
  readonly overrides?: Configuration["consortium:overrides"];
}

const gatewayLimit = (limit: string) => ({
  peer: { env: { CORE_PEER_LIMITS_CONCURRENCY_GATEWAYSERVICE: limit } },
});
const sendBuffer = (size: string) => ({ orderer: { env: { ORDERER_GENERAL_CLUSTER_SENDBUFFERSIZE: size } } });

/** Neighbours differ in one setting. 100 is Fabric 2.5's `SendBufferSize`, and 10 that of 2.4. */
const variants: readonly Variant[] = [
  { name: "SendBufferSize 10, 10 transactions per block", batch: sampleBatch, overrides: sendBuffer("10") },
  { name: "10 transactions per block", batch: sampleBatch },
  { name: "500 transactions per block", batch: productionBatch },
  { name: "gateway limit 500, a block every 10 s", batch: slowBatch, overrides: gatewayLimit("500") },
  { name: "gateway limit 20000, a block every 10 s", batch: slowBatch },
];

/** Returns the report. The variants alternate on one Raft network of 6 hosts. Each sends through one gateway for 30 s. */
export async function benchThroughput(runs: number): Promise<string> {
  await rejectOtherStacks([6]);
  await cp(checkoutPath("dev", "bench", "caliper"), folder, { recursive: true });
  await run(["npm", "install", "--ignore-scripts", "--no-audit", "--no-fund"], { cwd: folder });
  const target = await createBenchEnvironment(6, console.log);
  await loadImages(target);
  const results = new Map<string, number[][]>();
  for (let nth = 0; nth < runs; nth++)
    for (const { name, batch, overrides = {} } of variants) {
      await target.stack.configure((configuration) => {
        configuration["consortium:inventory"] = inventoryFile;
        configuration["consortium:overrides"] = overrides;
        Object.assign(configuration["consortium:fabric"].ordering, { batch });
      });
      await target.stack.up();
      await rm(join(folder, organization), { recursive: true, force: true });
      await target.stack.consortium("sdk", organization, "--out", join(folder, organization));
      const figures = await caliper();
      results.set(name, [...(results.get(name) ?? []), figures]);
      console.log(name, figures);
    }
  await removeBenchEnvironment(target, console.log);
  const rows = [...results].map(([name, all]) => [
    name,
    ...[0, 1, 2, 3, 4].map((at) => String(Number(median(all.map((figures) => figures[at] ?? 0)).toFixed(2)))),
  ]);
  const headings = [
    `100 per second offered, median of ${runs}`,
    "committed",
    "failed",
    "mean latency, s",
    "committed per second",
    "CPU of all peers and orderers per transaction, ms",
  ];
  return tableOf(headings, rows);
}

const organization = "Org1";

const round = {
  label: "round",
  rateControl: { type: "fixed-rate", opts: { tps: 100 } },
  txDuration: 30,
  workload: { module: "workload.js" },
};

/** Returns the CPU time in ms of all peers and orderers on this machine. /proc counts in ticks of 10 ms. */
async function nodeCpuMs(): Promise<number> {
  const pids = (await readdir("/proc")).filter((name) => /^\d+$/.test(name));
  const stats = await Promise.all(pids.map((pid) => readFile(`/proc/${pid}/stat`, "utf8").catch(() => "")));
  return stats
    .map((stat) => stat.split(" "))
    .filter(([, command]) => command === "(peer)" || command === "(orderer)")
    .reduce((sum, fields) => sum + (Number(fields[13]) + Number(fields[14])) * 10, 0);
}

/** Runs a round. Returns the committed and failed transactions, the mean latency, the rate and the nodes' CPU time. */
async function caliper(): Promise<number[]> {
  const network = {
    name: "consortium",
    version: "2.0.0",
    caliper: { blockchain: "fabric" },
    channels: [{ channelName: "mychannel", contracts: [{ id: "mycc" }] }],
    organizations: [organization].map((name) => ({
      mspid: `${name}MSP`,
      identities: {
        certificates: [
          {
            name: "User1",
            clientPrivateKey: { path: `${name}/msp/keystore/key.pem` },
            clientSignedCert: { path: `${name}/msp/signcerts/cert.pem` },
          },
        ],
      },
      connectionProfile: { path: `${name}/connection.json`, discover: false },
    })),
  };
  await writeFile(join(folder, "network.yaml"), stringify(network));
  const test = { workers: { number: 1 }, rounds: [round] };
  await writeFile(join(folder, "benchmark.yaml"), stringify({ test }));
  const files = ["--caliper-networkconfig", "network.yaml", "--caliper-benchconfig", "benchmark.yaml"];
  const launch = ["launch", "manager", "--caliper-workspace", ".", "--caliper-flow-only-test", ...files];
  const cpuBefore = await nodeCpuMs();
  const output = await run(["node_modules/.bin/caliper", ...launch], { cwd: folder });
  const cpuMs = (await nodeCpuMs()) - cpuBefore;
  await writeFile(join(folder, "output.log"), output);
  // Name, Succ, Fail, Send Rate, Max Latency, Min Latency, Avg Latency, Throughput
  const row = output.split("\n").findLast((line) => line.startsWith(`| ${round.label} `));
  const [, , committed = 0, failed = 0, , , , latency = 0, rate = 0] = row?.split("|").map(Number) ?? [];
  if (committed === 0)
    throw new Error(`Caliper committed nothing in ${round.label}\n${lastLines(output, 30)}`);
  // Caliper's throughput includes the failed transactions.
  return [committed, failed, latency, (rate * committed) / (committed + failed), cpuMs / committed];
}
