/** FISCO BCOS 2.9 with one sealer on each of four hosts. The node and the console are stubs. */
import assert from "node:assert/strict";
import type { ChainHealth } from "../../../src/topology/fisco/health/evaluate.js";
import type { StatusReport } from "../../../src/topology/health/status/report.js";
import { changedContainers, keyFiles, onHost, onHosts, readDowntimes } from "../../e2e/support/hosts.js";
import { retryUntil } from "../../support/load/load.js";
import type { Scenario } from "../scenario.js";
import type { TestEnvironment } from "../test-environment.js";

const healthy = "healthy: 4 of 4 sealers active, 3 required";
const environment = { starts: "network", testEnv: "fisco2" } as const;

async function status({ stack }: TestEnvironment) {
  const { code, stdout } = await stack.tryConsortium("status");
  return { code, ...(JSON.parse(stdout) as StatusReport & { readonly chain?: ChainHealth }) };
}

const eventually = (check: () => Promise<void>) => retryUntil(Date.now() + 180_000, check);

const sealersLost: Scenario = {
  name: "fisco2-sealers-lost",
  title: "one and then two sealers are killed; later, both lose their disks",
  holds:
    "each server has only its own keys; `status` reports the lost quorum; the recommended commands rebuild both sealers",
  ...environment,
  async run({ testEnv, findings }) {
    await checkKeys(testEnv);
    await onHost("f4", "docker stop -t 0 fisco4-node3");
    const degraded = await status(testEnv);
    assert.deepEqual([degraded.code, degraded.chain?.state, degraded.chain?.working], [1, "degraded", 3]);
    await onHost("f3", "docker stop -t 0 fisco4-node2");
    const lost = await status(testEnv);
    assert.deepEqual([lost.code, lost.chain?.state], [1, "quorum lost"]);
    findings.expectOutput(
      JSON.stringify(lost.findings),
      "quorum lost: 0 of 4 sealers active, 3 required; transactions cannot commit",
    );
    await onHost("f3", "docker start fisco4-node2");
    await onHost("f4", "docker start fisco4-node3");
    await eventually(async () => assert.equal((await status(testEnv)).chain?.summary, healthy));

    const nodes = ["node2", "node3"];
    for (const node of nodes) await testEnv.loseDisk(node);
    const refusal = await testEnv.pulumiError("up", "--yes", "--skip-preview", "--refresh");
    for (const node of nodes) {
      findings.expectOutput(refusal, `npx consortium recover node ${node}`);
      await testEnv.stack.consortium("recover", "node", node, "--yes");
    }
    assert.equal((await status(testEnv)).chain?.summary, healthy);
  },
};

/** No server has a CA key, and no node has another node's key. */
async function checkKeys({ hosts }: TestEnvironment): Promise<void> {
  const found = await Promise.all(hosts.map(keyFiles));
  const ofNode = (node: string) => [
    `fisco4-${node}:/data/conf/channel_cert/node.key`,
    `fisco4-${node}:/data/conf/node.key`,
  ];
  assert.deepEqual(
    found.map((files) => files.map(({ path }) => path)),
    [
      [
        "fisco4-fisco-console:/console/conf/sdk.key",
        ...ofNode("node0"),
        "fisco4-registry:/etc/consortium-registry/tls.key",
      ],
      ...["node1", "node2", "node3"].map(ofNode),
    ],
  );
  const all = found.flat();
  assert.ok(
    all.every(({ keys }) => keys === 1),
    "a file has several keys",
  );
  assert.equal(new Set(all.map(({ sha256 }) => sha256)).size, all.length);
}

const inVolumes = (nodes: readonly number[], script: string) =>
  Promise.all(
    nodes.map((node) =>
      onHost(
        `f${node + 1}`,
        `cd "$(docker volume inspect -f '{{.Mountpoint}}' fisco4-node${node}-data)" && ${script}`,
      ),
    ),
  );
