/**
 * Runs the cases against the fallback providers, and against the official ones if CONSORTIUM_OFFICIAL_PLUGINS names
 * the directory that contains `resource-<package>-v<version>/`, e.g. ~/.pulumi/plugins.
 */
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { importBusybox } from "../../../test/e2e/support/busybox.js";
import { type MachineServer, startMachineServer } from "../../../test/e2e/support/sshd.js";
import { startAgent, type TestAgent } from "../../../test/support/runtime/ssh-server.js";
import { docker } from "../../lab/docker.js";
import { packageNames } from "../build.js";
import type { EngineClient } from "../rpc/harness.js";
import { type Props, revealProps } from "../rpc/values.js";
import type { RunningPlugin } from "./binary.js";
import { type Case, expectedOf } from "./case.js";
import { commandCases } from "./command-cases.js";
import { dockerCases, prefix } from "./docker-cases.js";
import { material, randomCases, tlsCases } from "./key-cases.js";
import { kinds, preparePlugins, startPackage } from "./kinds.js";
import { observe } from "./observe.js";

type PackageName = (typeof packageNames)[number];

const image = `${prefix}:1`;

let work: string;
let agent: TestAgent;
let server: MachineServer;

beforeAll(async () => {
  work = mkdtempSync(join(tmpdir(), "consortium-conformance-"));
  mkdirSync(join(work, "copied"));
  agent = await startAgent();
  server = await startMachineServer(work, agent.publicKey);
  await removeSuiteResources();
  importBusybox(image);
  await docker(["network", "create", `${prefix}-net`]);
});

afterAll(async () => {
  await removeSuiteResources();
  await server.close();
  await agent.close();
  rmSync(work, { recursive: true });
});

/** Docker commands that list and remove each resource type. Containers come first, because they use the others. */
const resourceTypes = [
  { list: "ps --all --format {{.Names}}", remove: "rm --force" },
  { list: "volume ls --format {{.Name}}", remove: "volume rm" },
  { list: "network ls --format {{.Name}}", remove: "network rm" },
  { list: "image ls --format {{.Repository}}:{{.Tag}}", remove: "rmi" },
];

/** Lists the Docker resources that belong to the suite. */
async function listSuiteResources(list: string): Promise<string[]> {
  const names = await docker(list.split(" "));
  return names.split("\n").filter((name) => name.startsWith(prefix));
}

/** Removes the suite's Docker resources, including leftovers of an interrupted run. */
async function removeSuiteResources(): Promise<void> {
  for (const { list, remove } of resourceTypes)
    for (const name of await listSuiteResources(list)) await docker([...remove.split(" "), name]);
}

/** The packages that this suite tests. The kubernetes package needs a cluster; see test/e2e/kubernetes.test.ts. */
type Compared = Exclude<PackageName, "kubernetes">;

const cases: Readonly<Record<Compared, (engine: EngineClient) => Promise<readonly Case[]>>> = {
  docker: async () => {
    const imageId = (await docker(["image", "inspect", "--format", "{{.Id}}", image])).trim();
    return dockerCases({ image, imageId });
  },
  command: async () => commandCases(await commandFixtures()),
  random: async () => randomCases,
  tls: async (engine) => {
    const make = async (
      { type, inputs }: { readonly type: string; readonly inputs: Props },
      output: string,
    ) => String(revealProps((await engine.create(type, inputs)).outputs)[output]);
    const keyPem = await make(material.key, "privateKeyPem");
    const authorityPem = await make(material.authority(keyPem), "certPem");
    const requestPem = await make(material.request(keyPem), "certRequestPem");
    return tlsCases({ keyPem, authorityPem, requestPem });
  },
};

async function commandFixtures() {
  const { host, port, user, hostKey } = server.target;
  return { connection: { host, port, user, hostKey }, folder: join(work, "copied") };
}

/** Case titles. They are computed separately, because the tests are registered before the fixtures exist. */
const titles: Readonly<Record<Compared, readonly string[]>> = {
  docker: dockerCases({ image, imageId: "" }).map(({ title }) => title),
  command: commandCases({ connection: {}, folder: "" }).map(({ title }) => title),
  random: randomCases.map(({ title }) => title),
  tls: tlsCases({ keyPem: "", authorityPem: "", requestPem: "" }).map(({ title }) => title),
};

describe.each(kinds)("%s plugins", (kind) => {
  let folder: string;
  beforeAll(async () => {
    folder = await preparePlugins(kind, work);
  });

  describe.each(packageNames.filter((name) => name !== "kubernetes"))("%s", (name) => {
    let plugin: RunningPlugin;
    let known: readonly Case[];
    beforeAll(async () => {
      plugin = await startPackage(folder, name, { SSH_AUTH_SOCK: agent.socket, TMPDIR: work });
      await plugin.engine.configure(name === "docker" ? { host: "unix:///var/run/docker.sock" } : {});
      known = await cases[name](plugin.engine);
    });
    afterAll(() => plugin.close());

    test.each(titles[name])("the provider returns the expected results for %s", async (title) => {
      const one = known.find((each) => each.title === title);
      if (!one) throw new Error(`unknown case ${title}`);
      expect(await observe(plugin.engine, one)).toEqual(expectedOf(one, kind));
    });
  });
});

// Runs last, because it removes the cases' fixtures.
test("leftovers of an interrupted run are removed", async () => {
  await docker(["volume", "create", `${prefix}-burst-0`]);
  await docker(["network", "create", `${prefix}-network`]);
  await removeSuiteResources();
  const left = await Promise.all(resourceTypes.map(({ list }) => listSuiteResources(list)));
  expect(left.flat()).toEqual([]);
});
