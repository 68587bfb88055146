import type { Change } from "../rpc/diff.js";
import { Fields } from "../rpc/fields.js";
import type { InputFailure, Kind, ProviderPackage, Recorded } from "../rpc/kind.js";
import type { Props } from "../rpc/values.js";
import {
  type CertificateTerms,
  createRequest,
  createSelfSigned,
  createSigned,
  distinguishedName,
  type IssuedCertificate,
  type SubjectNames,
} from "./certificate.js";
import { type Algorithm, algorithmOf, curves, keyTexts, newPrivateKey, readPrivateKey } from "./keys.js";
import { extendedUses, keyUsageBits } from "./usages.js";

const writeOnly =
  "write-only keys need engine support; use the regular property, which is stored as a secret";

/** Creates the tls provider. Keys and certificates are generated locally and stored in the state. */
export function tlsPackage(version: string): ProviderPackage {
  return {
    name: "tls",
    version,
    instance: () => ({
      kinds: {
        "tls:index/privateKey:PrivateKey": privateKeyKind,
        "tls:index/certRequest:CertRequest": certRequestKind,
        "tls:index/selfSignedCert:SelfSignedCert": selfSignedKind,
        "tls:index/locallySignedCert:LocallySignedCert": locallySignedKind,
      },
    }),
  };
}

const privateKeyKind: Kind = {
  required: ["algorithm"],
  optional: ["ecdsaCurve", "rsaBits"],
  computed: [
    "privateKeyOpenssh",
    "privateKeyPem",
    "privateKeyPemPkcs8",
    "publicKeyFingerprintMd5",
    "publicKeyFingerprintSha256",
    "publicKeyOpenssh",
    "publicKeyPem",
  ],
  secretOutputs: ["privateKeyOpenssh", "privateKeyPem", "privateKeyPemPkcs8"],
  replaces: () => true,
  defaults: { ecdsaCurve: "P224", rsaBits: 2048 },
  check(inputs): InputFailure[] {
    const algorithm = inputs.text("algorithm");
    if (algorithm !== undefined && !["RSA", "ECDSA", "ED25519"].includes(algorithm))
      return [{ property: "algorithm", reason: `algorithm ${algorithm} is not one of RSA, ECDSA, ED25519` }];
    const curve = inputs.text("ecdsaCurve") ?? "P224";
    return algorithm !== "ECDSA" || curve in curves
      ? []
      : [
          {
            property: "ecdsaCurve",
            reason: `ecdsaCurve ${curve} is not supported by the fallback provider; use ${Object.keys(curves).join(", ")}`,
          },
        ];
  },
  async create(_, inputs) {
    const key = newPrivateKey(
      inputs.requiredText("algorithm") as Algorithm,
      inputs.text("ecdsaCurve") ?? "P224",
      inputs.number("rsaBits") ?? 2048,
    );
    const texts = keyTexts(key);
    return { id: texts.publicKeyFingerprintSha256.slice("SHA256:".length), outputs: { ...texts } };
  },
};

const certRequestKind: Kind = {
  required: ["privateKeyPem"],
  optional: ["dnsNames", "ipAddresses", "subject", "uris"],
  refused: { privateKeyPemWo: writeOnly, privateKeyPemWoVersion: writeOnly },
  computed: ["certRequestPem", "keyAlgorithm"],
  secretOutputs: ["privateKeyPem"],
  replaces: () => true,
  async create(operation, inputs) {
    const key = readPrivateKey(inputs.requiredText("privateKeyPem"), "privateKeyPem");
    const certRequestPem = await createRequest(
      key,
      distinguishedName(inputs.object("subject")),
      names(inputs),
    );
    return { id: operation.name, outputs: { certRequestPem, keyAlgorithm: algorithmOf(key) } };
  },
};

/** Behaviour shared by both certificate types: usage validation, and replacement when renewal is due. */
const certificate = {
  computed: ["certPem", "readyForRenewal", "validityEndTime", "validityStartTime"],
  replaces: (key: string) => key !== "earlyRenewalHours",
  defaults: { earlyRenewalHours: 0, isCaCertificate: false, maxPathLength: -1, setSubjectKeyId: false },
  check: checkUses,
  drift: due,
  /** Handles a change to `earlyRenewalHours`, the only input that can change without reissuing the certificate. */
  async update(_: unknown, recorded: Recorded, news: Fields): Promise<Props> {
    return { readyForRenewal: isDue(recorded.outputs, news.number("earlyRenewalHours") ?? 0, new Date()) };
  },
  async read(_: unknown, { inputs, outputs }: Recorded) {
    const hours = new Fields(inputs).number("earlyRenewalHours") ?? 0;
    return { inputs: {}, outputs: { readyForRenewal: isDue(outputs, hours, new Date()) } };
  },
} satisfies Partial<Kind>;

