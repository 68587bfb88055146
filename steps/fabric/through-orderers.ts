import { shortReason } from "../../hosts/exchange.js";
import type { OrdererClient, OrdererRefusal } from "./orderer-client.js";
import { type Attempt, type Deadline, until } from "./wait.js";

/**
 * Asks orderers one after the other until one gives what is wanted, or refuses it for good.
 * @param what they shall do, e.g. `give its configuration`
 * @param first which of them is asked first. Default: 0
 */
export function throughOrderers<T extends Uint8Array | "taken">(
  orderers: readonly OrdererClient[],
  {
    deadline,
    what,
    first = 0,
  }: { readonly deadline: Deadline; readonly what: string; readonly first?: number },
  ask: (client: OrdererClient) => Promise<T | OrdererRefusal>,
): Promise<T | OrdererRefusal> {
  let turn = first;
  return until(deadline, `an orderer to ${what}`, async (): Promise<Attempt<T | OrdererRefusal>> => {
    const client = orderers[turn % orderers.length];
    if (!client) throw new Error(`there is no orderer to ${what}`);
    turn += 1;
    const { name } = client.orderer;
    try {
      const answer = await ask(client);
      if (answer === "taken" || answer instanceof Uint8Array || !passes(answer)) return { done: answer };
      return { instead: `${name}: ${answer.info || answer.status}` };
    } catch (error) {
      return { instead: `${name}: ${shortReason(error)}` };
    }
  });
}

/**
 * Whether an orderer may answer otherwise in a moment. One that has just lost its leader counts no consenter as alive, and
 * takes no change of them before a new leader has told it the number.
 */
export function passes({ status, info }: OrdererRefusal): boolean {
  return status === "SERVICE_UNAVAILABLE" || info.includes("configuration will result in quorum loss");
}
