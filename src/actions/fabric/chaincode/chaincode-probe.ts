import { failFast } from "../../../runtime/connection-pool.js";
import { withRuntime } from "../../../runtime/create-runtime.js";
import { scaled } from "../../../runtime/limits.js";
import type { Call } from "../../../topology/fabric/state/specs.js";
import { asUser } from "../as-user.js";
import { isDenied, type OrganizationClient, type RequestFailure } from "../organization-client.js";
import { callOf, systemCall } from "../peers.js";
import type { ChaincodeServer, OperatedOrganization, Operations } from "../specs.js";
import { type Target, targetsIn } from "../targets.js";
import { registrationProblem } from "./registration.js";

/** A chaincode service and the peer through which it is called. */
export interface CalledChaincode {
  /** Name of the chaincode's service. */
  readonly service: string;
  readonly server: ChaincodeServer;
  readonly packageId: string;
  readonly peer: string;
  readonly channel: string;
  readonly name: string;
  /** A read-only call that must succeed. Without one, any response from the chaincode is accepted. */
  readonly check?: Call;
  /** Set if the definition's commit may be waiting for other owners. */
  readonly mayWait?: boolean;
}

/** Why a chaincode does not work. */
export interface ChaincodeProblem {
  readonly message: string;
  /** Whether its peer lacks the release, as after a return to older data. */
  readonly isOutdated: boolean;
  /** Whether a policy or an ACL has denied the call, which says nothing about the chaincode. */
  readonly isDenied?: boolean;
}

/** Timeout for one call. A chaincode responds in milliseconds. */
const callSeconds = scaled(10);

/**
 * The default probe. The chaincode need not implement this function, because an error response also proves that it is
 * running: Fabric forwards a call only to a committed, installed and ready chaincode.
 */
const defaultProbeCall: Call = { function: "isInitialized", args: [] };

/**
 * Calls chaincodes concurrently on an organisation's peers as one of its users. Submits no transaction.
 * @returns the problem of each service; undefined for a service that responds
 */
export async function callChaincodes(
  operations: Operations,
  organization: OperatedOrganization,
  chaincodes: readonly CalledChaincode[],
): Promise<ReadonlyMap<string, ChaincodeProblem | undefined>> {
  const targets = targetsIn(organization);
  const peers = organization.peers.filter(({ name }) => chaincodes.some(({ peer }) => peer === name));
  const calls = { operations, deadlineSeconds: callSeconds };
  const callAs = (user?: string) =>
    asUser({ ...calls, user }, { ...organization, peers }, async (client) => {
      const observed = chaincodes.map(async (called): Promise<[string, ChaincodeProblem | undefined][]> => {
        const { service, peer, channel, name, check = defaultProbeCall } = called;
        const target = targets.find(({ node }) => node.name === peer);
        if (!target) return [];
        const response = await client.query(target, callOf(channel, name, check), callSeconds);
        if (called.mayWait && "failure" in response && response.failure === "no-definition") return [];
        if ("payload" in response) return [[service, undefined]];
        if (isDenied(response))
          return [[service, { message: response.reason, isOutdated: false, isDenied: true }]];
        const isIgnored = response.failure === "unreachable" && (await ignoresProbe(client, target, called));
        const message = isIgnored ? undefined : problemOf(called, response);
        if (message === undefined) return [[service, undefined]];
        return [[service, { message, isOutdated: lacksRelease(called, response) }]];
      });
      return new Map((await Promise.all(observed)).flat());
    });
  const problems = await callAs();
  const denied = [...problems].flatMap(([service, problem]) => (problem?.isDenied ? service : []));
  if (denied.length === 0) return problems;
  // An ACL may admit only admins, and a user may have been revoked outside the stack.
  const ofAdmin = [...(await callAs("Admin"))].filter(([service]) => denied.includes(service));
  return new Map([...problems, ...ofAdmin]);
}

/** A chaincode need not respond to an unknown function. It works if its peer responds, and if it registers. */
async function ignoresProbe(
  client: OrganizationClient,
  target: Target,
  { channel, check, server, packageId }: CalledChaincode,
): Promise<boolean> {
  if (check) return false;
  const height = await client.query(
    target,
    systemCall("qscc", "GetChainInfo", [channel], channel),
    callSeconds,
  );
  if ("failure" in height && height.failure === "unreachable") return false;
  return (
    (await withRuntime((runtime) => registrationProblem(server, packageId, runtime), failFast)) === undefined
  );
}

/** Checks whether a rejected call shows that the peer has no definition, or launches another package than the stack's. */
export function lacksRelease(
  { packageId }: Pick<CalledChaincode, "packageId">,
  { failure, reason }: RequestFailure,
): boolean {
  const launched = /could not launch chaincode (\S+):\s/.exec(reason)?.[1];
  return failure === "no-definition" || (launched !== undefined && launched !== packageId);
}

/** Returns the problem that a rejected call indicates, or undefined if the rejection shows a working chaincode. */
export function problemOf(
  { peer, channel, check }: Pick<CalledChaincode, "peer" | "channel" | "check">,
  { failure, reason }: RequestFailure,
): string | undefined {
  switch (failure) {
    case "unreachable":
      return `${peer} does not respond (${reason})`;
    case "no-channel":
      return `${peer} has not joined ${channel}`;
    case "no-definition":
      return `is not committed in ${channel}`;
    case "not-initialized":
      return "is not initialised: its init was never called";
    case "chaincode-unreachable":
      return /chaincode is not installed/.test(reason)
        ? `is not installed at ${peer}`
        : `does not respond to ${peer}`;
    default:
      if (/make sure the chaincode \S+ has been successfully defined/.test(reason))
        return `cannot be called at ${peer}: ${reason}`;
      return check && `fails its check ${check.function}: ${reason}`;
  }
}
