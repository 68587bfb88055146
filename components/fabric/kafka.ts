import type * as pulumi from "@pulumi/pulumi";
import { gateMember, watchedQuorum } from "../../src/actions/gates/member.js";
import type { TlsClient } from "../../src/actions/tls-over.js";
import type { FabricGenesisSettings } from "../../src/topology/fabric/history/genesis-record.js";
import { kafkaQuorum } from "../../src/topology/fabric/ordering/kafka/brokers.js";
import type { Plan } from "../../src/topology/model/plan.js";
import type { PlannedQuorum } from "../../src/topology/model/quorum.js";
import { ActionResource } from "../action.js";
import type { DeploymentTarget } from "../deployment-target.js";
import { defined } from "../outputs.js";

/**
 * Reassigns partitions to brokers that were added after bootstrap. Registers nothing if no broker was added.
 * @param client the operator's certificate, if the brokers require one. Secret
 * @param opts must depend on the orderers, because they can resolve a new broker's name only after they are replaced
 */
export function kafkaPartitions(
  plan: Plan,
  genesisSettings: pulumi.Output<FabricGenesisSettings>,
  client: pulumi.Input<TlsClient> | undefined,
  opts: pulumi.CustomResourceOptions,
): void {
  const quorum = plan.quorums.find(({ name }) => name === kafkaQuorum);
  if (!quorum) return;
  genesisSettings.apply(({ kafka: initialBrokers }) => {
    if (quorum.members.every(({ name }) => Object.hasOwn(initialBrokers, name))) return;
    const brokers = quorum.members.map(({ memberId, server }) => ({
      id: defined(memberId, "a broker ID"),
      zone: plan.servers.find(({ name }) => name === server)?.zone ?? server,
    }));
    const spec = { quorum: watchedQuorum(plan, quorum), brokers };
    new ActionResource(
      "kafka-partitions",
      { action: "fabric:KafkaPartitions", spec, secrets: client && { client } },
      opts,
    );
  });
}

/**
 * Sets the Kafka ACLs for clients that authenticate with a certificate. The orderers depend on this step.
 * @param client the operator's certificate. Secret
 */
export function kafkaAclStep(
  quorum: PlannedQuorum,
  target: DeploymentTarget,
  client: pulumi.Input<TlsClient>,
  opts: pulumi.CustomResourceOptions,
): pulumi.Resource {
  const members = quorum.members.map((service) =>
    gateMember(service, target.server(service.server).forSteps),
  );
  const spec = { members };
  return new ActionResource("kafka-acls", { action: "fabric:KafkaAcls", spec, secrets: { client } }, opts);
}
