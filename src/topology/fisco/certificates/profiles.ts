import { BasicConstraints, KeyUsage, KeyUsageFlags } from "@peculiar/asn1-x509";
import type { CertificateUse } from "../types.js";

/** The extensions of a certificate. */
export interface CertificateProfile {
  /** If absent, the extension is omitted. */
  readonly basicConstraints?: BasicConstraints;
  readonly keyUsage: KeyUsage;
}

const { keyCertSign, cRLSign, digitalSignature, nonRepudiation, keyEncipherment } = KeyUsageFlags;

/**
 * Extensions by use. build_chain.sh has `v4_req` (CA:TRUE) for agencies and `v3_req` (CA:FALSE, nonRepudiation,
 * digitalSignature, keyEncipherment) for nodes. Its chain CA has no extensions; nodes then log "Get ca basic failed".
 *
 * An RSA channel certificate must not have CA:FALSE. A node reads the basic constraints of an SDK's certificate and,
 * for a leaf, requests an EC key from OpenSSL. This leaves an error in the thread's error queue, which aborts the
 * handshake whenever the SDK's messages arrive fragmented ("expecting an ec key"; FISCO-BCOS
 * libchannelserver/ChannelServer.cpp, libnetwork/Common.cpp; observed with OpenSSL 3.0). Upstream's certificates are
 * X.509 v1 without extensions, so they have no basic constraints either.
 */
export const profiles: Readonly<Record<CertificateUse, CertificateProfile>> = {
  authority: {
    basicConstraints: new BasicConstraints({ cA: true }),
    keyUsage: new KeyUsage(keyCertSign | cRLSign),
  },
  node: {
    basicConstraints: new BasicConstraints({ cA: false }),
    keyUsage: new KeyUsage(nonRepudiation | digitalSignature | keyEncipherment),
  },
  channel: { keyUsage: new KeyUsage(digitalSignature | keyEncipherment) },
};
