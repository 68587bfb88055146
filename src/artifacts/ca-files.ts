import { X509Certificate } from "node:crypto";
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import type { Finding } from "../config/findings.js";
import type { ImageSettings, StackSettings } from "../config/schema.js";
import type { Packages } from "../topology/plan/context.js";

/** The certificates reach an action in an environment variable, which Linux limits to 128 KiB. */
const maxBytes = 64 * 1024;

interface ReadCa<Key extends keyof Packages> {
  readonly packages: Pick<Packages, Key>;
  readonly findings: readonly Finding[];
}

/** Reads `images.mirrorCaFile`. */
export async function readMirrorCa(
  { mirror, mirrorCaFile }: ImageSettings,
  directory: string,
): Promise<ReadCa<"mirrorCa">> {
  if (mirror === undefined || mirrorCaFile === undefined) return { packages: {}, findings: [] };
  const setting = { path: "images.mirrorCaFile", rule: "mirror-ca", holder: "mirror" };
  const { pem, findings } = await readCaFile(mirrorCaFile, directory, setting);
  return { packages: pem ? { mirrorCa: { address: mirror.replace(/\/.*/, ""), pem } } : {}, findings };
}

/** Reads `monitoring.caFile`. */
export async function readReceiverCa(
  { monitoring }: Pick<StackSettings, "monitoring">,
  directory: string,
): Promise<ReadCa<"receiverCa">> {
  if (monitoring?.caFile === undefined) return { packages: {}, findings: [] };
  const setting = { path: "monitoring.caFile", rule: "monitoring-settings", holder: "receiver" };
  const { pem, findings } = await readCaFile(monitoring.caFile, directory, setting);
  return { packages: pem ? { receiverCa: pem } : {}, findings };
}

/** Only the certificates are kept, because the content is sent to servers. */
async function readCaFile(
  file: string,
  directory: string,
  { holder, ...setting }: Readonly<Record<"path" | "rule" | "holder", string>>,
) {
  const text = await readFile(resolve(directory, file), "utf8").catch(() => undefined);
  const pem = certificatesIn(text ?? "");
  if (pem !== "" && pem.length <= maxBytes) return { pem, findings: [] };
  const finding: Finding = {
    ...setting,
    severity: "error",
    message: text === undefined ? "the file cannot be read" : "the file contains no valid PEM certificate",
    found: file,
    allowed: `a PEM file with the certificate of the CA that signed the ${holder}'s certificate`,
    remedy:
      "correct the path, which is relative to the project directory; convert a DER file with openssl x509 -inform DER",
  };
  const tooLarge = {
    message: `the file has more than ${maxBytes / 1024} KiB of certificates`,
    remedy: `use a file with only the ${holder}'s CA, instead of a system's CA bundle`,
  };
  return { findings: [pem === "" ? finding : { ...finding, ...tooLarge }] };
}

function certificatesIn(text: string): string {
  const blocks = text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  try {
    return blocks.map((block) => new X509Certificate(block).toString()).join("");
  } catch {
    return "";
  }
}
