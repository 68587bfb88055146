/** Decides what a backup saves, in which order, and into which repository. */

import defaultImages from "../../config/default-images.json" with { type: "json" };
import { wavesOf } from "../health/waves.js";
import { quorumRulesOf, traitsOf } from "../networks.js";
import type { Plan } from "./model/plan.js";
import type { PlannedQuorum } from "./model/quorum.js";
import type { BackupMethod } from "./model/role-traits.js";
import type { PlannedService, PlannedVolume } from "./model/service.js";
import { groupedBy, quorumWith } from "./services-on.js";
import { sidecarsOf } from "./sidecars.js";

/** The image that runs restic on the servers. `restore --delete` needs restic 0.17. */
export const resticImage = { name: "restic", published: { image: defaultImages.restic } } as const;

/** Returns the quorum that a service is a member of. */
export function quorumOfService(
  { quorums }: Pick<Plan, "quorums">,
  { name }: PlannedService,
): PlannedQuorum | undefined {
  return quorumWith(quorums, name);
}

/** Returns how a service's volumes are saved, or undefined if its role cannot be backed up. */
export function backupMethodOf(
  plan: Pick<Plan, "quorums">,
  service: PlannedService,
): BackupMethod | undefined {
  const quorum = quorumOfService(plan, service);
  return (quorum && quorumRulesOf(quorum.kind).backup) ?? traitsOf(service.role).backup;
}

/** Returns the name under which the data of a service outside a quorum is lost, restored or given up. */
export const dataOwnerOf = ({ name, role, owner = name }: PlannedService) =>
  traitsOf(role).backup === "each member" ? name : owner;

/** Returns the services whose volumes a restore fills. */
export function savedServices(plan: Pick<Plan, "quorums" | "services">): PlannedService[] {
  return plan.services.filter(
    (service) => service.volumes.length > 0 && (backupMethodOf(plan, service) ?? "rebuilt") !== "rebuilt",
  );
}

/** Returns the volumes in a service's snapshot: its own, then those of its sidecars. A job without volumes only probes. */
export function savedVolumes({ services }: Pick<Plan, "services">, service: PlannedService): PlannedVolume[] {
  return service.volumes.length === 0
    ? []
    : [service, ...sidecarsOf(service, services)].flatMap(({ volumes }) => volumes);
}

/** Services that are stopped at the same time, or of which one is stopped. */
export interface BackupStage {
  readonly method: Exclude<BackupMethod, "rebuilt">;
  readonly services: readonly PlannedService[];
}

/**
 * Returns the stages of a backup, in reverse start order. A service is thus saved before those from which it receives
 * blocks, and is never ahead of them after a restore.
 */
export function backupStages(plan: Pick<Plan, "quorums" | "services">): BackupStage[] {
  const saved = savedServices(plan);
  const setOf = (service: PlannedService) => {
    const method = backupMethodOf(plan, service);
    if (method === "one member") return quorumOfService(plan, service);
    return method === "together" ? method : method === "with owner" ? `owner ${service.owner}` : service;
  };
  const inStopOrder = wavesOf(plan, plan.services)
    .toReversed()
    .flatMap(({ services }) => services);
  const stages = [...new Set(inStopOrder.map(setOf))].flatMap((set) => {
    const services = inStopOrder.filter((one) => setOf(one) === set);
    const last = services.findLast((one) => saved.includes(one));
    const method = last && backupMethodOf(plan, last);
    return last && method && method !== "rebuilt" ? { method, services, last } : [];
  });
  // One owner's services can depend on another's, although their databases start in the same wave.
  const rank = ({ method, services, last }: (typeof stages)[number]) => {
    const own = services.map(({ name }) => name);
    const isNeeded = plan.services.some(
      (one) => !own.includes(one.name) && one.after?.some((name) => own.includes(name)),
    );
    const ofPhase = inStopOrder.findLastIndex(({ phase }) => phase === last.phase);
    return method === "with owner" && isNeeded ? ofPhase + 0.5 : inStopOrder.indexOf(last);
  };
  return withOwnersInTurn(
    plan,
    stages.toSorted((a, b) => rank(a) - rank(b)).map(({ method, services }) => ({ method, services })),
  );
}

/**
 * Reorders the nodes that fetch their blocks from another quorum, so that one of each owner comes last. Private data that
 * an owner receives after its last node was saved is in no snapshot.
 */
function withOwnersInTurn(plan: Pick<Plan, "quorums">, stages: readonly BackupStage[]): BackupStage[] {
  const followers = stages.filter(({ method, services: [first] }) => {
    const quorum = first && quorumOfService(plan, first);
    return method === "each member" && quorum && quorumRulesOf(quorum.kind).refillsExternally;
  });
  const owners = [...groupedBy(followers, ({ services }) => services[0]?.owner ?? "").values()];
  const remaining = new Map(owners.flatMap((own) => own.map((one, at) => [one, own.length - at] as const)));
  const queue = followers.toSorted((a, b) => (remaining.get(b) ?? 0) - (remaining.get(a) ?? 0));
  return stages.map((stage) => (remaining.has(stage) && queue.shift()) || stage);
}

/** Whether a stage's services are stopped at the same time, which interrupts their clients. */
export function isOutage({ method }: Pick<BackupStage, "method">): boolean {
  return method === "together" || method === "with owner";
}

/** Returns the directory in which restic sees a service's volumes. It finds the previous snapshot by this path. */
export function jobDirectory({ name }: PlannedService): string {
  return `/volumes/${name}`;
}

/** The repository of the manifests, the state and the project files. No server has its password. */
export const stackRepository = "stack";

/** Returns the repository of a service's data. A password opens a whole repository, so each owner has its own. */
export function repositoryOf(plan: Pick<Plan, "quorums">, service: PlannedService): string {
  const isShared = service.owner === undefined || backupMethodOf(plan, service) === "one member";
  return isShared ? "shared" : `owner-${service.owner}`;
}

/** Returns the end of a job's name. One without volumes only probes, and must not replace the job of a running backup. */
export const jobSuffix = ({ volumes }: PlannedService) => (volumes.length > 0 ? "-restic" : "-probe");
