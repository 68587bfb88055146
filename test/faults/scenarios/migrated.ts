import { observe } from "../../../src/actions/gates/observe.js";
import { quorumWithClient } from "../../../src/operations/command-context.js";
import { orderingAfter } from "../../../src/topology/fabric/changes/migration/stack-file.js";
import { agreedPartitions } from "../../../src/topology/fabric/health/quorums/brokers.js";
import { kafkaQuorum } from "../../../src/topology/fabric/plan/ordering/kafka/brokers.js";
import { onHost } from "../../e2e/support/hosts.js";
import { applyChange, type Change } from "../changes.js";
import { type Episode, runEpisodes } from "../episodes.js";
import { interruptCommand } from "../interrupt.js";
import { fetchBlockHashes, quorumOf } from "../orderers.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { pickRandom } from "../seeded-random.js";

const kills = 10;
const migrate = ["network", "migrate", "raft", "--yes"];

/** The migration phases in order. Each value is the longest delay (ms) at which a kill still hits that phase. */
const phases = Object.entries({
  maintenance: 600,
  copy: 12_000,
  start: 12_000,
  type: 600,
  switch: 12_000,
  try: 300,
  open: 200,
});

const brokerAdded: Change = {
  title: "a fifth broker is added",
  interrupts: true,
  edit(config) {
    const { ordering } = config["consortium:fabric"];
    ordering.kafka = { ...ordering.kafka, kafka5: { server: "b5", id: 5 } };
  },
  shows: ({ ordering }) => ordering.kafkaBrokers.length === 5,
};

const brokerStays: Episode = {
  title: "the new broker holds a replica and cannot be removed",
  async run({ testEnv, findings }) {
    const partitions = await testEnv.withContext(async (context) => {
      const quorum = quorumWithClient(quorumOf(context.plan, kafkaQuorum), context);
      return agreedPartitions(quorum, await observe(quorum, context.runtime));
    });
    findings.note(
      `in sync: ${partitions.map(({ topic, isr }) => `${topic} on ${isr.join(", ")}`).join("; ")}`,
    );
    findings.expect(
      partitions.some(({ isr }) => isr.includes(5)),
      "broker 5 holds no replica",
    );
    await testEnv.configure((config) => delete config["consortium:fabric"].ordering.kafka?.kafka5);
    findings.expectOutput(await testEnv.pulumiError("preview"), "keep each of them with its id");
    findings.expectOutput(await testEnv.pulumiError("up", "--skip-preview"), "keep each of them with its id");
    await testEnv.configure();
    await testEnv.up();
  },
};

const migrationRolledBack = preservingBlocks(
  "a migration is killed after the consensus type change and rolled back",
  async ({ testEnv, findings }) => {
    const when = (line: string) => line === "phase switch";
    const { at, text } = await interruptCommand(testEnv.stack, { how: "kill", when, delayMs: 0 }, ...migrate);
    findings.expect(at !== undefined, `the migration exited before the kill: ${text.slice(-800)}`);
    await testEnv.stack.consortium(...migrate, "--back");
  },
);

const migrationKilledRepeatedly = preservingBlocks(
  `a migration is killed at ${kills} points and resumes each time`,
  async ({ testEnv, chance, findings }) => {
    const drawn = Array.from({ length: kills }, () => pickRandom(chance, phases)).sort(
      (one, other) => phases.indexOf(one) - phases.indexOf(other),
    );
    const hit: string[] = [];
    for (const phase of drawn) {
      // The previous run may have passed this phase. In that case the kill hits the resumed phase.
      const from = Math.max(
        phases.indexOf(phase),
        phases.findIndex(([name]) => name === hit.at(-1)),
      );
      const when = (line: string) =>
        line.startsWith("phase ") && phases.slice(0, from).every(([name]) => line !== `phase ${name}`);
      const delayMs = hit.at(-1) === "deliver" ? 0 : chance() * (phases[from]?.[1] ?? 0);
      const { at, text } = await interruptCommand(testEnv.stack, { how: "kill", when, delayMs }, ...migrate);
      if (at === undefined)
        throw new Error(`the migration exited before kill ${hit.length + 1}: ${text.slice(-800)}`);
      hit.push([...text.matchAll(/^phase (\w+)$/gm)].at(-1)?.[1] ?? "");
    }
    findings.note(`killed in: ${hit.join(", ")}`);
    const peer = await testEnv.service("foo27.org5.example.com");
    await onHost(peer.server, `docker stop ${peer.container}`);
    await testEnv.stack.consortium(...migrate, `--accept=unread-ledger:${peer.name}`);
    await testEnv.stack.consortium("service", "start", peer.name);
  },
);

const switchStackFileToRaft: Change = {
  title: "the stack file switches to Raft, which removes Kafka, ZooKeeper and the system channel",
  interrupts: true,
  edit({ "consortium:fabric": fabric }) {
    Object.assign(fabric, { ordering: orderingAfter("to raft", fabric.ordering) });
  },
  shows: ({ ordering }) => ordering.type === "etcdraft",
};

/** Scale-out of a Kafka network, followed by its migration to Raft. */
export const kafkaMigrated: Scenario = {
  name: "kafka-migrated",
  title: `a broker is added, then the network migrates to Raft under load; the first migration is rolled back, and the second is killed and resumed ${kills} times`,
  holds: "nothing is lost, every orderer retains its blocks (compared by hash), and purge leaves nothing",
  starts: "network",
  testEnv: "kafkaTls",
  async run(stage) {
    await runEpisodes("kafka-migrated", stage, [
      applyChange(brokerAdded),
      brokerStays,
      migrationRolledBack,
      migrationKilledRepeatedly,
      applyChange(switchStackFileToRaft),
    ]);
    await stage.testEnv.reset();
    stage.findings.note("purged: nothing is left, including on the server that ran only a broker");
  },
};

/** Returns an episode after which every orderer must retain its earlier blocks and agree on the later ones. */
export function preservingBlocks(title: string, work: (stage: ScenarioContext) => Promise<void>): Episode {
  return {
    title,
    interrupts: true,
    async run(stage) {
      const { testEnv, findings } = stage;
      const before = await fetchBlockHashes(testEnv, "mychannel");
      await work(stage);
      const after = await fetchBlockHashes(testEnv, "mychannel");
      for (const [orderer, had] of before) {
        const has = after.get(orderer) ?? [];
        const equal = had.filter((hash, number) => has[number] === hash).length;
        findings.note(`${orderer}: ${equal} of ${had.length} blocks equal by hash; height now ${has.length}`);
        findings.expect(equal === had.length, `the earlier blocks of ${orderer} changed`);
      }
      const common = Math.min(...[...after.values()].map(({ length }) => length));
      const chains = new Set([...after.values()].map((hashes) => hashes.slice(0, common).join()));
      findings.expect(chains.size === 1, "the orderers' blocks differ from each other");
    },
  };
}
