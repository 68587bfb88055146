import type { common } from "@hyperledger/fabric-protos";
import type { Drift } from "../../drift/types.js";
import { changedSettings, planChanges, settingsOf, withoutImplied } from "../blocks/index.js";
import { type Managed, nextRevisions, updateScope } from "../managed.js";
import { usesBrokers } from "../ordering/traits.js";
// Declares the drift kind `channel`.
import type {} from "./channel.js";

/**
 * Compares a channel's configuration with the stack's: every setting that the stack manages, and additions that grant
 * trust, such as CAs, admins, organisations and orderers. Externally added CRLs, policies and values are not drift.
 */
export function configDrift(
  channel: string,
  present: common.ConfigGroup,
  desired: common.ConfigGroup,
  managed: Omit<Managed, "revisions"> & Partial<Managed>,
): Omit<Drift, "server">[] {
  const [found, expected] = [settingsOf(present), settingsOf(desired)];
  const reported = (name: string) =>
    name in expected ||
    found[name] === "member" ||
    /^MSP\/[^/]+\/(?!CRL\/)|(^|\/)(Consenters|Endpoints|OrdererAddresses)\/|\/mod_policy$/.test(name) ||
    (name.startsWith("Application/ACLs/") && "Application/ACLs" in expected) ||
    (name.startsWith("Orderer/KafkaBrokers/") && usesBrokers({ type: expected["Orderer/ConsensusType"] }));
  const names = withoutImplied(changedSettings(found, expected).filter(reported), { ...found, ...expected });
  if (names.length === 0) return [];
  const everything = updateScope({ revisions: nextRevisions({}, expected), ...managed }, undefined);
  const reset = settingsOf(planChanges(present, desired, everything).at(-1)?.to ?? present);
  return names.map((name) => {
    const absent = name.endsWith("/mod_policy") ? "Admins" : "none";
    const foreignCa = /^MSP\/[^/]+\/\w+CAs\//.test(name) && !(name in expected);
    return {
      kind: "channel",
      name: `${channel} ${name}`,
      expected: expected[name] ?? absent,
      found: foreignCa ? `foreign CA ${found[name]}` : (found[name] ?? absent),
      remedy:
        reset[name] === expected[name]
          ? `pulumi up --replace '**::${channel}-config'`
          : "pulumi up does not change this setting. If the change is not intended, undo it with a channel update (docs/guides/channel-updates.md)",
    };
  });
}
