/** Finds out which members `recover node` rebuilds, and what stands in the way. */

import { observe } from "../../actions/gates/observe.js";
import { quote } from "../../runtime/ssh/quote.js";
import { type Status, statusIn } from "../../state/status.js";
import { quorumOfService } from "../../topology/plan/backup.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedQuorum } from "../../topology/plan/model/quorum.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { queryContainerStates, quorumWithClient } from "../command-context.js";
import { UsageError } from "../errors.js";
import { uncopiedLedgers } from "../inspect/unfinished.js";
import { cliCommand, type ObservedBy, type OperationRequest, type Refusal, Refused } from "../operation.js";
import { selectService, selectServices } from "../selection.js";
import { readDeployedState } from "../stack/current-state.js";
import { openStack } from "../stack/open.js";
import { operationsOf } from "../target.js";
import { assessMember } from "./assess-member.js";
import { lastCopyRefusals } from "./last-copies.js";
import { afterLostServers, lostServices, unreplicatedText } from "./lost-services.js";
import { unplannedLedgers } from "./rebuild-member.js";
import { pendingChanges, stackToRepair } from "./update.js";

export interface RecoverNodeArgs {
  readonly patterns: readonly string[];
  readonly withData?: true;
}

/** The facts are the members that the next update rebuilds together. */
type RecoverNodeRequest = OperationRequest<readonly string[]>;

export type ObservedRebuild = ObservedBy<typeof observeRebuild>;
export type ObservedMember = ObservedBy<typeof observeMember>;

/** @throws Refused; UsageError */
export async function observeRebuild(request: RecoverNodeRequest, args: RecoverNodeArgs) {
  const { stackRef, observed, context, earlier, accepted } = request;
  const { plan } = context;
  const selected = selectMembers(request, args, await openStack(observed).status());
  await operationsOf(plan).requireDurableVolumes(selected);
  const prepared = plan.services.filter(
    (one) => earlier?.facts.includes(one.name) && !selected.includes(one),
  );
  const updated = await stackToRepair(request, [...selected, ...prepared]);
  const deployed = await readDeployedState(observed, plan);
  const all = await Promise.all(selected.map((service) => observeMember(request, service, deployed, args)));
  // A server may have lost only one of its disks. If it has lost none, each member has a refusal.
  const lost = all.filter(({ found }) => !found.isIntact);
  const members = lost.length > 0 ? lost : all;
  const services = members.map(({ service }) => service);
  const { unreplicated } = lostServices(plan, statusIn(deployed.state));
  return {
    members,
    /** The arguments that select them again. */
    selector: (services.length > 1 ? args.patterns : services.map(({ name }) => name)).map(quote).join(" "),
    /** The members, and those that an earlier run has prepared for the same update. */
    rebuilt: plan.services.filter((one) => services.includes(one) || prepared.includes(one)),
    unreplicated,
    /** The first of those that must be restored before that update. */
    restore: unreplicated.find(({ restore, accept }) => restore && !accepted.includes(accept)),
    state: deployed.state,
    updated,
    withData: args.withData,
    pending: pendingChanges(stackRef, plan, deployed.state),
  };
}

/** Returns the selected services that have a quorum to be rebuilt from. @throws Refused or UsageError if none has */
function selectMembers(
  { stackRef, context: { plan } }: RecoverNodeRequest,
  { patterns, withData }: RecoverNodeArgs,
  status: Status,
): PlannedService[] {
  if (withData && patterns.length > 1) throw new UsageError("--with-data takes one service at a time");
  const services = withData
    ? patterns.map((one) => selectService(plan, one))
    : selectServices(plan, patterns);
  const alone = lostServices(plan, status).unreplicated.filter((one) =>
    one.services.some((service) => services.includes(service)),
  );
  const members = services.filter(
    (service) => quorumOfService(plan, service) && alone.every((one) => !one.services.includes(service)),
  );
  if (members.length > 0) return members;
  if (alone.length === 0) throw noReplicas(services);
  const command = afterLostServers(plan, status);
  const next = command && `${command} --stack ${stackRef.stack}`;
  throw new Refused([...alone.map(unreplicatedText), ...(next ? [{ message: `Next: ${next}`, next }] : [])]);
}

const noReplicas = (services: readonly PlannedService[]) =>
  new UsageError(
    `${services.map(({ name }) => name).join(", ")} has no replicas to rebuild from. Run pulumi up --refresh, which recreates the service and reports any data loss that you must accept`,
  );

/** @throws UsageError if the service is no member of a quorum */
export function quorumOf(plan: Plan, service: PlannedService): PlannedQuorum {
  const found = quorumOfService(plan, service);
  if (!found) throw noReplicas([service]);
  return found;
}

async function observeMember(
  request: RecoverNodeRequest,
  service: PlannedService,
  { state, network }: ObservedBy<typeof readDeployedState>,
  { withData }: RecoverNodeArgs,
) {
  const { context, earlier } = request;
  const { plan } = context;
  const quorum = quorumOf(plan, service);
  const isResumed = !withData && earlier?.facts.includes(service.name) === true;
  const found = await assessMember(service, quorum, context, {
    network,
    withData: withData === true,
    isResumed,
  });
  const health = await observe(quorumWithClient(quorum, context), context.runtime);
  // The accepted loss would otherwise stay on record for a member that keeps running on its old volume.
  if (
    uncopiedLedgers(plan, statusIn(state)).includes(service.name) &&
    health.members[service.name]?.container.status !== "absent"
  )
    throw new Refused(
      `${service.name} still uses its old volume. To move it, run pulumi up. If that disk is lost, first run on ${service.server}: docker rm -f ${service.container}`,
    );
  const volumes = service.volumes.map(({ name }) => ({ name, server: service.server }));
  return {
    service,
    quorum,
    found,
    health,
    isVoter: health.rules.afterLoss === "rejoin",
    unplanned: unplannedLedgers(plan, health, service.name).map(
      (ledger) =>
        `${service.name} would not rejoin ${ledger}, which is not in the stack file. Delete that channel first, or add it back and pass --accept pending-changes`,
    ),
    lastCopies:
      found.strategy === "delete and begin" ? await lastCopyRefusals(volumes, statusIn(state), request) : [],
    missing: earlier && found.refused.length > 0 ? await missingContainers(request, service, quorum) : [],
  };
}

/** Only an update recreates another member's container, and the unfinished rebuild refuses that update. */
async function missingContainers(
  { stackRef, context }: RecoverNodeRequest,
  service: PlannedService,
  { members }: PlannedQuorum,
): Promise<Refusal[]> {
  const others = members.filter(({ name }) => name !== service.name);
  const { absent } = await queryContainerStates(others, context).catch(() => ({ absent: [] }));
  const next = cliCommand(stackRef, `recover node ${service.name} --abandon`);
  return absent.map(({ name }) => ({
    message: `${name} has no container. To recreate it, run ${next}, then pulumi up --refresh`,
    next,
  }));
}
