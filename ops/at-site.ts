import { Links } from "../hosts/links.js";
import { reachOver } from "../hosts/reach-over.js";
import { requireOwnNamespace } from "./kubernetes/own-namespace.js";
import { clientsOf } from "./networks.js";
import { planOf, type StackPlace } from "./place.js";
import type { Site } from "./site.js";

/**
 * Runs `work` on a stack's servers, with connections that are closed afterwards. Does not run a Pulumi program. If
 * members require a client certificate, it is read from the stack's outputs.
 * @throws ConfigurationError for a bad stack file, UsageError when the outputs are needed and cannot be read.
 */
export async function atSite<T>(place: StackPlace, work: (site: Site) => Promise<T>): Promise<T> {
  const plan = await planOf(place);
  await requireOwnNamespace(plan);
  const clients = await clientsOf(plan, place);
  return Links.during((links) => work({ plan, links, reach: reachOver(links), clients }));
}
