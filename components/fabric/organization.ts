import * as pulumi from "@pulumi/pulumi";
import { hasSystemChannel } from "../../src/topology/fabric/ordering/traits.js";
import { domainOf, type IdentityKey } from "../../src/topology/fabric/pki/issued.js";
import { casOf } from "../../src/topology/fabric/pki/rotation.js";
import type { PlannedOrganization, PlanWithFabric } from "../../src/topology/fabric/types.js";
import type { PlannedService } from "../../src/topology/model/service.js";
import { secretEnvName } from "../../src/topology/overrides.js";
import { addressesOf } from "../../src/topology/placement/addresses.js";
import type { SecretEnv } from "../service/material.js";
import { type OrganizationPki, type OrganizationPkiArgs, organizationPki } from "./pki/organization-pki.js";

export interface OrganizationArgs
  extends Pick<
    OrganizationPkiArgs,
    "tlsKeys" | "retired" | "pinned" | "proposing" | "postponed" | "signerKeys" | "signing"
  > {
  readonly plan: PlanWithFabric;
  readonly organization: PlannedOrganization;
  /** Protects all keys from deletion. */
  readonly keep: boolean;
  /** The keys of all identities in the state before this run. */
  readonly keys: readonly IdentityKey[];
  /** The secret settings, which include the keys of intermediate CAs. */
  readonly secrets: SecretEnv;
}

/**
 * An organisation whose keys this stack holds: its CAs and identities. It is also the parent of its peers.
 */
export class Organization extends pulumi.ComponentResource {
  readonly planned: PlannedOrganization;
  readonly pki: OrganizationPki;

  constructor(name: string, args: OrganizationArgs, opts: { readonly parent: pulumi.Resource }) {
    super("consortium:fabric:Organization", name, {}, opts);
    const { plan, organization, keep } = args;
    this.planned = organization;
    const isOwn = ({ identity }: { readonly identity: string }) => domainOf(identity) === organization.domain;
    const pki = organizationPki(
      {
        organization: organization.name,
        mspId: organization.mspId,
        domain: organization.domain,
        nodes: nodesOf(plan, organization).map(({ name: node, role, server }) => ({
          name: node,
          role,
          addresses: [...addressesOf(plan, server), ...(plan.networks.fabric.sans?.[node] ?? [])],
        })),
        ordererAdmin:
          !hasSystemChannel(plan.networks.fabric.ordering.consensus) && organization.orderers.length > 0,
        users: organization.users,
        enrollments: organization.enrollments ?? {},
        protect: keep,
        lifetime: plan.networks.fabric.certificates,
        keys: args.keys.filter(isOwn),
        tlsKeys: args.tlsKeys,
        revoked: plan.networks.fabric.revoked.filter(isOwn),
        retired: args.retired,
        postponed: args.postponed,
        cas: casOf(plan.networks.fabric, organization.name),
        given: new Map(
          Object.entries(organization.intermediateCas ?? {}).map(([ca, { entry, chain }]) => [
            ca,
            {
              chain,
              key: args.secrets.get(secretEnvName(["fabric", "intermediateCas", entry, "key"])) ?? "",
            },
          ]),
        ),
        pinned: args.pinned,
        proposing: args.proposing,
        signer: organization.signer,
        signerKeys: args.signerKeys,
        signing: args.signing,
      },
      this,
    );
    this.pki = { ...pki, clientCas: organization.clientCas };
    this.registerOutputs({ caPem: this.pki.caPem, tlsCaPem: this.pki.tlsCaPem });
  }
}

/** Returns an organisation's orderers and peers, in plan order. */
function nodesOf(
  { services }: PlanWithFabric,
  { orderers, peers }: PlannedOrganization,
): (PlannedService & { readonly role: "orderer" | "peer" })[] {
  return services.flatMap((service) => {
    if (orderers.includes(service.name)) return { ...service, role: "orderer" as const };
    return peers.includes(service.name) ? { ...service, role: "peer" as const } : [];
  });
}
