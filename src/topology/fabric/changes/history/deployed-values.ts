/** The deployed values that the planner keeps in place of its defaults. */

import { usesBrokers } from "../../../../protocols/fabric/consensus-traits.js";
import { isRepairing } from "../../../../state/in-progress.js";
import type { Status } from "../../../../state/status.js";
import type { Packages } from "../../../plan/context.js";
import { appliedPlan, workloadName } from "../../../plan/model/plan.js";
import { deployedChaincodePorts } from "../../plan/chaincode/port-allocation.js";
import { awaitedFile } from "../../plan/peer-start.js";
import { gatewayLimitVariable } from "../../plan/tuning.js";
import { deployedFabric } from "../../state/status.js";
import type { FabricGenesisSettings } from "./genesis-record.js";

/** Returns the planning inputs that hold such values. */
export function deployedValues(status: Status): Packages {
  const isRepair = isRepairing(status);
  const records = [...deployedFabric(status).chaincodes];
  return {
    deployedVariables: isRepair ? deployedVariables(status) : undefined,
    withoutAwaited: isRepair ? peersWithoutAwaited(status) : [],
    chaincodePorts: deployedChaincodePorts(status),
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

/** Returns the variables with which each service runs. A failed update has stored its plan, but has not reached them all. */
function deployedVariables(status: Status): Map<string, string[]> {
  const plan = appliedPlan(status);
  if (!plan) return new Map();
  return new Map(
    plan.services.map((service) => {
      const { running } = status.settings?.fingerprints?.services[service.name] ?? {};
      const isOutdated = running && running.spec === status.workloads.get(workloadName(plan, service))?.spec;
      const parts =
        isOutdated && Object.keys(running.parts).flatMap((part) => /^variable (.+)/.exec(part)?.[1] ?? []);
      return [service.name, parts || Object.keys(service.env)];
    }),
  );
}

/** A peer without a container, as in a restore, is never among them: its start needs the script, and restarts nothing. */
function peersWithoutAwaited(status: Status): string[] {
  const plan = appliedPlan(status);
  if (!plan) return [];
  const variables = deployedVariables(status);
  return plan.services.flatMap((service) => {
    const workload = status.workloads.get(workloadName(plan, service));
    if (service.role !== "peer" || !workload) return [];
    const isOutdated = status.settings?.fingerprints?.services[service.name]?.running?.spec === workload.spec;
    // One release has added both the script and the limit.
    const lacksScript = isOutdated && !variables.get(service.name)?.includes(gatewayLimitVariable);
    return lacksScript || !service.command.join().includes(awaitedFile) ? service.name : [];
  });
}
