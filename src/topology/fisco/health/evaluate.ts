import { byName } from "../../names.js";
import { faultTolerance } from "../fault-tolerance.js";
import type { FaultTolerance } from "../types.js";
import type { ChainReading, FiscoNodeState, NodeReading } from "./readings.js";

/** A chain as declared by the plan and the state. */
export interface DeclaredChain {
  readonly version: string;
  /** Node IDs by name; undefined if unknown. All nodes are sealers. */
  readonly nodes: Readonly<Record<string, string | undefined>>;
}

/** The health of one node. */
export interface NodeHealth {
  /** Whether it counts towards the quorum. */
  readonly works: boolean;
  /** Empty for a healthy node. */
  readonly problems: readonly string[];
}

/** The health of a chain. */
export interface ChainHealth {
  readonly state: "healthy" | "degraded" | "quorum lost";
  /** Based on the chain's own sealer list, which transactions may have changed. */
  readonly tolerance: FaultTolerance;
  /** Number of active sealers. */
  readonly working: number;
  readonly nodes: Readonly<Record<string, NodeHealth>>;
  /** One sentence without a full stop. */
  readonly summary: string;
}

/**
 * Maximum lag in blocks. A node further behind does not take part in consensus until it catches up. The value is an
 * estimate: a few seconds of blocks.
 */
export const maxBlockLag = 10;

interface RespondingNode {
  readonly name: string;
  readonly answers: FiscoNodeState;
}

/**
 * Evaluates a chain's health from two readings of all its nodes.
 * @param before the first reading
 * @param now the second one, taken at least `progressWindowSeconds` later
 */
export function evaluateChain(declared: DeclaredChain, before: ChainReading, now: ChainReading): ChainHealth {
  const names = Object.keys(declared.nodes).sort(byName);
  const respondingNodes = names.flatMap((name): RespondingNode[] => {
    const reading = now[name];
    return reading?.kind === "answers" ? [{ name, answers: reading.answers }] : [];
  });
  const genesisHash = mostCommon(respondingNodes.map(({ answers }) => answers.genesisHash));
  // A node with a different genesis block belongs to another chain, so its height does not count.
  const best = respondingNodes
    .map(({ answers }) => answers)
    .filter((responses) => responses.genesisHash === genesisHash)
    .sort((a, b) => b.height - a.height)[0];
  const sealers = best?.sealers ?? [];
  const tolerance = faultTolerance(best?.sealers.length ?? names.length);
  const chain: Chain = {
    declared,
    sealers,
    tolerance,
    bestHeight: best?.height ?? 0,
    genesisHash,
    live: new Set(
      respondingNodes
        .filter(({ name, answers }) => answers.nodeId === (declared.nodes[name] ?? answers.nodeId))
        .map(({ answers }) => answers.nodeId),
    ),
  };
  const nodes = Object.fromEntries(
    names.map((name) => [name, evaluateNode(chain, name, before[name], now[name])]),
  );
  const activeNodes = names.filter((name) => nodes[name]?.works).length;
  const working = activeNodes + countExternalSealers(chain, respondingNodes, nodes);
  const state =
    working < tolerance.needed
      ? "quorum lost"
      : names.every((name) => nodes[name]?.problems.length === 0)
        ? "healthy"
        : "degraded";
  return { state, tolerance, working, nodes, summary: summaryOf(state, working, tolerance) };
}

/** The chain-wide state against which each node is evaluated. */
interface Chain {
  readonly declared: DeclaredChain;
  readonly sealers: readonly string[];
  readonly tolerance: FaultTolerance;
  readonly bestHeight: number;
  /** Hash of the genesis block that most nodes have. */
  readonly genesisHash: string | undefined;
  /** IDs of the nodes that respond with the expected ID. */
  readonly live: ReadonlySet<string>;
}

