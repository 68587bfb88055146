import type { Plan } from "../../plan/model/plan.js";
import type { PlannedService } from "../../plan/model/service.js";
import type { WefeSidePlan } from "./types.js";

/** Returns the union, if the stack deploys it, and the members. */
export function sidesOf({ networks: { wefe } }: Plan): WefeSidePlan[] {
  return wefe ? [...(wefe.union.kind === "placed" ? [wefe.union] : []), ...wefe.members] : [];
}

/** Returns a side's services in the order of WeFe's deployment manual, except that each follows those that its compose file depends on. */
export function inStartOrder(side: WefeSidePlan, { services }: Plan): PlannedService[] {
  const own = side.services.flatMap((name) => services.find((one) => one.name === name) ?? []);
  const ordered = new Set<PlannedService>();
  const add = (service: PlannedService): void => {
    if (ordered.has(service)) return;
    for (const needed of own.filter(({ name }) => service.after?.includes(name))) add(needed);
    ordered.add(service);
  };
  own.forEach(add);
  return [...ordered];
}
