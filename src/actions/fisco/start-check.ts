import { dirname } from "node:path/posix";
import type { FiscoNodeState } from "../../protocols/fisco/readings.js";
import { nodeDirectory } from "../../protocols/fisco/release.js";
import { conditionOf } from "../../runtime/condition.js";
import { ConnectionPool, interactiveDialPolicy } from "../../runtime/connection-pool.js";
import { createRuntime } from "../../runtime/create-runtime.js";
import type { Host } from "../../runtime/host.js";
import { scaled } from "../../runtime/limits.js";
import { logProgress, logWarning } from "../../runtime/scope.js";
import { outputOf, rootShell } from "../../runtime/shell.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { quote } from "../../runtime/ssh/quote.js";
import { labelKey } from "../../runtime/stored-names.js";
import { consensusOf, hasQuorum, type SealerHealth } from "../../topology/fisco/health/quorum/consensus.js";
import {
  compareLedgers,
  type ForeignNode,
  foreignNodes,
  nodeToCompare,
  planStart,
  type StoredHeight,
} from "../../topology/fisco/health/quorum/start.js";
import { genesisSealers } from "../../topology/fisco/plan/material.js";
import { genesisPath, type NodeChain, networkFiles, nodeProgram } from "../../topology/fisco/plan/node.js";
import type { FiscoPlan, PartnerNode } from "../../topology/fisco/plan/types.js";
import type { HeightsByService } from "../../topology/health/heights.js";
import { observeMembers } from "../gates/observe-members.js";
import { WaitError, waitUntil } from "../gates/wait.js";
import { volumeState } from "../records/bootstrap-marker.js";
import { acceptance } from "../risks.js";
import type { GateMember, GateQuorum } from "../specs.js";
import { rpcOf, sealerProbe } from "./sealer.js";

/** The nodes of a chain, some of which are about to start. */
export interface ChainStart {
  readonly chain: NodeChain & Pick<FiscoPlan, "nodes">;
  readonly quorum: Omit<GateQuorum, "network">;
  /** Heights recorded by `hibernate`. Default: none. */
  readonly recorded?: HeightsByService;
  /** Whether other owners have nodes too. Default: one owner. */
  readonly owners?: "one" | "several";
  /** The partners' nodes, which may have blocks that all nodes of a 3.x founder have lost. Default: do not compare. */
  readonly partners?: readonly PartnerNode[] | undefined;
}

/** The image ID and file contents (by path) of each node. By default, they are taken from the node's container. */
export type NodeSources = Readonly<
  Record<string, { readonly image: string; readonly files: Readonly<Record<string, string>> }>
>;

/**
 * Ensures that no quorum can form from nodes that lack committed blocks, which would fork the chain. Only the node
 * binary can read its RocksDB, so each stopped node runs in a temporary container without peers or clients and reports
 * its height. Does nothing while a quorum is running.
 * @throws Error with the remedy when the nodes must not start
 */
export function prepareStart(
  spec: ChainStart,
  accepted: readonly string[],
  sources: NodeSources = {},
): Promise<void> {
  return ConnectionPool.during(async (connections) => {
    if (await isRunning(spec.quorum, connections)) return;
    const { members, stack } = spec.quorum;
    const nodes = members.map((one) => new ProbedNode(spec, one, sources[one.name], connections));
    try {
      // A single node cannot fork. A two-node chain can, if a transaction has turned one node into an observer.
      if (members.length === 1 && spec.owners !== "several" && Object.keys(spec.recorded ?? {}).length === 0)
        return;
      let isCompared = spec.partners === undefined;
      // Read the heights again after each synchronisation, because a node reports a block before writing it to disk.
      for (;;) {
        const heights = await Promise.all(nodes.map((node) => node.read()));
        const { refused, sync } = planStart(heights, stack, spec.recorded, spec.owners);
        if (refused) throw new Error(refused);
        if (!isCompared) {
          await compareWithPartners(nodes, heights, spec, accepted);
          isCompared = true;
        } else if (sync) await synchronize(nodes, sync, stack);
        else return;
      }
    } finally {
      await Promise.allSettled(nodes.map((node) => node.release()));
    }
  }, interactiveDialPolicy);
}

/** Checks that all nodes are running, or that a quorum of nodes is connected and in sync. */
export async function isRunning(quorum: ChainStart["quorum"], connections: ConnectionPool): Promise<boolean> {
  const health = await observeMembers(sealerProbe, quorum.members, createRuntime(connections));
  const consensus = consensusOf(quorum, health as SealerHealth);
  return (
    Object.values(health.members).every(({ container }) => container.status === "running") ||
    hasQuorum(consensus)
  );
}

