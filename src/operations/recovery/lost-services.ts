/** The data that `recover server` has given up, and the commands that bring its services back. */

import { emptyStartId } from "../../actions/gates/empty-start.js";
import { acceptVariable } from "../../actions/risks.js";
import { entryOf } from "../../state/journal.js";
import type { Status } from "../../state/status.js";
import { quorumRulesOf } from "../../topology/networks.js";
import { backupMethodOf, dataOwnerOf, quorumOfService, savedServices } from "../../topology/plan/backup.js";
import { pendingServers } from "../../topology/plan/machines.js";
import { type Plan, workloadName } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { groupedBy } from "../../topology/plan/services-on.js";

/** A quorum, or an owner's services, whose data was only on lost servers. An update stops before it starts them. */
export interface Unreplicated {
  readonly name: string;
  readonly services: readonly PlannedService[];
  /** The ID with which they start empty. */
  readonly accept: `empty-start:${string}`;
  /** Set if the other nodes cannot continue without their data. */
  readonly needsNetworkRestore: boolean;
  /** The command that restores them, without `--stack`, if the stack has backups. */
  readonly restore: string | undefined;
}

interface LostServices {
  /** The members that the rest of their quorum can refill. */
  readonly members: readonly PlannedService[];
  readonly unreplicated: readonly Unreplicated[];
}

/** Returns the services that had data on a forgotten server, and that no update has started since. */
export function lostServices(plan: Plan, status: Status): LostServices {
  if (status.forgottenServers.length === 0) return { members: [], unreplicated: [] };
  const restore = entryOf<{ readonly services: readonly string[] }>(status.journal, "restore-service");
  const filled = restore?.phase === "start" ? restore.facts.services : [];
  const isLost = (service: PlannedService) =>
    service.volumes.some(({ name }) => status.usedVolumes.has(name)) &&
    !status.workloads.has(workloadName(plan, service)) &&
    !filled.includes(service.name);
  const lostQuorums = plan.quorums.filter(({ members }) => members.every(isLost));
  const standalone = savedServices(plan).filter((one) => !quorumOfService(plan, one) && isLost(one));
  return {
    members: plan.quorums.flatMap((one) => (lostQuorums.includes(one) ? [] : one.members.filter(isLost))),
    unreplicated: [
      ...lostQuorums.map(({ name, members, kind }) => ({
        ...unreplicated(plan, name, members),
        needsNetworkRestore: !quorumRulesOf(kind).refillsExternally,
      })),
      ...[...groupedBy(standalone, dataOwnerOf)].map(([owner, services]) =>
        unreplicated(plan, owner, services),
      ),
    ],
  };
}

function unreplicated(plan: Plan, name: string, services: readonly PlannedService[]): Unreplicated {
  const saved = services.find((one) =>
    ["each member", "with owner"].includes(backupMethodOf(plan, one) ?? ""),
  );
  const restore = plan.backup && saved ? `npx consortium backup restore latest ${saved.name}` : undefined;
  return { name, services, accept: emptyStartId(name), needsNetworkRestore: false, restore };
}

/** Says what is gone, and what an operator can do about it. */
export function unreplicatedText({ name, restore, needsNetworkRestore }: Unreplicated): string {
  const remedy = needsNetworkRestore
    ? 'The other nodes depend on it: see "Restore in place" in docs/guides/disaster-recovery.md'
    : restore
      ? "Only a backup has its data"
      : "The stack has no backup, so it can only start without its data";
  return `${name} ran only on a lost server. ${remedy}`;
}

/** Checks whether `recover node` has prepared all lost members, and waits for a restore. */
export function awaitsRestore(plan: Plan, status: Status): boolean {
  const { members, unreplicated: others } = lostServices(plan, status);
  const prepared = entryOf<readonly string[]>(status.journal, "recover node");
  return (
    prepared?.phase === "waiting" &&
    members.every(({ name }) => prepared.facts.includes(name)) &&
    others.some(({ restore }) => restore) &&
    !entryOf(status.journal, "restore-service")
  );
}

/**
 * Returns the next command after `recover server`, without `--stack`, or undefined if the network must be restored. A
 * plain update would stop at the empty volumes.
 * @param plan the plan of the stack file, which has the new machines
 */
export function afterLostServers(plan: Plan, status: Status): string | undefined {
  const { members, unreplicated: others } = lostServices(plan, status);
  if (others.some(({ needsNetworkRestore }) => needsNetworkRestore)) return undefined;
  const accepted = others.flatMap(({ restore, accept }) => (restore ? [] : accept));
  const restore = others.find((one) => one.restore);
  // That command also creates the machines that a restore needs.
  const withoutMachine = (restore?.services ?? []).filter(({ server }) =>
    pendingServers(plan).some(({ name }) => name === server),
  );
  const selectors = new Set([...members, ...withoutMachine].map(({ server }) => `server:${server}`));
  if (restore && (awaitsRestore(plan, status) || selectors.size === 0)) return restore.restore;
  if (selectors.size > 0)
    return ["npx consortium recover node", ...selectors, ...accepted.map((id) => `--accept ${id}`)].join(" ");
  return accepted.length > 0
    ? `${acceptVariable}=${plan.stack}:${accepted.join(",")} pulumi up`
    : "pulumi up";
}
