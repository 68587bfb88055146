/** Validity of a CA's certificate: 15 years, as in Fabric CA. */
export const caHours = 131_400;

/**
 * Key usages by certificate type. Identities have no extended key usage, because Fabric's MSP uses Go's default
 * verification. If a certificate lists extended key usages, Go requires server authentication to be among them.
 */
export const profiles = {
  identity: ["digital_signature"],
  tls: ["digital_signature", "key_encipherment", "server_auth", "client_auth"],
  /** For clients only: it is not accepted as a server certificate. */
  tlsClient: ["digital_signature", "client_auth"],
} satisfies Record<string, string[]>;

export type LeafProfile = (typeof profiles)[keyof typeof profiles];
