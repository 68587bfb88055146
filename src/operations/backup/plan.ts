/** Decides what a backup can save now. */

import { observe, observeBeforeStop, observeWithDisks } from "../../actions/gates/observe.js";
import type { StateExport } from "../../state/export.js";
import { channelsOf, servicesOf } from "../../topology/health/availability/channels.js";
import { downMembers, unableToRestart } from "../../topology/health/quorum/health.js";
import { restartOrder } from "../../topology/health/quorum/restart-order.js";
import { wavesOf } from "../../topology/health/waves.js";
import type { BackupStage } from "../../topology/plan/backup.js";
import { backupStages, isOutage, quorumOfService, savedServices } from "../../topology/plan/backup.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import type { CommandContext } from "../command-context.js";
import { queryContainerStates, quorumWithClient } from "../command-context.js";
import { restartObstacles } from "../networks.js";
import { planRestart } from "../power/rolling-restart.js";
import type { Manifest } from "./catalog.js";

/** A stage with the services that it stops. */
export interface PlannedStage extends BackupStage {
  readonly stopping: readonly PlannedService[];
  /** The members that are saved instead, in this order, if the snapshot lacks blocks. */
  readonly fallbacks: readonly PlannedService[];
  /** Set if it stops without a quorum check, because the operator has accepted the outage. */
  readonly isIndispensable?: true;
}

/** The order of a backup, based on the current health of the network. */
export interface BackupPlan {
  readonly stages: readonly PlannedStage[];
  readonly gaps: Manifest["gaps"];
  readonly warnings: readonly string[];
  /** The services that serve. */
  readonly serving: readonly PlannedService[];
}

export const namesOf = (services: readonly Pick<PlannedService, "name">[]) =>
  services.map(({ name }) => name).join(", ");

/** Returns the gaps that a stage leaves if it is not saved. */
export function gapsOf(plan: Plan, { services }: BackupStage, reason: string): Manifest["gaps"] {
  return savedServices(plan)
    .filter((one) => services.includes(one))
    .map(({ name, server }) => ({ name, server, reason }));
}

/** Plans a backup, and changes nothing. */
export async function planBackup(context: CommandContext, state: StateExport): Promise<BackupPlan> {
  const { plan } = context;
  const faults = await faultsOf(context);
  const gaps: Manifest["gaps"] = [];
  const acceptsOutage = context.accepted.includes("outage");
  const anyway = ". To save it anyway, pass --accept outage";
  const possible: PlannedStage[] = [];
  for (const stage of backupStages(plan)) {
    const down = stage.services.flatMap(({ name }) => faults.get(name) ?? []);
    if (down.length === 0 && !acceptsOutage)
      down.push(...restartObstacles(plan, state, stage.services).map((one) => one + anyway));
    const [chosen, ...fallbacks] =
      stage.method === "one member"
        ? (await followersFirst(stage, context)).filter(({ name }) => !faults.has(name))
        : [];
    if (chosen || down.length === 0)
      possible.push({ ...stage, stopping: chosen ? [chosen] : stage.services, fallbacks });
    else gaps.push(...gapsOf(plan, stage, down.join("; ")));
  }
  const restartOf = (some: readonly PlannedStage[]) =>
    planRestart(
      wavesOf(
        plan,
        some.flatMap((one) => (isOutage(one) ? [] : one.stopping)),
      ),
      context,
    );
  const restart = await restartOf(possible);
  const stages: PlannedStage[] = [];
  const warnings = restart.refused.length > 0 ? [] : [...restart.warnings];
  for (const stage of possible) {
    const own = restart.refused.length > 0 ? await restartOf([stage]) : undefined;
    if (own?.refused[0]) {
      // The last running replica is the one that needs a backup most.
      const remedy = stage.method === "each member" ? anyway : "";
      if (remedy && acceptsOutage) {
        stages.push({ ...stage, isIndispensable: true });
        warnings.push(`accepted outage: ${own.refused[0]}`);
      } else gaps.push(...gapsOf(plan, stage, `it cannot be stopped: ${own.refused[0]}${remedy}`));
      continue;
    }
    stages.push(stage);
    warnings.push(...(own?.warnings ?? []), ...(isOutage(stage) ? [outageOf(plan, stage)] : []));
  }
  return { stages, gaps, warnings, serving: plan.services.filter(({ name }) => !faults.has(name)) };
}

/** Returns why each service that does not serve, or would not start again, cannot be saved. */
async function faultsOf(context: CommandContext): Promise<Map<string, string>> {
  const { plan, runtime } = context;
  const members = plan.quorums.map(async (planned) => {
    const quorum = quorumWithClient(planned, context);
    const names = quorum.members.map(({ name }) => name);
    const health = await observeBeforeStop(quorum, names, () => observeWithDisks(quorum, runtime));
    return [
      ...downMembers(quorum, health).map(
        ({ member, condition }) => [member, `${member}: ${condition}`] as const,
      ),
      ...unableToRestart(names, health).map(({ member, condition }) => [member, condition] as const),
    ];
  });
  const containers = plan.services.map(async (service) => {
    const fault = await queryContainerStates([service], context).then(
      ({ stopped, absent }) => (stopped.length > 0 ? "is stopped" : absent.length > 0 && "has no container"),
      () => "is unreachable",
    );
    return fault ? [[service.name, `${service.name} ${fault}`] as const] : [];
  });
  return new Map<string, string>((await Promise.all([...members, ...containers])).flat());
}

async function followersFirst({ services }: BackupStage, context: CommandContext): Promise<PlannedService[]> {
  const planned = services[0] && quorumOfService(context.plan, services[0]);
  if (!planned) return [];
  const quorum = quorumWithClient(planned, context);
  // The order begins with the unhealthy members and ends with the leader.
  const order = restartOrder(
    quorum,
    await observe(quorum, context.runtime),
    services.map(({ name }) => name),
  );
  return [...order.slice(0, -1).reverse(), ...order.slice(-1)].flatMap(({ member }) =>
    services.filter(({ name }) => name === member),
  );
}

function outageOf(plan: Plan, { services }: BackupStage): string {
  const names = services.map((one) => quorumOfService(plan, one)?.name ?? one.name);
  const interrupted = channelsOf(plan)
    .filter((channel) => [...channel.quorums, ...servicesOf(channel)].some((name) => names.includes(name)))
    .map(({ title }) => `; ${title} is unavailable`);
  return `outage: ${namesOf(services)} are stopped together, because their data must be of one moment${interrupted.join("")}`;
}
