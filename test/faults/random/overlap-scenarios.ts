import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { parse, stringify } from "yaml";
import { healFaults, injectFault } from "../../../dev/lab/faults/index.js";
import type { Operations } from "../../../src/actions/fabric/specs.js";
import { configOf } from "../../../src/protocols/fabric/blocks/block.js";
import { settingsOf } from "../../../src/protocols/fabric/blocks/settings.js";
import { objectName } from "../../../src/runtime/kubernetes/names.js";
import { messageOf } from "../../../src/runtime/ssh/errors.js";
import type { PlannedService } from "../../../src/topology/plan/model/service.js";
import { onHost } from "../../e2e/support/hosts.js";
import { defaultTiming } from "../../support/load/client.js";
import { FabricTarget } from "../../support/load/fabric.js";
import type { UserCredentials } from "../../support/load/gateway-peer.js";
import { type Load, retryUntil } from "../../support/load/load.js";
import { kubectlInNamespace } from "../cluster.js";
import { mychannelOf, organizationOf, withMycc } from "../edits.js";
import type { EnvironmentName } from "../environments.js";
import { initialNodes, labNode } from "../fisco/environment.js";
import { requireDeclaredChain } from "../fisco/invariants.js";
import { interruptCommand } from "../interrupt.js";
import { queryEachOrderer, requireBlock } from "../orderers.js";
import { orderTogether, signAndReturn } from "../partners/rotation.js";
import { expectNoChanges, logOf, mergedOperations } from "../partners/steps.js";
import type { Scenario } from "../scenario.js";
import { withBackups } from "../scenarios/backup-steps.js";
import {
  returnToClusterSnapshot,
  returnToSnapshot,
  takeClusterSnapshot,
  takeSnapshot,
} from "../snapshots.js";
import { neverRegistering } from "../source.js";
import { summaryText, type TestEnvironment } from "../test-environment.js";
import { underLoad } from "../under-load.js";
import { requireRevoked, userOf } from "./invariants.js";
import { heal, type OperatedStack, runOverlapping } from "./overlap.js";
import type { StackCommands } from "./overlap-commands.js";
import { clusterDisks, damagedBlock, type FindMachine, serverDisks, silentFaults } from "./silent-faults.js";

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
    return undefined;
  };
  return {
    stop: fault((container) => `docker kill ${container}`),
    "remove container": fault((container) => `docker rm -fv ${container}`),
    prune: fault((container) => `docker kill ${container} || true; docker system prune -af --volumes`),
    "lose disk": fault(
      (container) =>
        `docker rm -fv ${container}; docker volume rm $(docker volume ls -q -f name=${container}-)`,
    ),
  };
}

function podFaults({ stack }: TestEnvironment): OperatedStack["faults"] {
  const fault = (line: (name: string) => string) => (member: string) =>
    kubectlInNamespace(line(objectName(member))).then(
      () => undefined,
      () => undefined,
    );
  return {
    stop: fault((name) => `scale statefulset/${name} --replicas=0`),
    "remove workload": fault((name) => `delete statefulset/${name}`),
    "lose disk": fault((name) => `delete pvc/${stack.name}-${name}-ledger pod/${name}-0 --timeout=60s`),
  };
}

export const commandsOf = ({ stack }: TestEnvironment): StackCommands => ({
  log: stack.log,
  spawn: async (program, args) =>
    program === "pulumi" ? stack.spawnPulumi(...args, "--stack", stack.name) : stack.spawnConsortium(...args),
});

const described = {
  title:
    "faults and a second operation arrive inside restarts, rebuilds, rotations and other operations, under load",
  holds:
    "the recommended commands heal the network without a loop; no transaction or private data is lost; revoked keys stay revoked; after 30 s of a fault, status says available only if transactions commit; every complete backup passes its rehearsal",
  starts: "nothing",
} as const;

/** Faults of servers that last a whole round. @param server the one that is switched off */
function serverConditions({ lab, hosts }: TestEnvironment, server: string): OperatedStack["conditions"] & {} {
  return {
    [`${server} off`]: () =>
      injectFault(lab, "stop", [server], {}).then(() => () => healFaults(lab, [server])),
    "a wrong clock": () =>
      injectFault(lab, "clock", hosts, { offsetSeconds: -3600 }).then(() => () => healFaults(lab, hosts)),
  };
}

/** Returns a check that every earlier key of a user is refused. It must run once before the first revocation. */
function earlierKeysRevoked(
  readOperations: () => Promise<Operations>,
  organization: string,
  channel: string,
): () => Promise<void> {
  const keys: UserCredentials[] = [];
  return async () => {
    const operations = await readOperations();
    const current = userOf(operations, organization, "Eve");
    if (keys.at(-1)?.key !== current.key) keys.push(current);
    await requireRevoked(operations, keys.slice(0, -1), channel);
  };
}

/** Every value is private. Its endorser has given another peer a copy before it is acknowledged. */
const collection = {
  name: "accounts",
  policy: "OR('Org1MSP.member','Org5MSP.member')",
  requiredPeerCount: 1,
  maxPeerCount: 2,
};

const privateWorkload = {
  destination: { channel: "mychannel", chaincode: "mycc", collection: collection.name },
  clients: ["Org1", "Org5"],
};

/** With one peer per organisation, no combination deletes the last copy of its private data. */
const sparedPeer = "bar.org5.example.com";

