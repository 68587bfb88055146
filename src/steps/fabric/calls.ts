import { type Attempt, pollUntil } from "../../runtime/poll.js";
import type { ChaincodeCall } from "../../topology/fabric/blocks/index.js";
import { logsHint } from "./errors.js";
import type { Failure } from "./failures.js";
import type { OrganizationClient } from "./organization-client.js";
import type { Call } from "./specs.js";
import type { Target } from "./targets.js";

/** Builds a call to a chaincode in a channel. */
export const callOf = (channel: string, chaincode: string, call: Call): ChaincodeCall => ({
  channel,
  chaincode,
  ...call,
});

/** Queries a chaincode. Retries while the peer or the chaincode server is unavailable. */
export function queryChaincodeWithRetry(
  client: OrganizationClient,
  target: Target,
  call: ChaincodeCall,
): Promise<string> {
  const waitFor: readonly Failure[] = [
    "unreachable",
    "chaincode-away",
    "not-initialized",
    "no-channel",
    "no-definition",
  ];
  const { name } = target.node;
  return pollUntil(client.deadline, `${call.chaincode} on ${name}`, async (): Promise<Attempt<string>> => {
    const response = await client.query(target, call);
    if ("payload" in response) return { done: response.payload.toString().trimEnd() };
    if (waitFor.includes(response.failure))
      return { instead: `${response.reason} (${logsHint(client.place, target.node)})` };
    throw client.error(`calling ${call.function} of ${call.chaincode} on ${name}`, response.reason);
  });
}
