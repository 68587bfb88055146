import type { Plan } from "../model/plan.js";
import { byName } from "../names.js";

/** An image that the plan requires, and the servers that run it. */
export interface NeededImage {
  /** Name in the catalogue, or a reference by digest. */
  readonly name: string;
  /** Servers that run it. Empty on a cluster, whose nodes are not part of the plan. */
  readonly servers: readonly { readonly name: string; readonly arch: string }[];
  /** Whether it is the image of the stack's registry, which cannot be pulled from that registry. */
  readonly isRegistry: boolean;
}

/** Returns the distinct images of a plan, ordered by name. */
export function neededImages(plan: Pick<Plan, "services" | "servers" | "cluster">): NeededImage[] {
  const archOf = new Map(plan.servers.map(({ name, arch }) => [name, arch]));
  return [...new Set(plan.services.map(({ image }) => image))].sort(byName).map((name) => {
    const services = plan.services.filter(({ image }) => image === name);
    return {
      name,
      servers: [...new Set(plan.cluster ? [] : services.map(({ server }) => server))]
        .sort(byName)
        .map((server) => ({ name: server, arch: archOf.get(server) ?? "amd64" })),
      isRegistry: services.some(({ role }) => role === "registry"),
    };
  });
}