const archive = (nodes: readonly number[], name: string) => inVolumes(nodes, `tar cf /tmp/${name}.tar .`);
const restore = (nodes: readonly number[], name: string) =>
  inVolumes(nodes, `rm -rf ./* && tar xf /tmp/${name}.tar`);
const inConsole = (script: string) => onHost("f1", `docker exec fisco4-fisco-console sh -c '${script}'`);

/** Runs the remedies under docs/recovery/fisco.md. */
const restored: Scenario = {
  name: "fisco2-restored",
  title:
    "three of four sealers return to an old backup before `start`, `pulumi up` and `wake`; the fourth is damaged",
  holds: "the chain does not fork, and no transaction is lost",
  ...environment,
  async run({ testEnv: { stack, hosts }, testEnv, findings }) {
    const stale = [0, 1, 2];
    const all = [...stale, 3];
    const stop = () => stack.consortium("service", "stop", "role:fisco-node", "--accept=outage", "--yes");
    const refusal = (command: string) => stack.consortium(...command.split(" ")).then(() => "", String);
    const containersNamed = async (name: string) =>
      Object.values(await onHosts(`docker ps -aq -f 'name=${name}'`, hosts)).join("");
    let versions = 0;
    const commit = async () => {
      const source = 'mkdir -p contracts/solidity; echo "contract A {}" >contracts/solidity/A.sol';
      assert.match(await inConsole(`${source}; ./console.sh deployByCNS A v${++versions}`), /Success/);
    };
    const expectNothingLost = async (after: string) => {
      assert.equal(new Set((await inConsole("./console.sh queryCNS A")).match(/\bv\d+\b/g)).size, versions);
      await eventually(async () => assert.deepEqual((await status(testEnv)).findings, []));
      assert.equal(await containersNamed("start-check"), "");
      findings.note(`nothing is lost after ${after}`);
    };
    await commit();
    await archive(all, "old");
    await commit();

    await stop();
    await inVolumes(stale, "rm -rf ./*");
    findings.expectOutput(await refusal("service start"), "too many nodes have no data");
    await restore(stale, "old");
    await stack.consortium("service", "start", "node0", "node1", "node2");
    await commit();
    await stack.consortium("service", "start");
    await expectNothingLost("a start while the node with the newest blocks is stopped");

    await Promise.all(hosts.map((host, node) => onHost(host, `docker rm -fv fisco4-node${node}`)));
    await restore(stale, "old");
    // While its P2P port is blocked, the newest node can be queried, but other nodes cannot sync from it.
    const rule = "INPUT -p tcp -m multiport --ports 30300:30303 -j DROP";
    await onHost("f4", `iptables -I ${rule}`);
    const failure = testEnv.pulumiError("up", "--yes", "--skip-preview", "--refresh");
    try {
      await eventually(async () =>
        assert.notEqual(await onHost("f4", "docker ps -q -f name=start-check"), ""),
      );
      assert.equal(await containersNamed("node.$"), "");
    } finally {
      await onHost("f4", `iptables -D ${rule}`);
      assert.equal(await failure, "");
    }
    await commit();
    await expectNothingLost("an update while no node has a container");

    await stack.consortium("network", "hibernate", "--yes");
    await archive([3], "new");
    await restore(all, "old");
    findings.expectOutput(await refusal("network wake"), "their data is older than the hibernation");
    await inVolumes([3], "echo damaged >group1/blocks");
    findings.expectOutput(await refusal("network wake"), "node3: the node exits on start");
    await restore([3], "new");
    await stack.consortium("network", "wake");
    await expectNothingLost("a hibernation");

    await stop();
    const [copy] = await inVolumes([3], "tar cz . | base64 -w0");
    await inVolumes(stale, `rm -rf ./* && echo ${copy} | base64 -d | tar xz`);
    await stack.consortium("service", "start");
    await expectNothingLost("copying the newest node's volume");

    await stop();
    await inVolumes([3], "echo damaged >group1/blocks");
    const { stderr } = await stack.tryConsortium("service", "start");
    const commands = [...stderr.matchAll(/on (f\d): (docker start [\w-]+)/g)];
    assert.equal(commands.length, 3);
    for (const [, host = "", command = ""] of commands) await onHost(host, command);
    await restore([3], "old");
    await stack.consortium("service", "start");
    await expectNothingLost("starting the undamaged nodes as the error recommends");
  },
};

