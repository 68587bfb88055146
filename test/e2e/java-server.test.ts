/** Tests the ZooKeeper and Kafka entrypoint in the lab's images on local Docker. A shell command replaces the JVM. */
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { cachePath } from "../../src/runtime/checkout.js";
import { run, tryRun } from "../../src/runtime/process.js";
import { fabricPlanOf, referenceStack } from "../support/topology/stack.js";

/** Runs `script` in a service's container, whose volumes each hold a private file `old` that belongs to `owner`. */
async function start(name: string, image: string, owner: number, script: string) {
  const stack = referenceStack();
  if (stack.fabric) stack.fabric.ordering.tls = true;
  const service = fabricPlanOf(stack, "prod").services.find((one) => one.name === name);
  if (!service) throw new Error(`no service ${name}`);
  const { files, volumes, options = {} } = service;
  const root = await mkdtemp(join(tmpdir(), "java-server-"));
  onTestFinished(() => rm(root, { recursive: true }));
  for (const { path, mode, source } of files) {
    await mkdir(dirname(root + path), { recursive: true });
    await writeFile(root + path, source.kind === "text" ? source.text : "key\n", { mode });
  }
  for (const { path } of volumes) {
    await mkdir(root + path, { recursive: true, mode: 0o700 });
    await writeFile(`${root}${path}/old`, "data\n", { mode: 0o600 });
    await run(["chown", "-R", String(owner), root + path]);
  }
  const loaded = await run(["docker", "load", "--quiet", "--input", cachePath("images", `${image}.tar`)]);
  const tag = loaded.trim().replace(/.* /s, "");
  onTestFinished(async () => void (await tryRun(["docker", "rmi", tag])));
  return tryRun([
    "docker",
    ...["run", "--rm", "--network=none", "--cap-drop=ALL", "--security-opt=no-new-privileges"],
    ...(options.capabilities?.add ?? []).map((capability) => `--cap-add=${capability}`),
    ...[...files, ...volumes].map(({ path }) => `--volume=${root}${path}:${path}`),
    ...[
      `--user=${options.user ?? ""}`,
      "--entrypoint=",
      tag,
      ...(options.entrypoint ?? []),
      "sh",
      "-ec",
      script,
    ],
  ]);
}

test.each([
  { role: "kafka", owner: 0, data: "/var/lib/kafka/data", key: "/etc/kafka/tls/broker.pem" },
  { role: "zookeeper", owner: 1000, data: "/datalog", key: "/conf/tls/server.pem" },
])(
  "$role runs unprivileged as PID 1, can read its key, and can write to data files that belonged to UID $owner",
  async ({ role, owner, data, key }) => {
    const script = `echo $$ $(id -u); grep CapEff /proc/1/status; cat ${key} >>${data}/old; cat ${data}/old`;
    expect(await start(`${role}1`, `fabric-${role}`, owner, script)).toMatchObject({
      code: 0,
      stdout: "1 1000\nCapEff:\t0000000000000000\ndata\nkey\n",
    });
  },
);

test("the entrypoint fails if the image lacks the required JAR files", async () => {
  expect(await start("kafka1", "fabric-zookeeper", 0, "true")).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("unsupported image: no jars in /opt/kafka/libs"),
  });
});
