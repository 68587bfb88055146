/** The keys in a decrypted state with which an organisation revokes certificates. A failed update may have stored them. */

import type { SigningIdentity } from "../../../protocols/fabric/blocks/index.js";
import type { ExternalKey } from "../../../protocols/fabric/pki/private-key.js";
import { summarize } from "../../../protocols/formats/certificate-summary.js";
import type { Status } from "../../../state/status.js";
import { caLabel } from "../../changes/ca-rotation.js";
import { casOf, organizationsOf } from "../changes/pki/rotation.js";
import { monitorUser } from "../plan/organizations.js";
import type { FabricPlan, PlannedOrganization } from "../plan/types.js";
import { issuedIn } from "./pki.js";

/** A CA that an organisation trusts. */
export interface StoredCa {
  /** Its certificate and any issuers, PEM. */
  readonly chain: readonly [string, ...string[]];
  /** PEM, or the key in the signer. Undefined for an intermediate CA that has issued nothing. */
  readonly key: string | ExternalKey | undefined;
}

/** Returns an organisation's identity CAs or TLS CAs, the issuing one first. During a rotation, there are two. */
export function storedCas(
  kind: "ca" | "tlsca",
  { name, domain, signer }: PlannedOrganization,
  status: Status,
): StoredCa[] {
  const { keyResources } = status;
  const issued = issuedIn(status);
  const { issuing, other } = casOf(issued, name);
  return [issuing, other ?? []].flat().flatMap((generation) => {
    const label = caLabel(kind, generation);
    const commonName = `${label}.${domain}`;
    const [certificate = keyResources.get(`${name}-${label}-cert`)?.certificate, ...issuers] =
      issued.intermediateCas?.[commonName] ?? [];
    if (!certificate) return [];
    const own = keyResources.get(`${name}-${label}-key`);
    // The key of an intermediate CA is a setting, which the state has only with the certificates that it has signed.
    const signed = () =>
      keyResources
        .values()
        .find((one) => one.certificate && summarize(one.certificate).issuer === commonName);
    const key = own?.isExternal
      ? { organization: name, signer, name: label }
      : (own?.privateKey() ?? signed()?.issuerKey());
    return { chain: [certificate, ...issuers], key };
  });
}

/** Returns the admin of each deployed organisation, with its latest certificate. */
export function storedAdmins(fabric: FabricPlan, status: Status): SigningIdentity[] {
  return organizationsOf(fabric).flatMap(({ name, mspId, domain, signer }): SigningIdentity[] => {
    const admin = identityOf(`Admin@${domain}`, status);
    if (admin?.privateKey) return [{ mspId, certificate: admin.certificate, privateKey: admin.privateKey }];
    const { certificate, privateKey } = identityOf(`${monitorUser}@${domain}`, status) ?? {};
    if (!admin?.isExternal || !certificate || !privateKey) return [];
    const key = { organization: name, signer, name: caLabel("admin", admin.generation) };
    return [
      { mspId, certificate: admin.certificate, privateKey: { ...key, monitor: { certificate, privateKey } } },
    ];
  });
}

function identityOf(name: string, status: Status) {
  const certificate = status.keyResources.get(`${name}-cert`)?.certificate;
  const fingerprint = certificate && summarize(certificate).key;
  const key = issuedIn(status).keys.find((one) => one.fingerprint === fingerprint);
  return certificate && key
    ? { ...key, certificate, privateKey: status.keyResources.get(key.resource)?.privateKey() }
    : undefined;
}
