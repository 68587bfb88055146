/** The rehearsal of a broker and a ZooKeeper server, in the lab's images on this machine's Docker engine. */
// @module-tag full

import { execSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { gateMember } from "../../src/actions/gates/member.js";
import { aloneCommand, KafkaRehearsal } from "../../src/operations/fabric/kafka-rehearsal.js";
import { withSandbox } from "../../src/operations/servers/sandbox.js";
import { cachePath } from "../../src/runtime/checkout.js";
import { ConnectionPool } from "../../src/runtime/connection-pool.js";
import { commandLine, quote } from "../../src/runtime/ssh/index.js";
import { volumeDirectory } from "../../src/runtime/volume-directory.js";
import type { PlannedService } from "../../src/topology/plan/model/service.js";
import { startAgent, startServer, type TestServer } from "../support/runtime/ssh-server.js";
import { fabricPlanOf, referenceStack } from "../support/topology/stack.js";

const stack = `alone-${process.pid}`;
const shell = (script: string) => execSync(script, { encoding: "utf8", stdio: "pipe" }).trim();
const root = mkdtempSync(join(tmpdir(), "consortium-kafka-"));
const settings = referenceStack();
if (settings.fabric) settings.fabric.ordering.tls = true;
const plan = fabricPlanOf(settings, stack);
const named = (name: string) => plan.services.find((one) => one.name === name) ?? expect.unreachable();
const zookeeper = named("zookeeper1");
const broker = named("kafka1");
const images = new Map<string, string>();
let server: TestServer;

/** Starts a service with its planned files and volumes. */
function deploy(service: PlannedService, network: string, command: readonly string[]): void {
  const { container, image, files, volumes, options } = service;
  const loaded = shell(`docker load --quiet --input ${cachePath("images", `${image}.tar`)}`);
  // The CLI, unlike the provider, sets only an entrypoint of one word.
  const dockerfile = `FROM ${loaded.replace(/.* /s, "")}\nENTRYPOINT ${JSON.stringify(options?.entrypoint)}`;
  images.set(image, shell(`printf %s ${quote(dockerfile)} | docker build --quiet -`));
  const pem = (name: string) => readFileSync(join(root, name), "utf8");
  for (const { path, mode, source } of files) {
    const material = (mode === "0600" ? pem("key") : "") + pem("certificate");
    mkdirSync(dirname(join(root, container, path)), { recursive: true });
    writeFileSync(join(root, container, path), source.kind === "text" ? source.text : material);
  }
  const mounts = volumes.map(({ name, path }) => `--volume=${name}:${path}`);
  const words = [...mounts, images.get(image) ?? "", ...command];
  shell(`docker create --name ${container} --network ${network} --user 0 ${commandLine(words)}
docker cp ${join(root, container)}/. ${container}:/; docker start ${container}`);
}

/** Leaves the data of a cluster of one, whose topic `trade` has the offsets 0 to 2 in three segments. */
beforeAll(async () => {
  const agent = await startAgent();
  vi.stubEnv("SSH_AUTH_SOCK", agent.socket);
  server = await startServer({ authorized: agent.publicKey });
  shell(
    `cd ${root}; openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=kafka1 -keyout key -out certificate`,
  );
  const overrides = [
    ...["zookeeper.ssl.client.enable=false", "security.inter.broker.protocol=PLAINTEXT"],
    "super.users=User:ANONYMOUS",
    ...["zookeeper.connect=127.0.0.1:2181", "zookeeper.connection.timeout.ms=600000"],
    ...["listeners", "advertised.listeners"].map((key) => `${key}=PLAINTEXT://127.0.0.1:9092`),
    ...["default.replication.factor=1", "min.insync.replicas=1", "log.segment.bytes=100"],
  ].flatMap((one) => ["--override", one]);
  deploy(zookeeper, "none", aloneCommand(zookeeper) ?? []);
  deploy(broker, `container:${zookeeper.container}`, [...broker.command, ...overrides]);
  await vi.waitUntil(() => shell(`docker logs ${broker.container}`).includes("] started"), {
    timeout: 180_000,
    interval: 2000,
  });
  const producer = "java -cp '/opt/kafka/libs/*' kafka.tools.ConsoleProducer --sync --topic trade";
  shell(`seq 3 | docker exec -i ${broker.container} ${producer} --bootstrap-server 127.0.0.1:9092`);
  shell(`docker stop -t 60 ${broker.container}; docker stop ${zookeeper.container}`);
  return () => agent.close();
});

afterAll(async () => {
  await server.close();
  const volumes = [broker, zookeeper].flatMap((one) => one.volumes.map(({ name }) => name));
  shell(`docker rm -fv ${broker.container} ${zookeeper.container}; docker volume rm ${volumes.join(" ")}`);
  shell(`docker rmi ${[...images.values()].join(" ")} || :`);
  rmSync(root, { recursive: true });
});

/** Checks a copy of a service, after `damage` has run in its first volume. */
function check(rehearsal: KafkaRehearsal, deployed: PlannedService, damage = ":"): Promise<string[]> {
  const service = { ...deployed, command: aloneCommand(deployed) ?? [] };
  const host = { name: "s1", address: service.ports[0]?.address ?? "", ssh: server.target };
  const site = { stack, network: "3f9a", services: [service], server: host };
  return ConnectionPool.during((connections) =>
    withSandbox({ ...site, image: images.get(service.image) ?? "" }, connections, async (sandbox) => {
      const [copy = service] = sandbox.copies;
      const directories = ({ volumes }: PlannedService) =>
        volumes.map(({ name }) => shell(volumeDirectory(name)));
      for (const [at, from] of directories(service).entries())
        shell(`cp -a ${from}/. ${directories(copy)[at]}`);
      shell(`cd ${directories(copy)[0]}; ${damage}`);
      const node = {
        plan,
        copy,
        member: gateMember(copy, host),
        service: await sandbox.to(copy),
        blocks: [],
        start: () => sandbox.start(service),
      };
      return service.role === "kafka" ? rehearsal.checkBroker(node) : rehearsal.checkZooKeeper(node);
    }),
  );
}

test("the copies start alone, and have the offsets of an orderer that is not ahead of them", async () => {
  const rehearsal = new KafkaRehearsal();
  expect([await check(rehearsal, zookeeper), await check(rehearsal, broker)]).toEqual([[], []]);
  rehearsal.addOrderer({ trade: 2 });
  expect(rehearsal.compare()).toEqual([]);
  rehearsal.addOrderer({ trade: 3, other: 0 });
  expect(rehearsal.compare()).toEqual([
    "kafka1 has offsets 0 to 2 of topic trade, but an orderer continues after offset 3",
    "zookeeper1 has no in-sync replica of topic other",
  ]);
});

test.each([
  {
    fault: "a changed byte in an old segment",
    damage: "printf x | dd of=trade-0/00000000000000000001.log bs=1 seek=66 conv=notrunc",
    found: "topic trade is damaged at offset 1",
  },
  {
    fault: "a missing segment",
    damage: "rm trade-0/00000000000000000001.*",
    found: "topic trade is damaged at offset 1",
  },
  {
    fault: "another broker's data",
    damage: "sed -i s/broker.id=1/broker.id=2/ meta.properties",
    found: "its copy has exited with status 1",
  },
])("a broker fails with $fault", async ({ damage, found }) => {
  expect(await check(new KafkaRehearsal(), broker, damage)).toEqual([expect.stringContaining(found)]);
});

test("a ZooKeeper server fails with a damaged epoch", async () => {
  expect(await check(new KafkaRehearsal(), zookeeper, "echo x >version-2/currentEpoch")).toEqual([
    expect.stringContaining("its copy has exited with status 1"),
  ]);
});
