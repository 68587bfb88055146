import { wantedDefinition } from "../../topology/fabric/definition.js";
import type { Step } from "../step.js";
import { approveAction } from "./actions.js";
import { lookAgain } from "./failures.js";
import { approve, approvedOn, committedOn, usesPackage } from "./lifecycle.js";
import { OrganizationClient } from "./organization-client.js";
import type { ApproveSpec, Secrets } from "./specs.js";
import { until } from "./wait.js";

/** Approves the definition for the organisation, unless it is already approved with the same package. */
export const approveChaincode: Step<ApproveSpec, Secrets> = {
  run({ place, channel, chaincode, packageId, peer: node }, secrets) {
    const { mspId, tlsCaCertificate } = place.organization;
    const own = { mspId, node, tlsCaCertificate };
    const wanted = { ...wantedDefinition(chaincode), packageId };
    return OrganizationClient.use(place, secrets, async (client) => {
      let sent = false;
      await until(client.deadline, `the approval of ${chaincode.name}`, async () => {
        const [committed, approved] = await Promise.all([
          committedOn(client, own, channel, chaincode.name),
          approvedOn(client, own, channel, chaincode),
        ]);
        const action = approveAction(wanted, {
          committed,
          approved: approved === "lost" ? undefined : approved,
        });
        if (action.action === "nothing") return { done: true };
        if (action.action === "refuse") throw client.error(`chaincode ${chaincode.name}`, action.reason);
        if (approved === "lost") {
          const inForce = committed?.sequence === wanted.sequence;
          if (inForce && (await usesPackage(client, own, channel, { name: chaincode.name, packageId })))
            return { done: true };
          throw client.error(
            `${node.name} was rebuilt and lacks the approval of ${chaincode.name} at sequence ${wanted.sequence}, so it cannot change that approval`,
            `if the organisation has another peer, run pulumi up again in a few minutes${inForce ? `; otherwise set sequence: ${wanted.sequence + 1}` : ""}`,
          );
        }
        sent = true;
        const refused = await approve(client, own, channel, chaincode, packageId);
        if (refused && !lookAgain.includes(refused.failure))
          throw client.error(`approving ${chaincode.name}`, refused.reason);
        return { instead: refused?.reason ?? "the approval is not visible yet" };
      });
      return { approved: sent ? "now" : "before" };
    });
  },
};
