import type { StoredResource } from "./state/stored.js";
import "reflect-metadata";
import { createPublicKey, generateKeyPairSync, type KeyObject } from "node:crypto";
import { Name } from "@peculiar/x509";
import { createRequest, createSelfSigned, createSigned } from "../../dev/providers/tls/certificate.js";

const names = { dnsNames: [], ipAddresses: [], uris: [] };
const terms = {
  allowedUses: [],
  validityPeriodHours: 24,
  isCa: false,
  maxPathLength: undefined,
  setSubjectKeyId: false,
};
const newKey = () => generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey;
const pemOf = (key: KeyObject) => String(key.export({ type: "pkcs8", format: "pem" }));

/** Creates a CA. Certificates and keys are PEM. */
export async function testCa(commonName = "ca") {
  const caKey = newKey();
  const ca = await createSelfSigned(
    caKey,
    new Name([{ CN: [commonName] }]),
    names,
    { ...terms, isCa: true },
    false,
  );
  async function issue(identity: string, validityPeriodHours = 24, key = newKey()) {
    const request = await createRequest(key, new Name([{ CN: [identity] }]), names);
    const { pem, serial } = await createSigned(request, ca.pem, caKey, { ...terms, validityPeriodHours });
    const prefix = identity.includes("@") ? identity : `${identity}-identity`;
    return {
      certificate: pem,
      key: pemOf(key),
      keyObject: key,
      serial: BigInt(serial).toString(16),
      /** The identity's key and certificate resources, as stored in the Pulumi state. */
      state: [
        stored(`${prefix}-key`, {
          publicKeyPem: createPublicKey(key).export({ type: "spki", format: "pem" }),
        }),
        stored(`${prefix}-cert`, { certPem: pem }),
      ],
    };
  }
  return { certificate: ca.pem, key: pemOf(caKey), issue };
}

/** Returns a CA resource as stored in the state. */
export function stored(name: string, outputs: StoredResource["outputs"]): StoredResource {
  const type = "tls:index:Resource";
  return {
    urn: `urn:pulumi:test::consortium::consortium:fabric:Organization$consortium:pki:Authority$${type}::${name}`,
    type,
    name,
    outputs,
  };
}
