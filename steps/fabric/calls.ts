import type { ChaincodeCall } from "../../topology/fabric/blocks/index.js";
import { logsOf } from "./errors.js";
import type { Failure } from "./failures.js";
import type { OrganizationClient } from "./organization-client.js";
import type { Call } from "./specs.js";
import type { Target } from "./targets.js";
import { type Attempt, until } from "./wait.js";

/** Builds a call to a chaincode in a channel. */
export const callOf = (channel: string, chaincode: string, call: Call): ChaincodeCall => ({
  channel,
  chaincode,
  ...call,
});

/** Queries a chaincode. Retries while the peer or the chaincode server is unavailable. */
export function answerOf(client: OrganizationClient, target: Target, call: ChaincodeCall): Promise<string> {
  const waitFor: readonly Failure[] = [
    "unreachable",
    "chaincode-away",
    "not-initialized",
    "no-channel",
    "no-definition",
  ];
  const { name } = target.node;
  return until(client.deadline, `${call.chaincode} on ${name}`, async (): Promise<Attempt<string>> => {
    const answer = await client.ask(target, call);
    if ("payload" in answer) return { done: answer.payload.toString().trimEnd() };
    if (waitFor.includes(answer.failure))
      return { instead: `${answer.reason} (${logsOf(client.place, target.node)})` };
    throw client.error(`calling ${call.function} of ${call.chaincode} on ${name}`, answer.reason);
  });
}
