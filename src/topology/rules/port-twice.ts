import type { Plan } from "../model/plan.js";
import type { PlannedPort, PlannedService } from "../model/service.js";
import { placementOf } from "../placement/addresses.js";
import { groupedBy } from "../services-on.js";
import { type Rule, repeated } from "./rule.js";

interface Claim {
  readonly service: PlannedService;
  readonly port: PlannedPort;
}

/** Allocated ports never collide, but explicit ports may. */
export const portTwice: Rule<Plan> = {
  id: "port-twice",
  severity: "error",
  holds: "services on the same server must not use the same port",
  source: "project rule",
  check(plan, at) {
    const { locate } = placementOf(plan);
    const claims = plan.services.flatMap((service) =>
      service.ports.map((port): Claim => ({ service, port })),
    );
    const collisions = repeated(claims, ({ service, port }) => `${service.server} ${port.port}`).flatMap(
      colliding,
    );
    return [...groupedBy(collisions, settingOf).values()].map(([group = [], ...alike]) => {
      const [first] = group;
      const others = alike.flatMap(([claim]) => claim?.service.server ?? []);
      const { path, subject } = locate(first?.service.server ?? "");
      return at(path, {
        message: `a port of ${subject} is claimed twice`,
        found: `${first?.port.address}:${first?.port.port} by ${group
          .map(({ service, port }) => `${service.name} (${port.name})`)
          .join(" and ")}${others.length > 0 ? `; the same conflict exists on ${others.join(", ")}` : ""}`,
        allowed: "one service per port",
        remedy: "set a different `port` for one of them, or remove the explicit port",
      });
    });
  },
};

/**
 * Returns a key that groups collisions with the same cause. Dependent services such as chaincodes use the same port
 * next to each owner.
 */
function settingOf(group: readonly Claim[]): string {
  const beside = group.every(({ service }) => service.belongsTo !== undefined);
  const same = group.map(({ service, port }) => `${service.role} ${service.image} ${port.port}`);
  return beside ? same.join() : group.map(({ service }) => service.name).join();
}

/** Returns the claims of one port that collide: on the same address, or with a claim on all addresses. */
function colliding(claims: readonly Claim[]): Claim[][] {
  const everywhere = claims.some(({ port }) => port.address === "0.0.0.0");
  return repeated(claims, ({ port: { address } }) =>
    everywhere && !address.includes(":") ? "0.0.0.0" : address,
  );
}