/**
 * Lets one node fetch the blocks that only other owners have, e.g. after all servers were restored from disk snapshots.
 * @throws Error with the remedy unless all their nodes respond, and it then has all of their blocks
 */
async function compareWithPartners(
  nodes: readonly ProbedNode[],
  heights: readonly StoredHeight[],
  { chain, quorum: { stack }, partners = [] }: ChainStart,
  accepted: readonly string[],
): Promise<void> {
  const others = foreignNodes(heights, partners);
  if (others.length === 0) return;
  // A free node synchronises with no other.
  const free = chain.nodes.filter(({ role }) => role === "free").map(({ name }) => name);
  const chosen = nodeToCompare(heights.filter(({ name }) => !free.includes(name)));
  const node = nodes.find(({ name }) => name === chosen?.name);
  const problems = node ? await fetchBlocks(node, others) : ["no ledger of this stack can be read"];
  if (problems.length === 0) return;
  if (!accepted.includes("partner-fork"))
    throw new Error(
      [
        "The nodes were not started: another owner may have blocks that they lack.",
        ...problems.map((problem) => `  ${problem}`),
        'Next: ask the partners to start their nodes, and run the command again; see "Recover the founder\'s ledgers" in docs/guides/partners-fisco.md.',
        `Only if no node was restored from a backup or a disk snapshot, run it with ${acceptance(stack, "partner-fork")}`,
      ].join("\n"),
    );
  for (const problem of problems) logWarning(problem);
}

/** The node verifies the blocks that it receives, but not the announced heights and hashes. @returns the problems */
async function fetchBlocks(node: ProbedNode, others: readonly ForeignNode[]): Promise<string[]> {
  await node.connect(others.map(({ name }) => name));
  let compared = compareLedgers({ height: 0 }, others);
  const problems = await waitUntil({
    deadlineSeconds: responseSeconds,
    logProgress: (line) => logProgress(`waiting ${line}`),
    probe: async () => {
      const state = await node.query().catch(() => undefined);
      if (!state) return { unmet: [{ member: node.name, condition: "no response" }], restarts: {} };
      compared = compareLedgers(state, others);
      const conditions = [
        ...compared.unreachable.map(({ name }) => `is not connected to ${name}`),
        ...compared.ahead.map(({ name, height }) =>
          conditionOf({ at: state.height, of: height }, ` at ${name}`),
        ),
      ];
      const unmet = conditions.map((one) => ({ member: node.name, ...conditionOf(one) }));
      return { unmet, restarts: {}, ...(compared.ahead.length === 0 && { deadlineSeconds: dialSeconds }) };
    },
  }).then(
    (): string[] => [],
    (error: unknown) => {
      if (!(error instanceof WaitError)) throw error;
      return error.unmet.map(({ member, condition }) => `${member}: ${condition}`);
    },
  );
  for (const { name, height, hash } of compared.reached)
    if ((await node.blockHash(height)) !== hash)
      problems.push(`${node.name}: ${name} announces another hash for block ${height}`);
  return problems;
}

async function synchronize(
  all: readonly ProbedNode[],
  { source, targets, height }: NonNullable<ReturnType<typeof planStart>["sync"]>,
  stack: string,
): Promise<void> {
  const nodes = all.filter(({ name }) => name === source || targets.includes(name));
  logProgress(
    `waiting for ${targets.join(", ")} to fetch blocks up to ${height} from ${source}, so that the chain cannot fork`,
  );
  // The running nodes may not dial a temporary container, so it dials them. Only one side of a pair may dial.
  const dialled = (node: ProbedNode) =>
    all
      .filter((other) => other.running || nodes.slice(0, nodes.indexOf(node)).includes(other))
      .map(({ name }) => name);
  await Promise.all(nodes.map((node) => node.connect(dialled(node))));
  await waitUntil({
    deadlineSeconds: responseSeconds,
    logProgress: (line) => logProgress(`waiting ${line}`),
    probe: async () => {
      const unmet = await Promise.all(
        nodes.map(async (node) => {
          const now = await node.query().catch(() => undefined);
          if (now && now.height >= height) return [];
          return { member: node.name, ...conditionOf(now ? { at: now.height, of: height } : "no response") };
        }),
      );
      return { unmet: unmet.flat(), restarts: {} };
    },
  }).catch((error: unknown) => {
    throw new Error(
      `The nodes were not started: ${targets.join(", ")} did not fetch the blocks up to ${height} from ${source} (${messageOf(error)}).\n` +
        `Next: check the p2p ports. If these nodes still run with old certificates, stop them: npx consortium service stop ${targets.join(" ")} --accept outage --stack ${stack}\n` +
        "Then run the command again; see docs/recovery/fisco.md.",
    );
  });
}

