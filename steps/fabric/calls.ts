import type { ChaincodeCall } from "../../topology/fabric/blocks/index.js";
import { logsOf } from "./errors.js";
import type { Failure } from "./failures.js";
import type { OrganizationClient } from "./organization-client.js";
import type { Call } from "./specs.js";
import type { Target } from "./targets.js";
import { type Attempt, until } from "./wait.js";

/** A call of a chaincode of a channel. */
export const callOf = (channel: string, chaincode: string, call: Call): ChaincodeCall => ({
  channel,
  chaincode,
  ...call,
});

/** Returns a chaincode's answer; waits while its peer or its server is not available yet. */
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
    throw client.error(`asking ${call.chaincode} on ${name} for ${call.function}`, answer.reason);
  });
}
