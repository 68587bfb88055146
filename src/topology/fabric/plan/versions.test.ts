import { expect, test } from "vitest";
import { settingsWith } from "../../../../test/support/topology/rules/stack.js";
import { planNetwork } from "../../plan/plan.js";

test.each([
  { version: "2.5", bootstrap: "none", gossip: undefined },
  // 3.0 removed the variable together with the system channel, and its peers fetch every block from the orderers.
  { version: "3.1", bootstrap: undefined, gossip: "false" },
])(
  "Fabric $version on Raft sets the bootstrap method to $bootstrap and block gossip to $gossip",
  ({ version, bootstrap, gossip }) => {
    const { services } = planNetwork(
      settingsWith({ "fabric.version": version, "fabric.ordering.type": "etcdraft" }),
      { stack: "test" },
    );
    const found = (role: string, name: string) =>
      services.filter((service) => service.role === role).map(({ env }) => env[name]);
    expect(new Set(found("orderer", "ORDERER_GENERAL_BOOTSTRAPMETHOD"))).toEqual(new Set([bootstrap]));
    expect(new Set(found("peer", "CORE_PEER_DELIVERYCLIENT_BLOCKGOSSIPENABLED"))).toEqual(new Set([gossip]));
  },
);