/** Timeout for a node to open its database or to fetch its next block. */
const responseSeconds = 120;
/** Timeout for a connection to a partner. Nodes dial every 10 s. */
const dialSeconds = 30;
/** A temporary container exits after this time, in case an interrupted run leaves it behind. */
const lifetimeSeconds = 1800;
/** The listen address of an isolated node. No other node or client connects to this loopback address. */
const isolatedAddress = "127.0.0.2";

/** A node that runs in its own container or, if that is stopped, in a temporary one on the same volume. */
class ProbedNode {
  readonly name: string;
  readonly #spec: ChainStart;
  readonly #member: GateMember;
  readonly #source: NodeSources[string] | undefined;
  readonly #connections: ConnectionPool;
  readonly #probe: string;
  #status = "unknown";
  #probing = false;
  #crashLooping = false;
  #lastStart: { readonly ms: number; readonly peers: readonly string[] | undefined } | undefined;

  constructor(
    spec: ChainStart,
    member: GateMember,
    source: NodeSources[string] | undefined,
    connections: ConnectionPool,
  ) {
    this.name = member.name;
    this.#spec = spec;
    this.#member = member;
    this.#source = source;
    this.#connections = connections;
    this.#probe = `${member.container}-start-check`;
  }

  /** Whether the node's own container is running. */
  get running(): boolean {
    return this.#status === "running";
  }

