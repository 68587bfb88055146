// @module-tag full
/** The shipped signers on the real Vault and SoftHSM, and the real engine and program on simulated hosts. */

import { generateKeyPairSync, verify, X509Certificate } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { p256 } from "@noble/curves/nist.js";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { checkSigners, recordKey, signExternally } from "../../src/actions/fabric/signer.js";
import type { Revocation } from "../../src/config/fabric/certificates.js";
import { readOperations } from "../../src/operations/fabric/operations.js";
import {
  attributesIn,
  certificateFor,
  contentOf,
  signWithKey,
} from "../../src/protocols/fabric/pki/certificate.js";
import { summarize } from "../../src/protocols/formats/certificate-summary.js";
import { emptyStatus, type Status } from "../../src/state/status.js";
import { summaryIn } from "../../src/topology/changes/summary/text.js";
import { type Issued, latestKey, pendingRevocations } from "../../src/topology/fabric/changes/pki/issued.js";
import { reconcileRevocations } from "../../src/topology/fabric/changes/pki/revocation.js";
import type { PlanWithFabric } from "../../src/topology/fabric/plan/types.js";
import { issuedIn } from "../../src/topology/fabric/state/pki.js";
import { appliedPlan } from "../../src/topology/plan/model/plan.js";
import { createSoftHsm, type KeyStore, keysInState, startVault, type Vault } from "../support/signers.js";
import { generatedNetwork } from "../support/simulated/network.js";
import { SimulatedStack } from "../support/simulated/stack.js";
import { storedResources, storedStatus } from "../support/state/stored.js";

vi.setConfig({ testTimeout: 300_000, hookTimeout: 600_000 });

let vault: Vault;
let hsm: KeyStore;
let stack: SimulatedStack;
let plan: PlanWithFabric;
let status: Status;
let issued: Issued;
let exported: string;
let state: ReturnType<typeof storedResources>;

/** Org0 and the orderers use SoftHSM from the start, the latter under their own root, and Org1 moves to Vault. */
const settings = generatedNetwork({ servers: 5, organizations: 2, channels: 1 });
const { fabric } = settings;
const { Org0 = {}, Org1 = {} } = fabric.organizations;
const date = "2026-01-01T00:00:00Z";

async function readState(): Promise<void> {
  exported = await stack.pulumi("stack", "export", "--show-secrets");
  state = storedResources(JSON.parse(exported));
  status = storedStatus(state);
  issued = issuedIn(status);
  plan = appliedPlan(status) as PlanWithFabric;
}

async function up(): Promise<string[]> {
  await stack.configure(settings);
  const { steps } = await stack.up();
  await readState();
  return steps
    .map(({ name }) => name)
    .filter((name) => name.startsWith("signer:"))
    .sort();
}

const certificatesOf = (name: string) =>
  [...issued.certificates, ...issued.otherCertificates].filter((pem) => summarize(pem).name === name);

function revocationOf(identity: string): Revocation {
  const key = latestKey(issued, identity)?.fingerprint ?? "";
  const { serial = "" } =
    certificatesOf(identity)
      .map(summarize)
      .find((one) => one.key === key) ?? {};
  return { identity, key, date, serials: [serial] };
}

/** Returns the plan with another signer for one organisation. */
function withSigner(name: string, command: string[] | undefined, timeout = 60_000, edits = {}) {
  const organizations = plan.networks.fabric.organizations.map(({ signer: _, ...one }) => ({
    ...one,
    ...(one.name === name && command && { signer: { command, timeout } }),
  }));
  const edited = {
    ...plan.networks.fabric,
    ...edits,
    organizations: organizations.filter((one) => one.name === name),
  };
  return { ...plan, networks: { fabric: edited } };
}

const newKey = () =>
  String(
    generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey.export({ type: "pkcs8", format: "pem" }),
  );

/** Certifies the orderers' key `ca` by a new root. @returns the chain */
async function ownChain(): Promise<string> {
  const key = {
    organization: "Orderers",
    name: "ca",
    signer: { ...hsm.signerFor("Orderers"), timeout: 60_000 },
  };
  const { publicKeyPem } = await recordKey.run({ key }, {});
  const rootKey = newKey();
  const validity = { notBefore: new Date(date), notAfter: new Date("2045-01-01") };
  const certify = (subject: { commonName: string; publicKey: string; issuer?: string }) =>
    signWithKey(certificateFor({ ...subject, profile: ["cert_signing", "crl_signing"] }, validity), rootKey);
  const root = certify({ commonName: "root", publicKey: rootKey });
  return certify({ commonName: "ca.example.com", publicKey: publicKeyPem, issuer: root }) + root;
}

