import { isIP } from "node:net";
import type { WefeSettings } from "../../config/wefe/schema.js";
import { endpoint } from "../../runtime/endpoint.js";
import type { FiscoNode, FiscoPlan, FiscoSdk } from "../fisco/types.js";
import { wefeHostNames } from "./services.js";
import type { WefeAddresses } from "./settings.js";
import { type DeployedSide, type Middleware, unionMiddleware } from "./sides.js";

/** The connection from a union's services to the chain: one node and the SDK files. */
export interface UnionChain {
  readonly node: FiscoNode;
  readonly sdk: FiscoSdk;
  readonly groupId: number;
}

/** The addresses that a federation's services connect to. */
export interface FederationAddresses {
  readonly addressOf: (server: string) => string;
  /** The union, if this stack deploys it. */
  readonly union?: DeployedSide;
  readonly unionUrl: string;
  readonly unionExisting: DeployedSide["existing"];
  readonly chain?: UnionChain;
}

/** Port and path of the union service (WeFe deployment manual, 3.3). */
export const unionPort = 8086;
const unionPath = "/union-service/";

/** Resolves a federation's addresses from the stack file and the chain's plan. */
export function resolveFederationAddresses(
  wefe: WefeSettings,
  union: DeployedSide | undefined,
  fisco: FiscoPlan | undefined,
  consoleAgency: string | undefined,
  addressOf: (server: string) => string,
  publishedUnionPort: number,
): FederationAddresses {
  const unionExisting = unionMiddleware(wefe);
  const chain =
    union && fisco && unionExisting.chain === undefined
      ? chainOf(fisco, union.server, consoleAgency)
      : undefined;
  return {
    addressOf,
    ...(union ? { union } : {}),
    unionUrl:
      union === undefined
        ? (wefe.union.url ?? "")
        : `http://${endpoint(addressOf(union.server), publishedUnionPort)}${unionPath}`,
    unionExisting,
    ...(chain ? { chain } : {}),
  };
}

/**
 * Selects the chain node that the union connects to. Nodes accept only SDKs of their own agency. The console's agency
 * is used, because the console deploys the union's contracts. A node on the union's server is preferred. Otherwise the
 * agency's first node is used.
 */
function chainOf(
  { nodes, sdks, groupId }: FiscoPlan,
  server: string,
  consoleAgency: string | undefined,
): UnionChain | undefined {
  const agency = consoleAgency ?? nodes.find((node) => node.server === server)?.agency ?? nodes[0]?.agency;
  const own = nodes.filter((node) => node.agency === agency);
  const node = own.find((one) => one.server === server) ?? own[0];
  const sdk = sdks.find((one) => one.agency === agency);
  return node && sdk ? { node, sdk, groupId } : undefined;
}

/** Returns the addresses to write into the package files of a union or member. */
export function addressesFor(side: DeployedSide, where: FederationAddresses): WefeAddresses {
  const chain = side.side === "union" ? addressOfMiddleware("chain", side, where) : undefined;
  return {
    own: where.addressOf(side.server),
    ...(chain === undefined ? {} : { chain }),
    unionUrl: where.unionUrl,
    ...(where.union ? { union: where.addressOf(where.union.server) } : {}),
  };
}

/** The result of resolving a name in `extra_hosts` on a side's server. */
export type HostResolution =
  | { readonly kind: "address"; readonly address: string }
  /** The name is not known. */
  | { readonly kind: "unknown" }
  /** The name refers to the chain, but the union has no chain. The rule wefe-chain-missing reports this. */
  | { readonly kind: "no-chain" };

/** Looks up an `extra_hosts` name in the service catalogue. `written` is the value in the vendor's file. */
export function resolveHost(
  name: string,
  written: string,
  side: DeployedSide,
  where: FederationAddresses,
): HostResolution {
  const known = wefeHostNames.find((one) => one.name === name);
  const own: HostResolution = { kind: "address", address: where.addressOf(side.server) };
  if (known === undefined) return written === "host-gateway" ? own : { kind: "unknown" };
  if (known.answers === "own") return own;
  const address = addressOfMiddleware(known.answers, side, where);
  return address === undefined ? { kind: "no-chain" } : { kind: "address", address };
}

/**
 * Returns the address of a middleware service: the configured existing instance, or else the side's own server or the
 * union's server. If the URL of an existing union has a host name instead of an IP address, the union's middleware
 * names resolve to the member's own server, as with `init compose --all` (WeFe deployment manual, 4).
 */
function addressOfMiddleware(
  what: Middleware,
  side: DeployedSide,
  where: FederationAddresses,
): string | undefined {
  const given = side.existing[what];
  if (given !== undefined) return given;
  if (what !== "mongo" && what !== "chain") return where.addressOf(side.server);
  const ofUnion = where.unionExisting[what];
  if (ofUnion !== undefined) return ofUnion;
  if (what === "chain" && where.chain) return where.chain.node.address;
  if (where.union) return what === "mongo" ? where.addressOf(where.union.server) : undefined;
  return hostOf(where.unionUrl) ?? where.addressOf(side.server);
}

/** Returns the IP address in a URL, or undefined for a host name, which a host entry cannot point to. */
function hostOf(url: string): string | undefined {
  const host = URL.canParse(url) ? new URL(url).hostname.replace(/^\[|\]$/g, "") : "";
  return isIP(host) === 0 ? undefined : host;
}
