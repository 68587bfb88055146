import type { FabricSettings } from "../../../config/fabric/schema.js";
import type { Path } from "../../../config/findings.js";
import { nodeName } from "../../plan/names.js";
import { clustersOf } from "./ordering/clusters.js";
import { everyOrganization, fabricCaName, writtenServices } from "./organizations.js";
import type { MessagingCluster } from "./types.js";

/** A service that the user assigned to a server, and its path in the configuration. */
export interface ServiceOnServer {
  readonly role: MessagingCluster | "orderer" | "peer" | "fabric-ca";
  readonly name: string;
  readonly server: string;
  /** The explicitly configured port, if any. */
  readonly port?: number | undefined;
  readonly dataDirectory?: string | undefined;
  /** Path of the entry below the stack's configuration. */
  readonly path: Path;
}

/** Returns every service that the user assigned to a server: clusters first, then each organisation's nodes. */
export function placementsOf(fabric: FabricSettings): ServiceOnServer[] {
  return [
    ...clustersOf(fabric.ordering).flatMap(([role, members]) =>
      Object.entries(members).map(([name, node]) => ({
        ...node,
        role,
        name,
        path: ["fabric", "ordering", role, name],
      })),
    ),
    ...everyOrganization(fabric).flatMap((organization) =>
      writtenServices(organization).map(
        ({ path, ...node }): ServiceOnServer => ({ ...node, path: ["fabric", ...path] }),
      ),
    ),
  ];
}

/** Transforms one map of services. @param domain the services' domain; undefined for ZooKeeper and Kafka */
type NodesEdit = <Node extends { readonly server: string }>(
  nodes: Record<string, Node>,
  domain?: string,
) => Record<string, Node>;

/** Applies an edit to every map of services in the settings. */
export function withNodes(fabric: FabricSettings, edit: NodesEdit): FabricSettings {
  const { ordering, organizations } = fabric;
  return {
    ...fabric,
    ordering: {
      ...ordering,
      orderers: edit(ordering.orderers, ordering.organization?.domain),
      ...Object.fromEntries(clustersOf(ordering).map(([role, members]) => [role, edit(members)])),
    },
    organizations: Object.fromEntries(
      Object.entries(organizations).map(([name, one]) => [
        name,
        {
          ...one,
          peers: edit(one.peers, one.domain),
          orderers: edit(one.orderers, one.domain),
          ...(one.fabricCa && { fabricCa: edit({ [fabricCaName]: one.fabricCa }, one.domain)[fabricCaName] }),
        },
      ]),
    ),
  };
}

/** Returns the settings with each service on the server that `serverOf` returns for its name. */
export function movedTo(fabric: FabricSettings, serverOf: (service: string) => string): FabricSettings {
  return withNodes(fabric, (nodes, domain) =>
    Object.fromEntries(
      Object.entries(nodes).map(([name, node]) => [
        name,
        { ...node, server: serverOf(domain === undefined ? name : nodeName(name, domain)) },
      ]),
    ),
  );
}
