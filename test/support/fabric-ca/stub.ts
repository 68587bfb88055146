/** A stub of Fabric CA. It is not that software: it has only the rules that the stack relies on, and checks no signature. */

import { randomUUID } from "node:crypto";
import { CaRefusal, refusalCodes } from "../../../src/actions/fabric/ca/client.js";
import { certificateFor, signWithKey } from "../../../src/protocols/fabric/pki/certificate.js";
import { crlOf } from "../../../src/protocols/fabric/pki/crl.js";
import { summarize } from "../../../src/protocols/formats/certificate-summary.js";

export interface StubDatabase {
  readonly identities: { id: string; secret: string; type: string; isRevoked?: true }[];
  readonly certificates: { id: string; serial: string; pem: string; isRevoked?: true }[];
}

const refusal = (code: number, message: string) => new CaRefusal({ code, message });

export class StubCa {
  database: StubDatabase = { identities: [], certificates: [] };
  /** PEM. */
  ca: Readonly<Record<"certificate" | "key", string>>;

  constructor(ca: StubCa["ca"]) {
    this.ca = ca;
  }

  /** @returns the certificate, PEM */
  enroll(id: string, secret: string, publicKey: string): string {
    const identity = this.database.identities.find((one) => one.id === id && one.secret === secret);
    if (!identity || identity.isRevoked) throw refusal(20, "Authentication failure");
    const subject = { commonName: id, organization: randomUUID(), organizationalUnit: identity.type };
    const request = { ...subject, publicKey, issuer: this.ca.certificate, profile: ["digital_signature"] };
    const validity = { notBefore: new Date(0), notAfter: new Date("2099-01-01") };
    const pem = signWithKey(certificateFor(request, validity), this.ca.key);
    this.database.certificates.push({ id, serial: summarize(pem).serial, pem });
    return pem;
  }

  async register(id: string, type = "client"): Promise<string> {
    if (type !== "client") throw refusal(71, "Authorization failure");
    if (this.database.identities.some((one) => one.id === id)) throw refusal(74, "already registered");
    const secret = randomUUID();
    this.database.identities.push({ id, type, secret });
    return secret;
  }

  async revoke({ id, serial }: { readonly id?: string; readonly serial?: string }): Promise<void> {
    const { identities, certificates } = this.database;
    const own = certificates.filter((one) => (serial ? one.serial === serial : one.id === id));
    const identity = identities.find((one) => one.id === id);
    if (serial && own.length === 0) throw refusal(refusalCodes.unknownCertificate, "not found");
    if (serial && own[0]?.isRevoked) throw refusal(refusalCodes.alreadyRevoked, "already revoked");
    if (!serial && !identity) throw refusal(refusalCodes.unknownIdentity, "not found");
    for (const one of [...own, ...(identity ? [identity] : [])]) one.isRevoked = true;
  }

  async certificates(filter: { readonly id?: string; readonly serial?: string }): Promise<string[]> {
    return this.database.certificates
      .filter(({ id, serial }) => id === filter.id || serial === filter.serial)
      .map(({ pem }) => pem);
  }

  async crl(): Promise<string> {
    const serials = this.database.certificates.flatMap(({ serial, isRevoked }) => (isRevoked ? serial : []));
    return signWithKey(crlOf(this.ca.certificate, [{ serials, date: "2020-01-01T00:00:00Z" }]), this.ca.key);
  }
}
