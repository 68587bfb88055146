import type { ChainMembers, FiscoNodeState } from "../../../../src/protocols/fisco/readings.js";
import type { DesiredMember } from "../../../../src/topology/fisco/changes/membership.js";
import type { SealerHealth, SealerResponse } from "../../../../src/topology/fisco/health/quorum/consensus.js";
import { sealerRules } from "../../../../src/topology/fisco/health/quorum/sealer.js";

/** Options of {@link observedChain}. */
export interface Observed {
  /** Default: 3.2.0. */
  readonly version?: string;
  /** Default: 20. */
  readonly height?: number;
  /** The time since the first probe. Default: 60. */
  readonly seconds?: number;
  /** Overrides of the state that nodes report, by name. The key `all` applies to every node. */
  readonly but?: Readonly<Record<string, Partial<FiscoNodeState>>>;
}

/**
 * Builds the probe results of a chain, with one word per node. Names and IDs are 1, 2, …. A word is a sealer's weight,
 * `o` (observer) or `f` (free), optionally followed by a fault:
 * - `i` stalled, `a` disconnected, `b` 11 blocks behind, `g` another genesis block
 * - `s` starting, `z` frozen but still connected, `x` no container, `u` server unreachable
 */
export function observedChain(words: string, options: Observed = {}): SealerHealth {
  const { version = "3.2.0", height = 20, seconds = 60, but = {} } = options;
  const nodes = words.split(" ").flatMap((word, index) => {
    if (word === "") return [];
    if (!/^(\d+|o|f)[iabgszxu]?$/.test(word)) throw new Error(`no such node: ${word}`);
    return { id: String(index + 1), fault: /[iabgszxu]$/.exec(word)?.[0] ?? "-" };
  });
  const connected = nodes.filter(({ fault }) => "-ibz".includes(fault)).map(({ id }) => id);
  const responseOf = ({ id, fault }: (typeof nodes)[number]): SealerResponse => {
    const container = { status: { x: "absent", u: "unknown" }[fault] ?? "running", restarts: 0 };
    if (fault === "x") return { container, heights: {} };
    if ("szu".includes(fault))
      return { container, heights: {}, problem: fault === "s" ? "connection refused" : "timed out" };
    const air = version.startsWith("3.");
    const stalled = "ia".includes(fault);
    const first: FiscoNodeState = {
      nodeId: id,
      version,
      group: "1",
      view: 7,
      ...(air ? { viewChange: fault === "i" ? "blocking" : "none" } : {}),
      height: fault === "b" ? height - 11 : height,
      genesisHash: (fault === "g" ? "b" : "a").repeat(64),
      ...chainOf(words),
      peers: connected.includes(id) ? connected.filter((other) => other !== id) : [],
      ...but.all,
      ...but[id],
    };
    const last = air || stalled ? first : { ...first, view: first.view + 1 };
    return { container, heights: { "group 1": last.height }, readings: { first, last, seconds } };
  };
  return { rules: sealerRules, members: Object.fromEntries(nodes.map((one) => [one.id, responseOf(one)])) };
}

/** Returns the roles and weights in the words of {@link observedChain}. */
export function desiredOf(words: string): DesiredMember[] {
  return words.split(" ").map((word, index) => ({
    name: String(index + 1),
    id: String(index + 1),
    role: ({ o: "observer", f: "free" } as const)[word.charAt(0)] ?? "sealer",
    weight: Number.parseInt(word, 10) || 0,
  }));
}

/** Returns the sealers and observers in the words of {@link observedChain}. */
export function chainOf(words: string): ChainMembers {
  const withRole = (role: string) => desiredOf(words).filter((one) => one.role === role);
  return {
    sealers: Object.fromEntries(withRole("sealer").map(({ id, weight }) => [id, weight])),
    observers: withRole("observer").map(({ id }) => id),
  };
}

/** Returns the quorum of all nodes that were probed. */
export function membersOf({ members }: SealerHealth) {
  return { members: Object.keys(members).map((name) => ({ name })) };
}
