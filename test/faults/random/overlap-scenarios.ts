import assert from "node:assert/strict";
import { objectName } from "../../../src/runtime/kubernetes/names.js";
import { messageOf } from "../../../src/runtime/ssh/errors.js";
import { configOf } from "../../../src/topology/fabric/blocks/block.js";
import { settingsOf } from "../../../src/topology/fabric/blocks/settings.js";
import type { PlannedService } from "../../../src/topology/model/service.js";
import { onHost } from "../../e2e/support/hosts.js";
import { FabricTarget } from "../../support/load/fabric.js";
import { retryUntil } from "../../support/load/load.js";
import { kubectlInNamespace } from "../cluster.js";
import { mychannelOf, organizationOf } from "../edits.js";
import type { EnvironmentName } from "../environments.js";
import { initialNodes, labNode } from "../fisco/environment.js";
import { requireDeclaredChain } from "../fisco/invariants.js";
import { interruptCommand } from "../interrupt.js";
import { queryEachOrderer, requireBlock } from "../orderers.js";
import { orderTogether, signAndReturn } from "../partners/rotation.js";
import { expectNoChanges, logOf, mergedOperations } from "../partners/steps.js";
import type { Scenario } from "../scenario.js";
import { withBackups } from "../scenarios/backup-steps.js";
import { summaryText, type TestEnvironment } from "../test-environment.js";
import { underLoad } from "../under-load.js";
import { requireRevoked, userOf } from "./invariants.js";
import type { OperatedStack, StackCommands } from "./overlap.js";
import { heal, runOverlapping } from "./overlap.js";

const cli = (args: string) => `npx consortium ${args}`;
const applied = (args: string) => [cli(args), "pulumi up"];

const common = [
  [cli("service restart role:orderer")],
  [cli("recover node MEMBER --with-data")],
  applied("certs rotate orderer1.example.com"),
];

/** Faults on servers. An operation may have removed the container already. */
function dockerFaults(
  find: (member: string) => Promise<Pick<PlannedService, "server" | "container">>,
): OperatedStack["faults"] {
  const fault = (script: (container: string) => string) => async (member: string) => {
    const { server, container } = await find(member);
    await onHost(server, `${script(container)} || true`);
  };
  return {
    stop: fault((container) => `docker kill ${container}`),
    "remove container": fault((container) => `docker rm -fv ${container}`),
    "lose disk": fault(
      (container) =>
        `docker rm -fv ${container}; docker volume rm $(docker volume ls -q -f name=${container}-)`,
    ),
  };
}

function podFaults({ stack }: TestEnvironment): OperatedStack["faults"] {
  const fault = (line: (name: string) => string) => (member: string) =>
    kubectlInNamespace(line(objectName(member))).catch(() => {});
  return {
    stop: fault((name) => `scale statefulset/${name} --replicas=0`),
    "remove workload": fault((name) => `delete statefulset/${name}`),
    "lose disk": fault((name) => `delete pvc/${stack.name}-${name}-ledger pod/${name}-0 --timeout=60s`),
  };
}

const commandsOf = ({ stack }: TestEnvironment): StackCommands => ({
  log: stack.log,
  spawn: async (program, args) =>
    program === "pulumi" ? stack.spawnPulumi(...args, "--stack", stack.name) : stack.spawnConsortium(...args),
});

const described = {
  title:
    "faults and a second operation arrive inside restarts, rebuilds, rotations and other operations, under load",
  holds:
    "the recommended commands heal the network without a loop; no transaction is lost; revoked keys stay revoked",
  starts: "nothing",
} as const;

function overlapping(on: EnvironmentName): Scenario {
  const name = `overlap-${on}`;
  return {
    ...described,
    name,
    testEnv: on,
    async run(stage) {
      const { testEnv, findings } = stage;
      await testEnv.configurePermanently((config) => {
        organizationOf(config, "Org5").users = ["User1", "Eve"];
      });
      await testEnv.up();
      const members = (await testEnv.plan()).quorums
        .filter((one) => one.members.length > 1)
        .flatMap((one) => one.members);
      const operated: OperatedStack = {
        ...commandsOf(testEnv),
        // With one peer per organisation, no combination deletes the last copy of its private data.
        members: members.map((one) => one.name).filter((one) => !one.startsWith("bar.")),
        faults: testEnv.onCluster
          ? podFaults(testEnv)
          : dockerFaults(
              async (member) => members.find((one) => one.name === member) ?? testEnv.service(member),
            ),
        operations: [
          ...common,
          [cli("backup create")],
          [cli("network hibernate")],
          applied("certs rotate-ca OrdererOrg"),
          applied("certs revoke Eve@org5.example.com"),
        ],
      };
      const eve = userOf(await testEnv.operations(), "Org5", "Eve");
      await withBackups(stage, async () => {
        await underLoad(name, stage, (load) =>
          runOverlapping(operated, stage, async () => {
            await load.waitForCommits(5, 180);
            const operations = await testEnv.operations();
            if (userOf(operations, "Org5", "Eve").key !== eve.key) await requireRevoked(operations, [eve]);
          }),
        );
      });
      findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
    },
  };
}

