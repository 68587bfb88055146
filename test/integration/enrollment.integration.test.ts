import { execFileSync } from "node:child_process";
import { X509Certificate } from "node:crypto";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { checkWithPackages } from "../../src/artifacts/check.js";
import { loadStack } from "../../src/config/load.js";
import { enroll, signWithKey } from "../../src/protocols/fabric/pki/certificate.js";
import { summarize } from "../../src/protocols/formats/certificate-summary.js";
import { emptyStatus } from "../../src/state/status.js";
import { fingerprintsOf } from "../../src/topology/changes/summary/compare.js";
import { plainUpdate } from "../../src/topology/changes/update-conditions.js";
import { reconcileRevocations } from "../../src/topology/fabric/changes/pki/revocation.js";
import { hasFabric } from "../../src/topology/fabric/plan/types.js";
import { issuedIn } from "../../src/topology/fabric/state/pki.js";
import { storedRecord, storedStatus } from "../support/state/stored.js";
import { stored, testCa } from "../support/test-ca.js";
import { referenceStack } from "../support/topology/stack.js";

const directory = mkdtempSync(join(tmpdir(), "csr-"));
const openssl = (line: string, input = "") =>
  execFileSync("openssl", line.split(" "), { cwd: directory, input, encoding: "utf8", stdio: "pipe" });
const request = (name: string, key = "ec -pkeyopt ec_paramgen_curve:P-256") =>
  openssl(`req -new -newkey ${key} -nodes -subj /CN=Admin/OU=admin -keyout ${name}.key -out ${name}.csr`);
request("own");
request("next");
request("rsa", "rsa:2048");
openssl("ec -in own.key -conv_form compressed -out compressed.key");
openssl("req -new -key compressed.key -subj /CN=a -out compressed.csr");
const forged = Buffer.from(
  readFileSync(join(directory, "own.csr"), "utf8").replace(/-----.*/g, ""),
  "base64",
);
forged.write("Bdmin", forged.indexOf("Admin"));
writeFileSync(
  join(directory, "forged.csr"),
  `-----BEGIN CERTIFICATE REQUEST-----\n${forged.toString("base64")}\n-----END CERTIFICATE REQUEST-----\n`,
);

const identity = "Eve@org1.example.com";
const ca = await testCa();
const original = await ca.issue(identity);
const publicKey = openssl("pkey -in own.key -pubout");
const enrolled = signWithKey(
  enroll(original.certificate, { attributes: { role: "auditor" }, publicKey }),
  ca.key,
);
const revocation = { identity, key: summarize(enrolled).key, date: "2026-01-02T03:04:05Z", serials: [] };

function check(users: readonly object[]) {
  const stack = referenceStack();
  Object.assign(stack.fabric.organizations.Org1 ?? {}, { users });
  return checkWithPackages(loadStack(stack, { stack: "prod", directory }), directory, "package");
}

test("a copy has the attributes and the user's key, keeps the subject and validity, and is deterministic", () => {
  writeFileSync(join(directory, "ca.pem"), ca.certificate);
  expect(openssl("verify -CAfile ca.pem", enrolled)).toContain("OK");
  expect(openssl("x509 -noout -text", enrolled)).toMatch(
    /1\.2\.3\.4\.5\.6\.7\.8\.1:\s+{"attrs":{"role":"auditor"}}/,
  );
  expect(openssl("x509 -noout -pubkey", enrolled)).toBe(publicKey);
  const { subject, validTo, serialNumber } = new X509Certificate(original.certificate);
  expect(new X509Certificate(enrolled)).toMatchObject({
    subject,
    validTo,
    serialNumber: expect.not.stringContaining(serialNumber),
  });
  expect(
    signWithKey(enroll(original.certificate, { attributes: { role: "auditor" }, publicKey }), ca.key),
  ).toBe(enrolled);
});

test.each([
  { files: ["none.csr"], message: "the file cannot be read (no such file or directory)" },
  { files: ["own.key"], message: "the file holds a private key, which must stay with the user" },
  { files: ["rsa.csr"], message: "the key is not a P-256 key" },
  { files: ["forged.csr"], message: "the request's signature is invalid" },
  { files: ["own.csr", "compressed.csr"], message: "another user's CSR has the same key" },
])("the requests $files are refused: $message", async ({ files, message }) => {
  const { findings } = await check(files.map((csr, index) => ({ name: `user${index}`, csr })));
  expect(findings.filter(({ severity }) => severity === "error")).toMatchObject([{ message }]);
});

test("the summary compares the key of a CSR, and not only its path", async () => {
  const { plan } = (await check([{ name: "Eve", csr: "own.csr" }])).valid ?? expect.unreachable();
  const update = {
    plan,
    settings: {},
    images: [],
    sources: {},
    hasLogin: false,
    exporter: undefined,
    previous: emptyStatus,
    conditions: plainUpdate(new Date(), () => false),
  };
  expect(fingerprintsOf(update).sources).toEqual({ [`key in the CSR of ${identity}`]: revocation.key });
});

const eve = { name: "Eve", csr: "own.csr", attributes: { role: "auditor" } };

test.each([
  { change: "none", users: [eve], rules: [] },
  { change: "CSR removed", users: [{ ...eve, csr: undefined }], rules: ["earlier-key-valid"] },
  { change: "attribute added", users: [{ ...eve, attributes: { role: "auditor", desk: "7" } }], rules: [] },
  {
    change: "attribute changed",
    users: [{ ...eve, attributes: { role: "clerk" } }],
    rules: ["attribute-not-revoked"],
  },
  {
    change: "attribute removed with a new key",
    users: [{ name: "Eve", csr: "next.csr" }],
    rules: ["attribute-not-revoked", "earlier-key-valid"],
  },
  {
    change: "the same after a revocation",
    users: [{ name: "Eve", csr: "next.csr" }],
    revoked: [revocation],
    rules: [],
  },
  { change: "revoked with the same CSR", users: [eve], revoked: [revocation], rules: ["csr-revoked"] },
  {
    change: "revoked, and the key re-encoded",
    users: [{ ...eve, csr: "compressed.csr" }],
    revoked: [revocation],
    rules: ["csr-revoked"],
  },
  {
    change: "key given to another user",
    users: [
      { ...eve, csr: "next.csr" },
      { name: "Bob", csr: "own.csr" },
    ],
    rules: ["csr-reused", "earlier-key-valid"],
  },
])("the change $change reports the rules $rules", async ({ users, revoked = [], rules }) => {
  const plan = (await check(users)).valid?.plan;
  if (!plan || !hasFabric(plan)) throw new Error("the stack is invalid");
  const state = [
    ...original.state,
    stored("Org1-ca-cert", { certPem: ca.certificate }),
    storedRecord("fabric-ca-database", { certificates: [enrolled], revoked }),
  ];
  expect(reconcileRevocations(plan, issuedIn(storedStatus(state))).findings.map(({ rule }) => rule)).toEqual(
    rules,
  );
});
