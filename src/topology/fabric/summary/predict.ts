import { appliedResources } from "../../../state/applied.js";
import type { StoredResource } from "../../../state/stored-resource.js";
import type { ComparedUpdate, Prediction, Transaction } from "../../network-type.js";
import { unknownCertificate } from "../blocks/index.js";
import { desiredChannel } from "../desired-channel.js";
import { previewUpdate } from "../history/channel-changes.js";
import { systemChannelOf } from "../ordering/traits.js";
import { domainOf, issuedIn } from "../pki/issued.js";
import { foreignOrdererCounts, orderersToRekey, organizationsOf } from "../pki/rotation.js";
import type { FabricPlan, PlannedOrganization, PlanWithFabric } from "../types.js";
import { type TrustedCa, trustedCas } from "./material.js";
import {
  channelHistory,
  firstUpdateText,
  membersOf,
  memberTransactions,
  revokedByMsp,
} from "./transactions.js";

/** Returns the transactions of a Fabric network's next update, from the public part of the state. */
export function predictFabric(
  plan: PlanWithFabric,
  state: readonly StoredResource[],
  { kept, created }: ComparedUpdate,
): Prediction {
  const { fabric } = plan.networks;
  const pemOf = (resource: string) => kept.get(resource) ?? unknownCertificate;
  const bundleOf = (one: PlannedOrganization) => publicBundle(fabric, one, pemOf);
  const ordering = fabric.ordering.organizations.map((planned) => ({
    planned,
    bundle: bundleOf(planned),
    certificatesOf: (node: string) => ({
      identity: pemOf(`${node}-identity-cert`),
      tls: pemOf(`${node}-tls-cert`),
    }),
  }));
  const orderers = fabric.ordering.organizations.flatMap((one) => one.orderers);
  const isNew = orderers.length > 0 && orderers.every((name) => created.has(name));
  const admins = organizationsOf(fabric).map(({ mspId }) => mspId);
  const configure = (name: string): Transaction => {
    const channel = fabric.channels.find((one) => one.name === name);
    const members = (channel ? membersOf(plan, channel) : fabric.organizations).map(bundleOf);
    const desired = desiredChannel(
      plan,
      name,
      channel?.invitation && !channel.addOrderers ? [] : ordering,
      members,
    );
    const history = channelHistory(state, name);
    const update = history
      ? previewUpdate(history, desired, channel ? "application" : "system", admins, revokedByMsp(fabric))
      : { lines: isNew ? [] : [firstUpdateText(desired)], signers: [] };
    return { subject: `channel ${name}`, ...update };
  };
  const names = [
    systemChannelOf(fabric.ordering.consensus) ?? [],
    ...fabric.channels.map(({ name }) => name),
  ].flat();
  const rekeyed = orderersToRekey(fabric, issuedIn(state));
  const mayWait =
    foreignOrdererCounts(fabric).some((count) => count > 0) || orderers.some((one) => created.has(one));
  return {
    transactions: [
      ...fabric.channels.flatMap((one) => memberTransactions(plan, one, state)),
      ...names.map(configure),
    ],
    deleted: appliedResources(state, "fabric:GenesisBlock")
      .map(({ name }) => name)
      .filter((name) => !names.includes(name.replace(/-genesis$/, ""))),
    unknown:
      rekeyed.length > 0 && mayWait
        ? [
            `which of ${rekeyed.join(", ")} get their next TLS key now: they wait for other owners' signatures and for a recovery`,
          ]
        : [],
  };
}

/** Returns an organisation's CAs and CRLs as a channel gets them, with placeholders for those that do not exist yet. */
function publicBundle(
  fabric: FabricPlan,
  organization: PlannedOrganization,
  pemOf: (resource: string) => string,
) {
  const { mspId, domain, clientCas } = organization;
  const chainOf = (ca: TrustedCa) => (typeof ca === "string" ? ca : pemOf(ca.resource));
  const [caCertificate = "", otherCa] = trustedCas(fabric, organization, "ca").map(chainOf);
  const [tlsCaCertificate = "", otherTlsCa = ""] = trustedCas(fabric, organization, "tlsca").map(chainOf);
  return {
    ...{ mspId, caCertificate, tlsCaCertificate },
    ...(otherCa && { otherCas: { caCertificate: otherCa, tlsCaCertificate: otherTlsCa } }),
    ...(fabric.revoked.some(({ identity }) => domainOf(identity) === domain) && {
      crls: [unknownCertificate],
    }),
    ...(clientCas && { clientCas }),
  };
}