  async read(): Promise<StoredHeight> {
    const { name, container, server, volumes } = this.#member;
    const node = () => ({ name, container, server: server.name, running: this.running });
    try {
      const service = await createRuntime(this.#connections).to(this.#member);
      // A leftover container from an interrupted run locks the database and puts the node in a crash loop.
      await this.#exec("removing a temporary container", this.#removal());
      this.#status = (await service.state()).status;
      if (this.#status !== "running") {
        if (
          (await this.#exec("inspecting the node's volume", volumeState(volumes[0] ?? ""))).trim() !== "data"
        )
          return { ...node(), ...(await this.#identity()), height: 0, empty: true };
        if (this.#status === "absent" && !this.#source)
          throw new Error(
            "its container does not exist. If the network is hibernated, run npx consortium network wake --accept lower-heights first. Then run pulumi up --refresh",
          );
        if (this.#status === "restarting") {
          this.#crashLooping = true;
          await this.#exec("stopping the node", `docker stop ${quote(container)}`);
        }
        await this.#start(undefined);
      }
      const { nodeId: id, height, sealers, observers } = await this.#firstResponse();
      return { ...node(), id, height, sealers, observers };
    } catch (error) {
      return { ...node(), problem: messageOf(error) };
    }
  }

  async query(): Promise<FiscoNodeState> {
    // A catch-up continues in a new container before this one exits.
    if (this.#lastStart && Date.now() - this.#lastStart.ms > (lifetimeSeconds - responseSeconds) * 1000)
      await this.#start(this.#lastStart.peers);
    return (await this.#rpc()).state();
  }

  async blockHash(number: number) {
    return (await this.#rpc()).blockHash(number);
  }

  async #rpc() {
    const { operations } = this.#member;
    const member =
      this.#probing && operations
        ? { ...this.#member, container: this.#probe, operations: { ...operations, host: isolatedAddress } }
        : this.#member;
    return rpcOf(await createRuntime(this.#connections).to(member), member);
  }

  /** Restarts the temporary container, if there is one, so that it connects to these nodes. */
  async connect(peers: readonly string[]): Promise<void> {
    if (this.#probing) await this.#start(peers);
  }

  /** Returns the ID and the sealers with which the node would start on an empty volume, if it can start. */
  async #identity(): Promise<Pick<StoredHeight, "id" | "sealers">> {
    if (this.#status === "absent" && !this.#source) return {};
    const read = async (file: string) => {
      const path = `${nodeDirectory}/${file}`;
      const copy = `docker cp ${quote(`${this.#member.container}:${path}`)} - | tar -xOf -`;
      return this.#source?.files[path] ?? this.#exec(`reading ${file}`, copy);
    };
    const id = (await read("conf/node.nodeid")).trim();
    return { id, sealers: genesisSealers(await read(genesisPath(this.#spec.chain))) };
  }

  /** Removes the temporary container, even one from an interrupted run, and restarts the node if `read` stopped it. */
  async release(): Promise<void> {
    await this.#exec("removing a temporary container", this.#removal());
    if (this.#crashLooping)
      await this.#exec("starting the node", `docker start ${quote(this.#member.container)}`);
  }

  async #firstResponse(): ReturnType<ProbedNode["query"]> {
    const container = this.#probing ? this.#probe : this.#member.container;
    const service = await createRuntime(this.#connections).to({ ...this.#member, container });
    await waitUntil({
      deadlineSeconds: responseSeconds,
      logProgress: (line) => logProgress(`waiting ${line}`),
      probe: async () => {
        if ((await service.state()).status !== "running") throw new Error("the node exits on start");
        const silent = [{ member: this.name, condition: "has not reported its height" }];
        const unmet = await this.query().then(
          () => [],
          () => silent,
        );
        return { unmet, restarts: {} };
      },
    });
    return this.query();
  }

  /** @param peers the nodes to dial, or undefined to isolate the node. Clients cannot reach its RPC port in either case */
  async #start(peers: readonly string[] | undefined): Promise<void> {
    const { chain, quorum, partners = [] } = this.#spec;
    const node = chain.nodes.find(({ name }) => name === this.name);
    if (!node) throw new Error(`no node ${this.name} in the plan`);
    const address = peers ? node.address : isolatedAddress;
    const temporary = {
      ...node,
      address,
      ...(peers ? {} : { listenAddress: isolatedAddress }),
      rpcAddress: isolatedAddress,
      log: { ...node.log, level: "warning" },
    };
    const own = networkFiles(
      chain,
      temporary,
      [...chain.nodes, ...partners].filter(({ name }) => peers?.includes(name)),
    );
    const files = {
      ...this.#source?.files,
      ...Object.fromEntries(own.map(({ path, source }) => [path, source.text])),
    };
    const copied = this.#source ? [] : ["conf", genesisPath(chain)];
    const container = quote(this.#member.container);
    const probe = quote(this.#probe);
    const volume = quote(this.#member.volumes[0] ?? "");
    const image = this.#source
      ? quote(this.#source.image)
      : `"$(docker inspect -f '{{.Image}}' ${container})"`;
    this.#probing = true;
    this.#lastStart = { ms: Date.now(), peers };
    await this.#exec(
      "starting a temporary container",
      [
        this.#removal(),
        `umask 077; root=$(mktemp -d); trap 'rm -rf "$root"' EXIT`,
        // printf is a shell builtin, so no key appears in the process list.
        ...Object.entries(files).map(
          ([path, content]) =>
            `mkdir -p "$root"${quote(dirname(path))}; printf %s ${quote(content)} >"$root"${quote(path)}`,
        ),
        ...copied.map(
          (path) => `docker cp ${container}:${nodeDirectory}/${path} "$root"${nodeDirectory}/${path}`,
        ),
        // The teardown finds containers by these labels.
        `network=$(docker volume inspect -f '{{index .Labels "${labelKey.network}"}}' ${volume})`,
        `docker create --rm --name ${probe} --network host --log-driver none -w ${nodeDirectory} --entrypoint timeout \\
          --label ${quote(`${labelKey.stack}=${quorum.stack}`)} --label "${labelKey.network}=$network" \\
          -v ${volume}:${nodeDirectory}/data ${image} ${lifetimeSeconds} ${nodeProgram(chain).join(" ")}`,
        `docker cp "$root"${nodeDirectory} ${probe}:/`,
        `docker start ${probe}`,
      ].join("\n"),
    );
  }

  /** Returns a script that stops the temporary container gracefully (SIGKILL can corrupt RocksDB) and removes it. */
  #removal(): string {
    const probe = quote(this.#probe);
    return `docker stop -t 60 ${probe} >/dev/null 2>&1 || true
while docker container inspect ${probe} >/dev/null 2>&1; do docker rm ${probe} >/dev/null 2>&1 || sleep 1; done`;
  }

  async #exec(action: string, script: string): Promise<string> {
    // A chain runs on servers only.
    const server = this.#member.server as Host;
    const connection = await this.#connections.to(server);
    const stdin = `set -eu\n${script}\n`;
    return outputOf(
      server.name,
      action,
      await connection.exec(rootShell(server.ssh.user), { stdin, timeoutSeconds: scaled(120) }),
    );
  }
}
