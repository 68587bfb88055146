import { downHosts } from "../../../dev/lab/down.js";
import { up as labUp } from "../../../dev/lab/hosts.js";
import type { ReplaceReport } from "../../../src/operations/recovery/replace.js";
import type { OperationReport } from "../../../src/operations/runner.js";
import { applyChange } from "../changes.js";
import { organizationOf } from "../edits.js";
import { episodeScenario } from "../episodes.js";
import type { Scenario } from "../scenario.js";
import { underLoad } from "../under-load.js";

/** Every orderer in turn loses its container and volume, so the loss of the leader is also tested. */
export const raftDisksLost: Scenario = {
  name: "raft-disks-lost",
  title: "each Raft orderer in turn loses its disk under load and is replaced",
  holds:
    "up refuses to start the orderer with an empty volume and recommends the replace command; nothing is lost",
  starts: "network",
  testEnv: "raft",
  async run(stage) {
    const { testEnv, findings } = stage;
    const orderers = (await testEnv.plan()).services.filter(({ role }) => role === "orderer");
    await underLoad("raft-disks-lost", stage, async (load) => {
      const took: string[] = [];
      for (const [index, { name }] of orderers.entries()) {
        await testEnv.loseDisk(name);
        if (index === 0)
          findings.expectOutput(
            await testEnv.pulumiError("up", "--skip-preview", "--refresh"),
            `npx consortium recover node ${name}`,
          );
        const begun = Date.now();
        const { done } = await testEnv.stack.consortium<ReplaceReport & OperationReport>(
          "recover",
          "node",
          name,
          "--yes",
        );
        findings.expect(done, `${name} did not recover`);
        took.push(`${name} ${Math.round((Date.now() - begun) / 1000)} s`);
        await load.waitForCommits(2, 120);
      }
      findings.note(`replaced in: ${took.join(", ")}`);
    });
    findings.rerun(await testEnv.rerun());
  },
};

/** Without these two brokers, no partition has enough in-sync replicas to accept messages. */
export const brokerDisksLost: Scenario = episodeScenario(
  {
    name: "broker-disks-lost",
    title: "two of four brokers lose their disks under load",
    holds: "up recommends the commands that rebuild the brokers; nothing is lost",
    testEnv: "kafka",
  },
  [
    {
      title: "both brokers are replaced",
      interrupts: true,
      async run({ testEnv, findings }) {
        const brokers = ["kafka1", "kafka2"];
        await Promise.all(brokers.map((name) => testEnv.loseDisk(name)));
        const refusal = await testEnv.pulumiError("up", "--skip-preview", "--refresh");
        for (const name of brokers) {
          findings.expectOutput(refusal, `npx consortium recover node ${name}`);
          await testEnv.stack.consortium("recover", "node", name, "--yes");
        }
      },
    },
  ],
);

const peerRemoved = applyChange({
  title: "the peer on that machine is removed from the stack",
  edit(config) {
    organizationOf(config, "Org5").peers = { bar: "s4" };
  },
});

/** The lost orderer is the last in the update order, so the other orderers' gates must pass without it. */
export const raftMachineLost: Scenario = episodeScenario(
  {
    name: "raft-machine-lost",
    title: "a Raft orderer's machine is lost permanently under load, and a new machine replaces it",
    holds: "`npx consortium recover server` and `recover node` restore the orderer; nothing is lost",
    testEnv: "raft",
  },
  [
    peerRemoved,
    {
      title: "a new machine takes over",
      interrupts: true,
      async run({ testEnv, findings }) {
        await downHosts(testEnv.lab, ["s3"], findings.logProgress);
        await labUp(testEnv.lab, {
          names: testEnv.hosts,
          disk: undefined,
          promise: undefined,
          logProgress: findings.logProgress,
        });
        await testEnv.stack.consortium("recover", "server", "s3", "--accept=data-loss", "--yes");
        findings.expectOutput(
          await testEnv.pulumiError("up", "--skip-preview"),
          "npx consortium recover node orderer2.example.com",
        );
        await testEnv.stack.consortium("recover", "node", "orderer2.example.com", "--yes");
      },
    },
  ],
);

/** Follows docs/guides/teardown.md. */
export const raftOrdererMoved: Scenario = episodeScenario(
  {
    name: "raft-orderer-moved",
    title: "a Raft orderer's machine is lost permanently under load, and another server gets a new orderer",
    holds: "one update is refused before any change, the two that it recommends succeed, and nothing is lost",
    testEnv: "raft",
  },
  [
    peerRemoved,
    {
      title: "the lost orderer is removed, and then the new one is added",
      interrupts: true,
      async run({ testEnv, findings }) {
        const adding = (orderers: object) =>
          testEnv.configurePermanently((config) => {
            config["consortium:fabric"].ordering.orderers = { orderer0: "s1", orderer1: "s2", ...orderers };
          });
        await downHosts(testEnv.lab, ["s3"], findings.logProgress);
        await adding({ orderer3: "s4" });
        await testEnv.stack.consortium("recover", "server", "s3", "--accept=data-loss", "--yes");
        findings.expectOutput(
          await testEnv.pulumiError("up", "--skip-preview"),
          "run pulumi up without orderer3.example.com first",
        );
        for (const orderers of [{}, { orderer3: "s4" }]) {
          await adding(orderers);
          await testEnv.up();
        }
        // For the scenarios that follow.
        await labUp(testEnv.lab, {
          names: testEnv.hosts,
          disk: undefined,
          promise: undefined,
          logProgress: findings.logProgress,
        });
      },
    },
  ],
);
