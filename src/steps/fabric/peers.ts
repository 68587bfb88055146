import { common, peer } from "@hyperledger/fabric-protos";
import type { ChaincodeCall } from "../../topology/fabric/blocks/index.js";
import { logsHint } from "./errors.js";
import type { ChaincodeResponse, OrganizationClient } from "./organization-client.js";
import type { Target } from "./targets.js";

/** Builds a call to a system chaincode. Without a channel, the call applies to the peer itself. */
export const systemCall = (
  chaincode: "cscc" | "qscc" | "_lifecycle",
  name: string,
  args: ChaincodeCall["args"],
  channel = "",
): ChaincodeCall => ({ channel, chaincode, function: name, args });

/** Returns the payload of a response. @throws AdminError when the call was rejected */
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
    logsHint(client.place, target.node),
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
