import { isDeepStrictEqual } from "node:util";
import type { Revocation } from "../../config/fabric/certificates.js";
import { suggestion } from "../../config/findings.js";
import { cliCommand } from "../../operations/operation.js";
import type { Change, Outcome } from "../../operations/outcome.js";
import { openStack } from "../../operations/stack/open.js";
import { settingsLocation } from "../../operations/stack/project.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { logProgress, logWarning } from "../../runtime/scope.js";
import { isClient, latestKey } from "../../topology/fabric/changes/pki/issued.js";
import {
  consenterRemedy,
  isConsenterKey,
  mergeRevocations,
  organizationOf,
} from "../../topology/fabric/changes/pki/revocation.js";
import { identitiesOf } from "../../topology/fabric/changes/pki/rotation.js";
import { monitorUser } from "../../topology/fabric/plan/organizations.js";
import { writeSetting } from "../stack-file/edit-stack-file.js";
import type { CertificateInventory } from "./certs-inventory.js";

/** The planned effect of revoking an identity. */
export interface RevocationPlan {
  /** The reason if the revocation is refused. */
  readonly refused?: string;
  readonly organization?: string;
  /** The identity's entries for `fabric.revoked`. */
  readonly revoked: readonly Revocation[];
  readonly warnings: readonly string[];
  /** The one of them that announces the identity's next key. */
  readonly nextKeyWarning?: string | undefined;
}

/** Returns the change that records a revocation in the stack file. It contacts no server, so no lease is needed. */
export function revokeIdentity(
  stackRef: StackRef,
  inventory: CertificateInventory,
  identity: string,
  { nextKeyWarning: _, ...planned }: RevocationPlan,
  offer?: Outcome["offer"],
): Outcome {
  const report = { identity, ...planned, written: false };
  if (planned.refused !== undefined)
    return { report, notice: `${identity} was not revoked: ${planned.refused}\n`, status: 1 };
  const serials = planned.revoked.flatMap((one) => one.serials);
  logProgress(
    `stack ${stackRef.stack}: revoke ${identity}; if it stays in the stack file, it gets a new key`,
  );
  for (const { serial, notAfter } of inventory.identities)
    if (serials.includes(serial))
      logProgress(`  certificate ${serial}, valid until ${notAfter.slice(0, 10)}`);
  logProgress(
    isClient(identity)
      ? "  pulumi up updates the channels and restarts no node, so an open stream of chaincode events continues (docs/reference/revocations.md)"
      : `  pulumi up restarts the nodes of ${planned.organization} one at a time and updates the channels; pulumi preview warns if this would cause an outage`,
  );
  for (const warning of planned.warnings) logWarning(`${warning}`);

  const entries = mergeRevocations([...inventory.fabric.revoked, ...planned.revoked], []);
  const publish = offer
    ? `To reject the key at once, first run: ${cliCommand(stackRef, "certs publish")}\n`
    : "";
  const next = `in ${settingsLocation(stackRef)}. To apply it: pulumi up --stack ${stackRef.stack}\n${publish}`;
  if (isDeepStrictEqual(entries, inventory.fabric.revoked))
    return { report, notice: `Already recorded ${next}`, ...(offer && { offer }) };
  if (stackRef.applied) {
    const notice = `${identity} is not revoked yet, because the settings are in ${settingsLocation(stackRef)}. Set fabric.revoked to this list, then run: pulumi up --stack ${stackRef.stack}\n`;
    return { report, text: `${JSON.stringify(entries, null, 2)}\n`, notice, status: 1 };
  }
  const change: Change = {
    confirm: { question: "A revocation is permanent. Type the identity to confirm:", answer: identity },
    audit: { identity, serials },
    async apply() {
      // Read again: another revocation may have been recorded while this one waited for confirmation.
      const present = (await openStack(stackRef).desired()).plan.networks.fabric?.revoked ?? [];
      writeSetting(stackRef, "fabric", "revoked", mergeRevocations([...present, ...planned.revoked], []));
      return { report: { ...report, written: true }, notice: `Recorded ${next}`, ...(offer && { offer }) };
    },
  };
  return { report, change };
}

