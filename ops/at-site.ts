import { Links } from "../hosts/links.js";
import { reachOver } from "../hosts/reach-over.js";
import { requireOwnNamespace } from "./kubernetes/own-namespace.js";
import { clientsOf } from "./networks.js";
import { planOf, type StackPlace } from "./place.js";
import type { Site } from "./site.js";

/**
 * Runs `work` with connections to a stack's servers, then closes them. Does not run a Pulumi program. Client
 * certificates, if members require them, are read from the stack outputs.
 * @throws ConfigurationError for an invalid stack file, UsageError when required outputs cannot be read.
 */
export async function atSite<T>(place: StackPlace, work: (site: Site) => Promise<T>): Promise<T> {
  const plan = await planOf(place);
  await requireOwnNamespace(plan);
  const clients = await clientsOf(plan, place);
  return Links.during((links) => work({ plan, links, reach: reachOver(links), clients }));
}
