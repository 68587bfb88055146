import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:tls";
import { Participation } from "../../../src/actions/fabric/channel/participation.js";
import { endpointOf } from "../../../src/actions/fabric/relays.js";
import { serverOf } from "../../../src/actions/gates/member.js";
import type { TlsClient } from "../../../src/actions/tls-over.js";
import { certificatesIn, fingerprintOf } from "../../../src/protocols/formats/certificate-summary.js";
import { peerAdded } from "../changes.js";
import { interruptUp } from "../interrupt.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText, type TestEnvironment } from "../test-environment.js";
import { underLoad } from "../under-load.js";
import { expectAccess, retired, steal } from "./revoked.js";

const admin = "Admin@org5.example.com";
const peer = "foo27.org5.example.com";
const orderers = ["orderer1.example.com", "orderer2.example.com"];

/** @param killAt the progress line at which the update of the phase `reissue` is killed */
const rotation = (name: string, testEnv: Scenario["testEnv"], killAt: RegExp): Scenario => ({
  name,
  title:
    "two orderers, a peer and an admin get new keys; then the CAs of the orderers and of Org5 are rotated, with one kill, and a peer is added",
  holds:
    "nothing is lost; the old identities and the old TLS client are refused; the new peer replicates from block 0",
  starts: "network",
  testEnv,
  async run(stage) {
    await rotateKeys(stage);
    const before = await adminPortClient(stage.testEnv);
    await rotateCas(stage, killAt);
    const { ca } = await adminPortClient(stage.testEnv);
    for (const [client, expected] of [
      [{ ...before, ca }, /alert|hang up|closed|ECONNRESET/i],
      [await adminPortClient(stage.testEnv), /^mychannel$/],
    ] as const) {
      const answer = await listChannels(stage.testEnv, client).catch(String);
      stage.findings.expect(expected.test(answer), `the admin port answered ${answer}, not ${expected}`);
    }
  },
});

export const rotated: Scenario = rotation("rotated", "raftKept", /-orderer\d\S* created replacement/);
export const podsRotated: Scenario = rotation(
  "kubernetes-rotated",
  "kubernetesRaft",
  /StatefulSet \S*orderer\d\S* updating/,
);

async function rotateKeys(stage: ScenarioContext): Promise<void> {
  const { testEnv, findings } = stage;
  // This leaves room for the peer that is added at the end.
  await testEnv.configurePermanently((config) =>
    Object.assign(config, { "consortium:overrides": { peer: { cpus: 0.1 } } }),
  );
  await testEnv.up();
  const stolen = await steal(testEnv, [admin, `${peer}-identity`]);
  const before = await servedCertificates(testEnv);
  for (const identity of [...orderers, peer, admin])
    await testEnv.stack.consortium("certs", "rotate", identity, "--yes");
  await underLoad(`${stage.testEnv.stack.name}-keys`, stage, async () => {
    await testEnv.up("--skip-preview=false");
  });
  const changed = [...(await servedCertificates(testEnv))]
    .filter(([name, { publicKey }]) => !before.get(name)?.publicKey.equals(publicKey))
    .map(([name]) => name);
  findings.expect(
    changed.sort().join() === [peer, ...orderers].join(),
    `new TLS keys: ${changed.join(", ")}`,
  );
  await expectAccess(stage, stolen, ["mychannel"], "denied");
  findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
}

async function rotateCas(stage: ScenarioContext, killAt: RegExp): Promise<void> {
  const { testEnv, findings } = stage;
  const stolen = retired(await steal(testEnv, [admin, "User1@org5.example.com", `${peer}-identity`]));
  const before = await servedCertificates(testEnv);
  for (const expected of ["trust", "reissue", "complete"]) {
    // The repeated call must not skip a phase.
    for (const organization of ["OrdererOrg", "Org5", "Org5"]) {
      const { phase } = await testEnv.stack.consortium<{ phase: string }>(
        "certs",
        "rotate-ca",
        organization,
        "--yes",
      );
      findings.expect(phase === expected, `rotate-ca ${organization} recorded ${phase}, not ${expected}`);
    }
    // Each load starts with the current profiles and identities, like an application that was updated.
    await underLoad(`${testEnv.stack.name}-${expected}`, stage, async () => {
      if (expected === "reissue") {
        const { at } = await interruptUp(testEnv.stack, {
          when: (line) => killAt.test(line),
          delayMs: 0,
          how: "kill",
        });
        findings.expect(at !== undefined, "the update was not killed");
        await testEnv.stack.consortium("recover", "update", "--yes");
      }
      await testEnv.up("--skip-preview=false");
    });
    await expectAccess(stage, stolen, ["mychannel"], expected === "complete" ? "denied" : "granted");
    await testEnv.up("--expect-no-changes");
  }

  const listed = await testEnv.stack.consortium<{ key: string; status: string }[]>("certs", "list");
  const { orderers: ordering, organizations } = await testEnv.operations();
  const roots = [ordering, ...organizations].flatMap(({ tlsCaCertificate }) =>
    certificatesIn(tlsCaCertificate),
  );
  for (const [name, old] of [...before].filter(([node]) => !node.includes(".org1."))) {
    const statuses = listed
      .filter(({ key }) => key === fingerprintOf(old.publicKey))
      .map(({ status }) => status);
    findings.expect(
      statuses.join() === "retired",
      `the old TLS key of ${name} is listed as ${statuses.join()}`,
    );
    const isTrusted = roots.some((root) => old.verify(new X509Certificate(root).publicKey));
    findings.expect(!isTrusted, `clients still trust the old TLS certificate of ${name}`);
  }

  const { networks } = await testEnv.plan();
  const { revoked, caRotations } = networks.fabric ?? {};
  await testEnv.configurePermanently((config) => {
    Object.assign(config["consortium:fabric"], { revoked, caRotations });
    peerAdded.edit(config);
  });
  await testEnv.up();
  await testEnv.stack.consortium("ledger", "verify");
  await testEnv.stack.consortium("drift");
  findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
}

/** Returns the TLS certificate that each orderer and peer presents, by name. */
export async function servedCertificates(
  testEnv: TestEnvironment,
  isReachable = (_node: string) => true,
): Promise<Map<string, X509Certificate>> {
  return testEnv.withContext(async ({ plan, runtime }) => {
    const served = new Map<string, X509Certificate>();
    for (const service of plan.services) {
      if (!["orderer", "peer"].includes(service.role) || !isReachable(service.name)) continue;
      const { host, port } = endpointOf(service, "grpc");
      const handle = await runtime.to({ ...service, server: serverOf(plan, service) });
      const socket = connect({
        socket: await handle.dial(host, port),
        ALPNProtocols: ["h2"],
        rejectUnauthorized: false,
      });
      await once(socket, "secureConnect");
      served.set(service.name, new X509Certificate(socket.getPeerCertificate().raw));
      socket.destroy();
    }
    return served;
  });
}

async function adminPortClient(testEnv: TestEnvironment): Promise<TlsClient> {
  const client = (await testEnv.operations()).ordering?.[0]?.client;
  if (!client) throw new Error("the orderers have no admin port");
  return client;
}

function listChannels(testEnv: TestEnvironment, client: TlsClient): Promise<string> {
  return testEnv.withContext(async ({ plan, runtime }) => {
    const service = plan.services.find(({ name }) => name === orderers[0]);
    if (!service) throw new Error("the plan has no orderer");
    const orderer = { ...service, ...endpointOf(service, "admin"), server: serverOf(plan, service) };
    return (await new Participation(orderer, client, runtime).channels()).others.join();
  });
}
