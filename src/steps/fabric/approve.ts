import { pollUntil } from "../../runtime/poll.js";
import { desiredDefinition, withSequence } from "../../topology/fabric/definition.js";
import { approveAction } from "./actions.js";
import { retryableFailures } from "./failures.js";
import { approve, queryApproved, queryCommitted, usesPackage } from "./lifecycle.js";
import { adminStep } from "./organization-client.js";
import type { ApproveSpec } from "./specs.js";

/** Approves the definition for the organisation, unless it is already approved with the same package. */
export const approveChaincode = adminStep(
  async (client, { place, channel, chaincode: written, packageId, peer: node }: ApproveSpec) => {
    const { mspId, tlsCaCertificate } = place.organization;
    const own = { mspId, node, tlsCaCertificate };
    let sent = false;
    const sequence = await pollUntil(client.deadline, `the approval of ${written.name}`, async () => {
      const committed = await queryCommitted(client, own, channel, written.name);
      const chaincode = withSequence(written, committed);
      const desired = { ...desiredDefinition(chaincode), packageId };
      const approved = await queryApproved(client, own, channel, chaincode);
      const action = approveAction(desired, {
        committed,
        approved: approved === "lost" ? undefined : approved,
      });
      if (action.action === "nothing") return { done: desired.sequence };
      if (action.action === "refuse") throw client.error(`chaincode ${chaincode.name}`, action.reason);
      if (approved === "lost") {
        const inForce = committed?.sequence === desired.sequence;
        if (inForce && (await usesPackage(client, own, channel, { name: chaincode.name, packageId })))
          return { done: desired.sequence };
        const next =
          written.sequence === undefined ? "change `version`" : `set sequence: ${desired.sequence + 1}`;
        throw client.error(
          `${node.name} was rebuilt and lacks the approval of ${chaincode.name} at sequence ${desired.sequence}, so it cannot change that approval`,
          `if the organisation has another peer, run pulumi up again in a few minutes${inForce ? `; otherwise ${next}` : ""}`,
        );
      }
      sent = true;
      const refused = await approve(client, own, channel, chaincode, packageId);
      if (refused && !retryableFailures.includes(refused.failure))
        throw client.error(`approving ${chaincode.name}`, refused.reason);
      return { instead: refused?.reason ?? "the approval is not visible yet" };
    });
    return { approved: sent ? "now" : "before", sequence };
  },
);
