import type * as pulumi from "@pulumi/pulumi";
import type { TlsClient } from "../../actions/tls-over.js";
import type { PrivateKey } from "../../protocols/fabric/pki/private-key.js";
import type { CaLogin } from "../../topology/fabric/plan/fabric-ca.js";
import type { PlannedOrganization } from "../../topology/fabric/plan/types.js";
import type { PublicBundle } from "./public-bundle.js";

/** An organisation whose keys this stack holds. */
export interface OwnOrganization {
  readonly planned: PlannedOrganization;
  readonly pki: OrganizationPki;
}

/** A user or an admin. */
export interface Person {
  readonly certificate: pulumi.Output<string>;
  /** Secret. */
  readonly key: pulumi.Output<PrivateKey>;
}

/** The identity CA, TLS CA and issued certificates of an organisation whose keys this stack holds. */
export interface OrganizationPki extends PublicBundle {
  /** Certificates and keys, indexed by the names by which the plan refers to them. Keys are secret. */
  readonly material: ReadonlyMap<string, pulumi.Output<string>>;
  /** User identities by name: `Admin`, `User1`. */
  readonly people: ReadonlyMap<string, Person>;
  /** The certificates of the users that hold their own key, by name. They are not in `people`. */
  readonly requested: Readonly<Record<string, pulumi.Output<string>>>;
  /** The certificates of its nodes, admin and users, PEM. */
  readonly identities: readonly pulumi.Output<string>[];
  /** A certificate for the next TLS key of the consenter that proposes one, if it is one of this organisation. */
  readonly proposedCertificate: pulumi.Output<string> | undefined;
  /** Expiry date by certificate name. */
  readonly expiry: ReadonlyMap<string, pulumi.Output<string>>;
  /** The client certificate for the admin port of the organisation's orderers, if they have that port. Secret. */
  readonly ordererAdmin?: pulumi.Output<TlsClient>;
  /** The registrar of its Fabric CA, if it has one. Secret. */
  readonly registrar?: pulumi.Output<CaLogin>;
}

/** Returns the signing identity of an organisation's admin. */
export function adminOf({ mspId, people }: OrganizationPki) {
  const admin = people.get("Admin");
  if (!admin) throw new Error(`${mspId} has no admin`);
  return { mspId, certificate: admin.certificate, privateKey: admin.key };
}
