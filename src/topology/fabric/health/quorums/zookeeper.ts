import { toleranceAbove } from "../../../health/quorum/health.js";
import { majorityLoss } from "../../../health/quorum/majority.js";
import type {
  Health,
  MemberProbeResult,
  Quorum,
  QuorumRules,
  UnmetCondition,
} from "../../../health/quorum/rules.js";

/** The result of one `srvr` probe of a ZooKeeper server. The fields are absent while it is not serving. */
export interface ZooKeeperResponse extends MemberProbeResult {
  readonly mode?: "leader" | "follower" | "standalone" | "observer";
  /** Leader only: the number of synced followers (`zk_synced_followers`). */
  readonly syncedFollowers?: number;
}

/** An ensemble serves while a majority is up. A member has recovered when it is a synced follower of the leader. */
export const zookeeperRules: QuorumRules<ZooKeeperResponse> = {
  kind: "zookeeper",
  members: "ZooKeeper servers",
  backWhen: "one leader that all others follow",
  refill: "it copies the leader's data.",
  serves({ name }, { members }) {
    const mode = members[name]?.mode;
    return mode !== undefined && mode !== "observer";
  },
  leader: ({ members }, health) => members.find(({ name }) => health.members[name]?.mode === "leader")?.name,
  part: ({ name }, _quorum, { members }) => members[name]?.mode ?? "",
  tolerance: (quorum, health) => toleranceAbove(Math.floor(quorum.members.length / 2) + 1, quorum, health),
  lossWithout: (unreachable, walk) => majorityLoss(unreachable, walk, zookeeperRules.members),
  unmetMemberConditions: (quorum, _member, health) => leadership(quorum, health),
  unmetSyncConditions: leadership,
};

/** Checks for exactly one leader with all other running servers as synced followers. A lone server is standalone. */
function leadership(quorum: Quorum, { members }: Health<ZooKeeperResponse>): UnmetCondition[] {
  const modes = quorum.members.flatMap(({ name }) => {
    const mode = members[name]?.mode;
    return mode === undefined ? [] : [{ name, mode }];
  });
  const [first] = quorum.members;
  if (quorum.members.length === 1 && first && members[first.name]?.mode === "standalone") return [];
  const leaders = modes.filter(({ mode }) => mode === "leader");
  const observed = modes.map(({ name, mode }) => `${name} ${mode}`).join(", ");
  const leader = leaders[0];
  if (!leader || leaders.length > 1)
    return [
      { member: leader?.name ?? first?.name ?? "", condition: `${leaders.length} leaders (${observed})` },
    ];
  const alone = modes.find(({ mode }) => mode !== "leader" && mode !== "follower");
  if (alone) return [{ member: alone.name, condition: `is ${alone.mode}, not a follower (${observed})` }];
  const followers = modes.length - 1;
  const synced = members[leader.name]?.syncedFollowers ?? followers;
  return synced >= followers
    ? []
    : [
        {
          member: leader.name,
          condition: `is the leader, but only ${synced} of ${followers} followers are synced`,
        },
      ];
}
