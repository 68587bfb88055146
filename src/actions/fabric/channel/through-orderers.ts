import { shortReason } from "../../../runtime/exchange.js";
import { type Attempt, type Deadline, pollUntil } from "../../../runtime/poll.js";
import { SignerError } from "../../signer-error.js";
import type { OrdererClient, OrdererRefusal } from "../orderer-client.js";

/**
 * Sends a request to each orderer in turn until one accepts it. A rejection is returned only after all were tried,
 * because a single orderer may lack the channel or be faulty.
 * @param what the action, for messages, e.g. `create the channel`
 * @param first index of the first orderer to try
 * @returns the rejection, or undefined if an orderer accepted the request
 */
export function sendToAnyOrderer(
  orderers: readonly OrdererClient[],
  { deadline, what, first }: { readonly deadline: Deadline; readonly what: string; readonly first: number },
  send: (client: OrdererClient) => Promise<OrdererRefusal | undefined>,
): Promise<OrdererRefusal | undefined> {
  let turn = first;
  let refused: { readonly refusal: OrdererRefusal; readonly lastTurn: number } | undefined;
  return pollUntil(
    deadline,
    `an orderer to ${what}`,
    async (): Promise<Attempt<OrdererRefusal | undefined>> => {
      const client = orderers[turn % orderers.length];
      if (!client) throw new Error(`there is no orderer to ${what}`);
      turn += 1;
      const { name } = client.orderer;
      const isFirstRound = turn - first < orderers.length;
      const response = await send(isFirstRound ? client.withShortTimeout() : client).catch(
        unreachableOrderer,
      );
      if (!response) return { done: undefined };
      if (!isTransientRejection(response))
        refused ??= { refusal: response, lastTurn: turn + orderers.length - 1 };
      const remedy = response.info.includes(quorumLoss)
        ? ". Start the orderer that is down. If it is lost, remove it in an update that adds no orderer"
        : "";
      return turn === refused?.lastTurn
        ? { done: refused.refusal }
        : { observed: `${name}: ${response.info || response.status}${remedy}` };
    },
  );
}

/** Converts a failed call to a transient rejection. @throws SignerError, because another orderer cannot help */
export function unreachableOrderer(error: unknown): OrdererRefusal {
  if (error instanceof SignerError) throw error;
  return { status: "SERVICE_UNAVAILABLE", info: shortReason(error) };
}

const quorumLoss = "configuration will result in quorum loss";

/**
 * Checks whether a rejection is transient. An orderer that has just lost its Raft leader treats all consenters as down,
 * and rejects consenter changes until a new leader reports how many are active.
 */
export function isTransientRejection({ status, info }: OrdererRefusal): boolean {
  return status === "SERVICE_UNAVAILABLE" || info.includes(quorumLoss);
}
