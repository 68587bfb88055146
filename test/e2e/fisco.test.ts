/**
 * A FISCO BCOS 2.9 chain on four lab hosts, one sealer each: deploy with one `pulumi up`, inject faults, recover,
 * change and destroy. The node and console are lab stubs that validate their configuration. The tests depend on each
 * other and run in order.
 */

import { beforeAll, describe, expect, test } from "vitest";
import { up as labUp } from "../../dev/lab/hosts.js";
import { ensureImages } from "../../dev/lab/images/build.js";
import { currentLab } from "../../dev/lab/lab.js";
import { parseCapacityOption } from "../../dev/lab/simulated-capacity.js";
import type { ChainHealth } from "../../src/topology/fisco/health/evaluate.js";
import type { DescribedBlock } from "../../src/topology/model/ledger.js";
import type { StatusReport } from "../../src/topology/status/report.js";
import { findTransaction, hasChromium, withDashboard } from "../support/browser.js";
import {
  changedContainers,
  containers,
  countLogins,
  findLeftovers,
  keyFiles,
  newLogins,
  onHost,
  readDowntimes,
} from "./support/hosts.js";
import { LabStack, showTestTransaction } from "./support/stack.js";

const hosts = ["f1", "f2", "f3", "f4"] as const;
const cleanHosts = Object.fromEntries(hosts.map((host) => [host, ""]));
let stack: LabStack;

type ChainReport = StatusReport & { readonly chain?: ChainHealth };

/** Returns the report and exit status of `npx consortium status`. */
async function status(): Promise<{ readonly code: number; readonly report: ChainReport }> {
  const { code, stdout } = await stack.tryConsortium("status");
  return { code, report: JSON.parse(stdout) as ChainReport };
}

beforeAll(async () => {
  const logProgress = (line: string) => console.log(line);
  await ensureImages("fisco", logProgress);
  // Each node requires 20 GiB, and one test puts two nodes on one host.
  const promise = parseCapacityOption("disk=60GiB");
  await labUp(currentLab(), { names: [...hosts], disk: undefined, promise, logProgress });
  stack = await LabStack.create("fisco4", "Pulumi.fisco4.yaml");
});

describe("the first up", () => {
  test("creates a chain with four healthy sealers and a connected console", async () => {
    const { summary } = await stack.up();
    expect(summary.errored).toBeUndefined();
    const { code, report } = await status();
    expect([code, report.findings]).toEqual([0, []]);
    expect(report.chain?.summary).toBe("healthy: 4 of 4 sealers active, 3 required");
    expect(await onHost("f1", "docker exec fisco4-fisco-console ./console.sh getBlockNumber")).toMatch(
      /^\d+$/m,
    );
  });

  test("block and tx show a committed transaction", async () => {
    expect(await showTestTransaction(stack)).toMatchObject({
      inVerifiedBlock: true,
      status: "0",
      summary: expect.stringMatching(/^call 0x0+[0-9a-f]{4}$/),
    });
  });

  test.skipIf(!hasChromium)("the dashboard shows the sealers' tolerance, and finds that transaction", () =>
    withDashboard(stack, async (page) => {
      const { number, transactions } = await stack.consortium<DescribedBlock>("block");
      await page.getByText("Tolerates 1 failure").waitFor();
      expect(await findTransaction(page, `0x${transactions[0]?.id}`)).toContain(`${number} of 1`);
      await page.getByRole("navigation").getByRole("link", { name: "1", exact: true }).click();
      await page.getByRole("cell").getByRole("link", { name: "0", exact: true }).waitFor();
    }),
  );

  test("a second up and a preview change nothing and open no SSH connection", async () => {
    const before = await countLogins(hosts);
    await stack.up("--expect-no-changes");
    const { code } = await stack.pulumi("preview", "--expect-no-changes", "--stack", stack.name);
    expect(code).toBe(0);
    expect(newLogins(before, await countLogins(hosts))).toEqual({});
  });

  test("no server has a CA key, and no node has another node's key", async () => {
    const found = await Promise.all(hosts.map(keyFiles));
    const ofNode = (node: string) => [
      `fisco4-${node}:/data/conf/channel_cert/node.key`,
      `fisco4-${node}:/data/conf/node.key`,
    ];
    expect(found.map((files) => files.map(({ path }) => path))).toEqual([
      [
        "fisco4-fisco-console:/console/conf/sdk.key",
        ...ofNode("node0"),
        "fisco4-registry:/etc/consortium-registry/tls.key",
      ],
      ofNode("node1"),
      ofNode("node2"),
      ofNode("node3"),
    ]);
    const all = found.flat();
    expect(all.filter(({ keys }) => keys !== 1)).toEqual([]);
    expect(new Set(all.map(({ sha256 }) => sha256)).size).toBe(all.length);
  });
});

