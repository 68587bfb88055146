/** What Fabric lets one organisation do to a whole channel by editing its own group. No other owner can prevent it. */
import type { common } from "@hyperledger/fabric-protos";
import { isSatisfied } from "../../../policy.js";
import { pathSegment } from "../msp.js";
import { groupsIn } from "../partners.js";
import { policyAt } from "../policy/signers.js";

/** A tenth of the default `absoluteMaxBytes`. */
const usualGroupBytes = 1024 ** 2;

const remedy = (channel: string, mspId: string) =>
  `Its owner can undo that. If a partner does not, run npx consortium channel remove ${channel} ${pathSegment(mspId)}`;

/** Returns a warning for each group that takes the space that other updates need. */
export function oversizedGroups(channel: string, root: common.ConfigGroup): string[] {
  return groupsIn(root).flatMap(({ mspId, group }) => {
    const { length } = group.serializeBinary();
    if (length <= usualGroupBytes) return [];
    return `the group of ${pathSegment(mspId)} has ${length} bytes, and the orderers reject every update, including a revocation, that takes the configuration above ordering.batch.absoluteMaxBytes. ${remedy(channel, mspId)}`;
  });
}

/** Returns a warning for each group that opens the channel to callers without a valid certificate. */
export function openGroups(channel: string, root: common.ConfigGroup): string[] {
  const isOpen = (path: string) => isSatisfied(policyAt(root, `/Channel/${path}`), []);
  return ["Readers", "Writers"].filter(isOpen).flatMap((policy) =>
    groupsIn(root)
      .filter(({ section, name }) => isOpen(`${section}/${name}/${policy}`))
      .map(
        ({ mspId }) =>
          `the ${policy} policy of ${pathSegment(mspId)} accepts anyone, including revoked users. ${remedy(channel, mspId)}`,
      ),
  );
}