/** A key's first certificate is issued within seconds. A longer gap suggests that earlier certificates are unknown. */
const issuingMs = 5 * 60_000;

/** Plans a revocation. @param keyPrefix fingerprint prefix of the key to revoke; empty for all keys */
export function planRevocation(
  { fabric, issued, identities, created }: CertificateInventory,
  identity: string,
  keyPrefix: string,
  now: Date,
): RevocationPlan {
  const refuse = (refused: string) => ({ refused, revoked: [], warnings: [] });
  const own = identities.filter(({ name }) => name === identity);
  const organization = organizationOf(fabric, identity);
  if (own.length === 0 || !organization) {
    const names = identities.map(({ name }) => name);
    const near = suggestion(names.find((name) => name.split(/[@.]/)[0] === identity) ?? identity, names);
    return refuse(
      `the state has no such user, admin, peer or orderer; ${near ?? "see npx consortium certs list"}`,
    );
  }
  const keys = [...new Set(own.map(({ key }) => key))];
  const chosen = keys.filter((key) => key.startsWith(keyPrefix));
  if (keyPrefix !== "" && chosen.length !== 1)
    return refuse(`--key ${keyPrefix} must match one of its keys: ${keys.join(", ")}`);
  const date = now.toISOString().replace(/\.\d+/, "");
  const revoked = mergeRevocations(
    [
      ...[...issued.revoked, ...fabric.revoked].filter(({ key }) => chosen.includes(key)),
      ...chosen.map((key) => ({ identity, key, date, serials: [] })),
    ],
    own,
  );
  if (revoked.some((entry) => isConsenterKey(fabric, issued, entry)))
    return refuse(`a BFT consenter cannot change its key; ${consenterRemedy}`);

  const warnings = issued.keys
    .filter(({ fingerprint }) => chosen.includes(fingerprint))
    .flatMap(({ fingerprint, resource }) => {
      const since = created.get(resource) ?? "";
      const [oldest = ""] = own
        .filter(({ key }) => key === fingerprint)
        .map(({ notBefore }) => notBefore)
        .sort();
      return Date.parse(oldest) - Date.parse(since) > issuingMs
        ? `the key was created on ${since.slice(0, 10)}, but its oldest known certificate was issued on ${oldest.slice(0, 10)}. Earlier certificates are NOT revoked. To include them, repeat this command with --key ${fingerprint.slice(0, 19)} --from PATH (docs/guides/certificates.md)`
        : [];
    });
  const inUse = latestKey(issued, identity)?.fingerprint ?? "";
  let nextKeyWarning: string | undefined;
  if (identitiesOf(organization).includes(identity) && chosen.includes(inUse)) {
    const isUser = organization.users.some(
      (user) => identity.startsWith(`${user}@`) && !(organization.signer && user === monitorUser),
    );
    const removal = `. To remove the user instead, delete the user from fabric.organizations.${organization.name}.users before you run pulumi up`;
    const hasOwnKey = organization.enrollments?.[identity.split("@")[0] ?? ""]?.publicKey !== undefined;
    const next = hasOwnKey ? "it needs a CSR for a new key" : "it gets a new key";
    nextKeyWarning = `${identity} is still in the stack file, so ${next}${isUser ? removal : ""}`;
    warnings.push(nextKeyWarning);
  }
  if (!identity.includes("@") && !identitiesOf(organization).includes(identity) && chosen.includes(inUse))
    warnings.push(
      `${identity} is still deployed, and the next update revokes it before it checks that the network can spare it. To remove a working node, first list it in fabric.unrevoked and run pulumi up`,
    );
  if (!identity.includes("@"))
    warnings.push(
      `the TLS certificate of ${identity} stays valid until it expires, because Fabric does not check CRLs for TLS. To end it earlier, run npx consortium certs rotate-ca ${organization.name}`,
    );
  return { organization: organization.name, revoked, warnings, nextKeyWarning };
}
