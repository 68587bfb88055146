import type { FabricSettings } from "../../../../config/fabric/schema.js";
import { type Finding, formatPath } from "../../../../config/findings.js";
import { isByzantine, usesBrokers } from "../../../../protocols/fabric/consensus-traits.js";
import type { Identity } from "../../../../state/deployment.js";
import { identityChanges, memberIdentity, type PlannedIdentity } from "../../../changes/identities.js";
import type { Plan } from "../../../plan/model/plan.js";
import { nodeName } from "../../../plan/names.js";
import { allNamed } from "../../../plan/services-on.js";
import { clustersOf } from "../../plan/ordering/clusters.js";
import { everyOrganization } from "../../plan/organizations.js";
import type { PlannedChannel } from "../../plan/types.js";
import type { DeployedFabric } from "../../state/status.js";
import { addressChangeRemedy } from "./endpoint-history.js";
import { deployedIn } from "./records.js";

const inTwoUpdates = (what: string) =>
  `to replace the ${what}, add another ${what} and remove this one in two separate updates`;

/** Returns the organisations and nodes of a Fabric network. */
export function fabricIdentities(fabric: FabricSettings, plan: Plan): PlannedIdentity[] {
  const anchors = serversOfAnchors(fabric);
  const organizations = everyOrganization(fabric).flatMap(({ name, mspId, domain, path, nodes }) => [
    {
      id: `organisation ${name}`,
      path: formatPath(["fabric", ...path]),
      fixed: { mspId, domain },
      traits: [`MSP ${mspId}`, `domain ${domain}`, formatPath(path)],
      within: [],
      reason: "the channels trust its CAs under its current name, MSP ID and domain",
      alternative: inTwoUpdates("organisation"),
    },
    ...nodes.map((node) =>
      memberIdentity(plan, nodeName(node.name, domain), {
        path: formatPath(["fabric", ...node.path]),
        within: [`organisation ${name}`],
        alternative: inTwoUpdates(node.role),
        ports: { port: "grpc" },
        ...addressRule(fabric, plan, anchors, nodeName(node.name, domain)),
        reason:
          "the other nodes identify it by its certificate and endpoint, and its server holds its ledger",
      }),
    ),
  ]);
  const messaging = clustersOf(fabric.ordering).flatMap(([role, members]) =>
    Object.keys(members).map((name) =>
      memberIdentity(plan, name, {
        path: formatPath(["fabric", "ordering", role, name]),
        within: [],
        ports: { port: "client" },
        namedOnly: true,
        reason: "the running members connect to its current endpoint, and its server holds its data",
        alternative: "to replace the machine, give the new one the old address (docs/guides/recovery.md)",
      }),
    ),
  );
  const cas = everyOrganization(fabric).flatMap(({ name, fabricCa }): PlannedIdentity[] =>
    fabricCa && !plan.cluster
      ? [
          {
            id: `Fabric CA of ${name}`,
            path: formatPath(["fabric", ...fabricCa.path]),
            fixed: { server: fabricCa.server },
            traits: [],
            within: [`organisation ${name}`, `server ${fabricCa.server}`],
            reason: "its server holds its database",
            alternative: "if the server is lost, see docs/guides/fabric-ca.md#restore-the-ca",
          },
        ]
      : [],
  );
  // BFT needs at least four orderers, so one that lost its disk can only be swapped within a single update.
  const orderers = plan.services.filter(({ role }) => role === "orderer").map(({ name }) => `node ${name}`);
  const swappable = isByzantine(fabric.ordering) && orderers.length === 4 ? orderers : [];
  return [...organizations, ...messaging, ...cas].map((one) =>
    swappable.includes(one.id)
      ? {
          ...one,
          swappable: true,
          alternative:
            "to replace the orderer, swap it in a single update for one with a different name and a different server or port; swap only one orderer per update",
        }
      : one,
  );
}

/** The server of each anchor peer, by the peer's name. */
type ServersOfAnchors = ReadonlyMap<string, string | undefined>;

function serversOfAnchors({ organizations }: FabricSettings): ServersOfAnchors {
  return new Map(
    Object.values(organizations).flatMap(({ domain, peers, anchors = Object.keys(peers) }) =>
      anchors.map((name) => [nodeName(name, domain), peers[name]?.server] as const),
    ),
  );
}

/** Returns whether the address of a node's server may change, and otherwise the supported alternative. */
function addressRule({ ordering }: FabricSettings, plan: Plan, anchors: ServersOfAnchors, node: string) {
  const free = { address: "free" } as const;
  const endpoint = plan.networks.fabric?.ordering.endpoints[node];
  if (endpoint && usesBrokers(ordering))
    return {
      insteadOfAddress: "add an orderer on a server with the new address, then remove this one",
      namedOnly: true,
    } as const;
  if (endpoint) return endpoint.host === node ? free : { insteadOfAddress: addressChangeRemedy };
  const server = allNamed(plan.services, node)[0]?.server;
  if (allNamed(plan.servers, server ?? "")[0]?.hosts) return free;
  // Without names, the other peers learn a peer's new address only after it has connected to an anchor peer.
  const isOtherAnchor = (peer: string) => anchors.has(peer) && anchors.get(peer) !== server;
  const isAlone = ({ peers }: PlannedChannel) =>
    peers.length > 2 && !peers.some(isOtherAnchor) && peers.includes(node);
  return plan.networks.fabric?.channels.some(isAlone)
    ? { insteadOfAddress: "first give each of its channels an anchor peer on another server" }
    : free;
}

const channelIdentity = (name: string): Identity => ({
  id: `channel ${name}`,
  fixed: {},
  traits: ["channel"],
});

const chaincodeIdentity = (channel: string, name: string): Identity => ({
  id: `chaincode ${name} of channel ${channel}`,
  fixed: {},
  traits: [`chaincode of ${channel}`],
});

/**
 * Returns errors for apparent renames: an update that removes one channel or chaincode and adds another. Only created
 * channels and committed chaincodes count, so a name can still be corrected after a failed update.
 */
export function channelRenames(
  channels: readonly PlannedChannel[],
  status: Pick<DeployedFabric, "channels" | "chaincodes">,
): Finding[] {
  const created = [...deployedIn(status.channels)].filter(([, { kind }]) => kind === "application");
  const committed = [...deployedIn(status.chaincodes).keys()].map((subject) => {
    const [channel = "", name = ""] = subject.split("/");
    return chaincodeIdentity(channel, name);
  });
  return identityChanges(
    [...created.map(([name]) => channelIdentity(name)), ...committed],
    channelIdentities(channels),
  );
}

/** Returns the identities of channels and their chaincodes. */
function channelIdentities(channels: readonly PlannedChannel[]): PlannedIdentity[] {
  return channels.flatMap(({ name: channel, chaincodes }) => [
    {
      ...channelIdentity(channel),
      path: formatPath(["fabric", "channels", channel]),
      within: [],
      reason:
        "renaming it creates a permanent, empty channel and deletes the old channel's chaincode containers",
      alternative: inTwoUpdates("channel"),
    },
    ...chaincodes
      .filter(({ isNext }) => !isNext)
      .map(({ name }) => ({
        ...chaincodeIdentity(channel, name),
        path: formatPath(["fabric", "channels", channel, "chaincodes", name]),
        within: [],
        reason:
          "renaming it commits a permanent definition with an empty state and deletes the old chaincode's containers",
        alternative: inTwoUpdates("chaincode"),
      })),
  ]);
}
