import type { StackBase, StackContext } from "./context.js";
import { withLeastPrivilege } from "./least-privilege.js";
import type { Networks } from "./model/plan.js";
import type { PlannedService } from "./model/service.js";
import type { NetworkPart } from "./network-type.js";
import { networkTypes } from "./networks.js";
import { mergedSecrets } from "./package-secrets.js";

/** Plans every network of a stack. Explicit ports are claimed before any port is allocated. */
export function planNetworks(stack: StackBase): Required<NetworkPart> {
  const context: StackContext = {
    ...stack,
    contracts: networkTypes.flatMap((kind) => kind.contracts?.(stack) ?? []),
    share: (limits, place) =>
      networkTypes.reduce((left, kind) => kind.share?.(left, stack.settings, place) ?? left, limits),
  };
  const planners = networkTypes.flatMap((kind) => kind.planner(context) ?? []);
  for (const { claimPorts } of planners) claimPorts();
  const own: Networks = {};
  const parts = planners.map(({ plan }) => {
    const part = plan(own);
    Object.assign(own, part.own);
    return part;
  });
  const finished = (service: PlannedService) =>
    withLeastPrivilege({ ...service, container: stack.placement.containerOf(service) });
  return {
    services: parts.flatMap(({ services }) => services.map(finished)),
    quorums: parts.flatMap(({ quorums }) =>
      quorums.map((quorum) => ({ ...quorum, members: quorum.members.map(finished) })),
    ),
    bridges: parts.flatMap(({ bridges }) => bridges),
    own,
    dials: parts.flatMap(({ dials = [] }) => dials),
    secrets: mergedSecrets(parts.flatMap(({ secrets = [] }) => secrets)),
    findings: parts.flatMap(({ findings = [] }) => findings),
  };
}
