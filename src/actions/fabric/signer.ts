/** Calls an organisation's external signer, and verifies each answer. The protocol is in docs/guides/signer.md. */

import { execFile } from "node:child_process";
import { createHash, createPublicKey, verify } from "node:crypto";
import { formatPath } from "../../config/findings.js";
import { withLowS } from "../../protocols/fabric/blocks/policy/signature.js";
import { certificateFor } from "../../protocols/fabric/pki/certificate.js";
import { listsSerials } from "../../protocols/fabric/pki/crl.js";
import type { ExternalKey } from "../../protocols/fabric/pki/private-key.js";
import { fingerprintOf, summarize } from "../../protocols/formats/certificate-summary.js";
import { goDuration } from "../../protocols/formats/go-duration.js";
import { lastLines } from "../../runtime/process.js";
import { sanitize } from "../../runtime/sanitize.js";
import { inProject } from "../../runtime/ssh/local.js";
import type { Status } from "../../state/status.js";
import { domainOf, pendingRevocations } from "../../topology/fabric/changes/pki/issued.js";
import { organizationsOf } from "../../topology/fabric/changes/pki/rotation.js";
import {
  replacedKeys,
  type SignerKey,
  signerKeys,
  signerPath,
} from "../../topology/fabric/changes/pki/signer-keys.js";
import type { PlannedOrganization, PlanWithFabric } from "../../topology/fabric/plan/types.js";
import { issuedIn, storedSignatures } from "../../topology/fabric/state/pki.js";
import type { CertificateSpec, SignatureSpec } from "../../topology/fabric/state/specs.js";
import { actionNamed } from "../../topology/fabric/state/status.js";
import type { Action } from "../action.js";
import type { SignerCheck } from "../network-type.js";
import { asSignerError, SignerError, SignerLoginError } from "../signer-error.js";

const correctCommand = "correct the command (docs/guides/signer.md)";

/** The exit status of a signer whose login is refused: EX_NOPERM in sysexits.h. */
const loginRefused = 77;

/** The last call of each organisation's signer. */
const queues = new Map<string, Promise<Buffer>>();

/** Runs one call at a time, because an update asks for all certificates at once. The waiting calls share a failure. */
function call(key: ExternalKey, request: "public" | "sign", input?: Uint8Array): Promise<Buffer> {
  const { organization } = key;
  const result = Promise.resolve(queues.get(organization)).then(() => execute(key, request, input));
  queues.set(organization, result);
  return result.finally(() => queues.get(organization) === result && queues.delete(organization));
}

/** Standard output is never shown, because a faulty signer may print a private key. */
function execute(key: ExternalKey, request: string, input: Uint8Array | undefined): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const fail = (problem: string, remedy: string) => reject(new SignerError(key, problem, remedy));
    if (!key.signer) return fail("has failed its check, or is not in the stack file", "restore it");
    const { command, timeout } = key.signer;
    const [program = "", ...args] = [...command, request, key.name];
    const options = { cwd: inProject("."), timeout, killSignal: "SIGKILL", encoding: "buffer" } as const;
    const { stdin } = execFile(program, args, options, (error, stdout, stderr) => {
      const asked = `"${request} ${key.name}"`;
      const reason = sanitize(lastLines(String(stderr), 4).replace(/\s+/g, " ").trim()).slice(-300);
      if (!error) resolve(stdout);
      else if (error.syscall)
        fail(
          `cannot be started (${program}: ${error.code})`,
          "install the program as an executable file, or correct its path",
        );
      else if (error.killed)
        fail(
          `did not answer ${asked} within ${goDuration(timeout)}`,
          "check its key store, or raise `timeout`",
        );
      else if (error.code === loginRefused)
        reject(
          new SignerLoginError(
            key,
            `has an expired or invalid login${reason && ` (${reason})`}`,
            "replace its credentials in the environment. For a login that does not expire, see docs/guides/signer.md#log-in-without-a-person",
          ),
        );
      else
        fail(
          `failed on ${asked} (exit status ${error.code ?? error.signal}${reason && `: ${reason}`})`,
          `check that its key store is reachable, that the key ${key.name} exists, and that the credentials in the environment have not expired and may use it`,
        );
    });
    // A signer may exit without reading its input.
    stdin?.on("error", () => {}).end(input);
  });
}

/** Returns a key's public key, PEM. @throws SignerError */
async function readPublicKey(key: ExternalKey): Promise<string> {
  const printed = String(await call(key, "public"));
  try {
    const parsed = createPublicKey(printed);
    if (!printed.includes("PRIVATE KEY") && parsed.asymmetricKeyDetails?.namedCurve === "prime256v1")
      // Fabric accepts neither a compressed point nor explicit curve parameters.
      return String(
        createPublicKey({ format: "jwk", key: parsed.export({ format: "jwk" }) }).export({
          type: "spki",
          format: "pem",
        }),
      );
  } catch {}
  throw new SignerError(
    key,
    `printed no P-256 public key in PEM for ${key.name}`,
    `create the key on that curve, or ${correctCommand}`,
  );
}

/**
 * Signs content. Of the two valid signatures, returns the one with the lower S, because Fabric rejects the other.
 * @param publicKey a public key or a certificate, PEM
 * @throws SignerError
 */
