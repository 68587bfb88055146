import { connect } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { socketDirectory } from "../../runtime/socket-directory.js";
import type { PartnerCheckSpec } from "../../state/deployment.js";
import type { Action } from "../action.js";
import { partnerCheck } from "../partners.js";
import type { GateMember } from "../specs.js";

/** A quorum member whose container or StatefulSet Pulumi is about to delete. */
export interface DeletionSpec {
  /** Network ID. */
  readonly network: string;
  readonly quorum: string;
  /** The member as last applied. */
  readonly member: GateMember;
  /** Set if the stack has partners. After a failed update, the stack's own check lacks the members that it created. */
  readonly partnerCheck?: PartnerCheckSpec | undefined;
}

/** The Pulumi program's reply when the deletion may proceed. Any other reply is the reason for a refusal. */
export const allowed = "allowed";

/** Returns the path of the Unix socket on which a network's Pulumi program listens during an update. */
export function deletionSocket(network: string): string {
  return join(socketDirectory(), `consortium-${network}.sock`);
}

/**
 * Asks the running Pulumi program for permission to delete a member. `pulumi destroy` does not run the program, so only
 * the partner check applies to it.
 */
export const requestDeletion: Action<DeletionSpec> = {
  async run(spec, _secrets, _previous, acceptedFor) {
    const reply = await text(connect(deletionSocket(spec.network)).end(JSON.stringify(spec))).catch(
      async (error: NodeJS.ErrnoException) => {
        if (error.code !== "ENOENT" && error.code !== "ECONNREFUSED") throw error;
        if (spec.partnerCheck) await partnerCheck.run(spec.partnerCheck, {}, undefined, acceptedFor);
        return allowed;
      },
    );
    if (reply !== allowed)
      throw new Error(reply || `${spec.member.name} was not deleted: the quorum check was interrupted`);
  },
};
