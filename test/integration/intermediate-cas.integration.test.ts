import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, assert, expect, test } from "vitest";
import { checkWithPackages } from "../../src/artifacts/check.js";
import { secretPlaceholder } from "../../src/config/errors/redact.js";
import { loadStack } from "../../src/config/load.js";
import { certificatesIn } from "../../src/protocols/formats/certificate-summary.js";
import { emptyStatus } from "../../src/state/status.js";
import { checkIntermediateCas } from "../../src/topology/fabric/changes/pki/revocation.js";
import { retiredCertificates } from "../../src/topology/fabric/changes/pki/rotation.js";
import { hasFabric } from "../../src/topology/fabric/plan/types.js";
import { issuedIn } from "../../src/topology/fabric/state/pki.js";
import { openSslRoot } from "../support/own-root.js";
import { referenceStack } from "../support/topology/stack.js";

const directory = mkdtempSync(join(tmpdir(), "intermediate-ca-"));
afterAll(() => rmSync(directory, { recursive: true }));
const pki = openSslRoot(directory);
const name = "ca.org1.example.com";
const chainIn = (file: string) => certificatesIn(readFileSync(file, "utf8"));
let files = 0;
/** Returns a file with a new chain, which `edit` may change. */
function file(
  commonName: string,
  options: Parameters<typeof pki.certify>[2] = {},
  edit = (chain: string[]) => chain,
): string {
  const path = join(directory, `${files++}.pem`);
  writeFileSync(path, edit(chainIn(pki.certify(commonName, "policy", options).certificateFile)).join(""));
  return path;
}
const first = file(name);
const renewed = file(name);
const next = file("ca-2.org1.example.com");

function check(certificateFiles: readonly string[], more: object = {}, key = secretPlaceholder) {
  const stack = referenceStack();
  const entries = certificateFiles.map((certificateFile, index) => [`ca${index}`, { certificateFile, key }]);
  Object.assign(stack.fabric, { intermediateCas: Object.fromEntries(entries), ...more });
  return checkWithPackages(loadStack(stack, { stack: "prod", directory }), directory, "package");
}

async function planOf(certificateFiles: readonly string[], more: object = {}) {
  const plan = (await check(certificateFiles, more)).valid?.plan;
  assert(plan && hasFabric(plan));
  return plan;
}

test.each([
  { files: [file("users.org1.example.com")], error: "must be ca.DOMAIN" },
  { files: [file("ca.elsewhere.example")], error: "must be ca.DOMAIN" },
  { files: [file(name, { curve: "P-384" })], error: "has a key of type secp384r1" },
  { files: [file(name, { options: "-addext keyUsage=keyCertSign" })], error: "may not sign CRLs" },
  { files: [file(name, { options: "-addext basicConstraints=CA:FALSE" })], error: "is not a CA" },
  { files: [file(name, {}, (chain) => chain.slice(0, 2))], error: "is not in the file" },
  { files: [file(name, {}, (chain) => chain.toReversed())], error: "followed by its issuer" },
  { files: [first, renewed], error: "another entry has the name" },
])("a file is refused with: $error", async ({ files: given, error }) => {
  const errors = (await check(given)).findings.filter(({ severity }) => severity === "error");
  expect(errors.map(({ message }) => message)).toEqual([expect.stringContaining(error)]);
});

test("a key in plain text is refused, and is not printed", async () => {
  const { findings } = await check([first], {}, "plain-key");
  expect(findings.map(({ path }) => path)).toContain("fabric.intermediateCas.ca0.key");
  expect(JSON.stringify(findings)).not.toContain("plain-key");
});

test("a client CA under the same root is refused, because it could issue admins", async () => {
  const { organizations } = referenceStack().fabric;
  Object.assign(organizations.Org1 ?? {}, { clientCas: [{ certificateFile: file("users") }] });
  expect((await check([first], { organizations })).findings).toContainEqual(
    expect.objectContaining({ message: expect.stringContaining("is also in the clientCas of Org1") }),
  );
});

test("the next generation must not reuse a deployed key", async () => {
  const earlier = pki.certify(name, "root");
  const options = `-key ${name}.key`;
  const reusing = file("ca-2.org1.example.com", { options });
  const caRotations = { Org1: { generation: 2, phase: "complete", date: "2026-01-01T00:00:00Z" } };
  const issued = { ...issuedIn(emptyStatus), intermediateCas: { [name]: chainIn(earlier.certificateFile) } };
  expect(checkIntermediateCas(await planOf([reusing], { caRotations }), issued, new Date())).toMatchObject([
    { message: expect.stringContaining("has the key of an earlier CA") },
  ]);
});

const deployed = { ...issuedIn(emptyStatus), intermediateCas: { [name]: chainIn(first) } };
const selfSigned = { ...issuedIn(emptyStatus), otherCertificates: chainIn(renewed).slice(0, 1) };
const later = new Date(Date.now() + 400 * 86_400_000);

test.each([
  { given: "a new organisation", issued: issuedIn(emptyStatus), files: [first], error: undefined },
  { given: "an entry for the next generation", issued: deployed, files: [first, next], error: undefined },
  { given: "a renewed certificate", issued: deployed, files: [renewed], error: "would lock Org1 out" },
  { given: "a deleted entry", issued: deployed, files: [], error: "would lock Org1 out" },
  { given: "a deployed CA of the stack", issued: selfSigned, files: [first], error: "would lock Org1 out" },
  {
    given: "an expired chain",
    issued: issuedIn(emptyStatus),
    files: [first],
    now: later,
    error: "is not valid now",
  },
])("with $given, the error is: $error", async ({ issued, files: given, now = new Date(), error }) => {
  expect(checkIntermediateCas(await planOf(given), issued, now).map(({ message }) => message)).toEqual(
    error ? [expect.stringContaining(error)] : [],
  );
});

test.each([
  { files: [next], retired: [name] },
  { files: [], retired: [name, "policy", "root"] },
])(
  "a rotation retires the CAs that the next chain does not have: $retired",
  async ({ files: given, retired }) => {
    const caRotations = { Org1: { generation: 2, phase: "complete", date: "2026-01-01T00:00:00Z" } };
    const { fabric } = (await planOf(given, { caRotations })).networks;
    expect(retiredCertificates(fabric, deployed).map((one) => one.name)).toEqual(retired);
  },
);
