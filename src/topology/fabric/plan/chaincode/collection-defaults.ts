import type {
  ChaincodeSettings,
  CollectionSettings,
  FabricSettings,
} from "../../../../config/fabric/schema.js";
import {
  collectionsIn,
  type Definition,
  fabricCollectionDefaults,
  normalCollection,
} from "../../../../protocols/fabric/definition.js";
import { sortedEntries } from "../../../plan/names.js";
import { allNamed, indexBy } from "../../../plan/services-on.js";
import { chaincodeSubject } from "../../changes/history/records.js";
import { hasOtherOwners } from "../../rules/stack.js";
import type { FabricContext } from "../context.js";
import type { PlannedChaincode } from "../types.js";
import type { NamedChaincode } from "./chaincode-build.js";

/** The chaincode definitions of a deployed network. */
export interface DeployedDefinitions {
  /** By {@link chaincodeSubject}, including those that the stack file no longer has. */
  readonly committed: ReadonlyMap<string, Definition | undefined>;
  /** Those of the last update, which may have stopped before or after a commit. */
  readonly planned: readonly PlannedChaincode[];
  /** Whether the next update is a repair, which must commit no new definition for a default. */
  readonly isRepair: boolean;
}

declare module "../../../plan/context.js" {
  interface Packages {
    readonly definitions?: DeployedDefinitions;
  }
}

/**
 * The default `maxPeerCount`. An endorser sends the data to the eligible peers that it knows, up to this number (Fabric,
 * gossip/privdata/distributor.go). The actual number of peers would change the definition with every new peer.
 */
export const everyEligiblePeer = 1000;

/** Checks whether Fabric's tools or other owners read the same collections, and would apply Fabric's defaults to them. */
export function isReadByOthers(
  fabric: FabricSettings,
  channel: FabricSettings["channels"][string] | undefined,
  { collectionsFile }: Pick<ChaincodeSettings, "collectionsFile">,
): boolean {
  return collectionsFile !== undefined || (channel !== undefined && hasOtherOwners(fabric, channel));
}

const definitionsOf = indexBy(({ channel, name }: PlannedChaincode) => chaincodeSubject(channel, name));

/**
 * Returns a chaincode's collections with their defaults. A deployed collection keeps its access, and the rule
 * `collection-unstated` demands the values that a reader of the stack file would not expect.
 */
export function planCollections(
  { fabric, packages: { definitions } }: FabricContext,
  { channel, name, isNext }: NamedChaincode,
  settings: ChaincodeSettings,
): CollectionSettings[] {
  const committed = definitions?.committed.get(chaincodeSubject(channel, name));
  const last = definitionsOf(definitions?.planned ?? [], chaincodeSubject(channel, name)).find(
    (one) => Boolean(one.isNext) === Boolean(isNext),
  );
  const versions = [committed ? collectionsIn(committed) : [], last?.collections.map(normalCollection) ?? []];
  const known = (definitions?.isRepair ? versions.toReversed() : versions).flat();
  // A stated sequence that is committed allows no other content.
  const isFixed = definitions?.isRepair || (committed && committed.sequence === settings.sequence);
  const maxPeerCount = (deployed: number | undefined) => {
    if (!isReadByOthers(fabric, fabric.channels[channel], settings))
      return (isFixed ? deployed : undefined) ?? everyEligiblePeer;
    return deployed === everyEligiblePeer ? deployed : fabricCollectionDefaults.maxPeerCount;
  };
  return settings.collections.map((written) => {
    const [deployed] = allNamed(known, written.name);
    const defaults = Object.entries({
      maxPeerCount: maxPeerCount(deployed?.maxPeerCount),
      memberOnlyRead: deployed?.memberOnlyRead ?? true,
      memberOnlyWrite: deployed?.memberOnlyWrite ?? true,
    });
    // Fabric's defaults are left out, and the keys are in the schema's order, so that the same definition is the same input.
    const differing = defaults.filter(([key, value]) => value !== Object(fabricCollectionDefaults)[key]);
    return Object.fromEntries(
      sortedEntries({ ...Object.fromEntries(differing), ...written }),
    ) as CollectionSettings;
  });
}