export async function signExternally(
  key: ExternalKey,
  publicKey: string,
  content: Uint8Array,
): Promise<Uint8Array> {
  const printed = await call(key, "sign", createHash("sha256").update(content).digest());
  let signature: Uint8Array;
  try {
    signature = withLowS(printed);
  } catch {
    throw new SignerError(
      key,
      `printed ${printed.length} bytes for ${key.name} that are not a DER signature`,
      correctCommand,
    );
  }
  if (verify("sha256", content, publicKey, signature)) return signature;
  throw new SignerError(
    key,
    `printed a signature that does not match the public key of ${key.name}`,
    "sign with that key, and do not hash the digest again",
  );
}

/** `signer:Key`: records a public key. */
export const recordKey: Action<
  { readonly key: ExternalKey },
  Record<string, never>,
  { publicKeyPem: string }
> = {
  run: async ({ key }) => ({ publicKeyPem: await readPublicKey(key) }),
};

/** `signer:Certificate`: issues a certificate that is valid from now. */
export const issueCertificate: Action<CertificateSpec, Record<string, never>, { certPem: string }> = {
  async run({ key, durationHours, ...request }) {
    const seconds = Math.floor(Date.now() / 1000);
    const after = (hours: number) => new Date((seconds + Math.round(hours * 3600)) * 1000);
    const { content, withSignature } = certificateFor(request, {
      notBefore: after(0),
      notAfter: after(durationHours),
    });
    return {
      certPem: withSignature(await signExternally(key, request.issuer ?? request.publicKey, content)),
    };
  },
};

/** `signer:Signature`: signs a CRL or a copy of a certificate. The content and the signature are in base64. */
export const signDocument: Action<SignatureSpec, Record<string, never>, { signature: string }> = {
  async run({ key, issuer, content }) {
    const signature = await signExternally(key, issuer, Buffer.from(content, "base64"));
    return { signature: Buffer.from(signature).toString("base64") };
  },
};

/** Constant, so that an auditor recognises its digest. It is neither a certificate nor a Fabric message. */
const testMessage = Buffer.from("consortium signer check");

/** Lets each signer sign a test message with each key that an update may need. Reports one error for each signer. */
export async function checkSigners(plan: PlanWithFabric, status: Status): Promise<SignerCheck> {
  const issued = issuedIn(status);
  const { fabric } = plan.networks;
  const replaced = replacedKeys(fabric, issued);
  const certificates = [...issued.certificates, ...issued.otherCertificates].map(summarize);
  const owners = new Map(certificates.map(({ key, name }) => [key, name]));
  const checkKey = async (
    { name: organization, signer }: PlannedOrganization,
    { name, commonName, fingerprint }: SignerKey,
  ) => {
    const key = { organization, signer, name };
    const publicKey = await readPublicKey(key);
    const found = fingerprintOf(publicKey);
    if (found !== (fingerprint ?? found))
      throw new SignerError(
        key,
        `has ${found.slice(0, 19)} as ${name}, but the key of ${commonName} is ${fingerprint?.slice(0, 19)}`,
        "restore that key, or correct the command and its environment",
      );
    const owner = owners.get(found) ?? commonName;
    if ((!fingerprint && replaced.includes(found)) || owner !== commonName)
      throw new SignerError(
        key,
        `has ${owner === commonName ? "a revoked or retired key" : `the key of ${owner}`} as ${name}`,
        "give each organisation and each name a new key of its own",
      );
    owners.set(found, commonName);
    await signExternally(key, publicKey, testMessage);
  };
  const revoking = pendingRevocations({ ...issued, revoked: fabric.revoked });
  const unavailable: string[] = [];
  const firstFailure = async (organization: PlannedOrganization) => {
    const keys = signerKeys(fabric, organization, issued);
    const unrecorded = revoking.filter(
      ({ identity, key }) =>
        domainOf(identity) === organization.domain && issued.revoked.every((one) => one.key !== key),
    );
    for (const key of keys) {
      const error = await checkKey(organization, key).catch(asSignerError);
      if (!error) continue;
      // An interrupted update may have signed the channels' CRL, which is its last signature. It may be the local one too.
      const ca = `${organization.name}-${key.name.replace(key.kind, "ca")}`;
      const stored = (name: string) => actionNamed(storedSignatures(status).documents, `${ca}-${name}`);
      const { content = "" } = (stored("channel-crl") ?? stored("crl"))?.spec ?? {};
      const unsigned = unrecorded.filter(
        ({ serials }) => !listsSerials(Buffer.from(content, "base64"), serials),
      );
      const mayBeLost = !(error instanceof SignerLoginError);
      // A rotation must be able to replace a key that is lost.
      if (mayBeLost && key.isOptional && unsigned.length === 0) {
        unavailable.push(key.commonName);
        continue;
      }
      unavailable.push(...keys.map(({ commonName }) => commonName));
      const ifLost = ". If the key is lost, see docs/guides/signer.md#replace-a-lost-key";
      const pending =
        key.isOptional && unsigned.length > 0
          ? `. It must sign the revocation of ${unsigned.map(({ identity }) => identity).join(", ")}`
          : "";
      return [
        {
          ...organization,
          message: error.problem,
          remedy: error.remedy + pending + (mayBeLost && key.fingerprint ? ifLost : ""),
        },
      ];
    }
    return [];
  };
  const failures = (await Promise.all(organizationsOf(fabric).map(firstFailure))).flat();
  return {
    findings: failures.map(({ name, signer, message, remedy }) => ({
      organization: name,
      path: formatPath(["fabric", ...signerPath(fabric, name)]),
      rule: "signer",
      severity: "error",
      message,
      found: signer?.command.join(" ") ?? "no signer",
      remedy,
    })),
    unavailable,
  };
}
