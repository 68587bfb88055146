import { common, peer } from "@hyperledger/fabric-protos";
import type { ChaincodeCall } from "../../protocols/fabric/blocks/index.js";
import { type Attempt, pollUntil } from "../../runtime/poll.js";
import type { Call } from "../../topology/fabric/state/specs.js";
import type { Failure } from "./failures.js";
import type { ChaincodeResponse, OrganizationClient } from "./organization-client.js";
import type { Target } from "./targets.js";

/** The queries that a peer allows only to its own admins (core/aclmgmt/defaultaclprovider.go). */
const adminOnly = [
  "JoinChain",
  "InstallChaincode",
  "QueryInstalledChaincodes",
  "QueryApprovedChaincodeDefinition",
];

/** Builds a call to a system chaincode. Without a channel, the call applies to the peer itself. */
export const systemCall = (
  chaincode: "cscc" | "qscc" | "_lifecycle",
  name: string,
  args: ChaincodeCall["args"],
  channel = "",
): ChaincodeCall => ({
  channel,
  chaincode,
  function: name,
  args,
  ...(adminOnly.includes(name) && { needsCaller: true }),
});

/** Returns the payload of a response. @throws Error when the call was rejected */
export function payloadOf(
  client: OrganizationClient,
  target: Target,
  what: string,
  response: ChaincodeResponse,
): Buffer {
  if ("payload" in response) return response.payload;
  const { name } = target.node;
  throw client.error(
    `the request to ${name} failed (${what})`,
    response.reason,
    client.logsHint(target.node),
  );
}

/** Returns the names of the channels that a peer has joined. */
export async function joinedChannels(client: OrganizationClient, target: Target): Promise<string[]> {
  const response = await client.queryWithRetry(target, systemCall("cscc", "GetChannels", []));
  const payload = payloadOf(client, target, "the list of channels", response);
  return peer.ChannelQueryResponse.deserializeBinary(payload)
    .getChannelsList()
    .map((channel) => channel.getChannelId());
}

/** Returns a channel's height on a peer, or undefined when the peer has not joined it. */
export async function queryPeerHeight(
  client: OrganizationClient,
  target: Target,
  channel: string,
): Promise<number | undefined> {
  const call = systemCall("qscc", "GetChainInfo", [channel], channel);
  const response = await client.queryWithRetry(target, call);
  if ("failure" in response && response.failure === "no-channel") return undefined;
  const payload = payloadOf(client, target, `the height of ${channel}`, response);
  return common.BlockchainInfo.deserializeBinary(payload).getHeight();
}

/** Queries all peers concurrently. @returns the responses by peer */
export async function queryEachPeer<T>(
  targets: readonly Target[],
  query: (target: Target) => Promise<T>,
): Promise<Record<string, T>> {
  return Object.fromEntries(
    await Promise.all(targets.map(async (target) => [target.node.name, await query(target)] as const)),
  );
}

/** Builds a call to a chaincode in a channel. */
export const callOf = (channel: string, chaincode: string, call: Call): ChaincodeCall => ({
  channel,
  chaincode,
  ...call,
});

/** Returns a chaincode's response as text. */
export const textOf = ({ payload }: { readonly payload: Buffer }) => payload.toString().trimEnd();

/** Queries a chaincode. Retries while the peer or the chaincode server is unavailable. */
export function queryChaincodeWithRetry(
  client: OrganizationClient,
  target: Target,
  call: ChaincodeCall,
): Promise<string> {
  const waitFor: readonly Failure[] = [
    "unreachable",
    "chaincode-unreachable",
    "not-initialized",
    "no-channel",
    "no-definition",
  ];
  const { name } = target.node;
  return pollUntil(client.deadline, `${call.chaincode} on ${name}`, async (): Promise<Attempt<string>> => {
    const response = await client.query(target, call);
    if ("payload" in response) return { done: textOf(response) };
    if (waitFor.includes(response.failure))
      return { observed: `${response.reason} (${client.logsHint(target.node)})` };
    throw client.error(`calling ${call.function} of ${call.chaincode} on ${name}`, response.reason);
  });
}
