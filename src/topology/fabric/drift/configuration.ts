import type { common } from "@hyperledger/fabric-protos";
import type { Drift } from "../../drift/types.js";
import {
  changedSettings,
  channelRoot,
  type Genesis,
  planChanges,
  settingsOf,
  withoutImplied,
} from "../blocks/index.js";
import { alignedWith, organizationsIn } from "../blocks/partners.js";
import { type Managed, managedSettings, nextRevisions, updateScope } from "../managed.js";
import { usesBrokers } from "../ordering/traits.js";
// Declares the drift kind `channel`.
import type {} from "./channel.js";

/** A channel as the stack describes it. */
interface ManagedChannel {
  readonly channel: string;
  readonly kind: "system" | "application";
  readonly wanted: Genesis;
  readonly managed: Omit<Managed, "revisions"> & Partial<Managed>;
}

/**
 * Compares a channel's configuration with the stack's: every setting that the stack manages, and additions that grant
 * trust, such as CAs, admins, organisations and orderers. Externally added CRLs, policies and values are not drift. In
 * a channel with other owners, neither are additions outside the stack's own organisations.
 */
export function configDrift(
  { channel, kind, wanted, managed }: ManagedChannel,
  present: common.ConfigGroup,
): Omit<Drift, "server">[] {
  const partners = wanted.partners?.map(({ mspId }) => mspId) ?? [];
  const desired = alignedWith(present, channelRoot(wanted, kind), partners);
  const [found, expected] = [settingsOf(present), managedSettings(wanted, kind)];
  for (const { mspId } of organizationsIn(present, "Application"))
    Object.assign(found, { [`Application/${mspId}`]: "member" });
  const own = [...wanted.organizations, ...wanted.ordering.organizations].map(({ mspId }) => mspId);
  const isForeign = (name: string) =>
    (wanted.invited ?? partners.length > 0) &&
    !(name in expected) &&
    !own.some((mspId) => name.startsWith(`MSP/${mspId}/`) || name.startsWith(`Orderer/${mspId}/Endpoints/`));
  const reported = (name: string) =>
    name in expected ||
    found[name] === "member" ||
    /^MSP\/[^/]+\/(?!CRL\/)|(^|\/)(Consenters|Endpoints|OrdererAddresses)\/|\/mod_policy$/.test(name) ||
    (name.startsWith("Application/ACLs/") && "Application/ACLs" in expected) ||
    (name.startsWith("Orderer/KafkaBrokers/") && usesBrokers({ type: expected["Orderer/ConsensusType"] }));
  const names = withoutImplied(
    changedSettings(found, expected).filter((name) => reported(name) && !isForeign(name)),
    { ...found, ...expected },
  );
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
