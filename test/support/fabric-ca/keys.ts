import { generateKeyPairSync } from "node:crypto";
import { certificateFor, signWithKey } from "../../../src/protocols/fabric/pki/certificate.js";

export const newKey = () =>
  String(
    generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey.export({ type: "sec1", format: "pem" }),
  );

/** Returns a CA like the one that the stack creates for Fabric CA. PEM. */
export function clientCa(commonName = "clientca.org1.example.com", notAfter = new Date("2099-01-01")) {
  const key = newKey();
  const profile = ["digital_signature", "key_encipherment", "cert_signing", "crl_signing"];
  const unsigned = certificateFor(
    { commonName, publicKey: key, profile },
    { notBefore: new Date("2020-01-01"), notAfter },
  );
  return { certificate: signWithKey(unsigned, key), key };
}
