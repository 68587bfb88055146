import { submit } from "../../actions/fisco/submit.js";
import type { VerifiedNode } from "../../operations/fisco/load-chain.js";
import { loadChain, nodesOf } from "../../operations/fisco/load-chain.js";
import { joinLines } from "../../operations/text/lines.js";
import { table } from "../../operations/text/table.js";
import { type ChainIdentity, hashCall } from "../../protocols/fisco/transactions.js";
import { interactiveDialPolicy } from "../../runtime/connection-pool.js";
import { withRuntime } from "../../runtime/create-runtime.js";
import { shortReason } from "../../runtime/exchange.js";
import { Deadline, poll } from "../../runtime/poll.js";
import type { Runtime } from "../../runtime/runtime.js";
import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { CommonVerifyOptions, Verdict, Verifier } from "../command-extension.js";

const help = `
Compares the hash of the highest block that all sealers and observers have. The transaction of --write computes a hash
in a system contract, from a new account, and changes no contract's state. The command needs the stack file and SSH
access, but no Pulumi secrets.`;

/** A node's response. `hash` is that of the compared block; `problem` is set if a query failed. */
interface Reading extends Omit<VerifiedNode, "rpc"> {
  readonly height?: number;
  readonly hash?: string;
  readonly problem?: string;
}

/** The key `chain` of the JSON report. */
interface ChainReport {
  readonly group: number | string;
  /** The number of the compared block. Omitted if no node responds. */
  readonly block?: number;
  /** Whether that block holds the test transaction. */
  readonly written: boolean;
  readonly nodes: readonly Reading[];
}

/** `verify` for a FISCO BCOS chain. */
export const fiscoVerifier: Verifier<object> = {
  key: "fisco",
  title: "FISCO BCOS",
  help,
  examples: ["ledger verify --stack fisco3 --write"],
  options: [],
  async prepare(stackRef, options) {
    const { plan, chain } = await loadChain(stackRef);
    const { stack } = plan;
    const group = chain.groupId;
    const verify = async (runtime: Runtime) =>
      chainVerdict(stack, await compareBlocks(nodesOf(plan, chain.nodes, runtime), chain, options));
    return {
      transaction: {
        report: { stack, chain: { group, written: false, nodes: [] } },
        text: `stack ${stack}: commit a transaction that computes a hash in group ${group}\n`,
        audit: { group },
      },
      run: () => withRuntime(verify, interactiveDialPolicy),
    };
  },
};

/**
 * Reads every node's hash of one block: the highest that all responding nodes have or, with `write`, the block of a new
 * transaction. @throws Error if that transaction is not committed or fails
 */
export async function compareBlocks(
  nodes: readonly VerifiedNode[],
  chain: ChainIdentity,
  { write, deadline }: CommonVerifyOptions,
): Promise<ChainReport> {
  const group = chain.groupId;
  const first = await Promise.all(nodes.map((node) => read(node)));
  const heights = first.flatMap(({ height }) => height ?? []);
  // The transaction's block limit is computed from the sender's height, so the sender must not be behind.
  const highest = nodes.filter((_, index) => first[index]?.height === Math.max(...heights));
  const sender = write ? await bestConnected(highest) : highest[0];
  if (!sender) return { group, written: false, nodes: first };
  const block = write ? await commit(sender, chain) : Math.min(...heights);
  const end = new Deadline(write ? deadline : 0);
  const readings = nodes.map((node) => {
    let announced = false;
    return poll(
      { pauseMs: 250, factor: 1.5, maxMs: 2000 },
      () => read(node, block),
      ({ hash, height, problem }, elapsedMs) => {
        if (hash !== undefined || end.left === 0) return true;
        if (elapsedMs < 5000 || announced) return false;
        announced = true;
        logProgress(
          `waiting up to ${deadline} s for block ${block} on ${node.name}: ${problem ?? `height ${height}`}`,
        );
        return false;
      },
    );
  });
  return { group, block, written: write === true, nodes: await Promise.all(readings) };
}

/** Returns the node with the most peers. On an idle chain, an isolated node has the highest block too. */
async function bestConnected(nodes: readonly VerifiedNode[]): Promise<VerifiedNode | undefined> {
  const countPeers = async ({ rpc }: VerifiedNode) => (await (await rpc()).state()).peers.length;
  const counts = await Promise.all(nodes.map((node) => countPeers(node).catch(() => 0)));
  return nodes[counts.indexOf(Math.max(...counts))];
}

/** Reads a node's height, and its hash of `block` if it has that block. */
async function read({ rpc, ...node }: VerifiedNode, block = Infinity): Promise<Reading> {
  try {
    const client = await rpc();
    const { height } = await client.state();
    return height < block ? { ...node, height } : { ...node, height, hash: await client.blockHash(block) };
  } catch (error) {
    return { ...node, problem: shortReason(error) };
  }
}

/** Commits the test transaction and returns the number of its block. */
async function commit(sender: VerifiedNode, chain: ChainIdentity): Promise<number> {
  const failure = (reason: string) =>
    new Error(`the transaction sent to ${sender.name} failed: ${reason}\nNext: run npx consortium status`);
  const { block, status } = await submit(
    await sender.rpc(),
    chain,
    hashCall(chain, "consortium ledger verify"),
  ).catch((error: unknown) => Promise.reject(failure(messageOf(error))));
  if (status !== 0) throw failure(`its receipt in block ${block} has status ${status}`);
  return block;
}

/** Evaluates and formats the readings. A fork takes precedence over a node that does not respond. */
export function chainVerdict(stack: string, chain: ChainReport): Verdict {
  const { group, block, written, nodes } = chain;
  const names = (some: readonly Reading[]) => some.map(({ name }) => name).join(", ");
  const hashes = new Set(nodes.flatMap(({ hash }) => hash ?? []));
  const silent = nodes.filter(({ problem }) => problem !== undefined);
  const behind = nodes.filter(({ problem, hash }) => problem === undefined && hash === undefined);
  const problems = [
    ...(hashes.size > 1
      ? [`the nodes do not agree: block ${block} has ${hashes.size} different hashes`]
      : []),
    ...(behind.length > 0 ? [`block ${block} is missing on ${names(behind)}`] : []),
    ...(silent.length > 0 ? [`${names(silent)} could not be queried`] : []),
  ];
  const status = hashes.size > 1 || behind.length > 0 ? 1 : silent.length > 0 ? 2 : 0;
  const text = joinLines(
    `group ${group} of stack ${stack}`,
    written && `committed a transaction in block ${block}`,
    table([
      ["AGENCY", "NODE", "ROLE", "HEIGHT", block === undefined ? "HASH" : `HASH OF BLOCK ${block}`],
      ...nodes.map(({ agency, name, role, height, hash, problem }) => [
        agency,
        name,
        role,
        String(height ?? "-"),
        hash?.slice(0, 16) ?? problem ?? "-",
      ]),
    ]),
    status === 0
      ? `all ${nodes.length} nodes agree`
      : `${problems.join("; ")}. For details, run: npx consortium status --stack ${stack}`,
  );
  return { report: { stack, chain }, text, status };
}
