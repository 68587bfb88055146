import { serverOf, watchedQuorum } from "../../actions/gates/member.js";
import { asHost } from "../../runtime/pod.js";
import type { Status } from "../../state/status.js";
import { movingLedgers } from "../../topology/fabric/changes/history/moves.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedQuorum } from "../../topology/plan/model/quorum.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { sidecarsOf } from "../../topology/plan/sidecars.js";
import { runCheck } from "../action.js";
import type { DeploymentTarget, QuorumOptions } from "../deployment-target.js";
import type { ChannelRollout } from "../quorum/channel-rollout.js";

/** Returns the options with which a quorum's nodes get their data directories, and with which one of them moves. */
export function dataDirectories(
  plan: Plan,
  quorum: PlannedQuorum,
  { network }: DeploymentTarget,
  { previous, channels }: { readonly previous: Status; readonly channels?: ChannelRollout },
): Pick<QuorumOptions, "movedFrom" | "beforeStart"> {
  const hostOf = (service: PlannedService) => asHost(serverOf(plan, service));
  const partsOf = (member: PlannedService) => [member, ...sidecarsOf(member, plan.services)];
  const directories = quorum.members
    .flatMap(partsOf)
    .flatMap((one) =>
      one.volumes.flatMap(({ directory }) =>
        directory ? { name: one.name, server: hostOf(one), directory } : [],
      ),
    );
  const {
    service,
    from = "",
    origin = from,
  } = movingLedgers(plan, previous).find((one) =>
    quorum.members.some(({ name }) => name === one.service.name),
  ) ?? {};
  if (!service && directories.length === 0) return {};
  return {
    movedFrom: service ? { [service.name]: service.server } : {},
    async beforeStart() {
      await runCheck({ action: "create-directories", spec: { directories } });
      if (!service) return;
      // All volumes in one directory have the same suffix.
      const { name = "", resource = name } = service.volumes[0] ?? {};
      const parts = partsOf(service).flatMap(({ name, container, stopSeconds, volumes }) =>
        volumes.map((one) => ({
          name,
          container,
          stopSeconds,
          path: one.path,
          from: (one.resource ?? one.name) + from.slice(resource.length),
          origin: (one.resource ?? one.name) + origin.slice(resource.length),
          to: one.name,
        })),
      );
      await channels?.beforeStop(service);
      await runCheck({
        action: "move-volumes",
        spec: {
          quorum: { ...watchedQuorum(plan, quorum), stack: network.stack, network: network.id },
          server: hostOf(service),
          parts,
        },
      });
    },
  };
}
