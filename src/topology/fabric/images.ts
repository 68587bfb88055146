import type { FabricSettings } from "../../config/fabric/schema.js";
import { type RequiredImage, referenced } from "../rules/rule.js";
import { clustersOf } from "./ordering/clusters.js";
import { everyOrderer } from "./organizations.js";

/** Returns the images that a Fabric network needs. */
export function imagesOf(fabric: FabricSettings): RequiredImage[] {
  const { ordering, organizations, channels } = fabric;
  const peers = Object.values(organizations).filter(
    (organization) => Object.keys(organization.peers).length > 0,
  );
  const roles = [
    ...clustersOf(ordering).map(([role, members]) => ({
      name: `fabric-${role}`,
      used: Object.keys(members).length > 0,
    })),
    { name: "fabric-orderer", used: everyOrderer(fabric).length > 0 },
    { name: "fabric-peer", used: peers.length > 0 },
    { name: "couchdb", used: peers.some(({ stateDatabase }) => stateDatabase === "couchdb") },
  ];
  return [
    ...roles.filter(({ used }) => used).map(({ name }) => referenced(name)),
    ...Object.entries(channels).flatMap(([channel, { chaincodes }]) =>
      Object.entries(chaincodes)
        .filter(([, { image }]) => !image.includes("@sha256:"))
        .map(([chaincode, { image }]) => ({
          name: image,
          byContent: true as const,
          path: ["fabric", "channels", channel, "chaincodes", chaincode, "image"],
        })),
    ),
  ];
}
