import { observe, observeBeforeStop } from "../../actions/gates/observe.js";
import { joiningMembers, membersWithDataLoss, refuseDataLoss } from "../../actions/gates/ready.js";
import { bootstrapMarkersIn, readStoredState } from "../../actions/records/stored-state.js";
import { poll } from "../../runtime/poll.js";
import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { PlannedQuorum } from "../../topology/plan/model/quorum.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import type { CommandContext } from "../command-context.js";
import { quorumWithClient } from "../command-context.js";
import { UsageError } from "../errors.js";
import type { RebuildDecision } from "./rebuild-decision.js";
import { decideRebuild } from "./rebuild-decision.js";

/** The result of `recover node`. */
export interface RecoverNodeReport extends RebuildDecision {
  readonly service: string;
  readonly server: string;
  readonly volumes: readonly string[];
  /** A description of how the member recovers its data. */
  readonly refill: string;
  /** Other members that have lost their data. `pulumi up` continues only when all losses are accepted. */
  readonly alsoLost: readonly string[];
  /** Members that an unfinished update is adding. */
  readonly joining: readonly string[];
}

/** How long to wait for a starting pod before its volumes are assessed. */
const podStartSeconds = 60;

/** Inspects a member's volumes and its quorum. @throws UsageError if its server is down */
export async function assessMember(
  service: PlannedService,
  planned: PlannedQuorum,
  context: CommandContext,
  {
    network,
    withData,
    isResumed,
  }: { readonly network: string; readonly withData: boolean; readonly isResumed: boolean },
): Promise<RecoverNodeReport> {
  const quorum = { ...quorumWithClient(planned, context), stack: context.plan.stack, network };
  let announced = false;
  // A recreated PVC is assumed to hold data until the member's pod has inspected it, so wait for the pod to start.
  const [health, kept] = await poll(
    { pauseMs: 2000 },
    () =>
      Promise.all([
        observeBeforeStop(quorum, [service.name], () => observe(quorum, context.runtime)),
        readStoredState(quorum, context.connections),
      ]),
    ([observed, stored], elapsedMs) => {
      const isStarting =
        stored.provisional &&
        !withData &&
        observed.members[service.name]?.container.status === "waiting" &&
        !membersWithDataLoss(quorum, stored).includes(service.name);
      if (!isStarting || elapsedMs > podStartSeconds * 1000) return true;
      if (!announced)
        logProgress(`waiting up to ${podStartSeconds} s for the pod of ${service.name} to start`);
      announced = true;
      return false;
    },
  );
  const own = kept.kept.get(service.server);
  if (!own)
    throw new UsageError(
      `${service.server} does not respond, so the state of ${service.name} is unknown; run npx consortium check`,
    );
  const volumes = quorum.members.find(({ name }) => name === service.name)?.volumes ?? [];
  const hasData = volumes.every((volume) => own.volumes[volume] === "data");
  const joining = joiningMembers(quorum, kept);
  const replacement = decideRebuild({
    name: service.name,
    quorum,
    health,
    data: hasData ? "there" : "gone",
    accepted: own.accepted.includes(service.name) || (isResumed && hasData),
    withData,
    lost: membersWithDataLoss(quorum, kept),
    joining,
  });
  // Evaluate the gates as if every loss were already accepted.
  const othersOnServer = Object.entries(own.volumes).filter(([volume]) => !volumes.includes(volume));
  const emptying =
    replacement.strategy === "delete and begin" ? { volumes: Object.fromEntries(othersOnServer) } : {};
  const servers = new Map([...kept.kept, [service.server, { ...own, ...emptying }]]);
  const lost = membersWithDataLoss(quorum, { ...kept, kept: servers });
  const accepted = new Map([...servers].map(([name, one]) => [name, { ...one, accepted: lost }]));
  const gates = [
    () => refuseDataLoss(quorum, { ...kept, kept: accepted }, health.rules),
    () => {
      if (bootstrapMarkersIn(kept).length === 0)
        throw new Error(`${quorum.name} was never bootstrapped; run pulumi up`);
    },
  ].flatMap(refusalOf);
  const known = [...kept.kept.values()].flatMap((one) => one.accepted);
  return {
    ...replacement,
    refused: [...replacement.refused, ...gates],
    service: service.name,
    server: service.server,
    volumes,
    joining,
    refill: health.rules.refill,
    alsoLost: lost.filter((name) => name !== service.name && !known.includes(name)),
  };
}

function refusalOf(gate: () => void): string[] {
  try {
    gate();
    return [];
  } catch (error) {
    return [messageOf(error)];
  }
}
