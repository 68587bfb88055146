/** Validity of a CA's certificate: 15 years, as in Fabric CA. */
export const caHours = 131_400;

/**
 * Uses of a certificate. An identity carries no extended use at all: Fabric's MSP refuses one that names any without
 * server authentication (Go's verify defaults).
 */
export const profiles = {
  identity: ["digital_signature"],
  tls: ["digital_signature", "key_encipherment", "server_auth", "client_auth"],
  /** For a holder that only dials: no client accepts it as a server's certificate. */
  tlsClient: ["digital_signature", "client_auth"],
} satisfies Record<string, string[]>;

export type LeafProfile = (typeof profiles)[keyof typeof profiles];
