import { X509Certificate } from "node:crypto";
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import type { Finding } from "../../config/findings.js";
import type { ImageSettings } from "../../config/schema.js";
import type { Packages } from "../../topology/context.js";

/** The certificates reach a step in an environment variable, which Linux limits to 128 KiB. */
const maxBytes = 64 * 1024;

/** Reads `images.mirrorCaFile`. Only the certificates are kept, because the content is sent to every server. */
export async function readMirrorCa(
  { mirror, mirrorCaFile }: ImageSettings,
  directory: string,
): Promise<{ readonly packages: Pick<Packages, "mirrorCa">; readonly findings: readonly Finding[] }> {
  if (mirror === undefined || mirrorCaFile === undefined) return { packages: {}, findings: [] };
  const text = await readFile(resolve(directory, mirrorCaFile), "utf8").catch(() => undefined);
  const pem = certificatesIn(text ?? "");
  if (pem !== "" && pem.length <= maxBytes)
    return { packages: { mirrorCa: { address: mirror.replace(/\/.*/, ""), pem } }, findings: [] };
  const finding: Finding = {
    path: "images.mirrorCaFile",
    rule: "mirror-ca",
    severity: "error",
    message: text === undefined ? "the file cannot be read" : "the file contains no valid PEM certificate",
    found: mirrorCaFile,
    allowed: "a PEM file with the certificate of the CA that signed the mirror's certificate",
    remedy:
      "correct the path, which is relative to the project directory; convert a DER file with openssl x509 -inform DER",
  };
  const tooLarge = {
    message: `the file has more than ${maxBytes / 1024} KiB of certificates`,
    remedy: "use a file with only the mirror's CA, instead of a system's CA bundle",
  };
  return { packages: {}, findings: [pem === "" ? finding : { ...finding, ...tooLarge }] };
}

function certificatesIn(text: string): string {
  const blocks = text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  try {
    return blocks.map((block) => new X509Certificate(block).toString()).join("");
  } catch {
    return "";
  }
}
