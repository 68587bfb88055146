/**
 * Release 0.3.0 deploys a network with monitoring on the lab's cluster, and this checkout upgrades it.
 * `CONSORTIUM_PREVIOUS_ARCHIVE` must be that release. The tests depend on each other and run in order.
 */
// @module-tag full
import { copyFile, cp, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { buildFabricImageSet } from "../../dev/lab/images/build.js";
import { down } from "../../dev/lab/kubernetes/down.js";
import { kubeconfigFile } from "../../dev/lab/kubernetes/folder.js";
import { kubectl } from "../../dev/lab/kubernetes/kubectl.js";
import { tlsOver } from "../../src/actions/tls-over.js";
import { checkoutPath } from "../../src/runtime/checkout.js";
import { httpGet } from "../../src/runtime/exchange.js";
import { forwardPort } from "../../src/runtime/kubernetes/streams.js";
import { resourcesOf } from "../../src/state/resources.js";
import { kubectlInNamespace, podNamed, recreateCluster } from "../faults/cluster.js";
import { previousArchive } from "../faults/releases.js";
import { answerTo } from "./support/cluster-exposure.js";
import { InstalledStack, PackageUser } from "./support/installed-package.js";
import { balances } from "./support/stack.js";

const name = "k8s-old";
const project = "network";
let user: PackageUser;
let stack: InstalledStack;
let hasCluster = false;

const install = (archive: string) =>
  user.shell(project, `cp ../${archive} consortium.tgz && npm install ./consortium.tgz`);

const get = async (object: string) => JSON.parse(await kubectlInNamespace(`get ${object} --output=json`));

const idsOf = async (kinds: string) =>
  (await kubectlInNamespace(`get ${kinds} --output=jsonpath={.items[*].metadata.uid}`)).split(" ");

const setLogLevel = async () => answerTo(await get(podNamed("bar.org5.example.com")), 9443, "PUT /logspec");

async function refusal(): Promise<string> {
  const { code, stdout, stderr } = await stack.pulumi("up", "--yes", "--skip-preview", "--stack", name);
  expect(code).not.toBe(0);
  return stdout + stderr;
}

/** Lists each key with its creation time and public part. */
async function keys(): Promise<string[]> {
  const { stdout } = await stack.pulumiUnlogged("stack", "export", "--stack", name);
  return resourcesOf(JSON.parse(stdout))
    .filter(({ type }) => type.endsWith(":PrivateKey"))
    .map(({ urn, created, outputs }) => `${urn} ${created} ${outputs?.publicKeyPem}`);
}

/** The cluster has the Prometheus Operator's resource types, but not the operator. */
async function createMonitoringTypes(): Promise<void> {
  const group = "monitoring.coreos.com";
  const schema = { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } };
  const items = ["PodMonitor", "PrometheusRule"].map((kind) => ({
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: `${kind.toLowerCase()}s.${group}` },
    spec: {
      group,
      scope: "Namespaced",
      names: { kind, plural: `${kind.toLowerCase()}s` },
      versions: [{ name: "v1", served: true, storage: true, schema }],
    },
  }));
  await kubectl(["apply", "--filename=-"], {
    stdin: JSON.stringify({ apiVersion: "v1", kind: "List", items }),
  });
}

/** Returns the demo's stack file, outside the trial tier and with public load balancers. */
async function stackFile(): Promise<string> {
  const { config } = parse(await readFile(checkoutPath("examples", "Pulumi.kubernetes.yaml"), "utf8"));
  const small = { cpus: 0.1, memory: "512MiB" };
  Object.assign(config, {
    "consortium:tier": "economy",
    "consortium:monitoring": {},
    "consortium:overrides": { orderer: small, peer: small, chaincode: small },
    "consortium:images": { archives: "images" },
  });
  Object.assign(config["consortium:cluster"], { spread: "preferred", outside: { type: "LoadBalancer" } });
  return stringify({ config });
}

