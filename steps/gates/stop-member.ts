import { dockerReach } from "../../hosts/docker/reach.js";
import { Links } from "../../hosts/links.js";
import type { StopMemberSpec } from "../specs.js";
import type { Step } from "../step.js";
import { actOn } from "./container-action.js";

/** Stops a member whose sidecar is about to be created. See {@link StopMemberSpec}. */
export const stopMember: Step<StopMemberSpec> = {
  run: (spec) => Links.during((links) => stopIfPresent(spec, links)),
};

/** Stops a member's container, if there is one. */
export async function stopIfPresent(
  { server, ...member }: StopMemberSpec,
  links: Pick<Links, "to">,
): Promise<{ readonly member: string; readonly state: "absent" | "stopped" }> {
  const service = await dockerReach(links).to({ container: member.container, server });
  const { status } = await service.state();
  if (status === "absent") return { member: member.name, state: "absent" };
  await actOn("stop", member, server, links);
  return { member: member.name, state: "stopped" };
}