const onLedgers: Scenario = {
  ...described,
  name: "overlap-ledgers",
  title:
    "a new peer starts from a backup; then faults and a second operation arrive inside the deletion of a channel, an unjoin and a move to another disk, under load",
  testEnv: "raft",
  async run(stage) {
    const { testEnv, findings } = stage;
    const [bar, foo] = ["bar.org5.example.com", "foo27.org5.example.com"];
    const placePeers = (peers: object) =>
      testEnv.configurePermanently((config) =>
        Object.assign(organizationOf(config, "Org5"), { peers: { bar: "s4", ...peers } }),
      );
    const audit =
      (...Org5: string[]) =>
      (round: number) =>
        testEnv.configurePermanently((config) => {
          const mychannel = mychannelOf(config);
          const second = { ...structuredClone(mychannel), peers: { Org5 } };
          const { channels = {} } = config["consortium:fabric"];
          if (Org5.length > 0) channels[`audit${round}`] = second;
          else delete channels[`audit${round}`];
        });

    const operated: OperatedStack = {
      ...commandsOf(testEnv),
      members: [foo, ...[0, 1, 2].map((index) => `orderer${index}.example.com`)],
      faults: dockerFaults((member) => testEnv.service(member)),
      edits: {
        "add audit": audit("bar", "foo27"),
        "take foo27 off": audit("bar"),
        "remove audit": audit(),
        async "move foo27"(round) {
          const dataDirectory = `/mnt/disk${round}`;
          await onHost("s3", `mkdir -p ${dataDirectory}`);
          await placePeers({ foo27: { server: "s3", dataDirectory } });
        },
      },
      operations: [
        ["add audit", "pulumi up", "remove audit", "pulumi up", cli("channel delete auditROUND")],
        ["add audit", "pulumi up", "take foo27 off", "pulumi up", cli(`channel unjoin auditROUND ${foo}`)],
        ["move foo27", "pulumi up"],
      ],
    };
    await placePeers({});
    await testEnv.up();
    await withBackups(stage, async () => {
      await testEnv.stack.consortium("backup", "create", "--yes");
      await placePeers({ foo27: "s3" });
      await testEnv.stack.consortium(
        "backup",
        "restore",
        "latest",
        foo,
        "--from",
        bar,
        "--accept=pending-changes",
        "--yes",
      );
      await underLoad("overlap-ledgers", stage, (load) =>
        runOverlapping(operated, stage, () => load.waitForCommits(5, 180)),
      );
      await testEnv.up();
    });
    findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
  },
};

const onFisco: Scenario = {
  ...described,
  name: "overlap-fisco",
  testEnv: "fisco",
  async run(stage) {
    const { testEnv, findings } = stage;
    const set = async (settings: object) => {
      await testEnv.keepRotations();
      await testEnv.configurePermanently((config) => Object.assign(config["consortium:fisco"], settings));
    };
    const operated: OperatedStack = {
      ...commandsOf(testEnv),
      members: Object.keys(initialNodes),
      faults: dockerFaults((member) => testEnv.service(member)),
      edits: {
        "change settings": (round) =>
          set({
            nodeConfig: { "consensus.min_seal_time": 1400 + round },
            systemConfig: { tx_count_limit: 2000 + round },
          }),
        renew: (round) => set({ certificates: { validityDays: 4000 + round } }),
        raise: async () => set({ compatibilityVersion: (await labNode()).version }),
      },
      operations: [
        [cli("service restart role:fisco-air-node")],
        [cli("recover node MEMBER --with-data")],
        [cli("backup create")],
        [cli("network hibernate")],
        applied("certs rotate MEMBER"),
        ["change settings", "pulumi up"],
        ["renew", "pulumi up"],
        ["raise", "change settings", "pulumi up"],
      ],
    };
    await set({ compatibilityVersion: "3.7.2" });
    await testEnv.up();
    await withBackups(stage, async () => {
      await underLoad("overlap-fisco", stage, (load) =>
        runOverlapping(operated, stage, async () => {
          await load.waitForCommits(5, 180);
          await requireDeclaredChain(testEnv);
        }),
      );
    });
    await testEnv.stack.consortium("drift");
    findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
  },
};

