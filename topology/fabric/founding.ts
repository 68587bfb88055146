import type { Finding, RuleDescription } from "../../config/findings.js";
import { type KindFounding, valuesNow } from "../founding.js";
import { type FabricFounding, foundingOf } from "./founding-record.js";
import { hasFabric } from "./with-fabric.js";

/** A running network may only be changed in ways that its data can follow. */
export const foundingRule = {
  id: "founded",
  severity: "error",
  holds: "what a network's data depends on is what it was founded with",
  source: "own: the genesis block, ids and ledgers are made once",
} as const satisfies RuleDescription;

/** Members of a network of one kind, and how they may change once it runs. */
interface Kind {
  readonly path: string;
  readonly what: string;
  readonly article: "a" | "an";
  /** Members may be added. */
  readonly grows?: true;
  /** Members may be removed. */
  readonly shrinks?: true;
  /** Part of the record that may differ. */
  readonly free?: RegExp;
  /** How to get what the program does not do. */
  readonly instead: string;
}

const kinds: Record<"zookeeper" | "kafka" | "orderers" | "organizations" | "peers", Kind> = {
  zookeeper: {
    path: "fabric.ordering.zookeeper",
    what: "ZooKeeper server",
    article: "a",
    instead:
      "by hand: ZooKeeper 3.8's `reconfig`, or a rolling restart with the new list; keep the founding members in the stack",
  },
  kafka: {
    path: "fabric.ordering.kafka",
    what: "broker",
    article: "a",
    grows: true,
    instead: "partitions name a broker by its id; a new machine takes over by ./consortium forget",
  },
  orderers: {
    path: "fabric.ordering.orderers",
    what: "orderer",
    article: "an",
    grows: true,
    shrinks: true,
    instead: "an orderer keeps its server; to move it, add one under another name, then take the old one out",
  },
  organizations: {
    path: "fabric.organizations",
    what: "organisation",
    article: "an",
    grows: true,
    shrinks: true,
    instead: "its members' certificates hold both values; add an organisation under another name instead",
  },
  peers: {
    path: "fabric.organizations.*.peers",
    what: "peer",
    article: "a",
    grows: true,
    shrinks: true,
    // A peer makes its state database anew from its blocks.
    free: /, state database .*$/,
    instead: "a peer keeps its server; to move it, add one under another name, then take the old one out",
  },
};

/**
 * Where the wanted network contradicts the founded one: what its data depends on, and what the program cannot change on a
 * running network.
 */
export function compareFounding(founded: FabricFounding, wanted: FabricFounding): Finding[] {
  const findings: Finding[] = [];
  const refuse = (path: string, message: string, found: string, allowed: string, remedy: string) =>
    findings.push({
      path,
      rule: foundingRule.id,
      severity: foundingRule.severity,
      message,
      found,
      allowed,
      remedy,
    });

  if (founded.ground !== wanted.ground) {
    const [stood, stands] = [founded.ground ?? "servers", wanted.ground ?? "servers"];
    refuse(
      "cluster",
      "a running network cannot move: its ledgers stay where they are, and its channels hold its addresses",
      stands,
      stood,
      `put back: ${stood}; found the other network in a stack of its own (docs/networks/kubernetes.md)`,
    );
    return findings;
  }
  const { consensus: ran = "kafka" } = founded;
  const { consensus: runs = "kafka" } = wanted;
  if (ran !== runs) {
    refuse(
      "fabric.ordering.type",
      "the orderers of a running network agree as they did on its first day",
      runs,
      ran,
      `put back: type: ${ran}; a network goes from Kafka to Raft by ./consortium migrate raft, and from Raft to BFT by ./consortium migrate bft`,
    );
    return findings;
  }
  for (const [field, kind] of Object.entries(kinds) as [keyof typeof kinds, Kind][]) {
    const [was, is] = [founded[field], wanted[field]];
    const { what, article, instead, free = /^$/ } = kind;
    for (const name of new Set([...Object.keys(was), ...Object.keys(is)])) {
      const path = `${kind.path}.${name}`;
      const [before, now] = [was[name]?.replace(free, ""), is[name]?.replace(free, "")];
      if (before === now) continue;
      if (now === undefined) {
        if (kind.shrinks) continue;
        refuse(
          path,
          `${what} ${name} of the running network is gone from the stack; its data would be orphaned`,
          "absent",
          before ?? "",
          `put it back; removing ${article} ${what} is not built yet (${instead})`,
        );
      } else if (before === undefined) {
        if (kind.grows) continue;
        refuse(
          path,
          `adding ${article} ${what} to a running network is not built yet`,
          name,
          Object.keys(was).join(", "),
          `take it out again; ${instead}`,
        );
      } else
        refuse(
          path,
          `${what} ${name} is fixed once the network runs`,
          now,
          before,
          `put back: ${before}; ${instead}`,
        );
    }
  }
  // All that follows belongs to Kafka. A network that has left it keeps its first day's values.
  if (runs !== "kafka") return findings;
  const scalars = [
    ["fabric.ordering.systemChannel", "systemChannel"],
    ["fabric.ordering.organization.mspId", "ordererMspId"],
  ] as const;
  for (const [path, field] of scalars) {
    const { [field]: was = "" } = founded;
    const { [field]: is = "" } = wanted;
    if (was !== is) refuse(path, "fixed by the genesis block", is, was, `put back: ${was}`);
  }
  const { messaging: was = "plain" } = founded;
  const { messaging: is = "plain" } = wanted;
  if (was !== is)
    refuse(
      "fabric.ordering.tls",
      "members with and without TLS do not understand each other, so they cannot change one at a time",
      is,
      was,
      `put back: tls: ${was === "mutual TLS"}; changing it would stop ZooKeeper, the brokers and the orderers together, which is not built yet (a network founded anew may choose; docs/networks/fabric-kafka.md)`,
    );
  return findings;
}

/** How Fabric networks read and compare founding values. */
export const fabricFounding: KindFounding<FabricFounding> = {
  of: (plan) => (hasFabric(plan) ? foundingOf(plan) : undefined),
  compare: (recorded, wanted) => compareFounding(valuesNow(recorded), wanted),
};
