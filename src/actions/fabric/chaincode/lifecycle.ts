import { peer } from "@hyperledger/fabric-protos";
import type { Definition } from "../../../protocols/fabric/definition.js";
import { readDefinition, writeDefinition } from "../../../protocols/fabric/definition-message.js";
import type { ChaincodeDefinition } from "../../../topology/fabric/state/specs.js";
import type { ChaincodeResponse, OrganizationClient, RequestFailure } from "../organization-client.js";
import { payloadOf, systemCall } from "../peers.js";
import type { Target } from "../targets.js";

const {
  ApproveChaincodeDefinitionForMyOrgArgs,
  ChaincodeSource,
  CheckCommitReadinessArgs,
  CheckCommitReadinessResult,
  CommitChaincodeDefinitionArgs,
  QueryApprovedChaincodeDefinitionArgs,
  QueryApprovedChaincodeDefinitionResult,
  QueryChaincodeDefinitionArgs,
  QueryChaincodeDefinitionResult,
  QueryInstalledChaincodesArgs,
  QueryInstalledChaincodesResult,
} = peer.lifecycle;

/** Queries a peer for the channel's committed definition. */
export async function queryCommitted(
  client: OrganizationClient,
  target: Target,
  channel: string,
  name: string,
): Promise<Definition | undefined> {
  const args = new QueryChaincodeDefinitionArgs();
  args.setName(name);
  const what = "QueryChaincodeDefinition";
  const response = await client.queryWithRetry(target, lifecycleCall(channel, what, args));
  const payload = definitionIn(client, target, what, response);
  return payload && readDefinition(QueryChaincodeDefinitionResult.deserializeBinary(payload));
}

/** Queries a peer for all definitions that are committed on a channel, by chaincode. */
export async function queryAllCommitted(client: OrganizationClient, target: Target, channel: string) {
  const what = "QueryChaincodeDefinitions";
  const call = lifecycleCall(channel, what, new peer.lifecycle.QueryChaincodeDefinitionsArgs());
  const payload = payloadOf(client, target, what, await client.queryWithRetry(target, call));
  return new Map(
    peer.lifecycle.QueryChaincodeDefinitionsResult.deserializeBinary(payload)
      .getChaincodeDefinitionsList()
      .map((one) => [one.getName(), readDefinition(one)]),
  );
}

/**
 * Queries the approval of the peer's organisation at a sequence. The package ID is empty if no package was approved.
 * Returns `lost` if a rebuilt peer lacks the approval, which is private data that only peers of its organisation hold.
 */
export async function queryApproved(
  client: OrganizationClient,
  target: Target,
  channel: string,
  { name, sequence }: Pick<ChaincodeDefinition, "name" | "sequence">,
): Promise<(Definition & { readonly packageId: string }) | "lost" | undefined> {
  const args = new QueryApprovedChaincodeDefinitionArgs();
  args.setName(name);
  args.setSequence(sequence);
  const what = "QueryApprovedChaincodeDefinition";
  const response = await client.queryWithRetry(target, lifecycleCall(channel, what, args));
  if ("failure" in response && response.failure === "no-private-data") return "lost";
  const payload = definitionIn(client, target, what, response);
  const found = payload && QueryApprovedChaincodeDefinitionResult.deserializeBinary(payload);
  const packageId = found?.getSource()?.getLocalPackage()?.getPackageId() ?? "";
  return found && { ...readDefinition(found), packageId };
}

/**
 * Queries which organisations approved exactly this definition, by MSP ID. For one that approved another, Fabric 3
 * names the fields that differ.
 */
export async function queryCommitReadiness(
  client: OrganizationClient,
  target: Target,
  channel: string,
  chaincode: ChaincodeDefinition,
): Promise<{ approvals: Record<string, boolean>; mismatches: Map<string, string[]> } | "outdated"> {
  const args = writeDefinition(new CheckCommitReadinessArgs(), chaincode);
  const call = lifecycleCall(channel, "CheckCommitReadiness", args);
  const response = await client.queryWithRetry(target, call);
  if ("failure" in response && response.failure === "outdated") return "outdated";
  const payload = payloadOf(client, target, `the approvals of ${chaincode.name}`, response);
  const result = CheckCommitReadinessResult.deserializeBinary(payload);
  return {
    approvals: Object.fromEntries([...result.getApprovalsMap().entries()]),
    mismatches: new Map(
      [...result.getMismatchesMap().entries()].map(([id, one]) => [id, one.getItemsList()]),
    ),
  };
}

/** Approves a definition for the organisation. @returns the failure, if any */
export function approve(
  client: OrganizationClient,
  own: Target,
  channel: string,
  chaincode: ChaincodeDefinition,
  packageId: string,
): Promise<RequestFailure | undefined> {
  const local = new ChaincodeSource.Local();
  local.setPackageId(packageId);
  const source = new ChaincodeSource();
  source.setLocalPackage(local);
  const args = writeDefinition(new ApproveChaincodeDefinitionForMyOrgArgs(), chaincode);
  args.setSource(source);
  return client.order([own], lifecycleCall(channel, "ApproveChaincodeDefinitionForMyOrg", args));
}

/** Commits a definition that enough organisations approved. @returns the failure, if any */
export function commit(
  client: OrganizationClient,
  endorsers: readonly Target[],
  channel: string,
  chaincode: ChaincodeDefinition,
): Promise<RequestFailure | undefined> {
  return client.order(endorsers, commitCall(channel, chaincode));
}

/** Returns the call that commits a definition. */
export function commitCall(channel: string, chaincode: ChaincodeDefinition) {
  const args = writeDefinition(new CommitChaincodeDefinitionArgs(), chaincode);
  return lifecycleCall(channel, "CommitChaincodeDefinition", args);
}

/** Queries the packages that are installed on a peer. */
export async function queryInstalled(client: OrganizationClient, target: Target) {
  const call = lifecycleCall("", "QueryInstalledChaincodes", new QueryInstalledChaincodesArgs());
  const response = await client.queryWithRetry(target, call);
  const payload = payloadOf(client, target, "the list of installed packages", response);
  return QueryInstalledChaincodesResult.deserializeBinary(payload).getInstalledChaincodesList();
}

/** Checks whether a peer runs a committed chaincode from this package. This works even if the approval is `lost`. */
export async function usesPackage(
  client: OrganizationClient,
  target: Target,
  channel: string,
  { name, packageId }: { readonly name: string; readonly packageId: string },
): Promise<boolean> {
  return (await queryInstalled(client, target))
    .filter((installed) => installed.getPackageId() === packageId)
    .flatMap((installed) => installed.getReferencesMap().get(channel)?.getChaincodesList() ?? [])
    .some((chaincode) => chaincode.getName() === name);
}

function definitionIn(
  client: OrganizationClient,
  target: Target,
  what: string,
  response: ChaincodeResponse,
): Uint8Array | undefined {
  if ("failure" in response && response.failure === "no-definition") return undefined;
  return payloadOf(client, target, what, response);
}

interface Arguments {
  serializeBinary(): Uint8Array;
}

const lifecycleCall = (channel: string, name: string, args: Arguments) =>
  systemCall("_lifecycle", name, [args.serializeBinary()], channel);
