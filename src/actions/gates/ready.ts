import { conditionOf } from "../../runtime/condition.js";
import { withRuntime } from "../../runtime/create-runtime.js";
import type { Runtime } from "../../runtime/runtime.js";
import { logProgress, logWarning } from "../../runtime/scope.js";
import { downMembers, isBroken, isLockedOut, isUp, whyDown } from "../../topology/health/quorum/health.js";
import {
  changingMembers,
  mayRollOut,
  rolloutOrder,
  startingLast,
} from "../../topology/health/quorum/rollout.js";
import type { Health, QuorumRules } from "../../topology/health/quorum/rules.js";
import type { Action } from "../action.js";
import { loadQuorumProbe } from "../probes.js";
import { createUpLease, withLease } from "../records/lease.js";
import type { StoredStateByServer } from "../records/record-store.js";
import { bootstrapMarkersIn, isBootstrapping, readStoredState } from "../records/stored-state.js";
import { runningUpdate } from "../running-update.js";
import type { GateQuorum, ReadySpec, SpecifiedMember } from "../specs.js";
import { type GateSecrets, withClient } from "./client-port.js";
import { runContainerAction } from "./container-action.js";
import { observe } from "./observe.js";
import { WaitError, waitUntil } from "./wait.js";
import { failureText } from "./wait-or-explain.js";

/** A member counts as down if it is not serving and has made no progress for this long. */
const settleSeconds = 20;

/** Checks that the outdated quorum members can be replaced safely, one at a time. See {@link ReadySpec}. */
export const ready: Action<
  ReadySpec,
  GateSecrets,
  { readonly quorum?: string; readonly order?: readonly string[]; readonly stopped?: readonly string[] }
> = {
  run: (spec, secrets) =>
    withRuntime(async (runtime, connections) => {
      const quorum = withClient(spec.quorum, secrets);
      const found = await readStoredState(quorum, connections);
      const { rules } = await loadQuorumProbe(quorum.kind);
      const names = quorum.members.map(({ name }) => name);
      if (isBootstrapping(found))
        return { quorum: quorum.name, state: "bootstrapping", ...(rules.leaderLast ? { order: names } : {}) };
      refuseDataLoss(quorum, found, rules);
      if (rules.newMembersLast) requireAppendOnlyMembers(quorum, found);
      const joining = joiningMembers(quorum, found);
      const leaving = [...recordedMembers(found)].filter((name) => !names.includes(name));
      const alone = rules.afterLoss === "rejoin" ? membersWithDataLoss(quorum, found) : [];
      if (spec.scope === "creations")
        return {
          stopped: await withLease(createUpLease(quorum), connections, "pass on", () =>
            stopBroken(quorum, joining, runtime),
          ),
        };
      // The gates that follow the members renew and release the lease.
      const order = await withLease(createUpLease(quorum), connections, "pass on", async () => {
        const replacementOrder = await waitUntilReplaceable(quorum, runtime, { alone, joining, leaving });
        // A pod that was starting has inspected its volumes by now.
        if (found.provisional) refuseDataLoss(quorum, await readStoredState(quorum, connections), rules);
        return replacementOrder;
      });
      return { quorum: quorum.name, state: "bootstrapped", ...(order ? { order } : {}) };
    }),
};

/**
 * Stops the broken members that a resumed update will replace out of order. If such a member kept running, it could
 * recover and be counted towards the quorum just before it is deleted.
 * @returns the names of the stopped members
 */
async function stopBroken(
  quorum: GateQuorum<SpecifiedMember>,
  joining: readonly string[],
  runtime: Runtime,
): Promise<string[]> {
  const health = await observe(quorum, runtime);
  const statusOf = (name: string) => health.members[name]?.container.status ?? "unknown";
  const last = startingLast(health, joining);
  const changing = changingMembers(quorum, health).filter((name) => !last.includes(name));
  const stopped = changing.filter((name) => ["absent", "exited", "created"].includes(statusOf(name)));
  const permission = mayRollOut(quorum, health, { changing: stopped, joining });
  if (!permission.ok) throw new Error(`${quorum.name}: ${permission.refused}; ${permission.remedy}`);
  if (changing.every((name) => isBroken(quorum, name, health))) return stopped;
  const idle = health.rules.idle?.(quorum, health);
  const running = quorum.members.filter(
    ({ name }) => changing.includes(name) && (statusOf(name) === "restarting" || idle?.has(name)),
  );
  for (const member of running) await runContainerAction("stop", { ...member, stopSeconds: 60 }, runtime);
  return [...stopped, ...running.map(({ name }) => name)];
}

