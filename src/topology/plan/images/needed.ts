import { resticImage, savedServices } from "../backup.js";
import type { Plan } from "../model/plan.js";
import { byName } from "../names.js";

/** An image that the plan requires, and the servers that run it. */
export interface NeededImage {
  /** The image's name in the catalogue, or a reference by digest. */
  readonly name: string;
  /** Servers that run it. Empty on a cluster, whose nodes are not part of the plan. */
  readonly servers: readonly { readonly name: string; readonly arch: string }[];
  /** Whether the stack's registry itself runs this image. Such an image cannot be pulled from that registry. */
  readonly isRegistry: boolean;
}

/** Returns the distinct images of a plan, ordered by name. */
export function neededImages(plan: Pick<Plan, "services" | "servers" | "quorums" | "backup">): NeededImage[] {
  const jobs = plan.backup ? savedServices(plan).map((one) => ({ ...one, image: resticImage.name })) : [];
  const users = [...plan.services, ...jobs];
  return [...Map.groupBy(users, ({ image }) => image)]
    .sort(([a], [b]) => byName(a, b))
    .map(([name, services]) => {
      const used = new Set(services.map(({ server }) => server));
      return {
        name,
        servers: plan.servers
          .filter((server) => used.has(server.name))
          .map((server) => ({ name: server.name, arch: server.arch }))
          .sort((a, b) => byName(a.name, b.name)),
        isRegistry: services.some(({ role }) => role === "registry"),
      };
    });
}
