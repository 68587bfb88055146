import type { HostOrPod } from "../../hosts/pod.js";
import { asUser } from "./as-user.js";
import { callOf } from "./calls.js";
import type { Refused } from "./organization-client.js";
import type { Call, OperatedOrganization, Operations } from "./specs.js";
import { targetsIn } from "./targets.js";

/** A chaincode beside one peer, to be called through that peer. */
export interface CalledChaincode {
  /** Name of its service. */
  readonly service: string;
  readonly peer: string;
  readonly channel: string;
  readonly name: string;
  /** A read-only call that it must answer. Without one any answer of its own will do. */
  readonly check?: Call;
}

/** Seconds for one call. A chaincode answers in milliseconds. */
const callSeconds = 10;

/** A call that hardly any program knows. Fabric passes it on only when the program is committed, installed and ready. */
const anyCall: Call = { function: "isInitialized", args: [] };

/**
 * Calls chaincodes at an organisation's peers as one of its users, all at the same time. Nothing is ordered.
 * @param at one of the organisation's servers, through which its peers are reached
 * @returns what is wrong, by service; undefined for one that answers
 */
export function callChaincodes(
  operations: Operations,
  organization: OperatedOrganization,
  at: HostOrPod,
  chaincodes: readonly CalledChaincode[],
): Promise<ReadonlyMap<string, string | undefined>> {
  const targets = targetsIn(organization);
  const calls = { operations, deadlineSeconds: callSeconds };
  return asUser(calls, { ...organization, server: at }, async (client) => {
    const seen = chaincodes.map(async (called) => {
      const { service, peer, channel, name, check = anyCall } = called;
      const target = targets.find(({ node }) => node.name === peer);
      if (!target) return [];
      const answer = await client.ask(target, callOf(channel, name, check), callSeconds);
      return [[service, "failure" in answer ? problemOf(called, answer) : undefined] as const];
    });
    return new Map((await Promise.all(seen)).flat());
  });
}

/** What keeps a transaction from working, from a refused call; undefined when nothing does. */
export function problemOf(
  { peer, channel, check }: Pick<CalledChaincode, "peer" | "channel" | "check">,
  { failure, reason }: Refused,
): string | undefined {
  switch (failure) {
    case "unreachable":
      return `${peer} does not answer (${reason})`;
    case "no-channel":
      return `${peer} has not joined ${channel}`;
    case "no-definition":
      return `is not committed in ${channel}`;
    case "not-initialized":
      return "is not initialised: its init was never called";
    case "chaincode-away":
      return /chaincode is not installed/.test(reason)
        ? `is not installed at ${peer}`
        : `does not answer ${peer}`;
    default:
      if (/make sure the chaincode \S+ has been successfully defined/.test(reason))
        return `cannot be called at ${peer}: ${reason}`;
      return check && `refuses its check ${check.function}: ${reason}`;
  }
}
