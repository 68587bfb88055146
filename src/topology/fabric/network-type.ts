import type { NetworkType } from "../network-type.js";
import { placedOn } from "../placed-on.js";
import { approvedBuilds, replacedInPlace, uncheckedBuilds } from "./chaincode-port.js";
import { engineRange } from "./engine-range.js";
import { fabricGenesisSettings } from "./genesis-settings.js";
import { channelRenames, fabricIdentities, storedOrganizations } from "./identities.js";
import { imagesOf } from "./images.js";
import { nameSpaces } from "./names.js";
import { bftRules } from "./ordering/bft/quorum-rules.js";
import { brokerRules } from "./ordering/kafka/broker-rules.js";
import { zookeeperRules } from "./ordering/kafka/zookeeper-rules.js";
import { raftRules } from "./ordering/raft/quorum-rules.js";
import { movedTo, placementsOf, withNodes } from "./placements.js";
import { fabricPlanner } from "./plan.js";
import { ordererRules, peerRules } from "./quorums/ledgers.js";
import { couchdbReasons } from "./reasons.js";
import { fabricRoles } from "./roles.js";
import { fabricRules } from "./rules/index.js";
import { fabricStatus } from "./status/status.js";
import { fabricText } from "./text.js";

/** Hyperledger Fabric. */
export const fabricNetworkType: NetworkType = {
  key: "fabric",
  rules: fabricRules,
  servers: ({ fabric }) =>
    fabric ? placementsOf(fabric).map(({ server, path }) => ({ server, path: [...path, "server"] })) : [],
  names: ({ fabric }) => (fabric ? nameSpaces(fabric) : []),
  images: ({ fabric }) => (fabric ? imagesOf(fabric) : []),
  onKnownServers: ({ servers, fabric }) =>
    fabric ? { fabric: withNodes(fabric, (nodes) => placedOn(servers, nodes)) } : {},
  reassignServers: ({ fabric }, serverOf) => (fabric ? { fabric: movedTo(fabric, serverOf) } : {}),
  planner(context) {
    const { fabric } = context.settings;
    return fabric && fabricPlanner({ ...context, fabric });
  },
  roles: fabricRoles,
  phases: ["zookeeper", "kafka", "orderer", "couchdb", "peer", "chaincode"],
  quorums: [zookeeperRules, brokerRules, ordererRules, raftRules, bftRules, peerRules],
  genesis: fabricGenesisSettings,
  identities: ({ fabric }, plan) => (fabric ? fabricIdentities(fabric, plan) : []),
  servingBuilds: approvedBuilds,
  storedIdentities: storedOrganizations,
  unsafeChanges({ networks: { fabric } }, state) {
    const channels = fabric?.channels ?? [];
    const chaincodes = channels.flatMap((channel) => channel.chaincodes);
    return [
      ...channelRenames(channels, state),
      ...replacedInPlace(chaincodes, state),
      ...uncheckedBuilds(chaincodes, state),
    ];
  },
  engines: ({ networks: { fabric } }) => fabric && engineRange(fabric.version, "service"),
  lifetime: ({ networks: { fabric } }) => fabric?.certificates,
  status: fabricStatus,
  reasons: couchdbReasons,
  text: ({ networks: { fabric } }) => fabric && fabricText(fabric),
};
