import { isIP } from "node:net";
import { endpoint } from "../../../runtime/endpoint.js";
import type { FiscoNode, FiscoPlan, FiscoSdk } from "../../fisco/plan/types.js";
import type { Middleware } from "./services.js";
import type { WefeAddresses } from "./settings.js";
import { type DeployedSide, type SideService, unionMiddleware } from "./sides.js";
import type { Logins, WefeContext } from "./types.js";

/** The connection from a union's services to the chain: one node and the SDK files. */
export interface UnionChain {
  readonly node: FiscoNode;
  readonly sdk: FiscoSdk;
  readonly groupId: FiscoPlan["groupId"];
}

/** The addresses that a federation's services connect to. */
export interface FederationAddresses {
  readonly addressOf: (server: string) => string;
  /** Returns the address at which other owners reach a server. */
  readonly externalAddressOf: (server: string) => string;
  /** The address that each server has in its Docker network. Other hosts have no route to it. */
  readonly gateway: string;
  readonly loginsOf: (side: DeployedSide) => Logins | undefined;
  /** The union, if this stack deploys it. */
  readonly union?: DeployedSide;
  readonly unionUrl: string;
  readonly unionExisting: DeployedSide["existing"];
  readonly chain?: UnionChain;
}

/** Port and path of the union service (WeFe deployment manual, 3.3). */
const unionPort = 8086;
const unionPath = "/union-service/";

/** Resolves a federation's addresses from the stack file and the chain's plan. */
export function resolveFederationAddresses(
  { wefe, settings, placement, packages }: WefeContext,
  { union, gateway }: { readonly union: DeployedSide | undefined; readonly gateway: string },
  services: readonly SideService[],
  fisco: FiscoPlan | undefined,
): FederationAddresses {
  const { addressOf } = placement;
  const externalAddressOf = (server: string) => placement.externalAddress(server) ?? addressOf(server);
  const unionExisting = unionMiddleware(wefe);
  const loginsOf = ({ name, server, defaultPasswords }: DeployedSide): Logins | undefined => {
    if (defaultPasswords === undefined && packages.openWefeSides?.includes(name)) return undefined;
    // A portal forwards requests to the manager on its own server.
    const hasPublicManager = union?.server === server && union.defaultPasswords !== "changed";
    return defaultPasswords === "changed" && !hasPublicManager ? "open" : "closed";
  };
  const common = { addressOf, externalAddressOf, gateway, loginsOf, unionExisting };
  if (!union) return { ...common, unionUrl: wefe.union.url ?? "" };
  const unionUrl = `http://${endpoint(addressOf(union.server), publishedUnionPort(services))}${unionPath}`;
  const ownChain = unionExisting.chain === undefined ? fisco : undefined;
  const chain = ownChain && chainOf(ownChain, union.server, settings.fisco?.console?.agency);
  return { ...common, unionUrl, union, ...(chain ? { chain } : {}) };
}

/** Returns the published port of the union service, by default 8086. */
function publishedUnionPort(services: readonly SideService[]): number {
  const union = services.find(
    ({ catalogue, part }) => catalogue.name === "wefe-union-service" && part === "main",
  );
  const ports = union?.vendor.ports.map(({ published }) => published) ?? [];
  return ports.includes(unionPort) ? unionPort : (ports[0] ?? unionPort);
}

/**
 * Selects the chain node that the union connects to. Nodes accept only SDKs of their own agency. The console's agency
 * is used, because the console deploys the union's contracts. A node on the union's server is preferred. Otherwise the
 * agency's first node is used.
 */
export function chainOf(
  { nodes, sdks, groupId }: FiscoPlan,
  server: string,
  consoleAgency: string | undefined,
): UnionChain | undefined {
  const agency = consoleAgency ?? nodes.find((node) => node.server === server)?.agency ?? nodes[0]?.agency;
  const own = nodes.filter((node) => node.agency === agency && node.role !== "free");
  const node = own.find((one) => one.server === server) ?? own[0];
  const sdk = sdks.find((one) => one.agency === agency);
  return node && sdk ? { node, sdk, groupId } : undefined;
}

/** Returns the addresses to write into the package files of a union or member. */
export function addressesFor(side: DeployedSide, where: FederationAddresses): WefeAddresses {
  const chain = side.side === "union" ? resolveHost("chain", side, where) : undefined;
  return {
    own: where.addressOf(side.server),
    ...(where.loginsOf(side) === "closed" ? { closedAt: where.gateway } : {}),
    ...(chain === undefined ? {} : { chain }),
    unionUrl: where.unionUrl,
    ...(where.union ? { union: where.addressOf(where.union.server) } : {}),
  };
}

/**
 * Returns the address of a host name's target: the configured existing instance, or else the side's own server or the
 * union's server. If the URL of an existing union has a host name instead of an IP address, the union's middleware
 * names resolve to the member's own server, as with `init compose --all` (WeFe deployment manual, 4).
 * @returns undefined for the chain of a union that has none, which the rule wefe-chain-missing reports
 */
export function resolveHost(
  what: Middleware | "own",
  side: DeployedSide,
  where: FederationAddresses,
): string | undefined {
  const given = what === "own" ? undefined : side.existing[what];
  if (given !== undefined) return given;
  const local = where.loginsOf(side) === undefined ? where.addressOf(side.server) : where.gateway;
  if (what !== "mongo" && what !== "chain") return local;
  const ofUnion = where.unionExisting[what];
  if (ofUnion !== undefined) return ofUnion;
  if (what === "chain" && where.chain) return where.chain.node.address;
  if (what === "mongo" && where.union?.server === side.server) return local;
  if (where.union) return what === "mongo" ? where.addressOf(where.union.server) : undefined;
  return hostOf(where.unionUrl) ?? where.addressOf(side.server);
}

/** Returns the IP address in a URL, or undefined for a host name, which a host entry cannot point to. */
function hostOf(url: string): string | undefined {
  const host = URL.canParse(url) ? new URL(url).hostname.replace(/^\[|\]$/g, "") : "";
  return isIP(host) === 0 ? undefined : host;
}
