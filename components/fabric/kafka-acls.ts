import type * as pulumi from "@pulumi/pulumi";
import { gateMember } from "../../src/steps/gates/member.js";
import type { TlsClient } from "../../src/steps/tls-over.js";
import type { PlannedQuorum } from "../../src/topology/model/quorum.js";
import type { DeploymentTarget } from "../deployment-target.js";
import { step } from "../step.js";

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
  const spec = { step: "kafka-rights", members };
  return step("kafka-rights", { step: "kafka-rights", spec, secrets: { client } }, opts);
}
