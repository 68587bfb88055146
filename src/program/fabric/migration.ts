import type * as pulumi from "@pulumi/pulumi";
import { watchedQuorum } from "../../actions/gates/member.js";
import { entryOf } from "../../state/journal.js";
import type { Status } from "../../state/status.js";
import type { FabricGenesisSettings } from "../../topology/fabric/changes/history/genesis-record.js";
import type { ForwardDirection, Progress } from "../../topology/fabric/changes/migration/phases.js";
import { kafkaToRaft, raftToBft } from "../../topology/fabric/changes/migration/transition.js";
import { ordererQuorum } from "../../topology/fabric/plan/ordering/orderer.js";
import type { PlanWithFabric } from "../../topology/fabric/plan/types.js";
import { ActionResource } from "../action.js";
import type { PossibleTransition } from "../network-type.js";
import { adminDeadlineSeconds } from "./locations.js";
import { administrators, type OrderingService, ordererAdmins, ordererInputs } from "./ordering.js";
import type { OwnOrganization } from "./organization.js";

/** Returns the possible consensus migrations. `npx consortium network migrate` performs them before the update. */
export function migrations(
  { stack }: PlanWithFabric,
  { journal }: Status,
): PossibleTransition<FabricGenesisSettings>[] {
  const last = entryOf<Pick<Progress, "direction">>(journal, "migrate");
  const ways = { "to raft": kafkaToRaft, "to bft": raftToBft } satisfies Record<ForwardDirection, unknown>;
  return Object.entries(ways).map(([direction, changed]) => ({
    // The migration time is left empty, because the action fills it in.
    expected: (now, desired) => changed(now, desired, ""),
    verification: (transition) => ({
      action: "gate:Migration",
      spec: {
        stack,
        since: last?.phase === "done" && last.facts.direction === direction ? last.since : undefined,
        direction: direction as ForwardDirection,
        transition,
      },
    }),
  }));
}

/**
 * Removes the system channel of a network that was migrated from Kafka. Registers nothing for other networks.
 * Channels need not depend on this action, because channel creation is retried until the system channel is removed.
 */
export function removeSystemChannel(
  plan: PlanWithFabric,
  { organizations, healthGate, migrated }: OrderingService,
  signers: readonly OwnOrganization[],
  parent: pulumi.Resource,
): void {
  const [owner] = organizations;
  const quorum = plan.quorums.find(({ name }) => name === ordererQuorum);
  if (!owner || !quorum) throw new Error("no organisation runs an orderer");
  migrated.apply((was) => {
    if (!was) return;
    new ActionResource(
      "fabric-no-system-channel",
      {
        action: "fabric:SystemChannelRemoval",
        spec: {
          orderers: ordererInputs(plan, organizations),
          quorum: watchedQuorum(plan, quorum),
          deadlineSeconds: adminDeadlineSeconds,
        },
        secrets: { ...administrators(plan, owner, signers), clients: ordererAdmins(organizations) },
      },
      { parent, dependsOn: [healthGate] },
    );
  });
}
