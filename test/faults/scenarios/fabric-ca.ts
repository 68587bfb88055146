import { once } from "node:events";
import { mkdtemp, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { connect } from "node:tls";
import { isDeepStrictEqual } from "node:util";
import { downHosts } from "../../../dev/lab/down.js";
import { up as labUp } from "../../../dev/lab/hosts.js";
import type { ListedBackup } from "../../../src/operations/backup/catalog.js";
import { inParallel } from "../../../src/runtime/in-parallel.js";
import { run } from "../../../src/runtime/process.js";
import { onHost } from "../../e2e/support/hosts.js";
import { withAccepted } from "../../support/accepted.js";
import { fabricCaPrograms } from "../../support/fabric-ca.js";
import { documented } from "../../support/guides.js";
import { GatewayPeer, peersOf } from "../../support/load/gateway-peer.js";
import { kubectlInNamespace } from "../cluster.js";
import { organizationOf } from "../edits.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText } from "../test-environment.js";
import { running, withBackups } from "./backup-steps.js";
import { queryPrometheus, withMonitoring } from "./monitoring-steps.js";
import { type Credentials, expectAccess } from "./revoked.js";

const service = "fabric-ca.org1.example.com";
const secondsSince = (begun: number) => Math.round((Date.now() - begun) / 1000);

/** Exports the registrar, and returns an application that uses only that bundle and `fabric-ca-client`. */
export async function application({ testEnv: { stack } }: ScenarioContext) {
  const directory = await mkdtemp(join(stack.temporary, "ca-"));
  const home = join(directory, "registrar");
  await stack.consortium(...documented("fabric-ca.md", /^sdk/, { "~/registrar": home }));
  const { url } = JSON.parse(await readFile(join(home, "connection.json"), "utf8")).certificateAuthorities[
    service
  ];
  // In a mount namespace, the bundle's file is the client's /etc/hosts.
  const withHosts = ["--mount", "sh", "-c", 'mount --bind "$0" /etc/hosts && exec "$@"', join(home, "hosts")];
  const client = (line: string) =>
    run(["unshare", ...withHosts, join(fabricCaPrograms, "fabric-ca-client"), ...line.split(" ")], {
      env: { FABRIC_CA_CLIENT_HOME: home, PATH: process.env.PATH ?? "" },
    });
  await client("enroll");
  return {
    client,
    async serverSerial(): Promise<string> {
      const { hostname: host, port } = new URL(url);
      const socket = connect({ host, port: Number(port), ca: await readFile(join(home, "ca/tlsca.pem")) });
      await once(socket, "secureConnect");
      const { serialNumber } = socket.getPeerCertificate();
      socket.destroy();
      return serialNumber;
    },
    register: (name: string) => client(`register --id.name ${name} --id.secret secret-${name}`),
    async enroll(name: string): Promise<Credentials> {
      // `enroll` rewrites the configuration in its home, so concurrent ones cannot share it.
      const ownHome = await mkdtemp(join(directory, `${name}-`));
      const msp = join(ownHome, "msp");
      await client(
        `enroll --url ${url.replace("//", `//${name}:secret-${name}@`)} --home ${ownHome} --tls.certfiles ${home}/ca/tlsca.pem`,
      );
      const read = async (part: string) =>
        readFile(join(msp, part, ...(await readdir(join(msp, part)))), "utf8");
      return { name, mspId: "Org1MSP", certificate: await read("signcerts"), key: await read("keystore") };
    },
  };
}

/** Submits a transaction as each user. */
async function expectCommits(
  { testEnv, findings }: ScenarioContext,
  users: readonly Credentials[],
  expected: "committed" | "access denied",
) {
  const [node] = (await testEnv.operations()).organizations.flatMap(peersOf);
  if (!node) throw new Error("the network has no peer");
  const outcomes = users.map(async (user) => {
    const peer = new GatewayPeer(node, user);
    try {
      const transaction = await peer.endorse("mychannel", "mycc", [
        "init",
        `${user.name}-${Date.now()}`,
        "1",
      ]);
      await transaction.submit();
      const code = await peer.commitStatus("mychannel", transaction.getTransactionId());
      return code === 0 ? "committed" : `invalid with code ${code}`;
    } catch (error) {
      return `${error} ${JSON.stringify(Object(error).details)}`;
    } finally {
      peer.close();
    }
  });
  for (const outcome of await Promise.all(outcomes)) findings.expectOutput(outcome, expected);
  findings.note(`${users.length} transactions, expected: ${expected}`);
}

/** Registers and enrolls users, backs up, and revokes two. The backup lacks two of their certificates. */
async function enrollAndRevoke(stage: ScenarioContext, count: number) {
  const { testEnv, findings } = stage;
  const { stack } = testEnv;
  const app = await application(stage);
  const begun = Date.now();
  const names = Array.from({ length: count }, (_, index) => `user${index}`);
  const users = await inParallel(3, names, (name) => app.register(name).then(() => app.enroll(name)));
  findings.note(`${users.length} users registered and enrolled in ${secondsSince(begun)} s`);
  await expectCommits(stage, users.slice(0, 10), "committed");
  for (const type of ["admin", "peer", "orderer"])
    for (const line of [`register --id.name boss --id.type ${type}`, `identity modify user1 --type ${type}`])
      findings.expectOutput(await app.client(line).catch(String), "Authorization failure");

  await app.register("late");
  const revoked = [...users.slice(0, 1), await app.enroll("user0")];
  await stack.consortium("backup", "create", "--yes");
  const [backup] = await stack.consortium<ListedBackup[]>("backup", "list");
  revoked.push(await app.enroll("user0"), await app.enroll("late"));
  for (const name of ["user0", "late"]) await app.client(`revoke --revoke.name ${name}`);
  await expectCommits(stage, revoked, "committed");
  return { app, backup: backup?.id ?? "", revoked, others: users.slice(1, 10) };
}

type Enrolled = Awaited<ReturnType<typeof enrollAndRevoke>>;

/** Runs `maintain`, which must do one step. @param attention the steps that must ask for a person */
async function maintain(
  { testEnv, findings }: ScenarioContext,
  expected: string,
  attention: readonly string[] = [],
): Promise<void> {
  const begun = Date.now();
  const { code, stdout, stderr } = await testEnv.stack.tryConsortium("maintain", "--yes");
  const { steps = [] } = JSON.parse(stdout || "{}") as { steps?: Record<"step" | "result", string>[] };
  const stepsWith = (wanted: string) =>
    steps.filter(({ result }) => result === wanted).map(({ step }) => step);
  const done = stepsWith("done");
  findings.note(`maintain in ${secondsSince(begun)} s: ${done.join(", ")}`);
  findings.expect(
    code === (attention.length > 0 ? 3 : 0) &&
      done.includes(expected) &&
      isDeepStrictEqual(stepsWith("attention"), attention),
    `maintain: exit status ${code}\n${stdout}${stderr}`,
  );
}

/** Lets `maintain` renew the CA's TLS certificate, which the application's bundle must still verify. */
async function renew(
  stage: ScenarioContext,
  { app, revoked }: Pick<Enrolled, "app" | "revoked">,
): Promise<void> {
  const { testEnv, findings } = stage;
  await testEnv.configurePermanently(({ "consortium:fabric": fabric }) => {
    fabric.certificates = { duration: "120m", renewBefore: "119m" };
  });
  await testEnv.up();
  const before = await app.serverSerial();
  await sleep(60_000);
  await maintain(stage, "renewal");
  findings.expect((await app.serverSerial()) !== before, "the CA presents its earlier certificate");
  findings.expectOutput(await app.enroll("user0").then(() => "enrolled", String), "Authentication failure");
  await expectCommits(stage, revoked, "access denied");
  await expectCommits(stage, [await app.enroll("user1")], "committed");
}

/** No update and no drift may follow from a publication. */
async function expectPublished(stage: ScenarioContext, { revoked, others }: Enrolled): Promise<void> {
  const { testEnv, findings } = stage;
  await expectCommits(stage, revoked, "access denied");
  await expectCommits(stage, others, "committed");
  for (const command of ["drift", "status"]) {
    const { code, stdout } = await testEnv.stack.tryConsortium(command);
    findings.expect(code === 0, `${command}: exit status ${code}\n${stdout.slice(0, 3000)}`);
  }
  await testEnv.up("--expect-no-changes").then(
    ({ text }) => findings.rerun(summaryText(text)),
    (error: unknown) => findings.problem(String(error)),
  );
}

/** Restores the CA, while a revoked user tries to enroll again and again. */
async function restore(stage: ScenarioContext, { app, backup, revoked }: Enrolled): Promise<void> {
  const { testEnv, findings } = stage;
  const attempt = (name: string) => app.enroll(name).then(() => "enrolled", String);
  const outcomes: string[] = [];
  let isOver = false;
  const trying = (async () => {
    for (; !isOver; await sleep(300)) outcomes.push(await attempt("user0"));
  })();
  const begun = Date.now();
  await testEnv.stack
    .consortium(...documented("fabric-ca.md", /^backup restore/, { latest: backup }), "--yes")
    .finally(() => {
      isOver = true;
      return trying;
    });
  const enrolled = outcomes.filter((one) => one === "enrolled").length;
  findings.note(
    `restored in ${secondsSince(begun)} s; ${enrolled} of ${outcomes.length} enrolments of a revoked user succeeded meanwhile`,
  );
  findings.expect(enrolled === 0, "a revoked user has enrolled during the restore");
  for (const name of ["user0", "late"]) findings.expectOutput(await attempt(name), "Authentication failure");
  await expectCommits(stage, revoked, "access denied");
  await expectCommits(stage, [await app.enroll("user1")], "committed");
}

export const fabricCaRestored: Scenario = {
  name: "fabric-ca",
  title:
    "500 users enroll at the stack's Fabric CA, and two are revoked; its server is lost, and restored from an older backup",
  holds:
    "maintain restarts nothing to publish the revocations; the revoked users can neither commit nor enroll again",
  starts: "nothing",
  testEnv: "fabricCa",
  async run(stage) {
    const { testEnv, findings } = stage;
    const { stack, lab, hosts } = testEnv;
    const { logProgress } = findings;
    await testEnv.configurePermanently((config) =>
      Object.assign(organizationOf(config, "Org1"), { fabricCa: "s2" }),
    );
    await testEnv.up();
    await withBackups(stage, async () => {
      const enrolled = await enrollAndRevoke(stage, 500);
      const usage = `docker stats --no-stream --format '{{.MemUsage}}' ${stack.name}-${service}; docker exec ${stack.name}-${service} du -sk /var/hyperledger/fabric-ca`;
      findings.note(
        `the CA's memory and disk: ${(await onHost("s2", usage).catch(String)).replace(/\s+/g, " ")}`,
      );
      const starts = () =>
        Promise.all(
          hosts.map((host) =>
            onHost(host, "docker inspect -f '{{.Name}} {{.State.StartedAt}}' $(docker ps -q)"),
          ),
        );
      const before = await starts();
      // The revocation makes a backup due. That would stop the only peer, so maintain leaves it to a person.
      await maintain(stage, "revocations", ["backup"]);
      findings.expect(isDeepStrictEqual(before, await starts()), "maintain has restarted a container");
      await expectPublished(stage, enrolled);

      await downHosts(lab, ["s2"], logProgress);
      const unreachable = await stack.tryConsortium("certs", "publish", "--yes");
      findings.expectOutput(unreachable.stdout, `the revocations of ${service} cannot be read`);
      await labUp(lab, { names: hosts, disk: undefined, promise: undefined, logProgress });
      const { next } = await stack.consortium<{ next: string[] }>(
        ...documented("fabric-ca.md", /^recover server/, { s3: "s2" }),
        "--yes",
      );
      findings.expectOutput(next.join(), `backup restore latest ${service}`);
      await restore(stage, enrolled);
      await stack.consortium("certs", "publish", "--yes");
      await expectPublished(stage, enrolled);
    });
  },
};

export const fabricCaChanged: Scenario = {
  name: "fabric-ca-changed",
  title:
    "Fabric CA is added to a network, and revokes a user; then a channel and monitoring are added, and maintain renews",
  holds:
    "adding it restarts no node; the new channel has the revocation; Prometheus scrapes the CA; its TLS certificate is renewed",
  starts: "network",
  testEnv: "fabricCa",
  async run(stage) {
    const { testEnv, findings } = stage;
    const { stack } = testEnv;
    const before = await testEnv.containers();
    await testEnv.configurePermanently((config) =>
      Object.assign(organizationOf(config, "Org1"), { fabricCa: "s2" }),
    );
    await testEnv.up();
    const after = await testEnv.containers();
    findings.expect(
      isDeepStrictEqual(after, { ...after, ...before }),
      "adding the CA has replaced a container",
    );
    const app = await application(stage);
    for (const name of ["user0", "user1"]) await app.register(name);
    const revoked = [await app.enroll("user0")];
    const other = await app.enroll("user1");
    await app.client("revoke --revoke.name user0");
    await stack.consortium(...documented("fabric-ca.md", /^certs publish/), "--yes");

    await testEnv.configurePermanently(({ "consortium:fabric": fabric }) => {
      fabric.channels = { ...fabric.channels, later: { organizations: ["Org1"] } };
    });
    // The only peer restarts to join a channel that has revocations.
    await withAccepted(stack.name, ["outage"], () => testEnv.up());
    await expectAccess(stage, revoked, ["later"], "denied", false);
    await expectAccess(stage, [other], ["later"], "granted", false);
    await withMonitoring(stage, "s1", async () => {
      for (const metric of ["consortium_service_up", "api_request_count"]) {
        const values = await queryPrometheus(testEnv, `${metric}{service="${service}"} > 0`);
        findings.expect(values.length > 0, `Prometheus lacks ${metric} of the CA`);
      }
    });
    await renew(stage, { app, revoked });
  },
};

export const fabricCaInPod: Scenario = {
  name: "kubernetes-fabric-ca",
  title:
    "Fabric CA is added to a network; two of its users are revoked; its volume is lost, and restored from an older backup",
  holds:
    "no pod restarts for a revocation; the CA does not start empty; the revoked users can neither commit nor enroll again",
  starts: "network",
  testEnv: "kubernetesFabricCa",
  async run(stage) {
    const { testEnv, findings } = stage;
    const { stack } = testEnv;
    await testEnv.configurePermanently((config) =>
      Object.assign(organizationOf(config, "Org1"), { fabricCa: "cluster" }),
    );
    await testEnv.up();
    await withBackups(stage, async () => {
      const enrolled = await enrollAndRevoke(stage, 10);
      const before = await running(testEnv);
      await stack.consortium("certs", "publish", "--yes");
      findings.expect(isDeepStrictEqual(before, await running(testEnv)), "a revocation has replaced a pod");
      await expectPublished(stage, enrolled);

      await kubectlInNamespace("delete statefulset,pvc --selector=consortium.role=fabric-ca");
      findings.expectOutput(
        await testEnv.pulumiError("up", "--yes", "--skip-preview", "--refresh"),
        `${service} has lost its data`,
      );
      await restore(stage, enrolled);
      await testEnv.up("--replace", `**::${service}-tls-cert`);
      await expectCommits(stage, [await enrolled.app.enroll("user2")], "committed");
    });
  },
};