const selfSignedKind: Kind = {
  ...certificate,
  required: ["allowedUses", "privateKeyPem", "validityPeriodHours"],
  optional: [
    "dnsNames",
    "earlyRenewalHours",
    "ipAddresses",
    "isCaCertificate",
    "maxPathLength",
    "setAuthorityKeyId",
    "setSubjectKeyId",
    "subject",
    "uris",
  ],
  refused: { privateKeyPemWo: writeOnly, privateKeyPemWoVersion: writeOnly },
  computed: [...certificate.computed, "keyAlgorithm"],
  secretOutputs: ["privateKeyPem"],
  defaults: { ...certificate.defaults, setAuthorityKeyId: false },
  async create(_, inputs) {
    const key = readPrivateKey(inputs.requiredText("privateKeyPem"), "privateKeyPem");
    const created = await createSelfSigned(
      key,
      distinguishedName(inputs.object("subject")),
      names(inputs),
      terms(inputs),
      inputs.flag("setAuthorityKeyId") === true,
    );
    return { id: created.serial, outputs: { ...outputsOf(created, inputs), keyAlgorithm: algorithmOf(key) } };
  },
};

const locallySignedKind: Kind = {
  ...certificate,
  required: ["allowedUses", "caCertPem", "caPrivateKeyPem", "certRequestPem", "validityPeriodHours"],
  optional: ["earlyRenewalHours", "isCaCertificate", "maxPathLength", "setSubjectKeyId"],
  refused: { caPrivateKeyPemWo: writeOnly, caPrivateKeyPemWoVersion: writeOnly },
  computed: [...certificate.computed, "caKeyAlgorithm"],
  secretOutputs: ["caPrivateKeyPem"],
  async create(_, inputs) {
    const caKey = readPrivateKey(inputs.requiredText("caPrivateKeyPem"), "caPrivateKeyPem");
    const created = await createSigned(
      inputs.requiredText("certRequestPem"),
      inputs.requiredText("caCertPem"),
      caKey,
      terms(inputs),
    );
    return {
      id: created.serial,
      outputs: { ...outputsOf(created, inputs), caKeyAlgorithm: algorithmOf(caKey) },
    };
  },
};

function names(inputs: Fields): SubjectNames {
  return {
    dnsNames: inputs.texts("dnsNames") ?? [],
    ipAddresses: inputs.texts("ipAddresses") ?? [],
    uris: inputs.texts("uris") ?? [],
  };
}

function terms(inputs: Fields): CertificateTerms {
  return {
    allowedUses: inputs.texts("allowedUses") ?? [],
    validityPeriodHours: inputs.number("validityPeriodHours") ?? 0,
    isCa: inputs.flag("isCaCertificate") === true,
    maxPathLength: inputs.number("maxPathLength"),
    setSubjectKeyId: inputs.flag("setSubjectKeyId") === true,
  };
}

function checkUses(inputs: Fields): InputFailure[] {
  const wrong = (inputs.texts("allowedUses") ?? []).filter(
    (use) => !Object.hasOwn(keyUsageBits, use) && !Object.hasOwn(extendedUses, use),
  );
  return wrong.map((use) => ({
    property: "allowedUses",
    reason: `allowedUses: unknown usage ${use}`,
  }));
}

function outputsOf(created: IssuedCertificate, inputs: Fields): Props {
  const validity = {
    validityStartTime: rfc3339(created.notBefore),
    validityEndTime: rfc3339(created.notAfter),
  };
  const hours = inputs.number("earlyRenewalHours") ?? 0;
  return { certPem: created.pem, ...validity, readyForRenewal: isDue(validity, hours, new Date()) };
}

/** Forces a replacement if the certificate has expired or expires within `earlyRenewalHours`. */
function due(recorded: Recorded, news: Props, now: Date): Change[] {
  const hours = new Fields(news).number("earlyRenewalHours") ?? 0;
  return isDue(recorded.outputs, hours, now)
    ? [{ path: "readyForRenewal", kind: "update", replace: true }]
    : [];
}

/** Checks whether a certificate is due for renewal. */
function isDue(outputs: Props, earlyRenewalHours: number, now: Date): boolean {
  const end = Date.parse(String(outputs.validityEndTime));
  return !Number.isNaN(end) && now.getTime() >= end - earlyRenewalHours * 3_600_000;
}

function rfc3339(date: Date): string {
  return date.toISOString().replace(/\.\d+Z$/, "Z");
}
