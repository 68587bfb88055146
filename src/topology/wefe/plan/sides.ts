import { type CommonTier, commonTier, type Tier } from "../../../config/enums.js";
import type { WefeSettings } from "../../../config/wefe/schema.js";
import type { WefeSide } from "../../../config/wefe/tiers.js";
import { sortedEntries } from "../../plan/names.js";
import { indexBy } from "../../plan/services-on.js";
import type { VendorService } from "./package/types.js";
import { type Middleware, type OptionalPart, servicesOf, type WefeService } from "./services.js";

/** A side of a federation (the union or a member) that runs on a server of the stack. */
export interface DeployedSide {
  readonly side: WefeSide;
  /** `union`, or the member's name. */
  readonly name: string;
  readonly server: string;
  readonly tier: CommonTier;
  readonly parts: readonly OptionalPart[];
  /** Addresses of existing middleware, which is used and not created. */
  readonly existing: Readonly<Partial<Record<Middleware, string>>>;
  /** The name to give to IAM's root organisation. */
  readonly rootOrganization?: string;
  readonly defaultPasswords: WefeSettings["union"]["defaultPasswords"];
}

/** The name of the union's side. */
export const unionName = "union";

/** Returns the sides that this stack deploys: the union first, unless it already exists, then the members by name. */
export function deployedSidesOf(stack: { readonly tier: Tier; readonly wefe: WefeSettings }): DeployedSide[] {
  const { union, members } = stack.wefe;
  const sides = sortedEntries(members).map(
    ([name, { server, tier, optional, existing, rootOrganization, defaultPasswords }]): DeployedSide => ({
      side: "member",
      name,
      server,
      tier: tier ?? commonTier(stack.tier),
      parts: optional,
      existing: present(existing),
      defaultPasswords,
      ...(rootOrganization === undefined ? {} : { rootOrganization }),
    }),
  );
  if (union.server === undefined) return sides;
  const tier = union.tier ?? commonTier(stack.tier);
  const existing = unionMiddleware(stack.wefe);
  const { server, defaultPasswords } = union;
  return [{ side: "union", name: unionName, server, tier, parts: [], existing, defaultPasswords }, ...sides];
}

/** Returns the union's existing middleware, whether or not this stack deploys the union. */
export function unionMiddleware({ union }: Pick<WefeSettings, "union">): DeployedSide["existing"] {
  return present({ mongo: union.existing.mongodb, chain: union.existing.fisco });
}

function present(
  addresses: Readonly<Partial<Record<Middleware, string | undefined>>>,
): DeployedSide["existing"] {
  return Object.fromEntries(Object.entries(addresses).filter(([, address]) => address !== undefined));
}

/** Returns the services that a side runs: those in the catalogue, except existing middleware. */
export function servicesToDeploy({ side, parts, existing }: DeployedSide): WefeService[] {
  return servicesOf(side, parts).filter(({ name }) => !Object.hasOwn(existing, name));
}

/** A service of the package as deployed for one union or member. */
export interface SideService {
  readonly side: DeployedSide;
  readonly catalogue: WefeService;
  readonly vendor: VendorService;
  /** Its name in the plan, which is unique in the stack. */
  readonly name: string;
  /** `main`: the catalogue's service. `beside`: an additional service in the same directory. */
  readonly part: "main" | "beside";
}

/** Matches the services that a side runs to those in the package's directories. */
export function sideServices(side: DeployedSide, vendors: readonly VendorService[]): SideService[] {
  return matchServices(servicesToDeploy(side), vendors).map((one) => ({
    ...one,
    side,
    name: `${side.name}-${one.vendor.name}`,
  }));
}

/** Matches services of the catalogue to those in the package's directories. */
export function matchServices(
  services: readonly WefeService[],
  vendors: readonly VendorService[],
): Omit<SideService, "side" | "name">[] {
  return services.flatMap((catalogue) => {
    const found = vendors.filter(({ folder }) => folder === catalogue.name);
    const main =
      found.find(({ name, containerName }) => [name, containerName].includes(catalogue.name)) ?? found[0];
    return found.map((vendor) => ({
      catalogue,
      vendor,
      part: vendor === main ? "main" : "beside",
    }));
  });
}

/** Returns the services of the union or of one member. */
export const servicesOfSide = indexBy(({ side }: SideService) => side.name);

/** Returns the services of the sides on a server. */
export const sideServicesOn = indexBy(({ side }: SideService) => side.server);
