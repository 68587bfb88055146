import type { CaRotation } from "../../config/ca-rotation.js";
import { UsageError } from "../../operations/errors.js";
import { selectNamed } from "../../operations/fabric/caller.js";
import { exportedKeys } from "../../operations/inspect/exports.js";
import { openStack } from "../../operations/stack/open.js";
import { readSettings } from "../../operations/stack/project.js";
import { type CertificateSummary, summarize } from "../../protocols/formats/certificate-summary.js";
import { latestKey } from "../../topology/fabric/changes/pki/issued.js";
import { mergeRevocations, organizationOf } from "../../topology/fabric/changes/pki/revocation.js";
import {
  cannotRekeyOrderer,
  cannotRotateCa,
  identitiesOf,
  rotationOf,
} from "../../topology/fabric/changes/pki/rotation.js";
import { writtenRevocations } from "../../topology/fabric/changes/pki/trust.js";
import { hasFabric } from "../../topology/fabric/plan/types.js";
import { byName } from "../../topology/plan/names.js";
import type { CertificateExtension } from "../command-extension.js";
import { type CertificateInventory, keyCustody, readInventory } from "./certs-inventory.js";
import { planRevocation, type RevocationPlan, revokeIdentity } from "./certs-revoke.js";

/** Plans a revocation after which the identity has new keys. A node also gets a new TLS key. */
export function planRotation(inventory: CertificateInventory, identity: string, now: Date): RevocationPlan {
  const { fabric, issued } = inventory;
  const planned = planRevocation(inventory, identity, "", now);
  const organization = organizationOf(fabric, identity);
  if (planned.refused !== undefined || !organization) return planned;
  const refuse = (refused: string) => ({ refused, revoked: [], warnings: [] });
  if (!identitiesOf(organization).includes(identity))
    return refuse(`it is not in the stack file; run npx consortium certs revoke ${identity}`);
  if (organization.enrollments?.[identity.split("@")[0] ?? ""]?.publicKey !== undefined)
    return refuse(
      "its owner holds the key. Replace the user's csr and run pulumi preview, which prints the command that revokes the old key",
    );
  const refusal = organization.orderers.includes(identity) && cannotRekeyOrderer(fabric, issued);
  if (refusal) return refuse(`${refusal.message}; ${refusal.remedy}`);
  const tlsKey = latestKey({ keys: issued.tlsKeys }, identity)?.fingerprint;
  const inUse = latestKey(issued, identity)?.fingerprint;
  return {
    ...planned,
    revoked: planned.revoked.map((entry) => (tlsKey && entry.key === inUse ? { ...entry, tlsKey } : entry)),
    warnings: [
      ...planned.warnings.filter((warning) => warning !== planned.nextKeyWarning),
      ...(tlsKey ? [] : ["applications are refused until they use the new key from npx consortium sdk"]),
    ],
  };
}