const withPartners: Scenario = {
  ...described,
  name: "overlap-partners",
  testEnv: "partners",
  async run(stage) {
    const { findings } = stage;
    const [bank, insurer] = await orderTogether(findings);
    const operated: OperatedStack = {
      log: logOf(bank.name),
      spawn: (program, args) => bank.spawn(program, ...args),
      members: [0, 1, 2].map((index) => `orderer${index}.example.com`),
      faults: dockerFaults(async (member) => ({ server: "n1", container: `bank-${member}` })),
      operations: [...common, applied("certs revoke Eve@bank.example.com")],
      answer: (output) => signAndReturn(output, bank, insurer),
    };
    const testEnv = { loadTarget: () => new FabricTarget(() => mergedOperations([bank, insurer])) };
    await underLoad("overlap-partners", { testEnv, findings }, (load) =>
      runOverlapping(operated, stage, () => load.waitForCommits(5, 180)),
    );
    await expectNoChanges([bank, insurer], findings);
    for (const owner of [insurer, bank]) await owner.destroy();
  },
};

const replaceAbandoned: Scenario = {
  name: "replace-abandoned",
  title:
    "with an orderer's revocation pending, the rebuild of another is killed and abandoned: before the held voters are updated, and after it has left the channel, with and without its knowledge",
  holds:
    "the revocation stays unfinished until every orderer has it; the recommended commands restore three voters",
  starts: "network",
  testEnv: "onePeer",
  async run(stage) {
    const { testEnv, findings } = stage;
    const { stack } = testEnv;
    const replace = ["recover", "node", "orderer2.example.com", "--yes"];
    const missed = "has missed its removal";
    const countRevoked = async () => {
      const counts = await queryEachOrderer(testEnv, async (client) => {
        const { root } = configOf(requireBlock(await client.configBlock("mychannel")));
        return Object.keys(settingsOf(root)).filter((one) => one.includes("/CRL/")).length;
      });
      return Math.max(...counts.values());
    };
    const revoked = await countRevoked();
    await underLoad("replace-abandoned", stage, async () => {
      await stack.consortium("certs", "revoke", "orderer0.example.com", "--yes");
      for (const [moment, reported] of [
        ["phase release-voters", "is not complete"],
        ["gets new keys in the next update", "one more failure"],
        ["gets new keys in the next update", missed],
      ] as const) {
        const docker = (command: string) =>
          reported === missed && onHost("s1", `docker ${command} ${stack.name}-orderer2.example.com`);
        await docker("stop");
        const when = (line: string) => line.endsWith(moment);
        const { at, text } = await interruptCommand(
          stack,
          { when, delayMs: 0, how: "kill group" },
          ...replace,
          "--with-data",
        );
        if (at === undefined) throw new Error(`the rebuild was not killed:\n${text.slice(-2000)}`);
        await docker("start");
        // The phase's update may have locked the state already.
        await stack.consortium(...replace, "--abandon").catch(async (error: unknown) => {
          findings.expectOutput(messageOf(error), "run npx consortium recover update");
          await stack.consortium("recover", "update", "--yes");
          await stack.consortium(...replace, "--abandon");
        });
        if (moment === "phase release-voters")
          findings.expect(
            (await countRevoked()) === revoked,
            "the channel rejects the key with which orderer0 still signs its blocks",
          );
        await retryUntil(Date.now() + 60_000, async () =>
          assert.match((await stack.tryConsortium("status")).stdout, new RegExp(reported)),
        );
        findings.note((await heal(commandsOf(testEnv))).join("; "));
        findings.expectOutput((await stack.tryConsortium("status")).stdout, '"active": 3');
      }
    });
    findings.expect((await countRevoked()) > revoked, "the revocation has not reached the channel");
  },
};

const volumePruned: Scenario = {
  name: "volume-pruned",
  title: "an orderer's volume is deleted between the deletion of its container and the creation of the next",
  holds: "the update stops there; the recommended command rebuilds the orderer, and no transaction is lost",
  starts: "network",
  testEnv: "onePeer",
  async run(stage) {
    const { testEnv, findings } = stage;
    const { name, server, volumes } = await testEnv.service("orderer1.example.com");
    await underLoad("volume-pruned", stage, async () => {
      // Docker refuses as long as a container uses the volume.
      await onHost(
        server,
        `setsid -f timeout 300 sh -c 'docker events -f event=destroy | { until docker volume rm ${volumes[0]?.name}; do read -r _; done; }' >/dev/null 2>&1`,
      );
      await testEnv.stack.consortium("certs", "revoke", "orderer0.example.com", "--yes");
      const remedy = `recover node ${name} --with-data`;
      findings.expectOutput(
        await testEnv.up().then(({ text }) => text, messageOf),
        `npx consortium ${remedy}`,
      );
      await testEnv.stack.consortium(...remedy.split(" "), "--yes");
      findings.note((await heal(commandsOf(testEnv))).join("; "));
    });
    findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
  },
};

export const overlapScenarios: readonly Scenario[] = [
  volumePruned,
  replaceAbandoned,
  overlapping("raft"),
  overlapping("kubernetes"),
  onLedgers,
  onFisco,
  withPartners,
];
