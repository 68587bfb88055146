import { execFileSync } from "node:child_process";
import { sign } from "node:crypto";
import { appendFileSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { common, msp } from "@hyperledger/fabric-protos";
import { assert, expect, test } from "vitest";
import { checkWithPackages } from "../../src/artifacts/check.js";
import { loadStack } from "../../src/config/load.js";
import { headerBytes } from "../../src/protocols/fabric/blocks/block.js";
import { isSignedByOrderer } from "../../src/protocols/fabric/blocks/block-signature.js";
import { channelRoot, genesisBlock } from "../../src/protocols/fabric/blocks/index.js";
import { create, encode } from "../../src/protocols/fabric/blocks/message.js";
import { mergeMsp, mspConfig, mspsOf, withCrls } from "../../src/protocols/fabric/blocks/msp.js";
import { validateIdentity } from "../../src/protocols/fabric/blocks/policy/identity.js";
import { summarize } from "../../src/protocols/formats/certificate-summary.js";
import { recordClientCas } from "../../src/topology/fabric/changes/pki/client-cas.js";
import type { CaDatabase } from "../../src/topology/fabric/changes/pki/issued.js";
import { reconcileRevocations } from "../../src/topology/fabric/changes/pki/revocation.js";
import { connectionProfile } from "../../src/topology/fabric/plan/profile.js";
import { sdkBundle } from "../../src/topology/fabric/plan/sdk-bundle.js";
import { hasFabric } from "../../src/topology/fabric/plan/types.js";
import { issuedIn } from "../../src/topology/fabric/state/pki.js";
import { openSslCa } from "../support/client-ca.js";
import { genesis, organization } from "../support/protocols/blocks/network.js";
import { storedRecord, storedStatus } from "../support/state/stored.js";
import { referenceStack } from "../support/topology/stack.js";

const directory = mkdtempSync(join(tmpdir(), "client-ca-"));
const openssl = (line: string) =>
  execFileSync("openssl", line.split(" "), { cwd: directory, encoding: "utf8", stdio: "pipe" });
const read = (file: string) => readFileSync(join(directory, file), "utf8");

function check(clientCas: readonly object[]) {
  const stack = referenceStack();
  Object.assign(stack.fabric.organizations.Org1 ?? {}, { clientCas });
  return checkWithPackages(loadStack(stack, { stack: "prod", directory }), directory, "package");
}

const own = openSslCa(join(directory, "pki"));
const other = openSslCa(join(directory, "other"));
const { certificateFile } = own;
const ann = own.issue("ann", "client");
for (const name of ["bob", "cy", "dan", "eve"]) own.issue(name, "client");
other.issue("ann", "client");

const keyId = openssl("x509 -in pki/users.pem -noout -ext subjectKeyIdentifier").trim().split(/\s+/).at(-1);
appendFileSync(
  join(directory, "pki/ca.cnf"),
  `[ber]\n2.5.29.35=DER:30:81:16:80:14:${keyId}\n[full]\nauthorityKeyIdentifier=keyid,issuer:always\n`,
);
own.revoke("ann");
openssl("req -x509 -newkey ed25519 -nodes -subj /CN=ed -keyout ed.key -out ed.pem");
openssl("req -x509 -key pki/root.key -subj /CN=eku -addext extendedKeyUsage=clientAuth -out eku.pem");
openssl("req -x509 -key pki/root.key -subj /CN=root -days 99 -out renewed.pem");
const inPki = (line: string) =>
  execFileSync("openssl", line.split(" "), { cwd: join(directory, "pki"), stdio: "pipe" });
inPki(
  "ca -config ca.cnf -cert users.pem -keyfile users.key -gencrl -crlexts id -crldays 2 -out refreshed.crl",
);
own.revoke("bob");
// The CA forgets both, as it does with expired certificates.
writeFileSync(join(directory, "pki/index"), "");
own.revoke("cy");
inPki("ca -config ca.cnf -cert users.pem -keyfile users.key -gencrl -crlexts ber -out ber.crl");
inPki("ca -config ca.cnf -cert root.pem -keyfile root.key -revoke users.pem");
inPki("ca -config ca.cnf -cert root.pem -keyfile root.key -gencrl -crlexts id -out root.crl");

const url = "https://ca.example.com:7054";
const second = { certificateFile: other.certificateFile, url };
const withCrl = (crlFile: string) => [{ certificateFile, crlFile }];

test.each([
  { entries: withCrl("pki/ann.crl"), message: undefined },
  { entries: withCrl(own.revoke("dan", "-crlexts full")), message: undefined },
  { entries: [{ certificateFile: "pki/users.pem" }], message: "the issuer of CN=users is not in the file" },
  { entries: [{ certificateFile: "pki/ann.pem" }], message: "CN=ann, OU=client is not a CA" },
  {
    entries: [{ certificateFile: "pki/root.key" }],
    message: "the file holds a private key, which must stay with the CA",
  },
  {
    entries: [{ certificateFile: "ed.pem" }],
    message: "CN=ed has a key of type ed25519; Fabric needs RSA, P-256, P-384 or P-521",
  },
  {
    entries: [{ certificateFile: "eku.pem" }],
    message: "CN=eku has an extended key usage without serverAuth, which Fabric rejects",
  },
  { entries: [{ certificateFile }, { certificateFile }], message: "CN=users is listed twice in the stack" },
  { entries: withCrl(own.revoke("eve", "-md sha256")), message: "a CRL has no Authority Key Identifier" },
  {
    entries: withCrl("pki/ber.crl"),
    message: "a CRL's Authority Key Identifier is repeated, or is not in DER",
  },
  { entries: withCrl("pki/root.crl"), message: "a CRL revokes users, which is still in certificateFile" },
  { entries: withCrl(other.revoke("ann")), message: "a CRL is not signed by a CA in certificateFile" },
  { entries: [{ certificateFile, caName: "a" }], message: "the entry describes a server, but has no url" },
  {
    entries: [{ certificateFile, url }, second],
    message: "an earlier entry has the same name in the connection profile",
  },
  {
    entries: [{ ...second, tlsCaFile: "pki/root.key" }],
    message: "the file holds a private key, which must stay with the CA",
  },
])("the error for a client CA is: $message", async ({ entries, message: says }) => {
  const { findings } = await check(entries);
  expect(findings.filter(({ severity }) => severity === "error").map(({ message }) => message)).toEqual(
    says ? [says] : [],
  );
});

/** Returns what an update with these entries publishes, reports and records. */
async function update(entries: readonly object[], before: Partial<CaDatabase>) {
  const written = (await check(entries)).valid?.plan;
  assert(written && hasFabric(written));
  const issued = issuedIn(
    storedStatus([storedRecord("fabric-ca-database", { certificates: [], revoked: [], ...before })]),
  );
  const { plan, findings } = reconcileRevocations(written, issued);
  return {
    crls: plan.networks.fabric.organizations.flatMap(({ clientCas }) => clientCas?.crls ?? []),
    rules: findings.map(({ rule }) => rule),
    recorded: recordClientCas(plan.networks.fabric, issued),
  };
}

// bob.crl lists ann and bob; cy.crl lists only cy.
test.each([
  { files: ["bob", "ann"], published: ["bob"] },
  { files: ["ann", "bob"], published: ["bob"] },
  { files: ["ann", "refreshed"], published: ["ann"] },
  { files: ["bob", "cy", "cy"], published: ["bob", "cy"] },
  { files: ["ann", "no CRL"], published: ["ann"] },
  { files: ["ann", "no CA", "no CA", "no CRL"], published: ["ann"] },
])("after updates with the CRLs $files, a new channel gets $published", async ({ files, published }) => {
  let last = await update([], {});
  for (const file of files) {
    const entries = { "no CA": [], "no CRL": [{ certificateFile }] }[file] ?? withCrl(`pki/${file}.crl`);
    last = await update(entries, last.recorded);
  }
  expect(last.crls).toEqual(published.map((name) => read(`pki/${name}.crl`)));
});

test("a renewed certificate is refused, and a further CA with a new key is accepted", async () => {
  const root = { certificateFile: "pki/root.pem" };
  const { recorded } = await update([root], {});
  expect((await update([{ certificateFile: "renewed.pem" }], recorded)).rules).toEqual(["client-ca-renewed"]);
  expect((await update([root, { certificateFile: other.certificateFile }], recorded)).rules).toEqual([]);
});

test("a CA that issued one of the stack's identities is refused, but not another CA of that name", async () => {
  const before = { certificates: [ann.certificate] };
  expect((await update([{ certificateFile }], before)).rules).toEqual(["client-ca-of-stack"]);
  expect((await update([{ certificateFile: other.certificateFile }], before)).rules).toEqual([]);
});

const clientCas = { roots: [read("pki/root.pem")], intermediates: [read("pki/users.pem")], crls: [] };

test("after the stack's CA is renewed, the restriction of the roles names the certificate in the channel", () => {
  const trusting = (caCertificate: string) =>
    mspConfig({
      ...organization("Org1MSP"),
      caCertificate,
      clientCas: { roots: [read("other/root.pem")], intermediates: [], crls: [] },
    }).serializeBinary();
  const present = trusting(read("pki/root.pem"));
  expect(mergeMsp(present, trusting(read("renewed.pem")), () => true)).toBe(present);
});

test.each([
  { issuer: "the organisation's CA", signer: other.issue("o", "orderer"), valid: true },
  { issuer: "a client CA", signer: own.issue("o", "orderer"), valid: false },
])("a block signed with OU=orderer from $issuer is valid: $valid", ({ signer, valid }) => {
  const organizations = genesis.ordering.organizations.map((one) => ({
    ...one,
    caCertificate: read("other/users.pem"),
    clientCas,
  }));
  const config = genesisBlock(
    { ...genesis, ordering: { ...genesis.ordering, organizations } },
    { nonce: Buffer.alloc(24), timestamp: new Date(0) },
  );
  const header = create(common.BlockHeader, { number: 1 });
  const creator = encode(msp.SerializedIdentity, { idBytes: Buffer.from(signer.certificate) });
  const signatureHeader = encode(common.SignatureHeader, { creator });
  const signature = sign("sha256", Buffer.concat([signatureHeader, headerBytes(header)]), signer.key);
  const signed = encode(common.Metadata, {
    signaturesList: [create(common.MetadataSignature, { signatureHeader, signature })],
  });
  const block = encode(common.Block, {
    header,
    metadata: create(common.BlockMetadata, { metadataList: [signed] }),
  });
  expect(isSignedByOrderer(block, config)).toBe(valid);
});

test("a bundle lists the CA servers, each with its TLS CAs", async () => {
  const plan = (await check([{ certificateFile, url, caName: "shop", tlsCaFile: "eku.pem" }, second])).valid
    ?.plan;
  assert(plan && hasFabric(plan) && plan.networks.fabric.organizations[0]);
  const profile = connectionProfile(plan, plan.networks.fabric.organizations[0], {
    peers: { Org1: "" },
    orderers: "",
  });
  const files = sdkBundle({ ...ann, user: "ann", profile, caCertificate: "", chaincodes: {} });
  expect(JSON.parse(files["connection.json"] ?? "")).toMatchObject({
    organizations: { Org1: { certificateAuthorities: ["shop", "ca.example.com"] } },
    certificateAuthorities: {
      shop: { url, caName: "shop", tlsCACerts: { pem: [read("eku.pem")] }, httpOptions: { verify: true } },
      "ca.example.com": { url, tlsCACerts: { pem: [read("other/users.pem"), read("other/root.pem")] } },
    },
  });
  expect(files["ca/tlsca.pem"]).toBe(read("eku.pem") + read("other/chain.pem"));
});

test("in a channel outside the stack file, a rotation lifts the restriction until it is complete, and keeps the CRL", () => {
  const issued = {
    client: own.issue("fay", "client"),
    revoked: ann,
    admin: own.issue("gil", "admin"),
    newAdmin: other.issue("Admin", "admin"),
  };
  const old = { ...organization("Org1MSP"), clientCas: { ...clientCas, crls: [read("pki/ann.crl")] } };
  const next = { ...old, caCertificate: read("other/chain.pem") };
  const asOther = ({ caCertificate }: typeof old) => ({ caCertificate, tlsCaCertificate: read("eku.pem") });
  let root = channelRoot({ ...genesis, organizations: [old] }, "application");
  const valid = [old, { ...old, otherCas: asOther(next) }, { ...next, otherCas: asOther(old) }, next].map(
    (phase) => {
      root = withCrls(root, [phase], [summarize(old.caCertificate).key]) ?? root;
      return Object.entries(issued).flatMap(([name, one]) =>
        validateIdentity({ ...one, mspId: "Org1MSP" }, mspsOf(root).get("Org1MSP")).problem ? [] : name,
      );
    },
  );
  expect(valid.map(String)).toEqual([
    "client",
    "client,admin,newAdmin",
    "client,admin,newAdmin",
    "client,newAdmin",
  ]);
});
