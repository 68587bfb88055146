import { isDeepStrictEqual } from "node:util";
import { type CollectionSettings, definitionsIn } from "../../../config/fabric/schema.js";
import { collectionsIn, normalCollection } from "../../../protocols/fabric/definition.js";
import { allNamed } from "../../plan/services-on.js";
import type { ProposedUpdate, UpdateRule } from "../../rules/rule.js";
import { chaincodeSubject } from "../changes/history/records.js";
import { everyEligiblePeer, isReadByOthers } from "../plan/chaincode/collection-defaults.js";
import { deployedFabric } from "../state/status.js";
import { withoutPeer } from "./collections.js";
import { hasOtherOwners } from "./stack.js";

/** Returns each collection as it is written and as it is planned, with its chaincode's committed definition. */
function everyCollection({ settings: { fabric }, plan, status }: ProposedUpdate) {
  if (!fabric) return [];
  const channels = plan.networks.fabric?.channels ?? [];
  return definitionsIn(fabric).flatMap(({ channel, name, isNext, settings, path }) => {
    const chaincodes = allNamed(channels, channel)[0]?.chaincodes ?? [];
    const planned = allNamed(chaincodes, name).find((one) => Boolean(one.isNext) === isNext);
    const ofChannel = fabric.channels[channel];
    return settings.collections.map((written, index) => ({
      written,
      planned: normalCollection(planned?.collections[index] ?? written),
      committed: deployedFabric(status).chaincodes.get(chaincodeSubject(channel, name))?.applied,
      chaincode: settings,
      isShared: ofChannel !== undefined && hasOtherOwners(fabric, ofChannel),
      isReadByOthers: isReadByOthers(fabric, ofChannel, settings),
      path: ["fabric", ...path, ...(settings.collectionsFile ? ["collectionsFile"] : ["collections", index])],
    }));
  });
}

const flags = ["memberOnlyRead", "memberOnlyWrite"] as const satisfies (keyof CollectionSettings)[];

const valuesStated: UpdateRule = {
  id: "collection-unstated",
  severity: "error",
  holds:
    "a collection must state `memberOnlyRead` and `memberOnlyWrite` if it is in a `collectionsFile`, its channel has other owners, or it is deployed with access for non-members",
  source:
    "project rule: the stack admits only members by default, and Fabric everyone (internal/peer/chaincode/common.go)",
  check: (update, at) =>
    everyCollection(update).flatMap(({ written, planned, committed, chaincode, isReadByOthers, path }) => {
      const missing = [
        ...flags.filter((flag) => isReadByOthers || !planned[flag]),
        ...(isReadByOthers && planned.maxPeerCount === everyEligiblePeer ? ["maxPeerCount" as const] : []),
      ].filter((key) => written[key] === undefined);
      if (missing.length === 0) return [];
      const { collectionsFile: file, sequence } = chaincode;
      const line = missing.map((key) => `${file ? `"${key}"` : key}: ${planned[key]}`).join(", ");
      const add = `add \`${line}\` to collection ${written.name}${file ? ` in ${file}` : ""}`;
      const isOpen = missing.some((key) => planned[key] === false);
      const raise = sequence !== undefined && sequence === committed?.sequence;
      return at(path, {
        message: isOpen
          ? `collection ${written.name} is deployed with access for the clients of non-members, which is no longer the default`
          : `${file ? "Fabric's tools" : "other owners"} would read collection ${written.name} with Fabric's defaults, which differ from the stack's`,
        found: `no ${missing.join(", ")}`,
        allowed: `a value for ${missing.length > 1 ? "each" : "it"}`,
        remedy: isOpen
          ? `to keep that access, ${add}. To admit only members, write true instead${raise ? `, in a definition with sequence: ${sequence + 1}` : ""}`
          : add,
      });
    }),
};

const newReplicated: UpdateRule = {
  id: "collection-unreplicated",
  severity: "error",
  sparesDeployed: true,
  holds:
    "a new member policy of a collection must name the role peer or member, unless the channel has other owners",
  source:
    "Fabric source, gossip/privdata: a peer sends private data only to peers that satisfy the member policy",
  check: (update, at) =>
    everyCollection(update).flatMap(({ written, planned, committed, isShared, path }) => {
      const violation = withoutPeer(written);
      const isDeployed = (committed ? collectionsIn(committed) : []).some(
        ({ name, policy }) => name === planned.name && isDeepStrictEqual(policy, planned.policy),
      );
      return violation && !isShared && !isDeployed ? at(path, violation) : [];
    }),
};

/** The rules about collections that block only `validate` and updates. */
export const collectionUpdateRules: readonly UpdateRule[] = [valuesStated, newReplicated];
