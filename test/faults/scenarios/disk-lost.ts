import { downHosts } from "../../../dev/lab/down.js";
import { up as labUp } from "../../../dev/lab/hosts.js";
import { applyChange } from "../changes.js";
import { leaveUnrevoked, organizationOf } from "../edits.js";
import { episodeScenario } from "../episodes.js";
import { interruptCommand } from "../interrupt.js";
import type { Scenario } from "../scenario.js";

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
    leaveUnrevoked(config, "foo27.org5.example.com");
  },
});

/** Follows docs/guides/recovery.md. */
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
            leaveUnrevoked(config, "orderer2.example.com");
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
        // The teardown inspects every host.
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

/** Follows docs/recovery/lost-server.md. */
export const serverReplaced: Scenario = episodeScenario(
  {
    name: "server-replaced",
    title: "a machine with an orderer and a peer is replaced under load, and the first rebuild is killed",
    holds:
      "the command that recover server prints rebuilds both nodes, no command has to fail, and nothing is lost",
    testEnv: "raft",
  },
  [
    {
      title: "both nodes are rebuilt together",
      interrupts: true,
      async run({ testEnv, findings }) {
        const { lab, hosts, stack } = testEnv;
        const { logProgress } = findings;
        await downHosts(lab, ["s3"], logProgress);
        await labUp(lab, { names: hosts, disk: undefined, promise: undefined, logProgress });
        const forget = ["recover", "server", "s3", "--yes", ...stack.stackOptions];
        const { stdout } = await stack.consortiumRaw(...forget);
        const printed = /^Next: npx consortium (recover node \S+) --stack /m.exec(stdout)?.[1];
        if (!printed) throw new Error(`recover server has printed no rebuild: ${stdout}`);
        const rebuild = [...printed.split(" "), "--yes"];
        const when = (line: string) => line.startsWith("recording the accepted data loss");
        const { at } = await interruptCommand(stack, { when, delayMs: 0, how: "kill" }, ...rebuild);
        findings.expect(at !== undefined, "the rebuild was not killed");
        const { services } = await stack.consortium<{ services: string[] }>(...rebuild);
        findings.expect(services.length === 2, `the command has rebuilt ${services}`);
        await stack.consortium("status");
      },
    },
  ],
);
