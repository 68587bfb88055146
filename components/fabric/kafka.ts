import type * as pulumi from "@pulumi/pulumi";
import { gateMember, watchedQuorum } from "../../src/actions/gates/member.js";
import type { TlsClient } from "../../src/actions/tls-over.js";
import { ActionResource } from "../../src/program/action.js";
import { dataDirectories } from "../../src/program/fabric/data-directories.js";
import type { FabricDeployment, PartOptions } from "../../src/program/fabric/deployment.js";
import { defined } from "../../src/program/outputs.js";
import type { FabricGenesisSettings } from "../../src/topology/fabric/changes/history/genesis-record.js";
import { kafkaQuorum } from "../../src/topology/fabric/plan/ordering/kafka/brokers.js";
import type { Plan } from "../../src/topology/plan/model/plan.js";
import type { PlannedQuorum } from "../../src/topology/plan/model/quorum.js";
import { Quorum } from "../quorum.js";

interface MessagingOptions extends PartOptions {
  /** The operator's certificate, if the members require one. Secret. */
  readonly client: pulumi.Input<TlsClient> | undefined;
}

/** The ZooKeeper ensemble, in which the brokers keep their metadata. */
export class ZooKeeper extends Quorum {
  constructor(
    quorum: PlannedQuorum,
    { plan, previous, target, material }: FabricDeployment,
    options: MessagingOptions,
  ) {
    super("consortium:fabric:ZooKeeper", quorum, target, {
      ...options,
      material,
      ...dataDirectories(plan, quorum, target, { previous }),
    });
  }
}

/** The Kafka brokers, which have one topic for each channel. */
export class Kafka extends Quorum {
  /** What the orderers wait for: the brokers' health and, if clients authenticate, their ACLs. */
  readonly usable: pulumi.Resource;

  constructor(
    quorum: PlannedQuorum,
    { plan, previous, target, material }: FabricDeployment,
    options: MessagingOptions,
  ) {
    super("consortium:fabric:Kafka", quorum, target, {
      ...options,
      material,
      ...dataDirectories(plan, quorum, target, { previous }),
    });
    const { client, parent } = options;
    const members = quorum.members.map((service) =>
      gateMember(service, target.server(service.server).forActions),
    );
    this.usable = client
      ? new ActionResource(
          "kafka-acls",
          { action: "fabric:KafkaAcls", spec: { members }, secrets: { client } },
          { parent, dependsOn: [this.healthGate] },
        )
      : this.healthGate;
  }
}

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
