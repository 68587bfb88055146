import { expect, test } from "vitest";
import { readConsents } from "./raft.js";

/** The /metrics output of Fabric 2.5. */
const metrics = `# TYPE consensus_etcdraft_active_nodes gauge
consensus_etcdraft_active_nodes{channel="mychannel"} 3
consensus_etcdraft_active_nodes{channel="left"} 0
# TYPE consensus_etcdraft_cluster_size gauge
consensus_etcdraft_cluster_size{channel="mychannel"} 3
consensus_etcdraft_cluster_size{channel="left"} 0
# TYPE consensus_etcdraft_is_leader gauge
consensus_etcdraft_is_leader{channel="mychannel"} 1
consensus_etcdraft_is_leader{channel="left"} 0
# TYPE consensus_etcdraft_leader_changes counter
consensus_etcdraft_leader_changes{channel="mychannel"} 1
`;

test("an orderer is a consenter only in channels that it has not left", () => {
  expect(readConsents(metrics)).toEqual({
    mychannel: { leads: true, hasSeenLeader: true, active: 3, size: 3 },
  });
});

test("an orderer that has just started has not observed a leader", () => {
  const started = metrics.replace(/.*leader_changes.*\n/g, "");
  expect(readConsents(started).mychannel?.hasSeenLeader).toBe(false);
});

test("an orderer that was removed from a channel is no consenter, although it has not restarted", () => {
  const removed = `consensus_etcdraft_active_nodes{channel="mychannel"} 0
consensus_etcdraft_cluster_size{channel="mychannel"} 2
participation_consensus_relation{channel="mychannel"} 2
`;
  expect(readConsents(removed)).toEqual({});
});
