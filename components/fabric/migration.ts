import type * as pulumi from "@pulumi/pulumi";
import { stepServer, watchedQuorum } from "../../steps/gates/member.js";
import type { FabricFounding } from "../../topology/fabric/founding-record.js";
import type { WayThere } from "../../topology/fabric/migration/phases.js";
import { kafkaToRaft, raftToBft } from "../../topology/fabric/migration/transition.js";
import { ordererQuorum } from "../../topology/fabric/ordering/orderer.js";
import type { PlanWithFabric } from "../../topology/fabric/with-fabric.js";
import type { PossibleTransition } from "../founding.js";
import type { Ground } from "../ground.js";
import { step } from "../step.js";
import {
  administrators,
  dialledOrderers,
  type OrderingService,
  ordererAdmins,
} from "./channel-configuration.js";
import type { Organization } from "./organization.js";
import { adminDeadlineSeconds } from "./places.js";

/** Returns the possible consensus migrations. `./consortium migrate` performs them before the update. */
export function migrations(plan: PlanWithFabric): PossibleTransition<FabricFounding>[] {
  const { stack, servers } = plan;
  const ways = { "to raft": kafkaToRaft, "to bft": raftToBft } as const satisfies Record<WayThere, unknown>;
  return Object.entries(ways).map(([way, changed]) => ({
    // The step fills in the time.
    foreseen: (now, wanted) => changed(now, wanted, ""),
    proof: (transition) => ({
      step: "migrated",
      spec: { stack, servers: servers.map(stepServer), way, transition },
    }),
  }));
}

/**
 * Removes the system channel of a network that was migrated from Kafka. Registers nothing for other networks.
 * Channels do not depend on this step: creating a channel is retried until the system channel is removed.
 */
export function removeSystemChannel(
  plan: PlanWithFabric,
  { organizations, formed, migrated }: OrderingService,
  signers: readonly Organization[],
  ground: Ground,
  parent: pulumi.Resource,
): void {
  const [owner] = organizations;
  const quorum = plan.quorums.find(({ name }) => name === ordererQuorum);
  if (!owner || !quorum) throw new Error("no organisation runs an orderer");
  migrated.apply((was) => {
    if (!was) return;
    step(
      "fabric-no-system-channel",
      {
        step: "no-system-channel",
        spec: {
          orderers: dialledOrderers(plan, organizations, ground),
          quorum: watchedQuorum(plan, quorum),
          deadlineSeconds: adminDeadlineSeconds,
        },
        secrets: { ...administrators(owner, signers), clients: ordererAdmins(organizations) },
      },
      { parent, dependsOn: [formed] },
    );
  });
}
