/** The renewals of `maintain` in a user's own program, with a signer, two client CAs, and a fault in each run. */

import { once } from "node:events";
import { appendFile, mkdtemp, readFile, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { healFaults, injectFault } from "../../../dev/lab/faults/index.js";
import { inventoryFile } from "../../../dev/lab/lab.js";
import { checkoutPath, root } from "../../../src/runtime/checkout.js";
import { onHost } from "../../e2e/support/hosts.js";
import { startFabricCa } from "../../support/fabric-ca.js";
import { createSoftHsm, type KeyStore } from "../../support/signers.js";
import { type Edit, organizationOf } from "../edits.js";
import { interruptCommand } from "../interrupt.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { application } from "./fabric-ca.js";
import { type Credentials, expectAccess, steal } from "./revoked.js";
import { servedCertificates } from "./rotated.js";

type ClientCa = Awaited<ReturnType<typeof startFabricCa>>;

const orderer = "orderer0.example.com";
const peer = "peer0.org1.example.com";
const fabricCa = "fabric-ca.org1.example.com";
const lifetimeSeconds = 7200;

/** Edits the stack file. That also restores the package's program, so the user's is written again. */
async function configure({ testEnv }: ScenarioContext, edit: Edit): Promise<void> {
  await testEnv.configurePermanently(edit);
  await writeProgram(testEnv.stack.folder, 8);
}

/** Writes a program with one resource of its own, whose value has this length. */
async function writeProgram(folder: string, ownLength: number): Promise<void> {
  const program = `import * as random from "@pulumi/random";
import { load } from ${JSON.stringify(checkoutPath("bin/bundle.mjs"))};

const { Consortium } = await load("public");
export const own = new random.RandomString("own", { length: ${ownLength} }).result;
export const { operations, connectionProfiles } = (await Consortium.fromStackFile("ledger")).outputs;
`;
  await writeFile(join(folder, "program.mjs"), program);
  const project = join(folder, "Pulumi.yaml");
  await writeFile(project, (await readFile(project, "utf8")).replace(/^main: .*/m, "main: program.mjs"));
}

async function deploy(stage: ScenarioContext, hsm: KeyStore, ca: ClientCa): Promise<void> {
  await hsm.createKeys("orderers", "ca", "tlsca", "adminca", "admin");
  await configure(stage, (config) => {
    const { "consortium:fabric": fabric, "consortium:images": images = {} } = config;
    config["consortium:inventory"] = inventoryFile;
    images.archives = resolve(root, images.archives ?? "");
    fabric.certificates = { duration: `${lifetimeSeconds}s`, renewBefore: "60s" };
    Object.assign(fabric.ordering.organization ?? {}, { signer: hsm.signerFor("orderers") });
    Object.assign(organizationOf(config, "Org1"), {
      fabricCa: "s2",
      clientCas: [ca.entry],
      users: ["User1", "Eve"],
    });
  });
  await stage.testEnv.up();
}

/** Returns when each node's certificate was issued. */
async function issueTimes({ testEnv }: ScenarioContext): Promise<Record<string, number>> {
  const served = [...(await servedCertificates(testEnv))];
  return Object.fromEntries(
    served.map(([name, { validTo }]) => [name, Date.parse(validTo) - lifetimeSeconds * 1000]),
  );
}

/**
 * Revokes a listed user with an update, and leaves a user of each client CA for `maintain`.
 * @returns also the age in seconds at which a certificate is due from now on
 */
async function revokeUsers(stage: ScenarioContext, ca: ClientCa) {
  const { testEnv, findings } = stage;
  const { stack } = testEnv;
  const bundle = await mkdtemp(join(stack.temporary, "sdk-"));
  await stack.consortium("sdk", "Org1", "--user", "User1", "--out", bundle);
  const [external, app] = await Promise.all([ca.registrar(bundle), application(stage)]);
  await external.enroll("first", "client");
  await app.register("user0");
  const users: Credentials[] = [
    ...(await steal(testEnv, ["Eve@org1.example.com"])),
    await external.enroll("second", "client"),
    await app.enroll("user0"),
  ].map((one) => ({ ...one, mspId: "Org1MSP" }));
  await expectAccess(stage, users, ["mychannel"], "granted", false);

  const crlFile = await external.revoke("first");
  // Nothing is due until this update has issued its certificates.
  const dueSeconds = Math.round((Date.now() - Number((await issueTimes(stage))[peer])) / 1000) + 120;
  await configure(stage, (config) => {
    Object.assign(config["consortium:fabric"].certificates ?? {}, {
      renewBefore: `${lifetimeSeconds - dueSeconds}s`,
    });
    organizationOf(config, "Org1").clientCas = [{ ...ca.entry, crlFile }];
  });
  const before = await testEnv.containers();
  await stack.consortium("certs", "revoke", "Eve@org1.example.com", "--yes");
  await testEnv.up();
  findings.expect(
    isDeepStrictEqual(await testEnv.containers(), before),
    "the revocation of a listed user has replaced a container",
  );
  await expectAccess(stage, users.slice(0, 1), ["mychannel"], "denied", false);
  await external.revoke("second");
  await app.client("revoke --revoke.name user0");
  return { app, users, dueSeconds };
}

/** Runs `maintain`. @param failed the steps that must fail @returns its report */
async function maintain({ testEnv, findings }: ScenarioContext, ...failed: string[]): Promise<string> {
  const begun = Date.now();
  const { stdout, stderr } = await testEnv.stack.tryConsortium("maintain", "--yes");
  if (!stdout) throw new Error(`maintain has no report\n${stderr}`);
  const { steps } = JSON.parse(stdout) as { steps: Record<"step" | "result", string>[] };
  const due = steps.filter(({ result }) => result !== "not due");
  findings.note(
    `maintain in ${Math.round((Date.now() - begun) / 1000)} s: ${due.map((one) => `${one.step} ${one.result}`).join(", ")}`,
  );
  const found = steps.filter(({ result }) => result === "failed").map(({ step }) => step);
  findings.expect(isDeepStrictEqual(found, failed), `expected these to fail: [${failed}]\n${stdout}`);
  return stdout;
}

/** Runs `work` when the certificates of these nodes are due, and checks that they present new ones afterwards. */
async function expectRenewed(
  stage: ScenarioContext,
  dueSeconds: number,
  expected: readonly string[],
  work: () => Promise<unknown>,
): Promise<void> {
  const before = await issueTimes(stage);
  const latestMs = Math.max(...expected.map((name) => before[name] ?? 0));
  // The signer issues one certificate after the other.
  await pause(Math.max(0, latestMs + (dueSeconds + 15) * 1000 - Date.now()));
  await work();
  const after = await issueTimes(stage);
  for (const name of expected) stage.findings.expect(after[name] !== before[name], `${name} was not renewed`);
}

/** Kills a run while the peer has no container. A third run and a patch start during the run that finishes it. */
async function killAndRepeat(stage: ScenarioContext): Promise<void> {
  const { testEnv, findings } = stage;
  const { stack } = testEnv;
  const when = (line: string) => /Container \S*-peer0\.org1\S* deleted/.test(line);
  const killed = await interruptCommand(stack, { when, delayMs: 0, how: "kill group" }, "maintain", "--yes");
  if (killed.at === undefined) throw new Error(`maintain was not killed\n${killed.text.slice(-3000)}`);
  findings.note(`killed at: ${killed.at}`);

  const repeated = stack.spawnConsortium("maintain", "--yes");
  let printed = "";
  let others: Promise<{ stdout: string }[]> | undefined;
  for (const stream of [repeated.stdout, repeated.stderr])
    stream.on("data", (chunk) => {
      printed += chunk;
      if (printed.includes("phase update"))
        others ??= Promise.all([
          stack.tryConsortium("maintain", "--yes"),
          stack.tryConsortium("network", "patch", "s2", "--reboot", "--yes"),
        ]);
    });
  const [code] = await once(repeated, "close");
  await appendFile(stack.log, printed);
  findings.expect(code === 0, `the run after the kill: exit status ${code}\n${printed.slice(-3000)}`);
  for (const { stdout } of (await others) ?? [])
    findings.expect(
      /is running|is changing this network|currently locked|is locked/.test(stdout),
      `a command was not refused during the renewal\n${stdout}`,
    );
}

/** Runs `work` while the signer rejects its PIN, and another program has the port of the Fabric CA. */
async function withBrokenCas({ testEnv: { stack } }: ScenarioContext, work: () => Promise<unknown>) {
  const container = `${stack.name}-${fabricCa}`;
  const { PKCS11_PIN } = process.env;
  process.env.PKCS11_PIN = "wrong";
  await onHost("s2", `docker stop ${container} && /usr/sbin/sshd -p 7054 -o PidFile=/root/other.pid`);
  try {
    await work();
  } finally {
    Object.assign(process.env, { PKCS11_PIN });
    await onHost("s2", `kill "$(cat /root/other.pid)" && docker restart ${container}`);
  }
}

async function disturb(stage: ScenarioContext, ca: ClientCa): Promise<void> {
  const { testEnv, findings } = stage;
  const { stack } = testEnv;
  const { app, users, dueSeconds } = await revokeUsers(stage, ca);
  await writeProgram(stack.folder, 9);
  await expectRenewed(stage, dueSeconds, [orderer, peer], () => killAndRepeat(stage));
  await expectAccess(stage, users, ["mychannel"], "denied", false);

  const serial = await app.serverSerial();
  await expectRenewed(stage, dueSeconds, [peer], () =>
    withBrokenCas(stage, () => maintain(stage, "signers", "revocations", "renewal")),
  );
  await expectRenewed(stage, dueSeconds, [orderer], async () => {
    await injectFault(testEnv.lab, "stop", ["s2"], {});
    findings.expectOutput(await maintain(stage, "revocations", "renewal"), "the nodes are renewed, but s2");
    await healFaults(testEnv.lab, ["s2"]);
  });
  await maintain(stage);
  findings.expect((await app.serverSerial()) !== serial, "the CA presents its earlier certificate");
  await expectAccess(stage, users, ["mychannel"], "denied", false);
  await stack.consortium("status");
  const { stdout: own } = await stack.pulumi("stack", "output", "own", "--stack", stack.name);
  findings.expect(own.trim().length === 8, "a renewal has changed the program's own resource");
}

export const renewalDisturbed: Scenario = {
  name: "renewal-disturbed",
  title:
    "in a user's own program, a renewal follows revocations, is killed, and overlaps with `maintain` and a patch; the next one finds a signer and the Fabric CA broken, and a third that CA's server off",
  holds:
    "the next run finishes each renewal; the broken CAs delay no other node; the revoked users stay refused; the program's edit stays undeployed",
  starts: "nothing",
  testEnv: "fabricCa",
  async run(stage) {
    const [ca, hsm] = await Promise.all([startFabricCa(), createSoftHsm()]);
    try {
      Object.assign(process.env, hsm.env);
      await deploy(stage, hsm, ca);
      await disturb(stage, ca);
      // The stack file names files of the client CA, which `close` deletes.
      await stage.testEnv.reset();
    } finally {
      await Promise.all([ca.close(), hsm.close()]);
    }
  },
};
