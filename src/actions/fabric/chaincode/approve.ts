import {
  type DefinedChaincode,
  type Definition,
  desiredDefinition,
  withSequence,
} from "../../../protocols/fabric/definition.js";
import { pollUntil } from "../../../runtime/poll.js";
import type { Waiting } from "../../../state/actions.js";
import type { ApproveSpec } from "../../../topology/fabric/state/specs.js";
import { retryableFailures } from "../failures.js";
import { adminAction, type OrganizationClient } from "../organization-client.js";
import { callOf } from "../peers.js";
import type { Target } from "../targets.js";
import { approveAction, sharedStage } from "./actions.js";
import { approve, queryApproved, queryCommitted, usesPackage } from "./lifecycle.js";

/** Approves the definition for the organisation, unless it is already approved with the same package. */
export const approveChaincode = adminAction<ApproveSpec, Waiting & { readonly sequence: number }>(
  async (client, { adminContext, channel, chaincode: written, packageId, peer: node, shared }, previous) => {
    const { mspId, tlsCaCertificate } = adminContext.organization;
    const own = { mspId, node, tlsCaCertificate };
    let sent = false;
    if (shared) {
      const { sequence = 1 } = written;
      const committed = await queryCommitted(client, own, channel, written.name);
      const stage = sharedStage(desiredDefinition({ ...written, sequence }), committed, shared);
      // An empty `waiting` makes the next update run this action again. The commit action reports the reason.
      if (stage.action !== "proceed") return { sequence, ...(stage.action === "wait" && { waiting: [] }) };
    }
    const sequence = await pollUntil(client.deadline, `the approval of ${written.name}`, async () => {
      const committed = await queryCommitted(client, own, channel, written.name);
      const chaincode = withSequence(written, committed);
      const desired = { ...desiredDefinition(chaincode), packageId };
      if (written.sequence === undefined && committed && chaincode.sequence > committed.sequence)
        await requireOwnDefinition(client, own, { channel, chaincode }, committed, previous?.sequence);
      const approved = await queryApproved(client, own, channel, chaincode);
      const action = approveAction(
        desired,
        {
          committed,
          approved: approved === "lost" ? undefined : approved,
        },
        shared,
      );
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
      return { observed: refused?.reason ?? "the approval is not visible yet" };
    });
    return { approved: sent ? "now" : "before", sequence };
  },
);

/**
 * Checks that a derived sequence may supersede the committed definition.
 * @param approved the sequence that the stack approved last. A new or replaced resource has none, and applies the stack file
 * @throws Error if that would undo a definition that the stack did not approve, or skip `init`
 */
async function requireOwnDefinition(
  client: OrganizationClient,
  own: Target,
  { channel, chaincode: { name, init } }: { readonly channel: string; readonly chaincode: DefinedChaincode },
  committed: Definition,
  approved = Infinity,
): Promise<void> {
  if (committed.sequence > approved)
    throw client.error(
      `sequence ${committed.sequence} of ${name} was committed outside this stack, and differs from the stack file`,
      `copy its version, policy and collections from npx consortium chaincode list into the stack file. To restore the stack's definition instead, run: pulumi up --replace '**::${channel}-${name}-approve-*'`,
    );
  if (!init || committed.sequence > 1) return;
  const response = await client.query(own, callOf(channel, name, { function: "isInitialized", args: [] }));
  if ("failure" in response && response.failure === "not-initialized")
    throw client.error(
      `init of ${name} has not succeeded yet, and is called only for the first definition`,
      `restore the version, policy and collections until it has succeeded. Or remove \`init\`, and call it with npx consortium chaincode invoke`,
    );
}
