import * as pulumi from "@pulumi/pulumi";
import type { OrganizationPki, OwnOrganization } from "../../src/program/fabric/organization.js";
import type { OrganizationPkiPlan } from "../../src/topology/fabric/changes/pki/organization-plan.js";
import type { PlannedOrganization } from "../../src/topology/fabric/plan/types.js";
import type { IssuerContext } from "./pki/issuers.js";
import { organizationPki } from "./pki/organization-pki.js";

/** An organisation whose keys this stack holds: its CAs and identities. It is also the parent of its peers. */
export class Organization extends pulumi.ComponentResource implements OwnOrganization {
  readonly planned: PlannedOrganization;
  readonly pki: OrganizationPki;

  constructor(plan: OrganizationPkiPlan, context: IssuerContext) {
    super("consortium:fabric:Organization", plan.organization.name, {}, { parent: context.parent });
    this.planned = plan.organization;
    this.pki = organizationPki(plan, { ...context, parent: this });
    const { mspId, domain, peers, orderers } = this.planned;
    this.registerOutputs({
      mspId,
      domain,
      members: [...orderers, ...peers],
      caPem: this.pki.caPem,
      tlsCaPem: this.pki.tlsCaPem,
    });
  }
}