/**
 * Waits until the outdated members can be replaced safely.
 * @param alone members that must be the only ones to change in this run
 * @param joining members that are new to the quorum
 * @param leaving members that were removed from the stack file
 * @returns the rollout order, for quorums whose leader is replaced last
 * @throws Error with the reason why they may not be replaced
 */
async function waitUntilReplaceable(
  quorum: GateQuorum<SpecifiedMember>,
  runtime: Runtime,
  { alone, joining, leaving }: Readonly<Record<"alone" | "joining" | "leaving", readonly string[]>>,
): Promise<readonly string[] | undefined> {
  let order: readonly string[] | undefined;
  let health: Health | undefined;
  let warnings: readonly string[] = [];
  await waitUntil({
    deadlineSeconds: quorum.deadlineSeconds,
    logProgress: (line) => logProgress(`waiting ${line}`),
    probe: async () => {
      health = await observe(quorum, runtime);
      const changing = changingMembers(quorum, health).filter(
        (name) => !runningUpdate(quorum.network).mode?.held?.includes(name),
      );
      const observed = health;
      refuseConcurrentChanges(
        alone,
        changing.filter((name) => !isBroken(quorum, name, observed)),
      );
      order = rolloutOrder(quorum, health, joining);
      const permission = mayRollOut(quorum, health, { changing, joining });
      const starting = startingMembers(quorum, health);
      warnings = permission.ok ? permission.warnings : [];
      // Check now, because a removed member's services, such as chaincodes, are deleted before its quorum check.
      const removal = leaving
        .flatMap((name) => observed.rules.obstaclesToRemoval?.(quorum, name, observed) ?? [])
        .map((one) => ({ member: quorum.name, ...conditionOf(`${one.member} `, one) }));
      if (permission.ok)
        return { unmet: [...starting, ...removal], restarts: {}, deadlineSeconds: settleSeconds };
      return {
        unmet: [{ member: quorum.name, condition: `${permission.refused}; ${permission.remedy}` }],
        restarts: {},
        // Starting members and lagging replicas recover by themselves. A member that is down does not.
        ...(starting.length > 0 || allUp(quorum, health) ? {} : { deadlineSeconds: settleSeconds }),
      };
    },
  }).catch(async (error: unknown) => {
    if (!(error instanceof WaitError)) throw error;
    // A member that never responds is down, and a member that is down may be replaced.
    const refused = error.unmet.filter(({ member }) => member === quorum.name);
    if (refused.length === 0) return;
    const isNotCreated = (name: string) =>
      joining.includes(name) && health?.members[name]?.container.status === "absent";
    const down = health ? downMembers(quorum, health).filter(({ member }) => !isNotCreated(member)) : [];
    const text = await failureText(
      {
        title: `${quorum.name}: the members cannot be replaced now`,
        reason: "nothing was changed",
        unmet: [...refused, ...down],
        watched: quorum.members,
      },
      runtime,
    );
    throw new Error(text);
  });
  for (const warning of warnings) logWarning(`${quorum.name}: ${warning}`);
  return order;
}

function allUp(quorum: GateQuorum, health: Health): boolean {
  return quorum.members.every((member) => isUp(member, health));
}

/**
 * Returns the members that may be starting: their container is running or their pod pending, but they are not ready.
 */
function startingMembers(quorum: GateQuorum, health: Health) {
  const isStarting = (name: string) => {
    if (isLockedOut(name, health)) return false;
    const { status, obstacle } = health.members[name]?.container ?? {};
    return status === "running" || (status === "waiting" && (!obstacle || obstacle.kind === "scheduling"));
  };
  return quorum.members
    .filter((member) => isStarting(member.name) && !isUp(member, health))
    .map(({ name }) => ({ member: name, ...conditionOf(whyDown({ name }, health)) }));
}

/**
 * Fails if an update starts one member with an empty volume and also changes other members.
 * @throws Error with the remedy.
 */
export function refuseConcurrentChanges(empty: readonly string[], changing: readonly string[]): void {
  const others = changing.filter((name) => !empty.includes(name));
  if (empty.length === 0 || others.length === 0) return;
  throw new Error(
    `${empty.join(", ")} starts with an empty volume and cannot vote until this run ends, so no other member may change. This update would also change ${others.join(", ")}.\n` +
      `Next: npx consortium recover node ${empty[0]}   This command rebuilds that member first, then applies the other changes.`,
  );
}

