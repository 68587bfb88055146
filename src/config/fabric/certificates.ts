import { z } from "zod";
import { timestamp } from "../ca-rotation.js";
import { secretPlaceholder } from "../errors/redact.js";
import { milliseconds } from "../server-schema.js";

/** Validity of leaf certificates. */
export const certificates = z.strictObject({
  duration: milliseconds.prefault("8760h").meta({
    description:
      "Validity period in whole hours. Changing it reissues all leaf certificates and restarts all nodes.",
    examples: ["2160h"],
  }),
  renewBefore: milliseconds.optional().meta({
    description:
      "`pulumi up` renews a certificate that expires within this time. Default: a third of `duration`, at most 1440h.",
    examples: ["720h"],
  }),
});

/** An organisation's identity CA that the user's own root has certified. */
export const intermediateCa = z.strictObject({
  certificateFile: z
    .string()
    .min(1)
    .meta({
      projectFile: true,
      description:
        "PEM file with the CA's certificate, followed by its issuers up to the root, relative to the project directory. The common name selects the organisation: `ca.DOMAIN`, or `ca-2.DOMAIN` for generation 2.",
      examples: ["ca/org1.pem"],
    }),
  key: z
    .string()
    .refine((text) => text === secretPlaceholder, "a Pulumi secret")
    .optional()
    .meta({
      secret: true,
      material: true,
      description:
        "The CA's P-256 private key, as unencrypted PEM in a Pulumi secret. Omit it if the organisation's `signer` has the key.",
      remedy: "run pulumi config set --secret --path consortium:fabric.intermediateCas.NAME.key <FILE",
    }),
});

/** A command that signs with an organisation's CA and admin keys. */
export const signer = z
  .strictObject({
    command: z
      .array(
        z
          .string()
          .min(1)
          .refine((text) => text !== secretPlaceholder, "plain text; pass credentials in the environment")
          .meta({ projectFile: "program" }),
      )
      .min(1)
      .meta({
        description:
          "The program and its arguments. It runs in the project directory, without a shell, with `public KEY` or `sign KEY` appended.",
        examples: [["./vault.sh", "transit", "org1"]],
      }),
    timeout: milliseconds
      .refine((time) => time >= 1000 && time <= 300_000, "1s to 5m")
      .prefault("20s")
      .meta({ description: "Time limit of one call.", examples: ["1m"] }),
  })
  .optional()
  .meta({
    description:
      "External signer for the CA and admin keys. A deployed organisation moves to it by a CA rotation. Default: the keys are in the Pulumi state.",
  });

export type SignerSettings = NonNullable<z.output<typeof signer>>;

const fingerprint = z.string().regex(/^sha256:[0-9a-f]{64}$/, "sha256: and 64 hexadecimal digits");
const exampleFingerprint = `sha256:${"0123456789abcdef".repeat(4)}`;

/** A revoked key. */
export const revocation = z.strictObject({
  identity: z
    .string()
    .regex(/^[A-Za-z0-9-]+[@.][A-Za-z0-9.-]+$/, "USER@DOMAIN or NODE.DOMAIN")
    .meta({
      description: "The user, admin or node that held the key.",
      examples: ["User1@org1.example.com"],
    }),
  key: fingerprint.meta({
    description: "Fingerprint of the public key. Every certificate issued for this key is revoked.",
    examples: [exampleFingerprint],
  }),
  tlsKey: fingerprint.optional().meta({
    description:
      "Fingerprint of the node's TLS key, which is replaced too. Written by `npx consortium certs rotate`. Default: the node keeps its TLS key.",
    examples: [exampleFingerprint],
  }),
  date: timestamp.meta({
    description: "Revocation date in the CRL, UTC.",
    examples: ["2026-12-01T09:30:00Z"],
  }),
  serials: z
    .array(
      z.string().regex(/^[1-9a-f][0-9a-f]{0,39}$/, "lower-case hexadecimal digits without leading zeros"),
    )
    .min(1)
    .meta({
      description: "Serial numbers of the certificates that were known to use this key when it was revoked.",
      examples: [["5f3a9c"]],
    }),
});

export type Revocation = z.output<typeof revocation>;
