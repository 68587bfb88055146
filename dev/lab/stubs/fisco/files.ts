import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import type { CredentialFiles, Credentials } from "./certificates.js";

/** Reads a TLS key, its certificates and the CA from a node directory. */
export function credentials(folder: string, names: CredentialFiles["names"]): Credentials {
  return {
    key: read(folder, names.key),
    certificate: read(folder, names.certificate),
    authority: read(folder, names.authority),
  };
}

/** Reads a file of a node directory. @throws Error if it is missing */
export function read(folder: string, path: string): string {
  const text = optionalFile(folder, path);
  if (text === undefined) throw new Error(`${path}: missing`);
  return text;
}

export function optionalFile(folder: string, path: string): string | undefined {
  try {
    return readFileSync(resolve(folder, path), "utf8");
  } catch {
    return undefined;
  }
}