beforeAll(async () => {
  [vault, hsm] = await Promise.all([startVault(), createSoftHsm()]);
  await hsm.createKeys("Org0", "ca", "tlsca", "admin", "ca-2", "tlsca-2");
  await vault.createKeys("Org1", "ca", "tlsca", "admin", "ca-2", "tlsca-2", "admin-2");
  stack = await SimulatedStack.create("signer", { PULUMI_SKIP_CHECKPOINTS: "true" });
  for (const [name, value] of Object.entries({ ...stack.env, ...vault.env, ...hsm.env }))
    vi.stubEnv(name, value);
  Object.assign(Org0, {
    signer: hsm.signerFor("Org0"),
    users: [{ name: "Ann", attributes: { role: "auditor" } }],
  });
  await hsm.createKeys("Orderers", "ca", "tlsca", "adminca", "admin");
  await writeFile(join(stack.folder, "ca.pem"), await ownChain());
  Object.assign(fabric.ordering.organization, { signer: hsm.signerFor("Orderers") });
  Object.assign(fabric, { intermediateCas: { orderers: { certificateFile: "ca.pem" } } });
  Object.assign(settings, { data: "keep" });
  Object.assign(fabric.channels.ch0 ?? {}, { chaincodes: {} });
  await up();
});

afterAll(async () => {
  vi.unstubAllEnvs();
  await Promise.all([vault.close(), hsm.close()]);
});

test("a new organisation has no CA or admin key in the state", () => {
  expect(keysInState(exported, "org0.example.com")).toEqual([]);
  expect(keysInState(exported, "example.com")).toEqual([]);
  const { publicKey } = new X509Certificate(issued.intermediateCas?.["ca.example.com"]?.[0] ?? "");
  expect(new X509Certificate(certificatesOf("Admin@example.com")[0] ?? "").verify(publicKey)).toBe(true);
  expect(keysInState(exported, "org1.example.com")).toEqual([
    "Admin@org1.example.com",
    "ca.org1.example.com",
    "tlsca.org1.example.com",
  ]);
  expect(certificatesOf("Ann@org0.example.com").map(attributesIn)).toContainEqual({ role: "auditor" });
});

test.each(["ca.", "tlsca.", "Admin@", "peer0."])(
  "the certificates of %sDOMAIN are like those of the TLS provider",
  (name) => {
    const [external, local] = ["org0", "org1"].map((organization) =>
      certificatesOf(`${name}${organization}.example.com`).map((pem) => {
        const certificate = new X509Certificate(pem);
        const ca = new X509Certificate(certificatesOf(summarize(pem).issuer)[0] ?? "");
        expect(certificate.checkIssued(ca) && certificate.verify(ca.publicKey)).toBe(true);
        const isUnique = (id: string) => ["2.5.29.14", "2.5.29.17", "2.5.29.35"].includes(id);
        return {
          names: `${certificate.subject} ${certificate.subjectAltName}`.replace(/\d+/g, "N"),
          validityMs: Date.parse(certificate.validTo) - Date.parse(certificate.validFrom),
          extensions: Array.from(contentOf(pem).extensions ?? [], ({ extnID, critical, extnValue }) => [
            extnID,
            critical,
            isUnique(extnID) || Buffer.from(extnValue.buffer).toString("hex"),
          ]),
        };
      }),
    );
    expect(external).not.toEqual([]);
    expect(external).toEqual(local);
  },
);

test("every signature has the lower S", async () => {
  const key = { organization: "Org0", name: "admin", signer: { ...hsm.signerFor("Org0"), timeout: 60_000 } };
  const { publicKeyPem } = await recordKey.run({ key }, {});
  const content = Buffer.from("content");
  for (const signature of await Promise.all(
    Array.from({ length: 20 }, () => signExternally(key, publicKeyPem, content)),
  )) {
    expect(p256.Signature.fromBytes(signature, "der").hasHighS()).toBe(false);
    expect(verify("sha256", content, publicKeyPem, signature)).toBe(true);
  }
});

