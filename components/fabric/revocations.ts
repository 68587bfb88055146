import type * as pulumi from "@pulumi/pulumi";
import { watchedQuorum } from "../../src/actions/gates/member.js";
import type { KnownChannel } from "../../src/topology/fabric/history/known-channels.js";
import { ordererQuorum } from "../../src/topology/fabric/ordering/orderer.js";
import { hasSystemChannel } from "../../src/topology/fabric/ordering/traits.js";
import type { RetiredCertificate } from "../../src/topology/fabric/pki/issued.js";
import { rotationOf } from "../../src/topology/fabric/pki/rotation.js";
import type { PlanWithFabric } from "../../src/topology/fabric/types.js";
import { ActionResource } from "../action.js";
import type { DeploymentTarget } from "../deployment-target.js";
import { administrators, ordererInputs } from "./channel-configuration.js";
import { adminDeadlineSeconds, allRelays } from "./locations.js";
import type { Organization } from "./organization.js";
import { bundleSpec } from "./pki/public-bundle.js";

/** Registers the step that publishes CRLs and rotated CAs, if there are any. It must depend on all nodes and channels. */
export function publishCrls(
  plan: PlanWithFabric,
  organizations: readonly Organization[],
  target: DeploymentTarget,
  {
    genesisHashes,
    retired,
    former,
  }: {
    readonly former: Readonly<Record<string, KnownChannel>>;
    readonly genesisHashes: Readonly<Record<string, pulumi.Input<string> | undefined>>;
    readonly retired: readonly RetiredCertificate[];
  },
  opts: pulumi.CustomResourceOptions,
): void {
  const { revoked, caRotations, channels, ordering } = plan.networks.fabric;
  const quorum = plan.quorums.find(({ name }) => name === ordererQuorum);
  const owner = organizations.find(({ planned }) => planned.orderers.length > 0) ?? organizations[0];
  const revoking = organizations.filter(
    ({ pki, planned }) => pki.crls ?? rotationOf(caRotations, planned.name) ?? pki.clientCas?.crls.length,
  );
  if (revoking.length === 0 || !owner) return;
  const system = hasSystemChannel(ordering.consensus) ? [ordering.consensus.systemChannel] : [];
  const spec = {
    quorum: quorum && watchedQuorum(plan, quorum),
    relays: allRelays(plan, organizations, former),
    orderers: ordererInputs(plan, organizations, target),
    managed: [...system, ...channels.map(({ name }) => name)],
    genesisHashes,
    organizations: revoking.map(({ pki }) => bundleSpec(pki)),
    serials: revoked.flatMap(({ serials }) => serials),
    deadlineSeconds: adminDeadlineSeconds,
    ...(caRotations
      ? {
          caRotations,
          retiredCas: retired
            .filter(({ name, issuer, isCa }) => isCa || name === issuer)
            .map(({ key }) => key),
        }
      : {}),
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