/**
 * Checks that no member was removed or inserted. The genesis settings cannot enforce this, because they list only the
 * initial members.
 * @throws Error with the remedy.
 */
export function requireAppendOnlyMembers(quorum: GateQuorum, found: StoredStateByServer): void {
  const had = [...recordedMembers(found)];
  const first = quorum.members.slice(0, had.length).map(({ name }) => name);
  if (had.every((name) => first.includes(name))) return;
  throw new Error(
    `${quorum.name}: none of ${had.join(", ")} can be removed, and new members must be added after them; no member was changed.\n` +
      "In the stack file, keep the existing members and their ids, and give each new member a higher id.",
  );
}

/** Returns the names of the members that the quorum had when it was last healthy. */
function recordedMembers(found: StoredStateByServer): ReadonlySet<string> {
  return new Set(bootstrapMarkersIn(found).flatMap(({ members }) => Object.keys(members)));
}

/** Returns the names of the members that were added after the quorum was last healthy. */
export function joiningMembers(quorum: GateQuorum, found: StoredStateByServer): string[] {
  const known = recordedMembers(found);
  return quorum.members.map(({ name }) => name).filter((name) => !known.has(name));
}

/** Returns the members of a bootstrapped quorum that have lost their data, with the affected volumes. */
function losses(quorum: GateQuorum, found: StoredStateByServer) {
  const known = recordedMembers(found);
  return quorum.members.flatMap((member) => {
    const kept = found.kept.get(member.server.name);
    if (!kept || !known.has(member.name)) return [];
    const removed = member.volumes.filter((volume) => kept.volumes[volume] !== "data");
    return removed.length === 0
      ? []
      : [{ member, gone: removed, accepted: kept.accepted.includes(member.name) }];
  });
}

/** Returns the names of the members that have lost their data. */
export function membersWithDataLoss(quorum: GateQuorum, found: StoredStateByServer): string[] {
  return losses(quorum, found).map(({ member }) => member.name);
}

/**
 * Fails if a member of a bootstrapped quorum has an empty volume, which means that it has lost its data. Starting it
 * would create a new member under an old name, so the operator must accept the loss first.
 * @param rules the rules that define how such a member recovers its data, and whether it may start with an empty volume
 * @throws Error with the procedure.
 */
export function refuseDataLoss(
  quorum: GateQuorum,
  found: StoredStateByServer,
  {
    refill,
    afterLoss,
    recovery,
    maxEmpty,
    refillsExternally,
  }: Pick<QuorumRules, "refill" | "afterLoss" | "recovery" | "maxEmpty" | "refillsExternally">,
): void {
  const lost = losses(quorum, found);
  const joining = joiningMembers(quorum, found);
  const members = quorum.members.filter(({ name }) => !joining.includes(name));
  const size = members.length;
  const left = size - lost.length;
  const noMajority = left <= size / 2;
  const blocked = afterLoss === "never starts empty" || (afterLoss === "rejoin" && noMajority);
  const refused = lost.filter(({ accepted }) => !accepted || blocked);
  if (refused.length === 0) return;
  const advice = (): string[] => {
    const survivor = members.find((one) => lost.every(({ member }) => member !== one));
    const backup = "If there is a backup, restore it into the volume and run pulumi up again.";
    if (afterLoss === "never starts empty") return [`${backup} If the data is lost: ${refill}`];
    const tooMany = !refillsExternally && noMajority && lost.length > (maxEmpty?.(size) ?? 0);
    if (blocked || (tooMany && size > 1))
      return [
        `Only ${left} of ${size} members have their data, which is too few to rebuild the others. Do not restore the other members from backups, because that can fork the chain.`,
        `Next: ${survivor && recovery ? `${recovery(survivor.name)} --stack ${quorum.stack}` : "see docs/guides/recovery.md"}`,
      ];
    return [
      // Suggest a backup only for a single member: several restored members could outvote those with newer data.
      `${afterLoss === undefined && lost.length === 1 ? `${backup} ` : ""}If the data is lost, start the member with an empty volume: ${refill}`,
      ...refused.map(
        ({ member }) =>
          `To accept the data loss, run: npx consortium recover node ${member.name} --stack ${quorum.stack}`,
      ),
    ];
  };
  throw new Error(
    [
      `${quorum.name} is already bootstrapped, and members have lost their data; they were not started.`,
      ...refused.map(
        ({ member, gone }) => `  ${member.name} on ${member.server.name}: no data in ${gone.join(", ")}`,
      ),
      ...advice().map((line) => `    ${line}`),
    ].join("\n"),
  );
}
