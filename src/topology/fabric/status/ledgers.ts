import type { Plan } from "../../model/plan.js";
import { isUp } from "../../quorum/health.js";
import { heightsOf, laggingLedgers } from "../../quorum/heights.js";
import type { ObservedQuorums } from "../../status/network-status.js";
import type { StatusFinding } from "../../status/report.js";
import { bftRules } from "../ordering/bft/quorum-rules.js";
import { raftRules } from "../ordering/raft/quorum-rules.js";
import { ordererRules, peerRules } from "../quorums/ledgers.js";

const withLedgers = [ordererRules, raftRules, bftRules, peerRules].map(({ kind }) => kind);

/** Reports peers that have not joined a planned channel, and ledgers that lag behind other nodes. */
export function ledgersBehind(plan: Plan, { quorums, heights: target }: ObservedQuorums): StatusFinding[] {
  const ledgers = quorums.filter(({ health: { rules } }) => withLedgers.includes(rules.kind));
  return ledgers.flatMap(({ quorum, health }) =>
    quorum.members
      .filter((member) => isUp(member, health))
      .flatMap(({ name }) => {
        const isPeer = health.rules.kind === peerRules.kind;
        const heights = heightsOf(health, name);
        // A node cannot lag in a channel that it has not joined. Orderers on Kafka are in all channels.
        const inAll = health.rules.kind === ordererRules.kind;
        const desired = Object.entries(target).filter(([channel]) => inAll || channel in heights);
        return [
          ...(isPeer ? notJoined(plan, name, heights) : []),
          ...laggingLedgers(health, name, heights, Object.fromEntries(desired)).map(
            ({ condition }): StatusFinding => ({
              level: "bad",
              subject: name,
              says: condition,
              alarm: "ledger-behind",
            }),
          ),
        ];
      }),
  );
}

function notJoined(
  { networks: { fabric } }: Plan,
  peer: string,
  heights: Readonly<Record<string, number>>,
): StatusFinding[] {
  const missing = (fabric?.channels ?? []).filter(
    ({ name, peers }) => !(name in heights) && peers.includes(peer),
  );
  return missing.map(({ name }) => ({
    level: "bad",
    subject: peer,
    says: `has not joined channel ${name}; pulumi up joins it`,
  }));
}
