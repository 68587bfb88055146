import type { FabricSettings } from "../../../config/fabric/schema.js";
import type { Rule } from "../../rules/rule.js";

/** An organisation needs a peer to endorse or read, unless it only runs orderers. */
export const organizationPeers: Rule<FabricSettings> = {
  id: "organization-peers",
  severity: "error",
  holds: "every organisation must run a peer, unless it runs orderers and belongs to no channel",
  source: "project rule: an organisation without a peer cannot endorse transactions or read the ledger",
  check({ organizations, channels }, at) {
    const members = Object.values(channels).flatMap((channel) => channel.organizations);
    return Object.entries(organizations)
      .filter(([, { peers, foreign }]) => !foreign && Object.keys(peers).length === 0)
      .filter(([name, { orderers }]) => Object.keys(orderers).length === 0 || members.includes(name))
      .map(([name, { orderers }]) =>
        at(["organizations", name, "peers"], {
          message: "an organisation without peers",
          found: "no peers",
          allowed: "one peer or more",
          remedy: `add one, e.g. peers: { peer0: SERVER }, or ${Object.keys(orderers).length === 0 ? `remove ${name}` : `remove ${name} from the channels`}`,
        }),
      );
  },
};