function evaluateNode(
  chain: Chain,
  name: string,
  before: NodeReading | undefined,
  now: NodeReading | undefined,
): NodeHealth {
  if (now === undefined) return { works: false, problems: ["was not probed"] };
  if (now.kind === "no container") return { works: false, problems: [`its container is ${now.state}`] };
  if (now.kind === "silent")
    return { works: false, problems: [`is running, but its RPC does not respond: ${now.problem}`] };
  const { answers } = now;
  const id = chain.declared.nodes[name] ?? answers.nodeId;
  const blockingProblems: string[] = [];
  const minorProblems: string[] = [];

  if (answers.nodeId !== id)
    blockingProblems.push(
      `reports ID ${short(answers.nodeId)}, expected ${short(id)}: wrong key, or another node on its port`,
    );
  if (answers.genesisHash !== chain.genesisHash)
    blockingProblems.push(
      `has genesis block ${short(answers.genesisHash)}, but the other nodes have ${short(chain.genesisHash ?? "")}`,
    );
  if (!chain.sealers.includes(id)) blockingProblems.push("is not among the chain's sealers");

  const others = chain.sealers.filter((sealer) => sealer !== id);
  const connected = others.filter((sealer) => answers.peers.includes(sealer));
  if (connected.length < chain.tolerance.needed - 1)
    blockingProblems.push(
      `is connected to ${connected.length} of ${others.length} sealers, ${chain.tolerance.needed - 1} required`,
    );
  const missed = others.filter((sealer) => chain.live.has(sealer) && !connected.includes(sealer));
  if (missed.length > 0 && connected.length >= chain.tolerance.needed - 1)
    minorProblems.push(`is not connected to ${missed.map((sealer) => nameOf(chain, sealer)).join(", ")}`);

  const behind = chain.bestHeight - answers.height;
  if (behind > maxBlockLag)
    blockingProblems.push(`is catching up: height ${answers.height} of ${chain.bestHeight}`);
  if (!madeProgress(before, answers)) blockingProblems.push(describeStall(before, answers));

  const declared = Object.values(chain.declared.nodes);
  // If a declared ID is unknown, any sealer may be that node.
  const undeclared = declared.includes(undefined)
    ? []
    : answers.sealers.filter((sealer) => !declared.includes(sealer));
  if (undeclared.length > 0)
    minorProblems.push(`lists sealers that are not in the stack: ${undeclared.map(short).join(", ")}`);
  if (answers.supportedVersion !== chain.declared.version)
    minorProblems.push(
      `runs with supported_version ${answers.supportedVersion}, but the stack file specifies ${chain.declared.version}`,
    );
  return { works: blockingProblems.length === 0, problems: [...blockingProblems, ...minorProblems] };
}

/**
 * Checks whether a node made progress. An idle chain creates no blocks, so only its view advances. If neither height
 * nor view changes, the quorum is lost. A restart resets the view.
 */
function madeProgress(before: NodeReading | undefined, now: FiscoNodeState): boolean {
  if (before?.kind !== "answers" || before.answers.nodeId !== now.nodeId) return false;
  return before.answers.height !== now.height || before.answers.view !== now.view;
}

function describeStall(before: NodeReading | undefined, { height, view }: FiscoNodeState): string {
  return before?.kind === "answers"
    ? `is stalled at height ${height} and view ${view}`
    : "has just started: progress is not known yet";
}

/** Counts the sealers outside the stack that are connected to an active node. They are assumed to be active. */
function countExternalSealers(
  { declared, sealers }: Chain,
  respondingNodes: readonly RespondingNode[],
  nodes: Readonly<Record<string, NodeHealth>>,
): number {
  const known = Object.values(declared.nodes);
  const connected = sealers.filter(
    (sealer) =>
      !known.includes(sealer) &&
      respondingNodes.some(({ name, answers }) => nodes[name]?.works && answers.peers.includes(sealer)),
  );
  // An unrecognised sealer may be a declared node whose ID is unknown.
  return Math.max(0, connected.length - known.filter((id) => id === undefined).length);
}

function summaryOf(
  state: ChainHealth["state"],
  working: number,
  { sealers, needed }: FaultTolerance,
): string {
  const count = `${working} of ${sealers} sealers active, ${needed} required`;
  if (state === "healthy") return `healthy: ${count}`;
  if (state === "degraded") return `degraded but available: ${count}`;
  return `quorum lost: ${count}; transactions cannot commit`;
}

function mostCommon(values: readonly string[]): string | undefined {
  const counts = new Map<string, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return [...counts].sort(([, a], [, b]) => b - a)[0]?.[0];
}

function nameOf({ declared }: Chain, id: string): string {
  return Object.entries(declared.nodes).find(([, own]) => own === id)?.[0] ?? short(id);
}

const short = (id: string) => `${id.slice(0, 8)}…`;
