import { phases } from "../networks.js";
import type { Plan } from "../plan/model/plan.js";
import type { PlannedQuorum } from "../plan/model/quorum.js";
import type { PlannedService } from "../plan/model/service.js";

/** Services of one phase that may start or stop together: the whole phase, or those with the same dependencies. */
export interface Wave {
  readonly phase: PlannedService["phase"];
  readonly services: readonly PlannedService[];
  /** The quorums of these services, each with its selected members. */
  readonly quorums: readonly ChosenMembers[];
  /** Services that belong to no quorum, such as chaincode. */
  readonly singles: readonly PlannedService[];
}

/** The selected members of a quorum, in planned order. */
export interface ChosenMembers {
  readonly quorum: PlannedQuorum;
  readonly members: readonly string[];
}

/** Groups the selected services in start order: by phase, then by `after`. Stopping uses the reverse order. */
export function wavesOf(
  { quorums: all, services: planned }: Pick<Plan, "quorums" | "services">,
  chosen: readonly PlannedService[],
): readonly Wave[] {
  const after: After = Object.fromEntries(planned.map((service) => [service.name, service.after ?? []]));
  return phases.flatMap((phase) => {
    const services = chosen.filter((service) => service.phase === phase);
    return layersOf(services, after).map((layer) => waveOf(phase, layer, all));
  });
}

function waveOf(
  phase: Wave["phase"],
  services: readonly PlannedService[],
  all: readonly PlannedQuorum[],
): Wave {
  const names = new Set(services.map(({ name }) => name));
  const quorums = all.flatMap((quorum) => {
    const members = quorum.members.map(({ name }) => name).filter((name) => names.has(name));
    return members.length === 0 ? [] : [{ quorum, members }];
  });
  const inQuorum = new Set(quorums.flatMap(({ members }) => members));
  return { phase, services, quorums, singles: services.filter(({ name }) => !inQuorum.has(name)) };
}

type After = Readonly<Record<string, readonly string[]>>;

/** Sorts services into layers in dependency order. Indirect dependencies through unselected services count too. */
function layersOf(services: readonly PlannedService[], after: After): PlannedService[][] {
  const layers: PlannedService[][] = [];
  for (let left = [...services]; left.length > 0;) {
    const names = left.map(({ name }) => name);
    const free = left.filter(({ name }) => {
      const before = allBefore(name, after);
      return !names.some((other) => other !== name && before.has(other));
    });
    // Services with circular dependencies share one layer.
    const layer = free.length > 0 ? free : left;
    layers.push(layer);
    left = left.filter((service) => !layer.includes(service));
  }
  return layers;
}

function allBefore(name: string, after: After, found: Set<string> = new Set()): Set<string> {
  for (const other of after[name] ?? []) if (!found.has(other)) allBefore(other, after, found.add(other));
  return found;
}
