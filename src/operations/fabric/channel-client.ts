import { ChannelOrderers } from "../../actions/fabric/channel/channel-orderers.js";
import { proposalsDirectory } from "../../actions/fabric/channel/proposals.js";
import { ordererConnections } from "../../actions/fabric/orderer-connections.js";
import type { Operations } from "../../actions/fabric/specs.js";
import type { Runtime } from "../../runtime/runtime.js";
import { ordererQuorum } from "../../topology/fabric/plan/ordering/orderer.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { projectPath } from "../stack/exchange.js";
import type { StackRef } from "../stack/stack-ref.js";

/** Timeout for a channel update to be committed. */
const deadlineSeconds = 120;

/** A deployed stack with connections to its servers. */
export interface ConnectedStack {
  readonly stackRef: StackRef;
  readonly plan: Plan;
  readonly runtime: Runtime;
  readonly operations: Operations;
}

/** Returns the client that reads and changes a channel's configuration. @param without an orderer to leave out */
export function channelClient(
  { stackRef, plan, runtime, operations }: ConnectedStack,
  channel: string,
  without?: string,
) {
  const { administrators, channels, orderers: known } = operations;
  const { genesisHash, relays } = channels.find(({ name }) => name === channel) ?? {};
  const orderers = plan.quorums
    .filter(({ name }) => name === ordererQuorum)
    .flatMap((quorum) => ordererConnections(quorum, plan, known.tlsCaCertificate))
    .filter(({ name }) => name !== without);
  return new ChannelOrderers(
    { channel, genesisHash, orderers, relays, deadlineSeconds },
    { ...administrators, stack: operations.stack, clients: {} },
    runtime,
    projectPath(stackRef, proposalsDirectory),
  );
}
