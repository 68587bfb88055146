import { majorityLoss } from "../../../quorum/majority.js";
import type { Answer, Health, Quorum, QuorumRules, Unmet } from "../../../quorum/rules.js";

/** The result of one `srvr` probe of a ZooKeeper server. The fields are absent while it is not serving. */
export interface ZooKeeperAnswer extends Answer {
  readonly mode?: "leader" | "follower" | "standalone" | "observer";
  /** Leader only: the number of synced followers (`zk_synced_followers`). */
  readonly syncedFollowers?: number;
}

/** An ensemble serves while a majority is up. A member has recovered when it is a synced follower of the leader. */
export const zookeeperRules: QuorumRules<ZooKeeperAnswer> = {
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
  lossWithout: (away, walk) => majorityLoss(away, walk, zookeeperRules.members),
  notBack: (quorum, _member, health) => leadership(quorum, health),
  notWhole: leadership,
};

/** Checks for exactly one leader with all other running servers as synced followers. A lone server is standalone. */
function leadership(quorum: Quorum, { members }: Health<ZooKeeperAnswer>): Unmet[] {
  const modes = quorum.members.flatMap(({ name }) => {
    const mode = members[name]?.mode;
    return mode === undefined ? [] : [{ name, mode }];
  });
  const [first] = quorum.members;
  if (quorum.members.length === 1 && first && members[first.name]?.mode === "standalone") return [];
  const leaders = modes.filter(({ mode }) => mode === "leader");
  const seen = modes.map(({ name, mode }) => `${name} ${mode}`).join(", ");
  const leader = leaders[0];
  if (!leader || leaders.length > 1)
    return [{ member: leader?.name ?? first?.name ?? "", condition: `${leaders.length} leaders (${seen})` }];
  const alone = modes.find(({ mode }) => mode !== "leader" && mode !== "follower");
  if (alone) return [{ member: alone.name, condition: `is ${alone.mode}, not a follower (${seen})` }];
  const followers = modes.length - 1;
  const synced = members[leader.name]?.syncedFollowers ?? followers;
  return synced >= followers
    ? []
    : [{ member: leader.name, condition: `leads ${synced} synced followers of ${followers}` }];
}