export const fabricCertificates: CertificateExtension = {
  key: "fabric",
  title: "Fabric",
  help: `
Replaces the identity CA and the TLS CA of one organisation, and the CA of its orderers' admin port. Its nodes, admin
and users get new keys.`,
  examples: ["certs rotate-ca Org1 --stack prod"],
  options: [],
  rotateHelp: {
    help: `
Takes USER@DOMAIN, or the name of a peer or an orderer, and revokes its keys like certs revoke. A node also gets a new
TLS key. A Raft orderer restarts, and its channels then get its new TLS certificate. Fabric checks no CRL for TLS, so
the old TLS certificate stays valid until it expires or you run certs rotate-ca. certs publish leaves the key of a
running node or of the signing admin to the update that replaces it.`,
    examples: [
      "certs rotate orderer0.example.com --stack prod",
      "certs rotate Admin@org1.example.com --stack prod --dry-run",
    ],
  },
  async list(stackRef, from) {
    // The stack file may be invalid, and have revocations for just that reason.
    const plan = await openStack(stackRef).deployed(() => {});
    const { fabric, ...inventory } = await readInventory(stackRef, from, plan);
    const revoked = writtenRevocations(readSettings(stackRef).raw);
    const { acceptedSerials } = await import("../../operations/fabric/examine-trust.js");
    const accepted = hasFabric(plan) ? await acceptedSerials(plan, inventory.issued) : [];
    const custodyOf = keyCustody(fabric, await openStack(stackRef).status());
    const isExported = await exportedKeys(stackRef);
    return listCertificates({ ...inventory, fabric: { ...fabric, revoked } }, new Date(), accepted).map(
      (one) => ({ ...one, custody: custodyOf(one.key), exported: isExported(one.key) }),
    );
  },
  async rotate(stackRef, identity) {
    const inventory = await readInventory(stackRef, []);
    return revokeIdentity(stackRef, inventory, identity, planRotation(inventory, identity, new Date()));
  },
  async read(stackRef, owner = "", accepted) {
    const { fabric, issued } = await readInventory(stackRef, []);
    const all = [...fabric.organizations, ...fabric.ordering.organizations];
    const { domain, clientCas } = selectNamed(all, "organisation", owner);
    if (!latestKey(issued, `Admin@${domain}`))
      throw new UsageError(`${owner} is not deployed yet; run pulumi up --stack ${stackRef.stack}`);
    const written = rotationOf(fabric.caRotations, owner);
    const current = written?.phase === "complete" ? undefined : written;
    // An acceptance lasts for one rotation.
    const isAccepted =
      clientCas !== undefined && (current?.unrestrictedClientCas || accepted.includes("client-ca-roles"));
    const entryOf = (rotation: CaRotation) =>
      isAccepted && rotation.phase !== "complete" ? { ...rotation, unrestrictedClientCas: true } : rotation;
    return {
      owner,
      written,
      isAmended: isAccepted && current !== undefined && !current.unrestrictedClientCas,
      applied: rotationOf(issued.appliedRotations, owner),
      setting: "caRotations",
      // Read again: another phase may have been recorded while this one waited for confirmation.
      valueFor: async (rotation) => ({
        ...(await openStack(stackRef).desired()).plan.networks.fabric?.caRotations,
        [owner]: entryOf(rotation),
      }),
      refusal: (rotation) =>
        cannotRotateCa(
          { ...fabric, caRotations: { ...fabric.caRotations, [owner]: entryOf(rotation) } },
          issued,
          owner,
        ),
    };
  },
};

/** Returns every certificate with its status, sorted by issuer and name. @param accepted see `acceptedSerials` */
export function listCertificates(
  { fabric, issued, current, identities }: CertificateInventory,
  now: Date,
  accepted: readonly string[] | "unknown" = [],
) {
  const pending = mergeRevocations(
    [...issued.revoked, ...fabric.revoked],
    issued.certificates.map(summarize),
  );
  const { retired = [] } = issued;
  const isRetired = (serial: string) => retired.some((one) => one.serial === serial);
  const isCurrent = (serial: string) => current.some((one) => one.serial === serial);
  const statusOf = ({ serial, notAfter }: CertificateSummary) => {
    if (issued.enforced.includes(serial))
      return accepted === "unknown" ? "unconfirmed" : accepted.includes(serial) ? "not-in-force" : "revoked";
    if (pending.some(({ serials }) => serials.includes(serial))) return "pending";
    if (isRetired(serial) && !isCurrent(serial)) return "retired";
    if (new Date(notAfter) < now) return "expired";
    return isCurrent(serial) ? "valid" : "superseded";
  };
  const order = ({ name, issuer, notBefore }: CertificateSummary) => `${issuer} ${name} ${notBefore}`;
  return [...new Map([...current, ...identities, ...retired].map((one) => [one.serial, one])).values()]
    .sort((a, b) => byName(order(a), order(b)))
    .map((one) => ({ ...one, status: statusOf(one) }));
}
