/** Reads the public part of the keys and certificates in a state, whether the TLS provider or a signer created them. */
import type { State } from "./records.js";

function pemIn({ outputs }: State[number], field: string): string | undefined {
  const pem = outputs?.[field] ?? Object(outputs?.result)[field];
  return typeof pem === "string" ? pem : undefined;
}

/** Returns the PEM of a certificate resource, and undefined for other resources. */
export const certificateIn = (resource: State[number]) => pemIn(resource, "certPem");

/** Returns the public key (PEM) of a key resource, and undefined for other resources. */
export const publicKeyIn = (resource: State[number]) => pemIn(resource, "publicKeyPem");
