import { createPublicKey, verify } from "node:crypto";
import { resolve } from "node:path";
import { CertificationRequest } from "@peculiar/asn1-csr";
import { AsnConvert } from "@peculiar/asn1-schema";
import { type Finding, fileFinding, formatPath } from "../../config/findings.js";
import { FileError } from "../../files/file-error.js";
import { readPemFile } from "../pem-file.js";
import type { PackageReader } from "../reader.js";

/** Reads the public keys of the users' certificate signing requests. */
export const signingRequests: PackageReader = {
  async read({ fabric }, directory) {
    const requestedKeys: Record<string, string> = {};
    const findings: Finding[] = [];
    for (const [organization, { users }] of Object.entries(fabric?.organizations ?? {}))
      for (const [index, { csr }] of users.entries()) {
        if (csr === undefined) continue;
        const path = formatPath(["fabric", "organizations", organization, "users", index, "csr"]);
        const pem = readPemFile(resolve(directory, csr), "req");
        if (pem instanceof FileError) {
          findings.push({ ...fileFinding(path, pem), found: csr });
          continue;
        }
        const read = requestedKey(pem);
        // A revocation is recorded for one key of one identity.
        const isShared = "key" in read && Object.values(requestedKeys).includes(read.key);
        if ("key" in read && !isShared) requestedKeys[csr] = read.key;
        else
          findings.push({
            path,
            rule: "malformed",
            severity: "error",
            message: "key" in read ? "another user's CSR has the same key" : read.problem,
            found: csr,
            allowed: "a PEM certificate signing request for this user's own P-256 key",
            remedy: `create one on the user's machine: openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=user -keyout key.pem -out user.csr`,
          });
      }
    return { packages: { requestedKeys }, findings };
  },
};

/** Returns the public key (PEM) of a CSR, if its signature proves possession of the private key. */
function requestedKey(pem: string): { readonly key: string } | { readonly problem: string } {
  if (pem.includes("PRIVATE KEY"))
    return { problem: "the file holds a private key, which must stay with the user" };
  try {
    const body = /-----BEGIN (?:NEW )?CERTIFICATE REQUEST-----([^-]+)/.exec(pem)?.[1] ?? "";
    const { certificationRequestInfo: info, signature } = AsnConvert.parse(
      Buffer.from(body, "base64"),
      CertificationRequest,
    );
    const der = Buffer.from(AsnConvert.serialize(info.subjectPKInfo));
    const key = createPublicKey({ key: der, type: "spki", format: "der" });
    if (key.asymmetricKeyDetails?.namedCurve !== "prime256v1")
      return { problem: "the key is not a P-256 key" };
    const content = Buffer.from(AsnConvert.serialize(info));
    if (!["sha256", "sha384", "sha512"].some((hash) => verify(hash, content, key, Buffer.from(signature))))
      return { problem: "the request's signature is invalid" };
    // JWK has one form for each key. A compressed point would give a revoked key another fingerprint.
    const normal = createPublicKey({ key: key.export({ format: "jwk" }), format: "jwk" });
    return { key: normal.export({ type: "spki", format: "pem" }).toString() };
  } catch {
    return { problem: "the file is not a certificate signing request" };
  }
}
