/** Compares the commands that an operator waits for with another checkout: also over a slow link, and with a server off. */

import { randomBytes } from "node:crypto";
import { cpus } from "node:os";
import { root } from "../../src/runtime/checkout.js";
import { onHost } from "../../test/e2e/support/hosts.js";
import { startBackupServer } from "../../test/support/backup-server.js";
import { ensureImages } from "../lab/images/build.js";
import { currentLab } from "../lab/lab.js";
import { hostNames } from "../lab/names.js";
import { status } from "../lab/status.js";
import { measureChanges } from "./changes.js";
import { compare, type Figures, timesOf } from "./comparison.js";
import { removeHosts } from "./environment.js";
import { timed } from "./measure.js";
import {
  type Cli,
  checkoutsWith,
  cliOf,
  createNetworkProject,
  type Deployment,
  measureFirstUp,
  measurePeerChange,
  up,
} from "./network-project.js";
import type { Project } from "./project.js";
import { median } from "./statistics.js";

const near: Deployment = { file: "dev/bench/stack-6.yaml", servers: 6, images: "preloaded" };
const distant: Deployment = { ...near, roundTripMs: 80 };

const peer = "peer0.org1.example.com";

/** The commands that change nothing, by their titles. */
const reads = {
  "--help": ["--help"],
  validate: ["validate"],
  plan: ["plan"],
  logs: ["logs", peer],
  "chaincode query": ["chaincode", "query", "mycc", "query", "A", "--org=Org1"],
  "ledger block": ["ledger", "block", "1"],
  "certs list": ["certs", "list"],
  status: ["status"],
  drift: ["drift"],
  check: ["check"],
} as const;

/** Returns the report. @param baseline another checkout, after `npm ci` and `npm run setup` */
export async function benchCommands(runs: number, baseline: string | undefined): Promise<string> {
  await ensureImages("backup", console.log);
  const contenders = (await checkoutsWith(baseline)).map(({ title, path }) => ({
    title,
    run: async () => ({ ...(await measureNear(path)), ...(await measureDistant(path)) }),
  }));
  return compare(contenders, runs).finally(() => removeHosts(hostNames(near.servers), console.log));
}

async function measureNear(checkout: string): Promise<Figures> {
  const project = await createNetworkProject(checkout, near);
  const cli = cliOf(checkout, project);
  const figures = await measureFirstUp(project);
  for (const [title, args] of Object.entries(reads))
    figures[`\`${title}\`, s`] = await medianOf(async () => (await timed(() => cli(args))).seconds);
  const sdk = () => cli(["sdk", "Org1", "--yes", `--out=sdk-${randomBytes(4).toString("hex")}`]);
  return {
    ...figures,
    "`sdk`, s": await medianOf(async () => (await timed(sdk)).seconds),
    "`status`, CPU s": await medianOf(async () => (await timed(() => cli(reads.status))).cpuSeconds),
    "`status`, CPU s with the servers": await medianOf(() => machineSeconds(() => cli(reads.status))),
    ...(await timesOf("`chaincode invoke`", () =>
      cli(["chaincode", "invoke", "mycc", "invoke", "A", "B", "1", "--org=Org1", "--yes"]),
    )),
    ...(await timesOf("`service restart` of a peer", () => cli(["service", "restart", peer, "--yes"]))),
    ...(await measurePeerChange(project)),
    ...(await withBackups(project, () =>
      timesOf("`backup create`", () => cli(["backup", "create", "--yes"])),
    )),
    ...(await measureServerOff(cli)),
    ...(await measureChanges(project, cli)),
  };
}

async function measureDistant(checkout: string): Promise<Figures> {
  const project = await createNetworkProject(checkout, distant);
  const cli = cliOf(checkout, project);
  const figures: Figures = { "first `up` with 80 ms, s": (await timed(() => project.pulumi(up))).seconds };
  for (const title of ["chaincode query", "status", "drift", "check"] as const)
    figures[`\`${title}\` with 80 ms, s`] = (await timed(() => cli(reads[title]))).seconds;
  return figures;
}

/** Returns the report of `maintain` with nothing due but the backup, against `backup create`. */
export async function benchMaintain(runs: number): Promise<string> {
  await ensureImages("backup", console.log);
  try {
    const project = await createNetworkProject(root, near);
    const cli = cliOf(root, project);
    // A backup is due after half of this.
    await project.pulumi(["config", "set", "--path", "consortium:backup.maxAge", "2s"]);
    return await withBackups(project, async () => {
      const timing = (...args: string[]) => ({
        title: `\`${args.join(" ")}\``,
        run: () => timesOf("a daily run", () => cli([...args, "--yes"])),
      });
      // The first run also prunes and rehearses.
      await cli(["maintain", "--yes"]);
      return compare([timing("maintain"), timing("backup", "create")], runs);
    });
  } finally {
    await removeHosts(hostNames(near.servers), console.log);
  }
}

/** Deploys the network with backups to a repository on this machine. */
async function withBackups<T>({ pulumi }: Project, work: () => Promise<T>): Promise<T> {
  const [host] = await status(currentLab());
  const backend = await startBackupServer("s3", host?.address?.replace(/\d+$/, "1") ?? "");
  try {
    const secrets = [
      ["password", randomBytes(16).toString("hex")],
      ...Object.entries(backend.env).map(([key, value]) => [`env.${key}`, value]),
    ];
    await pulumi(["config", "set", "--path", "consortium:backup.repository", backend.repository]);
    for (const [key, value = ""] of secrets)
      await pulumi(["config", "set", "--secret", "--path", `consortium:backup.${key}`, value]);
    await pulumi(up);
    return await work();
  } finally {
    await backend.close();
  }
}

/** The server drops all packets, as one without power does behind a router. */
async function measureServerOff(cli: Cli): Promise<Figures> {
  await onHost("s5", "iptables --insert INPUT --jump DROP");
  const figures: Figures = {};
  for (const title of ["status", "drift", "check"] as const)
    figures[`\`${title}\` with a server off, s`] = (await timed(() => cli(reads[title], [1, 2]))).seconds;
  await onHost("s5", "iptables --delete INPUT --jump DROP");
  return figures;
}

async function medianOf(measure: () => Promise<number>): Promise<number> {
  return median([await measure(), await measure(), await measure()]);
}

/** Returns the CPU time that all processes of this machine use during `work`. */
async function machineSeconds(work: () => Promise<void>): Promise<number> {
  const busyMs = () => cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0);
  const before = busyMs();
  await work();
  return (busyMs() - before) / 1000;
}
