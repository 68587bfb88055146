import { ConnectionPool } from "../../runtime/connection-pool.js";
import { dockerRuntime } from "../../runtime/docker/runtime.js";
import type { Action } from "../action.js";
import type { StopMemberSpec } from "../specs.js";
import { runContainerAction } from "./container-action.js";

/** Stops a member whose sidecar is about to be created. See {@link StopMemberSpec}. */
export const stopMember: Action<StopMemberSpec> = {
  run: (spec) => ConnectionPool.during((connections) => stopIfPresent(spec, connections)),
};

/** Stops a member's container, if there is one. */
export async function stopIfPresent(
  { server, ...member }: StopMemberSpec,
  connections: Pick<ConnectionPool, "to">,
): Promise<{ readonly member: string; readonly state: "absent" | "stopped" }> {
  const runtime = dockerRuntime(connections);
  const service = await runtime.to({ container: member.container, server });
  const { status } = await service.state();
  if (status === "absent") return { member: member.name, state: "absent" };
  await runContainerAction("stop", { ...member, server }, runtime);
  return { member: member.name, state: "stopped" };
}