describe("one error for a signer that", () => {
  const real = () => hsm.signerFor("Org0").command;
  const script = (text: string) => () => ["sh", "-c", text.replaceAll("REAL", real().join(" ")), "sh"];
  const onSign = (text: string) => script(`if [ $1 = sign ]; then ${text}; else REAL "$@"; fi`);

  test.each([
    { fault: "is missing", command: () => ["./nothing"], error: "cannot be started (./nothing: ENOENT)" },
    {
      fault: "is slow",
      command: script("trap '' TERM; sleep 5; :"),
      timeout: 1000,
      error: 'did not answer "public admin" within 1s',
    },
    {
      fault: "has a wrong PIN",
      command: () => ["env", "PKCS11_PIN=0000", ...real()],
      error: "CKR_PIN_INCORRECT",
    },
    {
      fault: "has another key",
      command: () => vault.signerFor("Org1").command,
      error: "but the key of Admin@org0.example.com is",
    },
    {
      fault: "signs with another key",
      command: onSign("REAL sign ca"),
      error: "does not match the public key of admin",
    },
    { fault: "prints base64", command: onSign('REAL "$@" | base64'), error: "that are not a DER signature" },
    { fault: "prints nothing", command: () => ["true"], error: "printed no P-256 public key" },
  ])("$fault", async ({ command, timeout, error }) => {
    expect((await checkSigners(withSigner("Org0", command(), timeout), status)).findings).toMatchObject([
      { path: "fabric.organizations.Org0.signer", message: expect.stringContaining(error) },
    ]);
  });

  test.each([
    {
      fault: "may not sign",
      command: () => ["env", `VAULT_TOKEN=${vault.readOnlyToken}`, ...vault.signerFor("Org1").command],
      error: /"sign admin".*permission denied/,
    },
    {
      fault: "ignores the key's name",
      command: script("REAL $1 ca"),
      error: "has the key of Admin@org1.example.com as ca",
    },
  ])("$fault, before the first update", async ({ command, error }) => {
    const { findings } = await checkSigners(withSigner("Org1", command()), emptyStatus);
    expect(findings).toMatchObject([{ message: expect.stringMatching(error) }]);
  });

  test("prints a private key, which is not shown", async () => {
    const file = join(stack.folder, "key.pem");
    await writeFile(file, newKey());
    const { findings } = await checkSigners(withSigner("Org0", script(`cat ${file}`)()), status);
    expect(findings).toMatchObject([{ message: "the signer printed no P-256 public key in PEM for admin" }]);
  });

  test("has lost the CA that a rotation replaces, only if that CA must sign a CRL", async () => {
    const caRotations = { Org0: { generation: 2, phase: "trust", date } };
    const command = script('[ $2 != ca ] && REAL "$@"')();
    const check = (revoked: Revocation[]) =>
      checkSigners(withSigner("Org0", command, undefined, { caRotations, revoked }), status);
    expect(await check([])).toEqual({ findings: [], unavailable: ["ca.org0.example.com"] });
    expect((await check([revocationOf("Ann@org0.example.com")])).findings).toMatchObject([
      { remedy: expect.stringMatching(/revocation of Ann@org0.*#replace-a-lost-key/) },
    ]);
  });

  test("offers a revoked key as the next one", async () => {
    const revoked = [revocationOf("Admin@org0.example.com")];
    const { findings } = await checkSigners(
      withSigner("Org0", script("REAL $1 admin")(), undefined, { revoked }),
      status,
    );
    expect(findings).toMatchObject([{ message: "the signer has a revoked or retired key as admin-2" }]);
  });
});

test.each([
  { edit: "a removed signer", name: "Org0", command: undefined, rule: "signer-required" },
  { edit: "a signer without a rotation", name: "Org1", command: ["sign"], rule: "signer-unused" },
])("$edit is reported offline", ({ name, command, rule }) => {
  const { findings } = reconcileRevocations(withSigner(name, command), issued);
  expect(findings).toMatchObject([{ rule, path: `fabric.organizations.${name}.signer` }]);
});

test("a revoked admin needs its next key; commands use it even if the update then fails", async () => {
  Object.assign(fabric, {
    revoked: ["Admin", "Monitor", "Ann"].map((user) => revocationOf(`${user}@org0.example.com`)),
  });
  await expect(up()).rejects.toThrow("that the key admin-2 exists");
  await hsm.createKeys("Org0", "admin-2");
  vi.stubEnv("FAILING_STEP", "index:Revision");
  await expect(up().finally(() => vi.stubEnv("FAILING_STEP", ""))).rejects.toThrow("simulated failure");
  await readState();
  const { folder } = stack;
  const { organizations } = await readOperations({
    stack: "sim",
    label: "sim",
    folder,
    file: join(folder, "Pulumi.sim.yaml"),
  });
  const { Admin, Monitor, Ann } = organizations[0]?.identities ?? {};
  expect(Admin?.key).toMatchObject({ name: "admin-2", monitor: { privateKey: Monitor?.key } });
  expect(attributesIn(Ann?.certificate ?? "")).toEqual({ role: "auditor" });
  expect([Admin, Monitor, Ann].map((one) => summarize(one?.certificate ?? "").key).sort()).toEqual(
    issued.keys.flatMap(({ generation, fingerprint }) => (generation === 2 ? fingerprint : [])).sort(),
  );
});

test("a failed signer does not delay another organisation's revocation, whatever it has to sign", async () => {
  // It signs the CRL, passes its check of three keys and then fails, so Ann's next key stays without a certificate.
  const interrupted = structuredClone(settings);
  const script = 'echo >>calls; [ $(wc -l <calls) -le 7 ] && exec "$@"';
  const command = ["sh", "-c", script, "sh", ...hsm.signerFor("Org0").command];
  Object.assign(interrupted.fabric, { revoked: [revocationOf("Ann@org0.example.com")] });
  Object.assign(interrupted.fabric.organizations.Org0 ?? {}, { signer: { command } });
  await stack.configure(interrupted);
  await expect(stack.up("--suppress-outputs")).rejects.toThrow('the signer of Org0 failed on "sign ca"');

  const edited = structuredClone(settings);
  Object.assign(edited.fabric, {
    revoked: ["User1@org1.example.com", "Ann@org0.example.com"].map(revocationOf),
    caRotations: { Org0: { generation: 2, phase: "trust", date } },
    certificates: { renewBefore: "31535999s" },
  });
  Object.assign(edited.fabric.organizations.Org0 ?? {}, { signer: { command: ["false"] } });
  await stack.configure({ ...edited, tier: "trial" });
  await expect(stack.up("--suppress-outputs")).rejects.toThrow(
    /has the revocations of .*User1@org1.*Org0.signer: the signer failed/s,
  );
  expect(await stack.pulumi("stack", "output", "operations", "--show-secrets")).toContain('"Ann"');
});

test("CA rotations move Org1 to Vault and replace Org0's lost CA key; another command signs nothing again", async () => {
  await hsm.createKeys("Org0", "admin-3");
  const command = ["sh", "-c", '[ $4 != ca ] && exec "$@"', "sh", ...hsm.signerFor("Org0").command];
  Object.assign(Org0, { signer: { command } });
  Object.assign(Org1, { signer: vault.signerFor("Org1") });
  const enter = (phase: string) =>
    Object.assign(fabric, {
      caRotations: { Org0: { generation: 2, phase, date }, Org1: { generation: 2, phase, date } },
    });
  enter("trust");
  // The failed update has published this entry, but has not recorded it.
  Object.assign(fabric, { revoked: [revocationOf("User1@org1.example.com")] });
  // Two CAs and the channels' CRL of one, for each organisation. Org0's revoked admin is also in a local CRL.
  expect(await up()).toEqual([
    ...Array(4).fill("signer:Certificate"),
    ...Array(4).fill("signer:Key"),
    ...Array(3).fill("signer:Signature"),
  ]);
  await vault.write("transit/keys/Org1-ca-2/rotate");
  enter("reissue");
  await up();
  enter("complete");
  await stack.configure(settings);
  expect((await stack.plan()).stdout).toContain(
    "DELETES the private keys Admin@org1.example.com-key, Org1-ca-key, Org1-tlsca-key\n",
  );
  expect(await up()).toEqual([]);
  expect(keysInState(exported, "org1.example.com")).toEqual([]);
});

test("a rotation whose new key is lost can be cancelled in its first phase", async () => {
  const { caRotations } = issued;
  await vault.createKeys("Org1", "ca-3", "tlsca-3");
  Object.assign(fabric, { caRotations: { ...caRotations, Org1: { generation: 3, phase: "trust", date } } });
  await up();
  Object.assign(Org1, {
    signer: {
      command: ["sh", "-c", '[ $5 != ca-3 ] && exec "$@"', "sh", ...vault.signerFor("Org1").command],
    },
  });
  Object.assign(fabric, { caRotations });
  expect(await up()).toEqual([]);
  expect(issued.appliedRotations).toEqual(caRotations);
  expect(certificatesOf("ca-3.org1.example.com")).toEqual([]);
  expect(issued.retired?.map(({ name }) => name)).toContain("ca-3.org1.example.com");
});

test("a renewal keeps the keys, and its preview calls no signer", async () => {
  const before = issued;
  Object.assign(settings, { tier: "trial" });
  Object.assign(fabric, { certificates: { renewBefore: "31535999s" } });
  await up();
  expect(new Set(issued.keys)).toEqual(new Set(before.keys));
  const renewed = issued.certificates
    .filter((pem) => !before.certificates.includes(pem))
    .map((pem) => summarize(pem).name);
  expect(
    renewed
      .filter((name) => name.includes("org0"))
      .map((name) => name.split(/[@.]/)[0])
      .sort(),
  ).toEqual(["Admin", "Ann", "Ann", "Monitor", "peer0"]);
  Object.assign(fabric, { revoked: [revocationOf("Ann@org0.example.com")] });
  await stack.configure(settings);
  const compare = async () => {
    const summary = summaryIn(await stack.pulumi("preview"));
    expect(summary).toMatch(/^renew .*Org0MSP\/CRL\/\w+: none → revoked/ms);
    expect(summaryIn((await stack.plan()).stdout)?.replace(/\nunknown .*/, "")).toBe(summary);
  };
  expect(await vault.signedDuring(compare)).toEqual([]);
});

test("with the signers down after half an update, a CRL that is signed is published, and a key in use is named", async () => {
  // Org0 signs Ann's CRL, which is not recorded. Org1 passes its check and signs Bob's certificate, but not its copy.
  const script = 'echo >>calls-2; [ $(wc -l <calls-2) -le 7 ] && exec "$@"';
  Object.assign(fabric, { certificates: {} });
  Object.assign(Org1, {
    signer: { command: ["sh", "-c", script, "sh", ...vault.signerFor("Org1").command] },
    users: ["User1", { name: "Bob", attributes: { role: "clerk" } }],
  });
  await stack.configure(settings);
  await expect(stack.up("--suppress-outputs")).rejects.toThrow(
    /Bob-enrollment.*the signer of Org1 failed on "sign ca-2"/s,
  );

  const recorded = issued.revoked;
  const [ann, monitor] = ["Ann@org0.example.com", "Monitor@example.com"].map(revocationOf);
  Object.assign(fabric, { revoked: [ann, monitor] });
  Object.assign(Org0, { signer: { command: ["false"] } });
  await stack.configure(settings);
  await expect(stack.up("--suppress-outputs")).rejects.toThrow(
    /Monitor@example.com is not complete.*has the revocations of Ann@org0.example.com\n.*Org0.signer: the signer failed/s,
  );
  await readState();
  expect(issued.revoked.map(({ key }) => key)).toEqual(recorded.map(({ key }) => key));
});

test("the CA keys that are lost after that half update can be replaced", async () => {
  await hsm.createKeys("Org0", "ca-3", "tlsca-3");
  for (const name of ["ca-3", "tlsca-3"]) await vault.createKeys("Org1", `new-${name}`);
  const lost = (script: string, { command }: { command: string[] }) => ({
    command: ["sh", "-c", `key=$2; ${script}; [ $key != ca-2 ] && exec ${command.join(" ")} $1 $key`, "sh"],
  });
  Object.assign(Org0, { signer: lost(":", hsm.signerFor("Org0")) });
  Object.assign(Org1, {
    signer: lost("case $key in *ca-3) key=new-$key; esac", vault.signerFor("Org1")),
    users: ["User1", "Bob"],
  });
  const trust = { generation: 3, phase: "trust", date };
  Object.assign(fabric, { caRotations: { Org0: trust, Org1: trust } });
  const ann = () => issued.revoked.filter(({ identity }) => identity === "Ann@org0.example.com");
  const before = ann().length;
  await up();
  expect(ann()).toHaveLength(before + 1);
  expect(pendingRevocations(issued)).toEqual([]);
});

test("a missing image archive stops the update, which names the command that publishes a revocation", async () => {
  const others = () =>
    state
      .filter(({ urn }) => !urn.includes("providers:consortium"))
      .map(({ urn, outputs }) => [urn, outputs] as const);
  const before = new Map(others());
  Object.assign(settings, { images: { archives: "." } });
  Object.assign(fabric, { revoked: [revocationOf("Monitor@example.com")] });
  await stack.configure(settings);
  await expect(stack.pulumi("preview")).rejects.toThrow(/certs publish.*image-missing/s);
  await expect(stack.up("--suppress-outputs")).rejects.toThrow(
    /Monitor@example.com.*certs publish.*image-missing/s,
  );
  await readState();
  expect(new Map(others())).toEqual(before);
});
