/** The deployed values that the planner keeps in place of its defaults. */

import { usesBrokers } from "../../../../protocols/fabric/consensus-traits.js";
import { isRepairing } from "../../../../state/in-progress.js";
import type { Status } from "../../../../state/status.js";
import type { Packages } from "../../../plan/context.js";
import { appliedPlan, workloadName } from "../../../plan/model/plan.js";
import { gatewayLimitVariable } from "../../plan/gateway-limit.js";
import { deployedFabric } from "../../state/status.js";
import type { FabricGenesisSettings } from "./genesis-record.js";

/** Returns the planning inputs that hold such values. */
export function deployedValues(status: Status): Packages {
  const isRepair = isRepairing(status);
  const records = [...deployedFabric(status).chaincodes];
  return {
    withFabricGatewayLimit: isRepair ? peersWithoutLimit(status) : [],
    messagingTls: deployedMessagingTls(status),
    definitions: {
      committed: new Map(records.map(([subject, { applied }]) => [subject, applied])),
      planned: appliedPlan(status)?.networks.fabric?.channels.flatMap(({ chaincodes }) => chaincodes) ?? [],
      isRepair,
    },
  };
}

/** Returns whether the deployed Kafka and ZooKeeper clusters use TLS, or undefined if the network never had any. */
export function deployedMessagingTls(status: Status): boolean | undefined {
  const genesis = status.genesis.get("fabric")?.initialValues as FabricGenesisSettings | undefined;
  if (genesis) return genesis.systemChannel === undefined ? undefined : genesis.messaging === "mutual TLS";
  // A first update may have started them, and failed before the genesis block.
  const { consensus } = appliedPlan(status)?.networks.fabric?.ordering ?? {};
  return consensus && usesBrokers(consensus) ? consensus.messagingTls !== undefined : undefined;
}

/** A failed update has stored its plan, but has not reached every peer. */
function peersWithoutLimit(status: Status): string[] {
  const plan = appliedPlan(status);
  if (!plan) return [];
  return plan.services.flatMap((service) => {
    const { running } = status.settings?.fingerprints?.services[service.name] ?? {};
    const hasLimit =
      running && running.spec === status.workloads.get(workloadName(plan, service))?.spec
        ? `variable ${gatewayLimitVariable}` in running.parts
        : gatewayLimitVariable in service.env;
    return service.role === "peer" && !hasLimit ? service.name : [];
  });
}
