import { hasSystemChannel } from "../../../../protocols/fabric/consensus-traits.js";
import type { Plan } from "../../../plan/model/plan.js";
import type { PlannedService } from "../../../plan/model/service.js";
import { describeDeploymentTarget } from "../../../plan/placement/addresses.js";
import type { OrderingPlan, PlanWithFabric } from "../../plan/types.js";

/**
 * The genesis settings of a network, on which its data depends. The record is stored with the genesis block, so a
 * change is refused in the preview, before anything runs.
 */
export interface FabricGenesisSettings {
  /** The deployment target. Absent for servers. */
  readonly ground?: string;
  /** The consensus type. Absent on Kafka. */
  readonly consensus?: "etcdraft" | "BFT";
  /** Set only for Kafka ordering, as are `ordererMspId`, `messaging` and the entries of `zookeeper` and `kafka`. */
  readonly systemChannel?: string;
  readonly batch: OrderingPlan["batch"];
  readonly ordererMspId?: string;
  /** Transport between orderers, brokers and ZooKeeper. Older records omit it, which means plaintext. */
  readonly messaging?: "plain" | "mutual TLS";
  /** Stateful members of the ordering service: each one's server and id. */
  readonly zookeeper: Readonly<Record<string, string>>;
  readonly kafka: Readonly<Record<string, string>>;
  readonly orderers: Readonly<Record<string, string>>;
  readonly organizations: Readonly<Record<string, string>>;
  /** The initial peers. More may be added later. */
  readonly peers: Readonly<Record<string, string>>;
}

const byRole = (plan: Plan, role: PlannedService["role"], describe: (service: PlannedService) => string) =>
  Object.fromEntries(
    plan.services
      .filter((service) => service.role === role)
      .map((service) => [service.name, describe(service)]),
  );

/** Returns the genesis settings of a plan. */
export function genesisSettingsOf(plan: PlanWithFabric): FabricGenesisSettings {
  const frozen = (service: PlannedService, key: string) =>
    service.volumes.map((volume) => volume.frozen[key]).find((value) => value !== undefined) ?? "";
  const { ordering, organizations } = plan.networks.fabric;
  const { consensus, batch } = ordering;
  const mspIds = ordering.organizations.map(({ mspId }) => mspId);
  const target = describeDeploymentTarget(plan);
  return {
    ...(target === undefined ? {} : { ground: target }),
    ...(hasSystemChannel(consensus)
      ? {
          systemChannel: consensus.systemChannel,
          batch,
          ordererMspId: mspIds.join(", "),
          messaging: consensus.messagingTls ? "mutual TLS" : "plain",
        }
      : { consensus: consensus.type, batch }),
    zookeeper: byRole(plan, "zookeeper", (s) => `myid ${frozen(s, "myid")} on ${s.server}`),
    kafka: byRole(plan, "kafka", (s) => `broker.id ${frozen(s, "broker.id")} on ${s.server}`),
    orderers: byRole(plan, "orderer", (s) => `on ${s.server}`),
    organizations: Object.fromEntries(organizations.map((o) => [o.name, `${o.mspId}, ${o.domain}`])),
    peers: byRole(plan, "peer", (s) => `on ${s.server}, state database ${frozen(s, "stateDatabase")}`),
  };
}
