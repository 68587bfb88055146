import type * as pulumi from "@pulumi/pulumi";
import { gateMember } from "../../steps/gates/member.js";
import type { TlsClient } from "../../steps/tls-over.js";
import type { PlannedQuorum } from "../../topology/model/quorum.js";
import type { Ground } from "../ground.js";
import { step } from "../step.js";

/**
 * Sets the brokers' ACLs for certificate holders. The orderers depend on this step.
 * @param client the operator's certificate. Secret
 */
export function kafkaRights(
  quorum: PlannedQuorum,
  ground: Ground,
  client: pulumi.Input<TlsClient>,
  opts: pulumi.CustomResourceOptions,
): pulumi.Resource {
  const members = quorum.members.map((service) =>
    gateMember(service, ground.server(service.server).forSteps),
  );
  const spec = { step: "kafka-rights", members };
  return step("kafka-rights", { step: "kafka-rights", spec, secrets: { client } }, opts);
}
