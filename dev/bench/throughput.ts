/** Measures transactions per second with Hyperledger Caliper, on the batch settings of Fabric's samples and on ours. */
import { cp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { cachePath, checkoutPath } from "../../src/cli/checkout.js";
import { lastLines, run } from "../../src/runtime/process.js";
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
const sample = { timeout: "2s", maxMessageCount: 10, preferredMaxBytes: "512KiB" };

/** Each round sends for 30 s. The second sends as fast as Caliper and the nodes allow. */
const rounds = [
  { label: "50-per-second", rateControl: { type: "fixed-rate", opts: { tps: 50 } } },
  {
    label: "800-in-flight",
    rateControl: { type: "fixed-load", opts: { transactionLoad: 800, startTps: 200 } },
  },
].map((round) => ({ ...round, txDuration: 30, workload: { module: "workload.js" } }));

/** Returns the report. Both settings alternate on one Raft network of 6 hosts. */
export async function benchThroughput(runs: number): Promise<string> {
  await rejectOtherStacks([6]);
  await cp(checkoutPath("dev", "bench", "caliper"), folder, { recursive: true });
  await run(["npm", "install", "--ignore-scripts", "--no-audit", "--no-fund"], { cwd: folder });
  const { config } = parse(await readFile(checkoutPath("Pulumi.prod.yaml"), "utf8"));
  const settings = {
    "Fabric's samples": sample,
    "Pulumi.prod.yaml": config["consortium:fabric"].ordering.batch,
  };
  const target = await createBenchEnvironment(6, console.log);
  await loadImages(target);
  const results = new Map<string, number[][]>();
  for (let nth = 0; nth < runs; nth++)
    for (const [name, batch] of Object.entries(settings)) {
      await target.stack.configure((configuration) => {
        configuration["consortium:inventory"] = inventoryFile;
        configuration["consortium:fabric"].ordering.batch = batch;
      });
      await target.stack.up();
      for (const organization of organizations) {
        await rm(join(folder, organization), { recursive: true, force: true });
        await target.stack.consortium("sdk", organization, "--out", join(folder, organization));
      }
      for (const round of rounds) {
        const figures = await caliper(round);
        const key = `${round.label} | ${name}: ${batch.maxMessageCount} transactions, ${batch.preferredMaxBytes}`;
        results.set(key, [...(results.get(key) ?? []), figures]);
        console.log(key, figures);
      }
    }
  await removeBenchEnvironment(target, console.log);
  const rows = [...results]
    .sort()
    .map(([key, all]) => [
      key,
      ...[0, 1, 2, 3, 4].map((at) =>
        String(Number(median(all.map((figures) => figures[at] ?? 0)).toFixed(2))),
      ),
    ]);
  const headings = [
    `round, median of ${runs}`,
    "batch",
    "committed",
    "failed",
    "mean latency, s",
    "committed per second",
    "CPU of all peers and orderers per transaction, ms",
  ];
  return tableOf(headings, rows);
}

/** Two organisations send, because a peer's gateway refuses more than 500 concurrent requests. */
const organizations = ["Org1", "Org5"];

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
async function caliper(round: (typeof rounds)[number]): Promise<number[]> {
  const network = {
    name: "consortium",
    version: "2.0.0",
    caliper: { blockchain: "fabric" },
    channels: [{ channelName: "mychannel", contracts: [{ id: "mycc" }] }],
    organizations: organizations.map((name) => ({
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
  const test = { workers: { number: organizations.length }, rounds: [round] };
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
