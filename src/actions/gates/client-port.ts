import type { X509Certificate } from "node:crypto";
import type { Duplex } from "node:stream";
import type { ServiceHandle } from "../../runtime/runtime.js";
import type { GateMember, WatchedQuorum } from "../specs.js";
import { presentedCertificate, type TlsClient, tlsOver } from "../tls-over.js";

/** The secrets that a gate reads from stdin. */
export interface GateSecrets {
  /** Certificate and key, for a quorum whose members require a client certificate. */
  readonly client?: TlsClient;
}

/** Adds the client certificate to every member of a quorum. */
export function withClient<Quorum extends Pick<WatchedQuorum, "members">>(
  quorum: Quorum,
  { client }: GateSecrets,
): Quorum {
  if (client === undefined) return quorum;
  return { ...quorum, members: quorum.members.map((member) => ({ ...member, client })) };
}

/**
 * Connects to a member's client port through the member's own server. TLS is end-to-end, from this process.
 * @throws Error when the connection fails, or when the member requires a client certificate and none was provided
 */
export async function openClientPort(service: ServiceHandle, member: GateMember): Promise<Duplex> {
  const { authority, client } = member;
  if (authority === undefined) return service.dial(member.server.address, member.port);
  if (client === undefined)
    throw new Error(`requires a certificate from the stack's ${authority} CA, and none was provided`);
  return tlsOver(await service.dial(member.server.address, member.port), member.host, client);
}

/** Returns the TLS certificate on a member's client port. @throws Error when the handshake fails */
export async function tlsCertificate(service: ServiceHandle, member: GateMember): Promise<X509Certificate> {
  return presentedCertificate(await service.dial(member.server.address, member.port), member.client);
}

/** Returns the certificate of a port that uses mutual TLS, or undefined if the port uses plain text. */
export async function mutualTlsCertificate(service: ServiceHandle, member: GateMember) {
  return member.authority === undefined ? undefined : tlsCertificate(service, member);
}
