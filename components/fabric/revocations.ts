import * as pulumi from "@pulumi/pulumi";
import { watchedQuorum } from "../../src/actions/gates/member.js";
import { sanitizeLines } from "../../src/runtime/sanitize.js";
import { channelBeingDeleted } from "../../src/state/in-progress.js";
import type { StoredResource } from "../../src/state/stored-resource.js";
import type { KnownChannel } from "../../src/topology/fabric/history/known-channels.js";
import { formerChannels, recordedGenesisHash } from "../../src/topology/fabric/history/known-channels.js";
import { ordererQuorum } from "../../src/topology/fabric/ordering/orderer.js";
import { hasSystemChannel } from "../../src/topology/fabric/ordering/traits.js";
import { hasUnpublishedCrl, recordClientCas } from "../../src/topology/fabric/pki/client-cas.js";
import type { CaDatabase, RetiredCertificate } from "../../src/topology/fabric/pki/issued.js";
import { caDatabaseName, domainOf, issuedIn } from "../../src/topology/fabric/pki/issued.js";
import { organizationOf } from "../../src/topology/fabric/pki/revocation.js";
import { isCancelled, rotationOf, trustedChains } from "../../src/topology/fabric/pki/rotation.js";
import type { FabricPlan, PlanWithFabric } from "../../src/topology/fabric/types.js";
import { ActionResource, lastRun, requireCurrentState, runAction } from "../action.js";
import { currentMode, heldMembers } from "../journal.js";
import { administrators, ordererInputs } from "./channel-configuration.js";
import { adminDeadlineSeconds, allRelays } from "./locations.js";
import type { Organization } from "./organization.js";
import { bundleSpec } from "./pki/public-bundle.js";

/** Registers the step that publishes CRLs and rotated CAs, if there are any. It must depend on all nodes and channels. */
export function publishCrls(
  plan: PlanWithFabric,
  organizations: readonly Organization[],
  {
    genesisHashes,
    retired,
    former,
    previous,
  }: {
    readonly previous: readonly StoredResource[];
    readonly former: Readonly<Record<string, KnownChannel>>;
    readonly genesisHashes: Readonly<Record<string, pulumi.Input<string> | undefined>>;
    readonly retired: readonly RetiredCertificate[];
  },
  opts: pulumi.CustomResourceOptions,
): void {
  const { revoked, caRotations, channels, ordering } = plan.networks.fabric;
  const quorum = plan.quorums.find(({ name }) => name === ordererQuorum);
  const owner = organizations.find(({ planned }) => planned.orderers.length > 0) ?? organizations[0];
  const retiredCas = retired.filter(({ name, issuer, isCa }) => isCa || name === issuer);
  // A cancelled rotation has no entry, but its CAs must leave every channel.
  const revoking = organizations.filter(
    ({ pki, planned }) =>
      pki.crls ||
      rotationOf(caRotations, planned.name) ||
      pki.clientCas?.crls.length ||
      retiredCas.some(({ name }) => domainOf(name) === planned.domain),
  );
  if (revoking.length === 0 || !owner) return;
  const system = hasSystemChannel(ordering.consensus) ? [ordering.consensus.systemChannel] : [];
  // A held member lacks the new CRLs and CAs, so this update completes no revocation and no phase of a rotation.
  const { enforced, appliedRotations } = issuedIn(previous);
  const isPartial = heldMembers().length > 0;
  const spec = {
    quorum: quorum && watchedQuorum(plan, quorum),
    relays: allRelays(plan, organizations, former),
    orderers: ordererInputs(plan, organizations),
    managed: [...system, ...channels.map(({ name }) => name)],
    genesisHashes,
    organizations: revoking.map(({ pki }) => bundleSpec(pki)),
    serials: isPartial ? enforced : revoked.flatMap(({ serials }) => serials),
    deadlineSeconds: adminDeadlineSeconds,
    ...((caRotations || retiredCas.length > 0) && {
      caRotations: isPartial ? appliedRotations : caRotations,
      retiredCas: retiredCas.map(({ key }) => key),
    }),
  };
  new ActionResource(
    "fabric-revocations",
    {
      action: "fabric:Revocations",
      spec,
      secrets: { ...administrators(plan, owner, organizations), clients: {} },
    },
    opts,
  );
}

/** A channel that cannot order delays the update by this long. */
const firstAttemptSeconds = 45;

