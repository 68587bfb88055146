import type { WefeSettings } from "../../config/wefe/schema.js";
import type { WefeSide } from "../../config/wefe/tiers.js";
import { type CommonTier, commonTier, type Tier } from "../../config/words.js";
import { sortedEntries } from "../names.js";
import { type OptionalPart, servicesOf, type WefeHostName, type WefeService } from "./services.js";

/** Middleware that may already exist, by the catalogue's name for what answers at a host name. */
export type Middleware = Exclude<WefeHostName["answers"], "own">;

/** A side of a federation that runs on a server of the stack, according to its settings. */
export interface PlacedSide {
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
}

/** The union's name, where members have their own. */
export const unionName = "union";

/** The sides placed in this stack: the union first, unless it already exists, then the members by name. */
export function placedSidesOf(stack: { readonly tier: Tier; readonly wefe: WefeSettings }): PlacedSide[] {
  const { union, members } = stack.wefe;
  return [
    ...(union.server === undefined
      ? []
      : [
          {
            side: "union",
            name: unionName,
            server: union.server,
            tier: union.tier ?? commonTier(stack.tier),
            parts: [],
            existing: unionMiddleware(stack.wefe),
          } satisfies PlacedSide,
        ]),
    ...sortedEntries(members).map(
      ([name, { server, tier, optional, existing, rootOrganization }]): PlacedSide => ({
        side: "member",
        name,
        server,
        tier: tier ?? commonTier(stack.tier),
        parts: optional,
        existing: present(existing),
        ...(rootOrganization === undefined ? {} : { rootOrganization }),
      }),
    ),
  ];
}

/** Middleware of a union that already exists, whether the union is placed here or not. */
export function unionMiddleware({ union }: Pick<WefeSettings, "union">): PlacedSide["existing"] {
  return present({ mongo: union.existing.mongodb, chain: union.existing.fisco });
}

function present(
  addresses: Readonly<Partial<Record<Middleware, string | undefined>>>,
): PlacedSide["existing"] {
  return Object.fromEntries(Object.entries(addresses).filter(([, address]) => address !== undefined));
}

/** The services that a side runs: those in the catalogue, without middleware that already exists. */
export function madeServices({ side, parts, existing }: PlacedSide): WefeService[] {
  return servicesOf(side, parts).filter(({ name }) => !Object.hasOwn(existing, name));
}

/** Name of a side's service in the plan; unique in the stack. */
export function serviceName({ name }: Pick<PlacedSide, "name">, service: string): string {
  return `${name}-${service}`;
}
