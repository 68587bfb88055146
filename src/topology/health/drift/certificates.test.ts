import { expect, test } from "vitest";
import { certificateDrift } from "./certificates.js";

const now = new Date("2026-06-01T00:00:00Z");

test.each([
  { end: "2027-06-01T00:00:00Z", found: [] },
  { end: "2026-07-01T00:00:01Z", found: [] },
  { end: "2026-06-30T12:00:00Z", found: ["expires in 29 days, 2026-06-30T12:00:00Z"] },
  { end: "2026-06-01T00:00:00Z", found: ["expired 2026-06-01T00:00:00Z"] },
  { end: "2025-06-01T00:00:00Z", found: ["expired 2025-06-01T00:00:00Z"] },
  { end: "soon", found: ["invalid date: soon"] },
])("on 2026-06-01, a certificate that expires at $end is reported as $found", ({ end, found }) => {
  expect(certificateDrift({ "peer0 tls": end }, now).map((one) => one.found)).toEqual(found);
});

test.each([
  { name: "peer0.org1.example.com tls", remedy: "run pulumi up to renew the certificate with the same key" },
  { name: "ca.org1.example.com intermediate", remedy: expect.stringContaining("certs rotate-ca") },
  { name: "fisco node/node0", remedy: "raise fisco.certificates.validityDays, then run pulumi up" },
])("the remedy for certificate $name is $remedy", ({ name, remedy }) => {
  expect(certificateDrift({ [name]: "2026-06-02T00:00:00Z" }, now).map((one) => one.remedy)).toEqual([
    remedy,
  ]);
});