const changed: Scenario = {
  name: "fisco2-changed",
  title: "the log level of one node and then of all changes; a sealer is added and removed",
  holds: "only the changed nodes restart, one at a time; new genesis settings fail the preview",
  ...environment,
  async run({ testEnv, findings }) {
    const update = async (replaced: readonly string[], summary = healthy) => {
      const before = await testEnv.containers();
      await testEnv.up();
      assert.deepEqual(changedContainers(before, await testEnv.containers()), replaced);
      assert.equal((await status(testEnv)).chain?.summary, summary);
    };
    await testEnv.configure(({ "consortium:fisco": { agencies } }) =>
      Object.assign(agencies.bank?.nodes ?? {}, { node2: { server: "f3", logLevel: "warning" } }),
    );
    await update(["node2"]);

    const begun = new Date();
    await testEnv.configurePermanently(({ "consortium:fisco": fisco }) =>
      Object.assign(fisco, { logs: { level: "warning" }, acceptNoFaultTolerance: true }),
    );
    const others = ["node0", "node1", "node3"];
    await update(others);
    const downtimes = await readDowntimes(testEnv.stack.name, begun, testEnv.hosts);
    assert.deepEqual(
      downtimes.map(({ name }) => name),
      others,
    );
    for (const [index, { name, from }] of downtimes.entries())
      findings.expect(from > (downtimes[index - 1]?.to ?? 0), `${name} stopped while another node was down`);

    await testEnv.configure(({ "consortium:fisco": fisco }) => Object.assign(fisco, { chainId: 2 }));
    findings.expectOutput(await testEnv.pulumiError("preview"), "fisco.chainId");

    // Its name sorts before those of the running nodes.
    const auditor = { nodes: { audit0: { server: "f4", p2pPort: 31300 } } };
    await testEnv.configure(({ "consortium:fisco": { agencies } }) => Object.assign(agencies, { auditor }));
    await update(["audit0"], "healthy: 5 of 5 sealers active, 4 required");
    await testEnv.configure();
    await update(["audit0"]);
  },
};

const governed: Scenario = {
  name: "fisco2-governed",
  title: "a client tries to remove a sealer; the stack then demotes a sealer and promotes it again",
  holds: "only the stack changes the members, and clients still deploy contracts",
  ...environment,
  async run({ testEnv, findings }) {
    const sealers = async () => (await inConsole("./console.sh getSealerList")).match(/[0-9a-f]{128}/g) ?? [];
    const before = await sealers();
    assert.equal(before.length, 4);
    findings.expectOutput(await inConsole(`./console.sh removeNode ${before[0]}`), '"code":-50000');
    assert.deepEqual(await sealers(), before);
    const source = 'mkdir -p contracts/solidity; echo "contract B {}" >contracts/solidity/B.sol';
    findings.expectOutput(await inConsole(`${source}; ./console.sh deployByCNS B v1`), "Success");

    await testEnv.configure(({ "consortium:fisco": fisco }) => {
      Object.assign(fisco, { acceptNoFaultTolerance: true });
      Object.assign(fisco.agencies.bank?.nodes ?? {}, { node3: { server: "f4", role: "observer" } });
    });
    await testEnv.up();
    assert.equal((await sealers()).length, 3);
    await testEnv.configure();
    await testEnv.up();
    assert.deepEqual((await sealers()).toSorted(), before.toSorted());
    await testEnv.stack.consortium("drift");
  },
};

export const fisco2Scenarios: readonly Scenario[] = [sealersLost, restored, changed, governed];