const revokeEve = "certs revoke Eve@org5.example.com";

/** The applications pause meanwhile, so that the snapshot has everything that was acknowledged. */
async function revokeAndReturnToSnapshot(testEnv: TestEnvironment): Promise<void> {
  const nodes = (await testEnv.plan()).quorums.flatMap(({ members }) => members);
  await sleep(defaultTiming.laneWaitMs * 2);
  await (testEnv.onCluster ? takeClusterSnapshot : takeSnapshot)(nodes);
  await testEnv.waitUntilHealthy();
  await testEnv.stack.consortium(...revokeEve.split(" "), "--yes");
  await testEnv.up();
  await (testEnv.onCluster ? returnToClusterSnapshot : returnToSnapshot)(nodes);
}

function overlapping(on: EnvironmentName): Scenario {
  const name = `overlap-${on}`;
  return {
    ...described,
    name,
    testEnv: on,
    async run(stage) {
      const { testEnv, findings } = stage;
      const findMachine = testEnv.onCluster
        ? await clusterDisks(testEnv)
        : await serverDisks(testEnv, (await testEnv.service(sparedPeer)).server);
      await testEnv.configurePermanently((config) => {
        organizationOf(config, "Org5").users = ["User1", "Eve"];
        withMycc({ collections: [collection] })(config);
      });
      await testEnv.up();
      const requireKeysRevoked = earlierKeysRevoked(() => testEnv.operations(), "Org5", "mychannel");
      await requireKeysRevoked();
      const loadTarget = () => new FabricTarget(() => testEnv.operations(), privateWorkload);
      await withBackups(stage, async () => {
        await underLoad(name, { findings, testEnv: { loadTarget } }, async (load) =>
          runOverlapping(await operatedFabric(testEnv, load, findMachine), stage, load, requireKeysRevoked),
        );
      });
      findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
    },
  };
}

async function operatedFabric(
  testEnv: TestEnvironment,
  load: Load,
  findMachine: FindMachine,
): Promise<OperatedStack> {
  const { onCluster, stack } = testEnv;
  const members = (await testEnv.plan()).quorums
    .filter((one) => one.members.length > 1)
    .flatMap((one) => one.members);
  const find = async (member: string) =>
    members.find((one) => one.name === member) ?? testEnv.service(member);
  const spared = await find(sparedPeer);
  let deployed: string | undefined;
  return {
    ...commandsOf(testEnv),
    members: members.filter((one) => one !== spared).map((one) => one.name),
    faults: onCluster ? podFaults(testEnv) : dockerFaults(find),
    silentFaults: silentFaults(findMachine, "mychannel", collection.name),
    latentFault: damagedBlock,
    conditions: onCluster ? {} : serverConditions(testEnv, spared.server),
    edits: {
      "revoke and return to a snapshot": () => load.interrupt(() => revokeAndReturnToSnapshot(testEnv)),
      async "break the chaincode"() {
        deployed = await readFile(stack.file, "utf8");
        const document = parse(deployed);
        withMycc(await neverRegistering({ server: (await find("peer0.org1.example.com")).server }))(
          document.config,
        );
        await writeFile(stack.file, stringify(document));
      },
    },
    async beforeHealing() {
      if (deployed !== undefined) await writeFile(stack.file, deployed);
      deployed = undefined;
    },
    operations: [
      ...common,
      [cli("backup create")],
      [cli("network hibernate")],
      applied("certs rotate-ca OrdererOrg"),
      applied(revokeEve),
      ["revoke and return to a snapshot", cli("service start")],
      // A build from source needs a registry on Kubernetes.
      ...(onCluster ? [] : [["break the chaincode", "pulumi up"]]),
    ],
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
    const bar = "bar.org5.example.com";
    const foo = "foo27.org5.example.com";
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
        [
          "add audit",
          "pulumi up",
          "remove audit",
          "pulumi up",
          cli("channel delete auditROUND --accept data-loss"),
        ],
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
      await underLoad("overlap-ledgers", stage, (load) => runOverlapping(operated, stage, load));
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
        runOverlapping(operated, stage, load, () => requireDeclaredChain(testEnv)),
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
      // The insurer's server.
      conditions: serverConditions(stage.testEnv, "n2"),
      answer: (output) => signAndReturn(output, bank, insurer),
    };
    const operations = () => mergedOperations([bank, insurer]);
    const requireKeysRevoked = earlierKeysRevoked(operations, "Bank", "trade");
    await requireKeysRevoked();
    const testEnv = { loadTarget: () => new FabricTarget(operations) };
    await underLoad("overlap-partners", { testEnv, findings }, (load) =>
      runOverlapping(operated, stage, load, requireKeysRevoked),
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
    const { name, container, server, volumes } = await testEnv.service("orderer1.example.com");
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

      // This is what a backup's container leaves if the volume is pruned just before it starts.
      const recreate = `docker volume rm ${volumes[0]?.name} && docker volume create ${volumes[0]?.name}`;
      await onHost(server, `docker rm -fv ${container} && ${recreate}`);
      await testEnv.stack.consortium("recover", "node", name, "--yes");
    });
    findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
  },
};

export const overlapScenarios: readonly Scenario[] = [
  volumePruned,
  replaceAbandoned,
  overlapping("raft"),
  overlapping("kafka"),
  overlapping("kubernetes"),
  onLedgers,
  onFisco,
  withPartners,
];
