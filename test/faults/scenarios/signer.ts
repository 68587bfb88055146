import { cp, mkdtemp, rm } from "node:fs/promises";
import { basename, join } from "node:path";
import { withAccepted } from "../../support/accepted.js";
import { selecting } from "../../support/cli/cli.js";
import { startFabricCa } from "../../support/fabric-ca.js";
import { FabricTarget } from "../../support/load/fabric.js";
import { createSoftHsm, type KeyStore, keysInState, startVault } from "../../support/signers.js";
import { organizationOf } from "../edits.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText } from "../test-environment.js";
import { underLoad } from "../under-load.js";
import { expectAccess, steal } from "./revoked.js";
import { servedCertificates } from "./rotated.js";

type FabricCa = Awaited<ReturnType<typeof startFabricCa>>;

export const signer: Scenario = {
  name: "signer",
  title:
    "two organisations use SoftHSM, with a revocation and a renewal; the third moves from the state to Vault while a user of Fabric CA commits",
  holds:
    "nothing is lost; the CA's admin is refused again; the state has no CA or admin key; another operator sees the key export, the signers and the overrides",
  starts: "nothing",
  testEnv: "signer",
  async run(stage) {
    const { testEnv, findings } = stage;
    const started: { close(): Promise<void> }[] = [];
    try {
      const ca = await startFabricCa();
      started.push(ca);
      const hsm = await createSoftHsm();
      const vault = await startVault();
      started.push(hsm, vault);
      Object.assign(process.env, hsm.env, vault.env);
      testEnv.stack.addToPath(process.env.PATH ?? "");
      findings.note(`Fabric CA ${ca.version}`);
      await deployWithHsm(stage, hsm, ca);
      await expectKeys(stage, "Admin@org5.example.com,ca.org5.example.com,tlsca.org5.example.com");
      await moveToVault(stage, vault, ca);
      await expectKeys(stage, "");
      await testEnv.stack.consortium("drift");
      const { text } = await withAccepted(testEnv.stack.name, ["outage"], () =>
        testEnv.up("--expect-no-changes"),
      );
      findings.rerun(summaryText(text));
      await expectEvents(stage);
      // The stack file names files of Fabric CA, which `close` deletes.
      await testEnv.reset();
    } finally {
      for (const one of started) await one.close();
    }
  },
};

async function deployWithHsm(stage: ScenarioContext, hsm: KeyStore, ca: FabricCa): Promise<void> {
  const { testEnv, findings } = stage;
  await hsm.createKeys("orderers", "ca", "tlsca", "adminca", "admin");
  await hsm.createKeys("org1", "ca", "tlsca", "admin");
  await testEnv.configurePermanently((config) => {
    Object.assign(config["consortium:fabric"].ordering.organization ?? {}, {
      signer: hsm.signerFor("orderers"),
    });
    organizationOf(config, "Org1").signer = hsm.signerFor("org1");
    organizationOf(config, "Org5").clientCas = [ca.entry];
  });
  await testEnv.up();
  const stolen = (await testEnv.operations()).organizations
    .filter(({ name }) => name === "Org1")
    .map(({ mspId, identities: { User1 } }) => ({
      name: "User1",
      mspId,
      certificate: `${User1?.certificate}`,
      key: `${User1?.key}`,
    }));
  await expectAccess(stage, stolen, ["mychannel"], "granted", false);
  const before = await servedCertificates(testEnv);
  await testEnv.configurePermanently((config) => {
    config["consortium:fabric"].certificates = { duration: "9000h" };
  });
  await testEnv.stack.consortium("certs", "revoke", "User1@org1.example.com", "--yes");
  await testEnv.up("--skip-preview=false");
  await expectAccess(stage, stolen, ["mychannel"], "denied", false);
  for (const [name, { validTo, publicKey }] of await servedCertificates(testEnv)) {
    const old = before.get(name);
    findings.expect(
      old?.publicKey.equals(publicKey) === true && old.validTo !== validTo,
      `${name} was not renewed with its key`,
    );
  }
}

