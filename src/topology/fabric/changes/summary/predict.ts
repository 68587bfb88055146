import { unknownCertificate } from "../../../../protocols/fabric/blocks/index.js";
import { systemChannelOf } from "../../../../protocols/fabric/consensus-traits.js";
import type { Status } from "../../../../state/status.js";
import type { ComparedUpdate, Prediction, Transaction } from "../../../network-type.js";
import { desiredChannel } from "../../plan/desired-channel.js";
import type { PlannedOrganization, PlanWithFabric } from "../../plan/types.js";
import { issuedIn } from "../../state/pki.js";
import { deployedFabric } from "../../state/status.js";
import { previewUpdate } from "../history/channel-changes.js";
import type { OrganizationPkiPlan } from "../pki/organization-plan.js";
import { planPki } from "../pki/plan.js";
import { foreignOrdererCounts, orderersToRekey, organizationsOf } from "../pki/rotation.js";
import type { CaSource } from "./material.js";
import { caSources } from "./material.js";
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
  status: Status,
  { kept, created, conditions }: ComparedUpdate,
): Prediction {
  const { fabric } = plan.networks;
  const pemOf = (resource: string) => kept.get(resource) ?? unknownCertificate;
  const { organizations } = planPki(plan, status, conditions);
  const pkiOf = Map.groupBy(organizations, (one) => one.organization.name);
  const channels = new Map(fabric.channels.map((one) => [one.name, one]));
  const revoked = revokedByMsp(fabric);
  const bundles = (planned: readonly PlannedOrganization[]) =>
    planned
      .flatMap(({ name }) => pkiOf.get(name) ?? [])
      .map((one) => ({ planned: one.organization, bundle: publicBundle(one, pemOf) }));
  const ordering = bundles(fabric.ordering.organizations).map((one) => ({
    ...one,
    certificatesOf: (node: string) => ({
      identity: pemOf(`${node}-identity-cert`),
      tls: pemOf(`${node}-tls-cert`),
    }),
  }));
  const orderers = fabric.ordering.organizations.flatMap((one) => one.orderers);
  const isNew = orderers.length > 0 && orderers.every((name) => created.has(name));
  const admins = organizationsOf(fabric).map(({ mspId }) => mspId);
  const configure = (name: string): Transaction => {
    const channel = channels.get(name);
    const members = bundles(channel ? membersOf(plan, channel) : fabric.organizations).map(
      ({ bundle }) => bundle,
    );
    const desired = desiredChannel(
      plan,
      name,
      channel?.invitation && !channel.addOrderers ? [] : ordering,
      members,
    );
    const history = channelHistory(status, name);
    const update = history
      ? previewUpdate(history, desired, channel ? "application" : "system", admins, revoked)
      : { lines: isNew ? [] : [firstUpdateText(desired)], signers: [] };
    return { subject: `channel ${name}`, ...update };
  };
  const names = [
    systemChannelOf(fabric.ordering.consensus) ?? [],
    ...fabric.channels.map(({ name }) => name),
  ].flat();
  const rekeyed = orderersToRekey(fabric, issuedIn(status));
  const mayWait =
    foreignOrdererCounts(fabric).some((count) => count > 0) || orderers.some((one) => created.has(one));
  return {
    transactions: [
      ...fabric.channels.flatMap((one) => memberTransactions(plan, one, status)),
      ...names.map(configure),
    ],
    deleted: deployedFabric(status).genesisBlockActions.filter(
      (name) => !names.includes(name.replace(/-genesis$/, "")),
    ),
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
  { organization, ca, tlsCa, crls, fabricCa }: OrganizationPkiPlan,
  pemOf: (resource: string) => string,
) {
  const { mspId, clientCas } = organization;
  const chainOf = (one: CaSource) => (typeof one === "string" ? one : pemOf(one.resource));
  const [caCertificate = "", otherCa] = caSources(ca).map(chainOf);
  const [tlsCaCertificate = "", otherTlsCa = ""] = caSources(tlsCa).map(chainOf);
  return {
    mspId,
    caCertificate,
    tlsCaCertificate,
    ...(otherCa && { otherCas: { caCertificate: otherCa, tlsCaCertificate: otherTlsCa } }),
    ...(crls.published.length > 0 && { crls: [unknownCertificate] }),
    ...(clientCas && {
      clientCas: {
        ...clientCas,
        roots: [...clientCas.roots, ...(fabricCa ? [pemOf(`${fabricCa.ca.name}-cert`)] : [])],
      },
    }),
  };
}