/**
 * Publishes new revocations before the preflight, so that a server that is down does not keep a stolen key valid. The key
 * of a running node waits for {@link publishCrls}, because the node must get its next key first.
 */
export async function publishCrlsBeforePreflight(
  plan: PlanWithFabric,
  organizations: readonly Organization[],
  previous: readonly StoredResource[],
): Promise<void> {
  const { fabric } = plan.networks;
  const { channels, failedSigners = [] } = fabric;
  const revoked = fabric.revoked.filter(
    ({ identity }) => !failedSigners.includes(organizationOf(fabric, identity)?.name ?? ""),
  );
  const applied = lastRun(previous, "fabric:Revocations", "fabric-revocations")?.spec;
  const pending = revoked.filter(({ serials }) => serials.some((one) => !applied?.serials.includes(one)));
  const hasNewCrl = hasUnpublishedCrl(fabric, previous);
  const former = formerChannels(plan, previous);
  const hashes = [...channels.map(({ name }) => name), ...Object.keys(former)]
    .map((name) => [name, recordedGenesisHash(previous, name)] as const)
    .filter(([name, hash]) => hash && name !== channelBeingDeleted(previous));
  const owner = organizations.find(({ planned }) => planned.orderers.length > 0) ?? organizations[0];
  const isDue = (pending.length > 0 || hasNewCrl) && hashes.length > 0;
  if (!isDue || !owner || currentMode() || pulumi.runtime.isDryRun() || !pulumi.runtime.hasEngine()) return;
  await requireCurrentState();
  const quorums = plan.quorums
    .filter(({ members }) => members.some(({ role }) => role === "peer" || role === "orderer"))
    .map((one) => watchedQuorum(plan, one));
  const needed = await runAction({ action: "nodes-in-use", spec: { quorums } });
  if (needed.length === 0) return;
  const now = revoked.filter((one) => !pending.includes(one) || !needed.includes(one.identity));
  for (const { identity } of pending.filter((one) => !now.includes(one)))
    await pulumi.log.info(
      `the revocation of ${identity} waits for its next key. If this update fails, stop the node and run the update again`,
    );
  if (!hasNewCrl && !pending.some((one) => now.includes(one))) return;
  const errors = await runAction({
    action: "publish-crls-first",
    spec: {
      relays: allRelays(plan, organizations, former),
      orderers: ordererInputs(plan, organizations),
      genesisHashes: Object.fromEntries(hashes),
      organizations: organizations.map(({ pki, planned }) => ({
        ...{ mspId: pki.mspId, caCertificate: pki.caPem, tlsCaCertificate: pki.tlsCaPem },
        crls: [
          ...pki.crlsOf(now.filter(({ identity }) => domainOf(identity) === planned.domain)),
          ...(pki.clientCas?.crls ?? []),
        ],
      })),
      deadlineSeconds: firstAttemptSeconds,
    },
    secrets: { ...administrators(plan, owner, organizations), clients: {} },
  });
  const identities =
    [...new Set(pending.filter((one) => now.includes(one)).map(({ identity }) => identity))].join(", ") ||
    "the client CAs' CRLs";
  for (const [channel] of hashes)
    await (Object.hasOwn(errors, channel)
      ? pulumi.log.warn(
          sanitizeLines(`${channel} did not get the revocations before the preflight: ${errors[channel]}`),
        )
      : pulumi.log.info(`${channel} has the revocations of ${identities}`));
}

/** Stores the CA database in the state for the next run. @param identities this run's certificates, PEM */
export function caDatabase(
  issued: CaDatabase,
  identities: pulumi.Input<string>[],
  fabric: FabricPlan,
  opts: pulumi.CustomResourceOptions,
): pulumi.Stash {
  const certificates = pulumi
    .all([...issued.certificates, ...identities])
    .apply((known) => [...new Set(known)].sort());
  const earlier = Object.entries(issued.intermediateCas ?? {}).filter(([name]) => !isCancelled(fabric, name));
  const intermediateCas = { ...Object.fromEntries(earlier), ...trustedChains(fabric) };
  const input = {
    certificates,
    ...(Object.keys(intermediateCas).length > 0 ? { intermediateCas } : {}),
    revoked: fabric.revoked,
    ...recordClientCas(fabric, issued),
    ...(fabric.caRotations ? { caRotations: fabric.caRotations } : {}),
    ...(issued.retired?.length ? { retired: issued.retired } : {}),
  };
  return new pulumi.Stash(caDatabaseName, { input }, opts);
}