async function moveToVault(stage: ScenarioContext, vault: KeyStore, ca: FabricCa): Promise<void> {
  const { testEnv, findings } = stage;
  const { stack } = testEnv;
  const bundle = await mkdtemp(join(stack.temporary, "sdk-"));
  await stack.consortium("sdk", "Org5", "--user", "Eve", "--out", bundle);
  const { enroll, revoke } = await ca.registrar(bundle);
  const shop = await enroll("shop", "client");
  const admin = await enroll("boss", "admin");
  const gone = await enroll("gone", "client");
  const expectUser = (user: typeof shop, access: "granted" | "denied") =>
    expectAccess(stage, [{ ...user, mspId: "Org5MSP" }], ["mychannel"], access, false);
  const crlFile = await revoke("gone");
  await expectUser(admin, "denied");
  await expectUser(gone, "granted");
  const oldAdmin = await steal(testEnv, ["Admin@org5.example.com"]);
  await vault.createKeys("org5", "ca-2", "tlsca-2", "admin-2");
  await testEnv.configurePermanently((config) =>
    Object.assign(organizationOf(config, "Org5"), {
      signer: vault.signerFor("org5"),
      clientCas: [{ ...ca.entry, crlFile }],
    }),
  );
  // Org5's application keeps its certificate from Fabric CA, and reloads only the TLS CAs between the phases.
  const loadTarget = () =>
    new FabricTarget(async () => {
      const operations = await testEnv.operations();
      const organizations = operations.organizations.map((one) =>
        one.name === "Org5" ? { ...one, identities: { User1: shop } } : one,
      );
      return { ...operations, organizations };
    });
  for (const phase of ["trust", "reissue", "complete"]) {
    await stack.consortium(
      "certs",
      "rotate-ca",
      "Org5",
      "--yes",
      ...(phase === "trust" ? ["--accept=client-ca-roles"] : []),
    );
    const { transactions } = await underLoad(
      `signer-${phase}`,
      { testEnv: { loadTarget }, findings },
      async () => {
        await testEnv.up("--skip-preview=false");
      },
    );
    const own = transactions.filter(({ client }) => client === "Org5");
    const failed = own.filter(({ outcome }) => outcome !== "committed");
    findings.note(
      `${phase}: the user of Fabric CA committed ${own.length - failed.length} of ${own.length} calls`,
    );
    findings.expect(failed.length === 0, `${phase}: a call of that user failed: ${failed[0]?.reason}`);
    await expectUser(admin, phase === "complete" ? "denied" : "granted");
    await expectUser(gone, "denied");
  }
  await expectAccess(stage, oldAdmin, ["mychannel"], "denied");
}

/** Compares the CAs and admins whose keys are in the decrypted state. */
async function expectKeys(
  { testEnv: { stack }, findings }: ScenarioContext,
  expected: string,
): Promise<void> {
  const { stdout } = await stack.pulumiUnlogged("stack", "export", "--show-secrets", "--stack", stack.name);
  const found = ["", "org1.", "org5."]
    .flatMap((prefix) => keysInState(stdout, `${prefix}example.com`))
    .join();
  findings.expect(found === expected, `the state has the keys of [${found}], not of [${expected}]`);
}

/** Reads the audit log from a copy of the project without the local log. */
async function expectEvents({ testEnv: { stack }, findings }: ScenarioContext): Promise<void> {
  const copy = await mkdtemp(`${stack.folder}-`);
  await cp(stack.folder, copy, { recursive: true, filter: (path) => basename(path) !== ".consortium" });
  const { stdout } = await stack.consortiumRaw("audit", ...selecting(join(copy, basename(stack.file))));
  await rm(copy, { recursive: true });
  for (const row of [
    /export +sdk +s1,s2 +- +organization=Org5 user=Eve/,
    /signature +pulumi up .* signers=Admin@org1.* function=ApproveChaincode/,
    /signature +pulumi up .* signers=Admin@org1.* change=CRLs/,
    /override +certs rotate-ca .* accepted=client-ca-roles/,
    /override +pulumi up .* accepted=outage/,
  ])
    findings.expect(row.test(stdout), `events has no row ${row}`);
}