describe.skipIf(!previousArchive)("a network that 0.3.0 has deployed on Kubernetes", () => {
  beforeAll(async () => {
    const images = await buildFabricImageSet("upgraded", [], console.log);
    await recreateCluster(1, name, console.log);
    hasCluster = true;
    process.env.KUBECONFIG = kubeconfigFile;
    await createMonitoringTypes();

    user = await PackageUser.create();
    await copyFile(previousArchive ?? "", join(user.home, "previous.tgz"));
    await mkdir(join(user.home, ".kube"));
    await writeFile(join(user.home, ".kube/config"), await kubectl(["config", "view", "--flatten"]));
    await user.shell(".", `mkdir ${project} && cd ${project} && npm init -y`);
    await install("previous.tgz");
    await user.shell(project, `npx consortium init --servers 4 && : >Pulumi.${name}.yaml`);
    await cp(checkoutPath(images), join(user.home, project, "images"), { recursive: true });
    await writeFile(join(user.home, project, `Pulumi.${name}.yaml`), await stackFile());
    stack = await InstalledStack.init(user, project, name);
    await stack.up();
    await install("second.tgz");
  });

  afterAll(async () => {
    if (hasCluster) await down(console.log);
    if (user) await rm(user.home, { recursive: true, force: true });
  });

  test("can be inspected and used while its update is refused", async () => {
    expect(await setLogLevel()).toBe("plain text");
    const before = await idsOf("pods");
    expect(await refusal()).toContain("[load-balancer-ranges]");
    await stack.consortium("status");
    expect(await balances(stack, "write")).toMatchObject([{ A: 9 }, { A: 9 }, { A: 9 }]);
    expect(await idsOf("pods")).toEqual(before);
  });

  test("is closed by an update with the error's line, and keeps its records, claims and keys", async () => {
    const objects = await idsOf("pvc,services");
    const before = await keys();
    await stack.configure((config) => {
      Object.assign(config["consortium:cluster"]?.outside ?? {}, { sourceRanges: ["0.0.0.0/0"] });
    });
    const { text, summary } = await stack.up();
    console.log(summary, `${objects.length} claims and services, ${before.length} keys`);
    expect(text).toMatch(/network policies +not enforced/);
    expect(await setLogLevel()).toBe("401");
    expect(await idsOf("pvc,services")).toEqual(objects);
    expect(before).not.toEqual([]);
    expect(await keys()).toEqual(expect.arrayContaining(before));
    expect(await balances(stack, "write")).toMatchObject([{ A: 8 }, { A: 8 }, { A: 8 }]);
    await stack.consortium("status");
    await stack.consortium("drift");
    await stack.up("--expect-no-changes");
  });

  test("has an exporter that still reads every node", async () => {
    const { data } = await get("secret/consortium-monitoring");
    const client = {
      ca: atob(data["ca.crt"]),
      certificate: atob(data["tls.crt"]),
      key: atob(data["tls.key"]),
    };
    const cluster = { context: "consortium-lab", namespace: "fabric" };
    const { podMetricsEndpoints } = (await get("podmonitor/consortium-monitoring")).spec;
    expect(podMetricsEndpoints).toHaveLength(7);
    for (const { path, tlsConfig } of podMetricsEndpoints) {
      const socket = await forwardPort({ name: "exporter", cluster }, 9190);
      const { serverName } = tlsConfig;
      const { status, body } = await httpGet(await tlsOver(socket, serverName, client), serverName, path);
      expect(status, path).toBe(200);
      expect(body, path).toMatch(path === "/metrics" ? /service_up\S* 1$/m : "ledger_blockchain_height");
      expect(body, path).not.toMatch(/service_up\S* 0$/m);
    }
  });

  test("is then refused by 0.3.0", async () => {
    await install("previous.tgz");
    expect(await refusal()).toContain("has format 7");
  });
});
