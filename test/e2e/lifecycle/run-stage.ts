import { readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { crc32 } from "node:zlib";
import type { Operations } from "../../../src/actions/fabric/specs.js";
import { poll } from "../../../src/runtime/poll.js";
import { Findings } from "../../faults/result.js";
import { expectAccess } from "../../faults/scenarios/revoked.js";
import { seededRandom } from "../../faults/seeded-random.js";
import { isFullRun } from "../../support/full.js";
import { announcedOutages, findOutage } from "../../support/load/outage.js";
import { countOutcomes, type LoadRecord, longestGap } from "../../support/load/record.js";
import { ChannelClient } from "./client.js";
import type { Environment } from "./environment.js";
import { channels, type Network, peers, type Stage, type StageContext, status } from "./stage.js";

/** The figures of a stage, over both channels. */
export interface StageResult {
  readonly seconds: number;
  readonly committed: number;
  readonly failedCalls: number;
  readonly longestGapSeconds: number;
  readonly problems: readonly string[];
}

/** The clients start at the end of the first stage. */
export function createNetwork(environment: Environment, seed: number): Network {
  const clients = [
    new ChannelClient({ channel: "mychannel", chaincode: "mycc", collection: "accounts" }),
    new ChannelClient({ channel: "trade", chaincode: "mycc" }),
  ];
  return { ...environment, seed, clients, history: { denied: [] } };
}

/** Runs a stage, and then checks what must hold after each. @throws Error if later stages cannot run */
export async function runStage(stage: Stage, network: Network): Promise<StageResult> {
  const { stack, seed, clients, history } = network;
  const findings = new Findings(console.log);
  // A new stage does not change what a seed chooses in the others.
  const chance = seededRandom(seed + crc32(stage.name));
  const context = { ...network, findings, chance, steps: undefined };
  const logged = (await readFile(stack.log, "utf8")).length;

  await stage.run(context);
  const announced = announcedOutages((await readFile(stack.log, "utf8")).slice(logged));
  if (announced.length > 0) findings.note(`announced an outage of ${announced.join(", ")}`);
  findings.expect(stage.outage !== "none" || announced.length === 0, "an avoidable outage was announced");
  const [operations] = await Promise.all([
    readOperations(network),
    stage.isContinued || checkCommands(stage, context),
    ...clients.map((client) => client.waitForCommits()),
  ]);

  const sessions = clients.map(async (client) => {
    const record = await client.reload(operations);
    if (!record) return [];
    await writeFile(
      join(dirname(stack.log), `${stage.name}, ${client.channel}.json`),
      JSON.stringify(record),
    );
    const outage = findOutage(record, peers.length);
    if (outage && stage.outage !== "intended" && !announced.includes(client.channel))
      findings.problem(`${client.channel} had an unannounced outage: ${outage}`);
    await checkLedgers(context, client, stage.audit === "all" ? 0 : record.begun - overlapMs);
    return [record];
  });
  const records = (await Promise.all(sessions)).flat();
  if (history.denied.length > 0) await expectAccess(context, history.denied, channels, "denied");
  const { seconds, problems } = findings.result(stage.name, seed);
  return { seconds, ...figuresOf(records), problems };
}

/** Each audit includes the end of the previous stage, whose transactions this one must not have lost. */
const overlapMs = 20_000;

/** Returns the current credentials and all peers, including the partner's. */
async function readOperations({ testEnv, history }: Network): Promise<Operations> {
  const own = await testEnv.operations();
  const partner = history.partner?.operations;
  return {
    ...own,
    organizations: [...own.organizations, ...(partner?.organizations ?? [])],
    channels: own.channels.map((channel) => {
      const shared = partner?.channels.find(({ name }) => name === channel.name);
      return { ...channel, peers: [...(channel.peers ?? []), ...(shared?.peers ?? [])] };
    }),
  };
}

async function checkCommands({ convergence }: Stage, context: StageContext): Promise<void> {
  // `status` and `drift` copy files from the same containers, and would slow each other down.
  if (convergence === "always" || isFullRun()) await checkConverged(context);
  await checkStatus(context);
}

async function checkConverged({ stack, findings }: StageContext): Promise<void> {
  const [preview, drift] = await Promise.all([
    stack.pulumi("preview", "--expect-no-changes", "--suppress-outputs", "--stack", stack.name),
    stack.tryConsortium("drift"),
  ]);
  findings.expect(preview.code === 0, `changes are pending: ${preview.stdout.slice(-3000)}${preview.stderr}`);
  findings.expect(drift.code === 0, `drift: ${drift.stdout}${drift.stderr}`);
}

async function checkStatus({ stack, findings, history }: StageContext): Promise<void> {
  const unexpectedAlarms = async () =>
    (await status({ stack })).findings.filter(({ alarm }) => {
      // All hosts report this machine's load.
      if (alarm === "node-cpu" || alarm === "node-memory") return false;
      return alarm !== "backup-overdue" || (history.backup !== undefined && !history.isBackupDue);
    });
  const alarms = await poll(
    { pauseMs: 2000 },
    unexpectedAlarms,
    (found, elapsedMs) => found.length === 0 || elapsedMs > 60_000,
  );
  findings.expect(alarms.length === 0, `status: ${JSON.stringify(alarms)}`);
}

async function checkLedgers(
  { findings, history }: StageContext,
  client: ChannelClient,
  since: number,
): Promise<void> {
  if (history.discarded) client.forget(...history.discarded);
  const { acknowledged, lost, differing, unexplained } = await client.audit(since);
  findings.expect(acknowledged > 0, `${client.channel}: no transaction was acknowledged`);
  for (const [kind, accounts] of Object.entries({ lost, differing, unexplained }))
    findings.expect(
      accounts.length === 0,
      `${client.channel}: ${kind} accounts: ${JSON.stringify(accounts)}`,
    );
}

function figuresOf(records: readonly LoadRecord[]) {
  const calls = records.flatMap(({ transactions }) => transactions);
  const { committed } = countOutcomes(calls);
  const longestGapSeconds = Math.round(Math.max(0, ...records.map(longestGap)) / 100) / 10;
  return { committed, failedCalls: calls.length - committed, longestGapSeconds };
}
