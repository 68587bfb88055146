import { generateKeyPairSync, X509Certificate } from "node:crypto";
import { expect, test } from "vitest";
import { issue } from "../../../dev/lab/stubs/testing/certificates.js";
import { running } from "../../../test/support/topology/quorums.js";
import type { ServiceHandle } from "../../runtime/runtime.js";
import type { GateMember } from "../specs.js";
import { certificateFaults } from "./certificate-faults.js";

const key = generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey;
const { pem } = issue({ commonName: "node", unit: "peer", kind: "ec", ca: true, key });
const certificate = new X509Certificate(pem);
const from = new Date(certificate.validFrom);
const to = new Date(certificate.validTo);
const serial = BigInt(`0x${certificate.serialNumber}`).toString(16);
const hour = 3_600_000;

test.each([
  { given: "right", nowMs: Date.now(), serials: ["1"], faults: { isRevoked: false } },
  { given: "right, and it is revoked", nowMs: Date.now(), serials: [serial], faults: { isRevoked: true } },
  { given: "too early", nowMs: from.getTime() - hour, faults: { validFrom: from.toISOString() } },
  { given: "too late", nowMs: to.getTime() + hour, faults: { expired: to.toISOString() } },
])(
  "a certificate is evaluated by its server's clock, which is $given",
  async ({ given, nowMs, serials, faults }) => {
    const run = async ([program]: string[]) => ({
      stdout: program === "date" ? `${Math.floor(nowMs / 1000)}\n` : pem,
    });
    const member = { server: { name: given }, revocation: serials && { certificate: "cert.pem", serials } };
    const found = certificateFaults(
      { run } as unknown as ServiceHandle,
      member as GateMember,
      running,
      async () => certificate,
    );
    expect(await found).toEqual(faults);
  },
);