describe("with four sealers", () => {
  test("the chain continues when one is killed", async () => {
    await onHost("f4", "docker stop -t 0 fisco4-node3");
    const { code, report } = await status();
    expect(code).toBe(1);
    expect(report.chain).toMatchObject({ state: "degraded", working: 3 });
  });

  test("status reports quorum loss when two are killed", async () => {
    await onHost("f3", "docker stop -t 0 fisco4-node2");
    const { code, report } = await status();
    expect(code).toBe(1);
    expect(report.chain?.state).toBe("quorum lost");
    expect(report.findings.map(({ says }) => says)).toContain(
      "quorum lost: 0 of 4 sealers active, 3 required; transactions cannot commit",
    );
  });

  test("the chain recovers when both killed sealers restart with their data", async () => {
    await onHost("f3", "docker start fisco4-node2");
    await onHost("f4", "docker start fisco4-node3");
    await expect.poll(async () => (await status()).report.chain?.state, { timeout: 120_000 }).toBe("healthy");
  });

  test("two sealers that lost their disks are rebuilt by the commands that up recommends", async () => {
    const lost = Object.entries({ node2: "f3", node3: "f4" });
    for (const [node, host] of lost)
      await onHost(
        host,
        `docker rm -fv fisco4-${node} && docker volume rm $(docker volume ls -q -f name=fisco4-${node})`,
      );
    const refusal = await stack.up("--refresh", "--suppress-outputs").then(() => "", String);
    for (const [node] of lost) {
      expect(refusal).toContain(`npx consortium replace ${node}`);
      await stack.consortium("replace", node, "--yes");
    }
    expect((await status()).report.chain?.state).toBe("healthy");
  });
});

/** Runs the remedies under "FISCO BCOS" in docs/guides/recover-quorum.md. */
describe("three nodes restored from an old backup do not fork the chain", () => {
  const restored = [0, 1, 2];
  const inVolume = (node: number, script: string) =>
    onHost(
      `f${node + 1}`,
      `cd "$(docker volume inspect -f '{{.Mountpoint}}' fisco4-node${node}-data)" && ${script}`,
    );
  const archive = (node: number, name: string) => inVolume(node, `tar cf /tmp/${name}.tar .`);
  const restore = (nodes: readonly number[], name: string) =>
    Promise.all(nodes.map((node) => inVolume(node, `rm -rf ./* && tar xf /tmp/${name}.tar`)));
  const stop = () => stack.consortium("stop", "role:fisco-node", "--force", "--yes");
  const refusal = (...args: string[]) => stack.consortium(...args).then(() => "", String);
  const inConsole = (script: string) => onHost("f1", `docker exec fisco4-fisco-console sh -c '${script}'`);
  let versions = 0;
  const commit = async () =>
    expect(
      await inConsole(
        `mkdir -p contracts/solidity; echo "contract A {}" >contracts/solidity/A.sol; ./console.sh deployByCNS A v${++versions}`,
      ),
    ).toContain("Success");
  const expectNothingLost = async () => {
    const registered = await inConsole("./console.sh queryCNS A");
    expect(new Set(registered.match(/\bv\d+\b/g)).size).toBe(versions);
    await expect.poll(async () => (await status()).report.findings, { timeout: 60_000 }).toEqual([]);
    for (const host of hosts) expect(await onHost(host, "docker ps -aq -f name=start-check")).toBe("");
  };

  beforeAll(async () => {
    await commit();
    await Promise.all([...restored, 3].map((node) => archive(node, "old")));
    await commit();
  });

  test("when start runs while the node with the newest blocks is stopped", async () => {
    await stop();
    await Promise.all(restored.map((node) => inVolume(node, "rm -rf ./*")));
    expect(await refusal("start")).toContain("too many nodes have no data");
    await restore(restored, "old");
    await stack.consortium("start", "node0", "node1", "node2");
    await commit();
    await stack.consortium("start");
    await expectNothingLost();
  });

  test("when pulumi up runs and no node has a container", async () => {
    await Promise.all(hosts.map((host, node) => onHost(host, `docker rm -fv fisco4-node${node}`)));
    await restore(restored, "old");
    // While its P2P port is blocked, the newest node can be queried, but other nodes cannot sync from it.
    const rule = "INPUT -p tcp -m multiport --ports 30300:30303 -j DROP";
    await onHost("f4", `iptables -I ${rule}`);
    const up = stack.up("--refresh", "--suppress-outputs");
    try {
      const probe = () => onHost("f4", "docker ps -q -f name=start-check");
      await expect.poll(probe, { timeout: 180_000 }).not.toBe("");
      for (const host of hosts) expect(await onHost(host, "docker ps -aq -f 'name=node.$'")).toBe("");
    } finally {
      await onHost("f4", `iptables -D ${rule}`);
      await up;
    }
    await commit();
    await expectNothingLost();
  });

  test("because wake fails while the newest blocks are unreadable or missing", async () => {
    await stack.consortium("hibernate", "--yes");
    await Promise.all([...restored, 3].map((node) => archive(node, "new")));
    await restore([...restored, 3], "old");
    expect(await refusal("wake")).toContain("their data is older than the hibernation");
    await inVolume(3, "echo damaged >group1/blocks");
    expect(await refusal("wake")).toContain("node3: the node exits on start");
    await restore([3], "new");
    await stack.consortium("wake");
    await expectNothingLost();
  });

  test("if their stale data is replaced with a copy of the newest node's volume", async () => {
    await stop();
    await archive(3, "copy");
    const copy = await onHost("f4", "gzip -c /tmp/copy.tar | base64 -w0");
    for (const node of restored) await inVolume(node, `rm -rf ./* && echo ${copy} | base64 -d | tar xz`);
    await stack.consortium("start");
    await expectNothingLost();
  });

  test("if one node is damaged and the others are started with the commands that the error recommends", async () => {
    await stop();
    await inVolume(3, "echo damaged >group1/blocks");
    const commands = [...(await refusal("start")).matchAll(/on (f\d): (docker start [\w-]+)/g)];
    expect(commands).toHaveLength(3);
    for (const [, host = "", command = ""] of commands) await onHost(host, command);
    await restore([3], "old");
    await stack.consortium("start");
    await expectNothingLost();
  });
});

