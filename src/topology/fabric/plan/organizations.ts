import type { SignerSettings } from "../../../config/fabric/certificates.js";
import type { FabricSettings } from "../../../config/fabric/schema.js";
import type { Path } from "../../../config/findings.js";
import { defaultMspId, sortedEntries } from "../../plan/names.js";
import type { Override } from "../../plan/overrides.js";
import { allNamed } from "../../plan/services-on.js";
import type { Endpoint, FabricPlan, PlannedChannel, PlannedOrganization } from "./types.js";

/** An orderer or a peer as written in the stack. */
export interface WrittenNode extends Pick<Override["settings"], "env"> {
  readonly role: "orderer" | "peer";
  /** The node's name without its organisation's domain, e.g. `peer0`. */
  readonly name: string;
  readonly server: string;
  /** The explicitly configured port, if any. */
  readonly port?: number | undefined;
  readonly logLevel: string;
  readonly dataDirectory?: string | undefined;
  readonly externalEndpoint?: Endpoint | undefined;
  /** Additional names and addresses for its TLS certificate. */
  readonly sans?: readonly string[] | undefined;
  /** Path of its entry below `fabric`. */
  readonly path: Path;
}

/** An organisation's Fabric CA as written in the stack. */
export interface WrittenFabricCa extends Omit<WrittenNode, "role" | "logLevel"> {
  readonly role: "fabric-ca";
}

/** An organisation as written in the stack: one with peers, with orderers, or with both. */
export interface WrittenOrganization {
  readonly name: string;
  readonly mspId: string;
  readonly domain: string;
  /** Path of its entry below `fabric`. */
  readonly path: Path;
  /** Its orderers, then its peers, in order of name. */
  readonly nodes: readonly WrittenNode[];
  /** Client identities besides Admin. */
  readonly users: readonly string[];
  readonly signer?: SignerSettings | undefined;
  readonly fabricCa?: WrittenFabricCa | undefined;
}

/** The name of an organisation's Fabric CA without its domain. */
export const fabricCaName = "fabric-ca";

/** Returns an organisation's nodes, and its Fabric CA if it has one. */
export const writtenServices = ({ nodes, fabricCa }: WrittenOrganization) =>
  fabricCa ? [...nodes, fabricCa] : nodes;

/** The client identity with which the stack reads for an organisation that has a signer. Its key is in the state. */
export const monitorUser = "Monitor";

/** Returns all organisations: first the orderer-only one, if any, then the others by name. */
export function everyOrganization({ ordering, organizations }: FabricSettings): WrittenOrganization[] {
  const { organization, orderers } = ordering;
  const own: WrittenOrganization[] = organization
    ? [
        {
          ...organization,
          path: ["ordering", "organization"],
          nodes: nodes("orderer", ["ordering", "orderers"], orderers),
          users: [],
        },
      ]
    : [];
  return [
    ...own,
    ...sortedEntries(organizations).map(([name, settings]): WrittenOrganization => {
      const path = ["organizations", name];
      return {
        name,
        mspId: settings.mspId ?? defaultMspId(name),
        domain: settings.domain,
        path,
        nodes: [
          ...nodes("orderer", [...path, "orderers"], settings.orderers),
          ...nodes("peer", [...path, "peers"], settings.peers),
        ],
        users: settings.users.map((user) => user.name),
        signer: settings.signer,
        fabricCa: settings.fabricCa && {
          ...settings.fabricCa,
          role: "fabric-ca",
          name: fabricCaName,
          path: [...path, "fabricCa"],
        },
      };
    }),
  ];
}

/** Returns every orderer in the stack file, even if its organisation is missing. */
export function everyOrderer({ ordering, organizations }: FabricSettings): WrittenNode[] {
  return [
    ...nodes("orderer", ["ordering", "orderers"], ordering.orderers),
    ...sortedEntries(organizations).flatMap(([name, { orderers }]) =>
      nodes("orderer", ["organizations", name, "orderers"], orderers),
    ),
  ];
}

function nodes(
  role: WrittenNode["role"],
  path: Path,
  entries: FabricSettings["ordering"]["orderers"],
): WrittenNode[] {
  return sortedEntries(entries).map(([name, placed]) => ({ ...placed, role, name, path: [...path, name] }));
}

/** Returns the stack's organisations in a channel, in the channel's order. */
export function organizationsIn(
  fabric: FabricPlan,
  { organizations }: PlannedChannel,
): PlannedOrganization[] {
  return [...new Set(organizations)].flatMap((name) => allNamed(fabric.organizations, name));
}
