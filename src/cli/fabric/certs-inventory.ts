import { X509Certificate } from "node:crypto";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { gunzipSync } from "node:zlib";
import { UsageError } from "../../operations/errors.js";
import { openStack } from "../../operations/stack/open.js";
import { runPulumi } from "../../operations/stack/pulumi.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { enroll, hasContent } from "../../protocols/fabric/pki/certificate.js";
import {
  type CertificateSummary,
  fingerprintOf,
  summarize,
} from "../../protocols/formats/certificate-summary.js";
import type { Status } from "../../state/status.js";
import type { Issued } from "../../topology/fabric/changes/pki/issued.js";
import { organizationOf } from "../../topology/fabric/changes/pki/revocation.js";
import type { FabricPlan } from "../../topology/fabric/plan/types.js";
import { certificatesInUse, issuedIn } from "../../topology/fabric/state/pki.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { ListedCertificate } from "../command-extension.js";

/** The certificates of a stack. */
export interface CertificateInventory {
  readonly fabric: FabricPlan;
  readonly issued: Issued;
  /** Certificates in use, including CA and TLS certificates. */
  readonly current: readonly CertificateSummary[];
  /** Every known certificate of a user, an admin or a node. */
  readonly identities: readonly CertificateSummary[];
  /** When each resource was created, by logical name. ISO 8601. */
  readonly created: ReadonlyMap<string, string | undefined>;
}

/**
 * Reads a stack's certificates. Also searches the update history of a local backend, because a restored or stale
 * state lacks the certificates that were issued later.
 * @param from additional files or directories to search
 * @param plan default: that of the stack file
 * @throws UsageError when the state or a path cannot be read, or the stack has no Fabric network
 */
export async function readInventory(
  stackRef: StackRef,
  from: readonly string[],
  plan?: Plan,
): Promise<CertificateInventory> {
  const { fabric } = (plan ?? (await openStack(stackRef).desired()).plan).networks;
  if (!fabric)
    throw new UsageError(
      `stack ${stackRef.stack} has no Fabric network. For expiry dates, run pulumi stack output certificates. To replace keys, see docs/guides/certificates.md`,
    );
  const status = await openStack(stackRef).status();
  const issued = issuedIn(status);
  const identityCas = new Map(
    issued.otherCertificates
      .map((pem) => [summarize(pem).name, new X509Certificate(pem)] as const)
      .filter(([name, { ca }]) => ca && /^ca[.-]/.test(name)),
  );
  const search = (path: string) =>
    findCertificates(path).filter((certificate) => {
      const { issuer } = summarize(certificate.toString());
      const ca = identityCas.get(issuer);
      return ca !== undefined && !certificate.ca && certificate.verify(ca.publicKey);
    });
  const given = from.flatMap((path) => {
    const found = existsSync(path) ? search(path) : [];
    if (found.length === 0)
      throw new UsageError(`--from ${path}: contains no certificate issued by this stack's identity CAs`);
    return found;
  });
  const history = (await findHistoryDirectories(stackRef, status.project ?? "")).flatMap(search);
  const identities = [...issued.certificates, ...[...given, ...history].map(String)].map(summarize);
  return {
    fabric,
    issued,
    current: certificatesInUse(status).map((pem) =>
      summarize(deliveredCertificate(pem, fabric, issued) ?? pem),
    ),
    identities: [...new Map(identities.map((one) => [one.serial, one])).values()].filter(({ name }) =>
      organizationOf(fabric, name),
    ),
    created: new Map([...status.resources].map(([name, { created }]) => [name, created])),
  };
}

/** A user with attributes or a CSR has a copy of the certificate in the resource. Undefined if that is not signed. */
export function deliveredCertificate(pem: string, fabric: FabricPlan, issued: Issued): string | undefined {
  const [user = "", domain] = summarize(pem).name.split("@");
  const { enrollments = {} } = fabric.organizations.find((one) => one.domain === domain) ?? {};
  const enrollment = Object.hasOwn(enrollments, user) && enrollments[user];
  const copy = enrollment && enroll(pem, enrollment);
  return copy ? issued.certificates.find((one) => hasContent(one, copy)) : pem;
}

/** Returns a function that tells where the private key with a fingerprint is. */
export function keyCustody(
  fabric: FabricPlan,
  status: Status,
): (key: string) => ListedCertificate["custody"] {
  const stored = [...status.keyResources.values()].flatMap(({ publicKey, isExternal }) =>
    publicKey ? [[fingerprintOf(publicKey), isExternal ? "signer" : "state"] as const] : [],
  );
  const requested = fabric.organizations
    .flatMap(({ enrollments = {} }) => Object.values(enrollments))
    .flatMap(({ publicKey }) => (publicKey ? [[fingerprintOf(publicKey), "holder"] as const] : []));
  const custody = new Map<string, ListedCertificate["custody"]>([...requested, ...stored]);
  return (key) => custody.get(key) ?? "unknown";
}

async function findHistoryDirectories({ folder, label }: StackRef, project: string): Promise<string[]> {
  const { url } = JSON.parse(await runPulumi(["whoami", "--json"], { folder, timeoutSeconds: 120 })) as {
    readonly url: string;
  };
  const backend = /^file:\/\/([^?]*)/.exec(url)?.[1]?.replace(/^~/, () => homedir());
  if (backend === undefined) return [];
  return [join(project, label), label]
    .map((stack) => resolve(folder, backend, ".pulumi", "history", stack))
    .filter(existsSync);
}

/** Finds PEM certificates in a file or directory tree, including inside JSON strings and gzip files. */
function findCertificates(path: string): X509Certificate[] {
  const files = statSync(path).isDirectory()
    ? readdirSync(path, { recursive: true, encoding: "utf8" }).map((name) => join(path, name))
    : [path];
  const found = new Map<string, X509Certificate>();
  for (const file of files.filter((one) => statSync(one).isFile())) {
    const text = (file.endsWith(".gz") ? gunzipSync(readFileSync(file)) : readFileSync(file)).toString();
    for (const [, body = ""] of text.matchAll(/-----BEGIN CERTIFICATE-----([^-]+)-----END/g)) {
      const base64 = body.replace(/\\+[rn]|\s/g, "");
      try {
        if (!found.has(base64)) found.set(base64, new X509Certificate(Buffer.from(base64, "base64")));
      } catch {
        // Text that only looks like a certificate, such as a placeholder in a README.
      }
    }
  }
  return [...found.values()];
}