describe("changing the stack file:", () => {
  test("a new log level for one node replaces only that node", async () => {
    const before = await containers(stack.name, hosts);
    await stack.configure((config) => {
      const { bank } = config["consortium:fisco"].agencies;
      if (bank) bank.nodes = { node2: { server: "f3", logLevel: "warning" }, node3: "f4" };
    });
    await stack.up();
    expect(changedContainers(before, await containers(stack.name, hosts))).toEqual(["node2"]);
    expect((await status()).report.chain?.state).toBe("healthy");
  });

  test("a new log level for all nodes replaces the nodes one at a time", async () => {
    const before = await containers(stack.name, hosts);
    const begun = new Date();
    await stack.configure((config) => {
      config["consortium:fisco"].logs = { level: "warning" };
    });
    await stack.up();
    const after = await containers(stack.name, hosts);
    expect(changedContainers(before, after)).toEqual(["node0", "node1", "node3"]);
    const unreachable = await readDowntimes(stack.name, begun, hosts);
    expect(unreachable.map(({ name }) => name)).toEqual(["node0", "node1", "node3"]);
    // Each node was running again before the next one stopped.
    for (const [nth, { name, from }] of unreachable.entries())
      expect(from, name).toBeGreaterThan(unreachable[nth - 1]?.to ?? 0);
    expect((await status()).report.chain?.state).toBe("healthy");
  });

  test("new genesis settings fail the preview, which lists the changed settings", async () => {
    await stack.configure((config) => {
      config["consortium:fisco"].chainId = 2;
    });
    const { code, stdout, stderr } = await stack.pulumi("preview", "--stack", stack.name);
    expect(code).not.toBe(0);
    expect(stdout + stderr).toMatch(/fisco\.chainId/);
  });

  test("a sealer is added and removed without restarting another node", async () => {
    const before = await containers(stack.name, hosts);
    const configure = (added: object) =>
      stack.configure(({ "consortium:fisco": fisco }) => {
        Object.assign(fisco, { logs: { level: "warning" }, acceptNoFaultTolerance: true });
        Object.assign(fisco.agencies, added);
      });
    // Its name sorts before those of the running nodes.
    await configure({ auditor: { nodes: { audit0: { server: "f4", p2pPort: 31300 } } } });
    await stack.up();
    expect((await status()).report.chain?.summary).toBe("healthy: 5 of 5 sealers active, 4 required");
    await configure({});
    await stack.up();
    expect((await status()).report.chain?.summary).toBe("healthy: 4 of 4 sealers active, 3 required");
    expect(changedContainers(before, await containers(stack.name, hosts))).toEqual([]);
  });
});

describe("destroy", () => {
  test("leaves no stack resources on any server", async () => {
    await stack.destroy();
    expect(await findLeftovers(hosts)).toEqual(cleanHosts);
  });
});
