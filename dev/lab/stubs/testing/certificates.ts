/**
 * Certificates for stub tests. The encoder is deliberately independent: the stubs validate the product's certificates,
 * so they must not be tested with the product's own code.
 */
import {
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  randomBytes,
  sign,
} from "node:crypto";

/** A key, its certificate in PEM and the subject's name in DER. */
export interface Issued {
  readonly key: KeyObject;
  readonly keyPem: string;
  readonly pem: string;
  readonly subject: Buffer;
}

export interface CertificateOptions {
  readonly commonName: string;
  readonly unit: string;
  readonly kind: "rsa" | "ec";
  readonly ca: boolean;
  /** Whether to include the basicConstraints extension. As upstream, the default is true except for RSA leaves. */
  readonly basicConstraints?: boolean;
  /** Whether to add a Subject Key Identifier, which the signer of a CRL needs. */
  readonly hasKeyId?: boolean;
  /** If undefined, the certificate is self-signed. */
  readonly issuer?: Issued;
  readonly key?: KeyObject;
  readonly notBefore?: Date;
  readonly notAfter?: Date;
}

const day = 86_400_000;

/** Issues a certificate, by default valid from yesterday for a year. */
export function issue(desired: CertificateOptions): Issued {
  const key = desired.key ?? newKey(desired.kind);
  const subject = sequence(attribute("550403", desired.commonName), attribute("55040b", desired.unit));
  const signer = desired.issuer?.key ?? key;
  const algorithm =
    signer.asymmetricKeyType === "rsa"
      ? sequence(oid("2a864886f70d01010b"), tlv(0x05))
      : sequence(oid("2a8648ce3d040302"));
  const constraints = sequence(...(desired.ca ? [tlv(0x01, Buffer.from([0xff]))] : []));
  const keyId = desired.hasKeyId ? [sequence(oid("551d0e"), tlv(0x04, tlv(0x04, randomBytes(20))))] : [];
  const content = sequence(
    tlv(0xa0, tlv(0x02, Buffer.from([2]))),
    tlv(0x02, Buffer.concat([Buffer.from([1]), randomBytes(8)])),
    algorithm,
    desired.issuer?.subject ?? subject,
    sequence(
      time(desired.notBefore ?? new Date(Date.now() - day)),
      time(desired.notAfter ?? new Date(Date.now() + 365 * day)),
    ),
    subject,
    createPublicKey(key).export({ type: "spki", format: "der" }),
    ...((desired.basicConstraints ?? (desired.ca || desired.kind === "ec"))
      ? [
          tlv(
            0xa3,
            sequence(
              sequence(oid("551d13"), tlv(0x01, Buffer.from([0xff])), tlv(0x04, constraints)),
              ...keyId,
            ),
          ),
        ]
      : []),
  );
  const signature = sign("sha256", content, signer);
  const der = sequence(content, algorithm, tlv(0x03, Buffer.concat([Buffer.from([0]), signature])));
  const lines = der.toString("base64").match(/.{1,64}/g) ?? [];
  return {
    key,
    keyPem: key.export({ type: "pkcs8", format: "pem" }).toString(),
    pem: `-----BEGIN CERTIFICATE-----\n${lines.join("\n")}\n-----END CERTIFICATE-----\n`,
    subject,
  };
}

let rsaKey: KeyObject | undefined;

/** Returns a new secp256k1 key without a leading zero byte, or a cached RSA key (RSA generation is slow). */
function newKey(kind: "rsa" | "ec"): KeyObject {
  if (kind === "rsa") {
    rsaKey ??= generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey;
    return rsaKey;
  }
  for (;;) {
    // Round-trip through PEM: Node.js can deadlock when it exports a key that it has just generated.
    const created = generateKeyPairSync("ec", {
      namedCurve: "secp256k1",
      privateKeyEncoding: { type: "pkcs8", format: "pem" },
      publicKeyEncoding: { type: "spki", format: "pem" },
    });
    const privateKey = createPrivateKey(created.privateKey);
    if (Buffer.from(privateKey.export({ format: "jwk" }).d ?? "", "base64url")[0] !== 0) return privateKey;
  }
}

function tlv(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const length =
    content.length < 128
      ? [content.length]
      : content.length < 256
        ? [0x81, content.length]
        : [0x82, content.length >> 8, content.length & 255];
  return Buffer.concat([Buffer.from([tag, ...length]), content]);
}

function sequence(...parts: readonly Buffer[]): Buffer {
  return tlv(0x30, ...parts);
}

function oid(hex: string): Buffer {
  return tlv(0x06, Buffer.from(hex, "hex"));
}

function attribute(type: string, text: string): Buffer {
  return tlv(0x31, sequence(oid(type), tlv(0x0c, Buffer.from(text, "utf8"))));
}

function time(at: Date): Buffer {
  const digits = at.toISOString().replace(/[-:T]|\.\d+/g, "");
  return tlv(0x18, Buffer.from(digits, "latin1"));
}
