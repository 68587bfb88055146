import type { Cursor } from "./cursor.js";

/** A service's resource limits, from `deploy` or the legacy keys. */
export interface Resources {
  readonly memoryMiB?: number;
  readonly cpus?: number;
}

/** Reads the limits in `deploy`. Rejects multiple replicas and disabled restarts. */
export function readDeploy(cursor: Cursor): Resources {
  const { resources, restart_policy, replicas, mode } = cursor.mappedKeys("services.NAME.deploy");
  if (replicas !== undefined) requireSingleReplica(replicas);
  mode?.oneOf(["replicated"], "remove it");
  const { limits, reservations } = resources?.mappedKeys("services.NAME.deploy.resources") ?? {};
  reservations?.mappedKeys("services.NAME.deploy.resources.reservations");
  const { cpus, memory } = limits?.mappedKeys("services.NAME.deploy.resources.limits") ?? {};
  const { condition } = restart_policy?.mappedKeys("services.NAME.deploy.restart_policy") ?? {};
  if (condition?.oneOf(["none", "on-failure", "any"], "use one of these") === "none")
    rejectNoRestart(condition);
  return limitsOf(memory, cpus);
}

/** Reads memory and CPU limits. As in Docker, 0 means unlimited. */
export function limitsOf(memory: Cursor | undefined, cpus: Cursor | undefined): Resources {
  const [memoryMiB, cpuLimit] = [memory?.mebibytes(), cpus?.number()];
  return {
    ...(memoryMiB === undefined || memoryMiB === 0 ? {} : { memoryMiB }),
    ...(cpuLimit === undefined || cpuLimit === 0 ? {} : { cpus: cpuLimit }),
  };
}

/** Rejects any replica count other than 1. */
export function requireSingleReplica(cursor: Cursor): void {
  const count = cursor.integer();
  if (count !== undefined && count !== 1)
    cursor.refuse(
      "requests a replica count other than 1",
      "set it to 1: the stack file determines where services run",
      "1",
    );
}

/** Rejects a `restart` policy that could leave the container stopped. The stack always restarts containers. */
export function validateRestart(cursor: Cursor): void {
  const text = cursor.text();
  if (text === undefined) return;
  if (/^on-failure:\d+$/.test(text)) cursor.refuse("limits the number of restarts", "use on-failure");
  else if (cursor.oneOf(["no", "on-failure", "always", "unless-stopped"], "use one of these") === "no")
    rejectNoRestart(cursor);
}

function rejectNoRestart(cursor: Cursor): void {
  cursor.refuse(
    "disables restarts, but the stack always restarts containers: a one-off job would run in a loop",
    "use always for a service; otherwise remove it and run it manually",
  );
}
