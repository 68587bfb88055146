import { X509Certificate } from "node:crypto";
import { resolve } from "node:path";
import { type Finding, fileFinding } from "../config/findings.js";
import type { ImageSettings, StackSettings } from "../config/schema.js";
import { FileError } from "../files/file-error.js";
import { formatLimit, inputLimits } from "../files/limits.js";
import type { Packages } from "../topology/plan/context.js";
import { readPemFile } from "./pem-file.js";

interface ReadCa<Key extends keyof Packages> {
  readonly packages: Pick<Packages, Key>;
  readonly findings: readonly Finding[];
}

/** Reads `images.mirrorCaFile`. */
export function readMirrorCa({ mirror, mirrorCaFile }: ImageSettings, directory: string): ReadCa<"mirrorCa"> {
  if (mirror === undefined || mirrorCaFile === undefined) return { packages: {}, findings: [] };
  const setting = { path: "images.mirrorCaFile", rule: "mirror-ca", holder: "mirror" };
  const { pem, findings } = readCaFile(mirrorCaFile, directory, setting);
  return { packages: pem ? { mirrorCa: { address: mirror.replace(/\/.*/, ""), pem } } : {}, findings };
}

/** Reads `monitoring.caFile`. */
export function readReceiverCa(
  { monitoring }: Pick<StackSettings, "monitoring">,
  directory: string,
): ReadCa<"receiverCa"> {
  if (monitoring?.caFile === undefined) return { packages: {}, findings: [] };
  const setting = { path: "monitoring.caFile", rule: "monitoring-settings", holder: "receiver" };
  const { pem, findings } = readCaFile(monitoring.caFile, directory, setting);
  return { packages: pem ? { receiverCa: pem } : {}, findings };
}

/** Only the certificates are kept, because the content is sent to servers. */
function readCaFile(
  file: string,
  directory: string,
  { holder, ...setting }: Readonly<Record<"path" | "rule" | "holder", string>>,
) {
  const text = readPemFile(resolve(directory, file), "x509");
  if (text instanceof FileError)
    return { findings: [{ ...fileFinding(setting.path, text), ...setting, found: file }] };
  const pem = certificatesIn(text);
  if (pem !== "" && pem.length <= inputLimits.caCertificates.most) return { pem, findings: [] };
  const finding: Finding = {
    ...setting,
    severity: "error",
    message: "the file contains no valid PEM certificate",
    found: file,
    allowed: `a PEM file with the certificate of the CA that signed the ${holder}'s certificate`,
    remedy:
      "name the CA's certificate, and check that the file is complete. Convert a PKCS #7 file with openssl pkcs7 -print_certs -in OLD -out NEW",
  };
  const tooLarge = {
    message: `the file has more than ${formatLimit(inputLimits.caCertificates)} of certificates`,
    remedy: `use a file with only the ${holder}'s CA, instead of a system's CA bundle`,
  };
  return { findings: [pem === "" ? finding : { ...finding, ...tooLarge }] };
}

function certificatesIn(text: string): string {
  const blocks = text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  try {
    // OpenSSL does not take CR alone for the end of a line.
    return blocks.map((block) => new X509Certificate(block.replace(/\r\n?/g, "\n")).toString()).join("");
  } catch {
    return "";
  }
}
