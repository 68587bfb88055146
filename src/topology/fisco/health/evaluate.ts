import type { FaultTolerance } from "../../../protocols/fisco/fault-tolerance.js";
import { sum } from "../../../protocols/fisco/fault-tolerance.js";
import type { Standing } from "../../../protocols/fisco/transactions.js";
import { textOf } from "../../../runtime/condition.js";
import { byName } from "../../plan/names.js";
import { standingText } from "../changes/membership.js";
import {
  type Consensus,
  consensusOf,
  maxBlockLag,
  type RespondingNode,
  type SealerHealth,
  type SealerResponse,
  shortId,
} from "./quorum/consensus.js";
import { isStalled, unconnectedSealers } from "./quorum/sealer.js";

/** A chain as declared by the plan and the state. */
export interface DeclaredChain {
  readonly version: string;
  /** The nodes. `id` is undefined if the stack outputs could not be read. */
  readonly nodes: readonly (Standing & { readonly name: string; readonly id: string | undefined })[];
  /** The IDs of the partners' nodes. */
  readonly partnerIds?: readonly string[];
  /** Set if the stack has joined another owner's chain: that owner's agencies. */
  readonly founder?: string | undefined;
}

/** The health of one node. */
export interface NodeHealth {
  /** Whether it fulfils its role on the chain. */
  readonly works: boolean;
  /** Empty for a healthy node. */
  readonly problems: readonly string[];
  /** The command that lets it take part in consensus again. */
  readonly next?: string;
}

/** The health of a chain. */
export interface ChainHealth {
  readonly state: "healthy" | "degraded" | "quorum lost";
  /** Based on the chain's own sealer list, which transactions may have changed. */
  readonly tolerance: FaultTolerance;
  /** The total weight of the active sealers. */
  readonly working: number;
  readonly nodes: Readonly<Record<string, NodeHealth>>;
  /** One sentence without a full stop. */
  readonly summary: string;
}

/** Evaluates a chain's health. The readings of a stalled node must span `progressWindowSeconds`. */
export function evaluateChain(declared: DeclaredChain, health: SealerHealth): ChainHealth {
  const members = declared.nodes.toSorted((a, b) => byName(a.name, b.name));
  const consensus = consensusOf({ members: members.map(({ name }) => ({ name })) }, health);
  const nodes = Object.fromEntries(
    members.map((member): [string, NodeHealth] => {
      const node = consensus.responding.find(({ name }) => name === member.name);
      if (!node) return [member.name, { works: false, problems: [whySilent(health.members[member.name])] }];
      const blocking = blockingProblems(node, member.id, consensus, health);
      // The role and version of a node with another ID are not those of this member.
      const isOwn = (member.id ?? node.state.nodeId) === node.state.nodeId;
      const minor = isOwn ? minorProblems(node, member, declared, consensus) : [];
      const remedy = consensus.ahead.includes(node.name) && {
        next: `npx consortium service restart ${node.name}`,
      };
      return [member.name, { works: blocking.length === 0, problems: [...blocking, ...minor], ...remedy }];
    }),
  );
  const weights = [
    ...consensus.responding.flatMap(({ name, weight }) => (nodes[name]?.works && weight) || []),
    ...consensus.external.map((id) => consensus.chain.sealers[id] ?? 0),
  ];
  const { tolerance } = consensus;
  const working = sum(weights);
  const faultless = Object.values(nodes).every(({ problems }) => problems.length === 0);
  const state = working < tolerance.needed ? "quorum lost" : faultless ? "healthy" : "degraded";
  const weighted =
    tolerance.weight === tolerance.sealers ? "" : ` with weight ${working} of ${tolerance.weight}`;
  const count = `${weights.length} of ${tolerance.sealers} sealers active${weighted}, ${tolerance.needed} required`;
  const summaries = {
    healthy: `healthy: ${count}`,
    degraded: `degraded but available: ${count}`,
    "quorum lost": `quorum lost: ${count}; transactions cannot commit`,
  };
  return { state, tolerance, working, nodes, summary: summaries[state] };
}

function whySilent(response: SealerResponse | undefined): string {
  if (response === undefined) return "was not probed";
  const { container, expired, problem = "no response" } = response;
  if (expired) return `its certificate expired at ${expired}`;
  if (container.status === "unknown" || response.unprobed) return `could not be observed: ${problem}`;
  return container.status === "running"
    ? `is running, but its RPC does not respond: ${problem}`
    : `its container is ${container.status}`;
}

function blockingProblems(
  node: RespondingNode,
  id: string | undefined,
  { idle }: Consensus,
  health: SealerHealth,
): string[] {
  const { nodeId, height, view } = node.state;
  const reason = idle.get(node.name);
  return [
    ...(id === undefined || id === nodeId
      ? []
      : [`reports ID ${shortId(nodeId)}, expected ${shortId(id)}: wrong key, or another node on its port`]),
    ...(reason === undefined ? [] : [textOf(reason)]),
    ...(isStalled(node, health) ? [`is stalled at height ${height} and view ${view}`] : []),
  ];
}

function minorProblems(
  node: RespondingNode,
  desired: Standing,
  declared: DeclaredChain,
  consensus: Consensus,
): string[] {
  const { role, weight, state } = node;
  const problems: string[] = [];
  if (role !== desired.role || weight !== desired.weight)
    problems.push(
      `has the role ${standingText(node)}, but the stack file specifies ${standingText(desired)}; ${
        declared.founder === undefined
          ? "run pulumi up if you changed the file, or else npx consortium drift"
          : `waiting for ${declared.founder} to apply the agency's request with pulumi up`
      }`,
    );
  const unconnected =
    role === "free" || consensus.idle.has(node.name) ? [] : unconnectedSealers(node, consensus);
  if (unconnected.length > 0) problems.push(`is not connected to ${unconnected.join(", ")}`);
  if (declared.founder !== undefined && (state.gatewayPeers ?? []).every((id) => id === state.nodeId))
    problems.push("is not connected to any node; the firewalls of all owners must allow the P2P ports");
  const { highest } = consensus;
  if (role === "observer" && highest - state.height > maxBlockLag)
    problems.push(`is catching up: height ${state.height} of ${highest}`);
  const ids = [...declared.nodes.map(({ id }) => id), ...(declared.partnerIds ?? [])];
  // If a declared ID is unknown, any sealer may be that node. The ledger of a free node is out of date.
  const undeclared =
    ids.includes(undefined) || role === "free" || declared.founder !== undefined
      ? []
      : Object.keys(state.sealers).filter((id) => !ids.includes(id));
  if (undeclared.length > 0)
    problems.push(`lists sealers that are not in the stack: ${undeclared.map(shortId).join(", ")}`);
  const [setting, version] = state.supportedVersion
    ? ["supported_version", state.supportedVersion]
    : ["version", state.version];
  if (version !== declared.version)
    problems.push(`runs with ${setting} ${version}, but the stack file specifies ${declared.version}`);
  return problems;
}
