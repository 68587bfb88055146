/**
 * Fabric on the lab's Kubernetes cluster, from stack file validation to teardown. The tests depend on each other and
 * run in order. Scenarios under load are in test/faults/scenarios/kubernetes.
 */
import { once } from "node:events";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import type { V1PodList } from "@kubernetes/client-node";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { parseDocument } from "yaml";
import { down } from "../../dev/lab/kubernetes/down.js";
import { cluster, kubeconfigFile } from "../../dev/lab/kubernetes/folder.js";
import { startGateway } from "../../dev/lab/kubernetes/gateway.js";
import { kubectl, tryKubectl } from "../../dev/lab/kubernetes/kubectl.js";
import { controlPlane } from "../../dev/lab/kubernetes/machines.js";
import { findSwitch, switchName } from "../../dev/lab/kubernetes/network.js";
import { findMachineProcesses } from "../../dev/lab/kubernetes/power.js";
import { status } from "../../dev/lab/kubernetes/status.js";
import { up } from "../../dev/lab/kubernetes/up.js";
import { hasMicromamba } from "../../dev/tools/conda.js";
import { enforcesPolicies } from "../../src/actions/kubernetes/preflight/probe-policies.js";
import type { PreflightReport } from "../../src/actions/preflight/report.js";
import type { DriftReport } from "../../src/cli/commands/drift.js";
import type { StatsReport } from "../../src/operations/target-operations.js";
import { run, tryRun } from "../../src/runtime/process.js";
import type { StatusReport } from "../../src/topology/health/status/report.js";
import { answerTo, reachablePodPorts, withPolicyStub } from "./support/cluster-exposure.js";
import { killDestroyAt } from "./support/kill.js";
import { callWithBundle } from "./support/sdk.js";
import { balances, type Configuration, LabStack } from "./support/stack.js";

const logProgress = (line: string) => console.log(line);
const machines = [controlPlane, "n1", "n2", "n3"];
const kernelSettings = () =>
  Promise.all(
    ["vm/overcommit_memory", "kernel/panic", "kernel/keys/root_maxkeys"].map((name) =>
      readFile(`/proc/sys/${name}`, "utf8"),
    ),
  );
const k = (line: string) => kubectl(["--namespace=fabric", ...line.split(" ")]);
const podIds = () => k("get pods --output=jsonpath={.items[*].metadata.uid}");

type Cluster = Partial<NonNullable<Configuration["consortium:cluster"]>>;
const settings: Cluster = {
  labels: { team: "ledger" },
  podAnnotations: { "example.com/owner": "Ledger team" },
  tolerations: [{ key: "dedicated", operator: "Exists" }],
  restrictEgress: true,
  outside: { type: "LoadBalancer", roles: ["peer"], sourceRanges: ["10.0.0.0/8"] },
};
let stack: LabStack;
const configure = (changes: Cluster = {}) =>
  stack.configure((config) => {
    Object.assign(config["consortium:cluster"] ?? {}, settings, changes);
    const peers = { bar: "cluster", "foo27-with-a-name-too-long-for-a-statefulset": "cluster" };
    Object.assign(config["consortium:fabric"]?.organizations?.Org5 ?? {}, { peers });
  });

/** Starts a webhook that rejects pods without the user's label, and puts a sidecar first in all others. */
async function injectSidecars(): Promise<void> {
  // This machine's address on the cluster's network.
  const address = (await findSwitch())?.subnet.replace(/0\/24$/, "2");
  const pem = await run([
    "openssl",
    ..."req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=webhook -keyout -".split(" "),
    ...["-addext", `subjectAltName=IP:${address}`],
  ]);
  const server = createServer({ key: pem, cert: pem }, async (request, response) => {
    const { request: review, ...head } = Object(await json(request));
    const { image, securityContext } = review.object.spec.containers[0];
    const command = ["sh", "-c", "trap exit TERM; sleep 9999 & wait"];
    const patch = [
      {
        op: "add",
        path: "/spec/containers/0",
        value: { name: "proxy", image, imagePullPolicy: "Never", securityContext, command },
      },
    ];
    const allowed = review.object.metadata.labels.team === "ledger";
    const change = { patchType: "JSONPatch", patch: btoa(JSON.stringify(patch)) };
    response.end(JSON.stringify({ ...head, response: { uid: review.uid, allowed, ...change } }));
  }).listen(0, address);
  await once(server, "listening");
  const webhook = {
    name: "mesh.example.com",
    admissionReviewVersions: ["v1"],
    sideEffects: "None",
    clientConfig: {
      url: `https://${address}:${(server.address() as AddressInfo).port}`,
      caBundle: btoa(pem.slice(pem.indexOf("-----BEGIN CERTIFICATE"))),
    },
    rules: [{ apiGroups: [""], apiVersions: ["v1"], operations: ["CREATE"], resources: ["pods"] }],
  };
  const head = { apiVersion: "admissionregistration.k8s.io/v1", kind: "MutatingWebhookConfiguration" };
  await kubectl(["apply", "--filename=-"], {
    stdin: JSON.stringify({ ...head, metadata: { name: "mesh" }, webhooks: [webhook] }),
  });
  onTestFinished(async () => {
    await k("delete mutatingwebhookconfiguration/mesh");
    server.close().closeAllConnections();
  });
}

async function refusal(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await stack.pulumi(...args, "--non-interactive", "--stack", stack.name);
  expect(code).not.toBe(0);
  return stdout + stderr;
}

// Always runs in CI. Elsewhere it is skipped unless micromamba, which downloads Kubernetes, is installed.
describe.runIf(process.env.CI || hasMicromamba())("Fabric on Kubernetes", () => {
  let before: string[];
  let front: string;
  let madeHere = false;

  beforeAll(async () => {
    // This test deletes the cluster at the end, so it must not use a demo's cluster.
    if ((await status()).length > 0)
      throw new Error("the lab already has a cluster. Remove it first: npm run demo -- down kubernetes");
    madeHere = true;
    before = await kernelSettings();
    await up(3, logProgress);
    front = (await status())[0]?.address ?? "";
    const old = await LabStack.create("e2e-k8s", "examples/Pulumi.kubernetes.yaml");
    await old.pulumi("stack", "rm", "--force", "--yes", old.name);
    stack = await LabStack.create(old.name, "examples/Pulumi.kubernetes.yaml");
    await k("create namespace small");
    await k("create quota few --namespace=small --hard=pods=4");
    await k("create namespace strict");
    const limits = [{ type: "Container", max: { memory: "300Mi" } }];
    const objects = [
      {
        apiVersion: "v1",
        kind: "LimitRange",
        metadata: { name: "tight", namespace: "strict" },
        spec: { limits },
      },
      {
        apiVersion: "storage.k8s.io/v1",
        kind: "StorageClass",
        metadata: { name: "manual" },
        provisioner: "kubernetes.io/no-provisioner",
      },
    ];
    await kubectl(["apply", "--filename=-"], { stdin: objects.map((one) => JSON.stringify(one)).join("\n") });
    await k("wait --namespace=small --for=jsonpath={.status.used.pods} quota/few --timeout=60s");
  });
  afterAll(() => madeHere && down(logProgress));

  test("three nodes in three zones are ready, and starting the lab again is a no-op", async () => {
    expect((await status()).map(({ zone, state }) => `${zone ?? "-"} ${state}`)).toEqual([
      "- ready",
      "a ready",
      "b ready",
      "c ready",
    ]);
    const running = await Promise.all(machines.map(findMachineProcesses));
    await up(3, logProgress);
    expect(await Promise.all(machines.map(findMachineProcesses))).toEqual(running);
  });

  test.each<[Cluster, string]>([
    [{ context: "elsewhere" }, "context: no context elsewhere"],
    [{ createNamespace: false }, "namespace: no namespace fabric"],
    [{ namespace: "default" }, "namespace: default is not managed by this stack"],
    [{ storageClass: "fast" }, "storage class: no class fast"],
    [{ storageClass: "manual" }, "storage class: manual has no provisioner"],
    [{ nodes: { "topology.kubernetes.io/zone": "a" } }, "nodes: 1"],
    [{ namespace: "small", createNamespace: false }, "quota: pods 4"],
    [{ namespace: "strict", createNamespace: false }, "maximum memory usage per Container is 300Mi"],
    [
      { outside: { type: "TLSRoute", host: "a.example", gateway: { name: "front", namespace: "default" } } },
      "gateway: the cluster has no TLSRoute",
    ],
  ])(
    "check reports exactly one finding for the cluster settings %j",
    { tags: "full" },
    async (changes, output) => {
      await configure(changes);
      const { servers } = JSON.parse((await stack.tryConsortium("check")).stdout) as {
        servers: PreflightReport[];
      };
      const open = servers.flatMap(({ rows }) => rows).filter(({ verdict }) => verdict !== "pass");
      expect(open.map(({ check, found }) => `${check}: ${found}`)).toEqual([expect.stringContaining(output)]);
    },
  );

  test("pulumi up with an invalid setting changes nothing", { tags: "full" }, async () => {
    await configure({ storageClass: "fast" });
    expect(await refusal("up", "--yes")).toContain("set cluster.storageClass to one of: local, manual");
    expect(await k("get namespace fabric --ignore-not-found")).toBe("");
  });

  test("load balancers without source ranges are refused", { tags: "full" }, async () => {
    await configure({ outside: { type: "LoadBalancer", annotations: { "example.com/internal": "true" } } });
    expect(await refusal("preview")).toContain("sourceRanges: [0.0.0.0/0]");
  });

  test("a new production stack is refused, also the second time, because NetworkPolicies are not enforced", {
    tags: "full",
  }, async () => {
    const production = await LabStack.create("e2e-k8s-prod", "examples/Pulumi.kubernetes.yaml");
    onTestFinished(
      async () => void (await production.pulumi("stack", "rm", "--force", "--yes", production.name)),
    );
    await production.configure((config) =>
      Object.assign(config, { "consortium:tier": "production", "consortium:backup": "none" }),
    );
    const namespaces = await k("get namespaces --output=name");
    for (const _ of ["first", "second"]) {
      await expect(production.up()).rejects.toThrow(/fail +network policies +not enforced/);
      expect(await k("get namespaces --output=name")).toBe(namespaces);
    }
  });

  test("one up creates a working network at the restricted Pod Security level, with orderers on three nodes", async () => {
    await configure();
    await stack.up();
    await stack.consortium("ledger", "verify", "--write", "--org", "Org1");
    expect((await stack.consortium<StatusReport>("status")).findings).toEqual([]);
    await k("wait --for=condition=Ready pods --all --timeout=60s");
    const nodes = await k(
      "get pods --selector=consortium.role=orderer --output=jsonpath={.items[*].spec.nodeName}",
    );
    expect(nodes.split(" ").sort()).toEqual(["n1", "n2", "n3"]);
    expect((await tryKubectl(["--namespace=fabric", "run", "root", "--image=any"])).stderr).toContain(
      'violates PodSecurity "restricted',
    );
  });

  test("every object has the user's label, and only the peers have load balancers", async () => {
    const kinds = "all,configmaps,secrets,pvc,networkpolicies,pdb";
    expect(await k(`get ${kinds} --selector=team!=ledger --output=name`)).toBe(
      "configmap/kube-root-ca.crt\n",
    );
    expect(
      await k(
        "get services --field-selector=spec.type=LoadBalancer --output=jsonpath={.items[*].metadata.labels.consortium\\.role}",
      ),
    ).toBe("peer peer peer");
  });

  test("a machine that reaches the pods finds only the planned ports, and cannot change a log level", async () => {
    const { items } = JSON.parse(await k("get pods --output=json")) as V1PodList;
    const found = new Set<string>();
    for (const pod of items)
      for (const port of await reachablePodPorts(pod)) {
        const role = pod.metadata?.labels?.["consortium.role"];
        const name = pod.spec?.containers[0]?.ports?.find((one) => one.containerPort === port)?.name ?? port;
        const requests = name === "operations" ? ["PUT /logspec", "GET /metrics", "GET /version"] : ["GET /"];
        for (const request of requests)
          found.add(`${role} ${name}, ${request}: ${await answerTo(pod, port, request)}`);
      }
    expect([...found].sort()).toEqual([
      // Only a NetworkPolicy protects this port, and the lab's cluster enforces none.
      "chaincode chaincode, GET /: plain text",
      "exporter metrics, GET /: TLS",
      // So does this one, which tells only whether a member has caught up.
      "exporter readiness, GET /: plain text",
      // Fabric checks the signature of each gRPC request.
      "orderer grpc, GET /: TLS",
      "orderer operations, GET /metrics: 401",
      "orderer operations, GET /version: 200",
      "orderer operations, PUT /logspec: 401",
      "peer grpc, GET /: TLS",
      "peer operations, GET /metrics: 401",
      "peer operations, GET /version: 200",
      "peer operations, PUT /logspec: 401",
    ]);
  });

  test("the operations client can change a log level, and a certificate of the peer's organisation cannot", async () => {
    const pod = JSON.parse(await k("get pod/bar-org5-example-com-0 --output=json"));
    const putWith = async (secret: string, certificate: string, key: string) => {
      const data = Object.entries<string>(JSON.parse(await k(`get secret/${secret} --output=json`)).data);
      const file = (ending: string) => atob(data.find(([name]) => name.endsWith(ending))?.[1] ?? "");
      return answerTo(pod, 9443, "PUT /logspec", { CERTIFICATE: file(certificate), KEY: file(key) });
    };
    expect(await putWith("consortium-operations", "tls.crt", "tls.key")).toBe("204");
    // The handshake fails, so there is no status.
    expect(await putWith("bar-org5-example-com", "server.crt", "server.key")).toBe("TLS");
  });

  test("the probe passes with a stub that enforces its policy, and leaves nothing", {
    tags: "full",
  }, async () => {
    vi.stubEnv("KUBECONFIG", kubeconfigFile);
    const everything = () => k("get pods,secrets,networkpolicies --output=name");
    const objectsBefore = await everything();
    const { template } = JSON.parse(await k("get statefulset/orderer0-example-com --output=json")).spec;
    const target = { context: "consortium-lab", namespace: "fabric" };
    const spec = { target, createNamespace: true, objects: [{ kind: "Pod", ...template }] };
    expect(await withPolicyStub(() => enforcesPolicies(spec, '{"auths":{}}'))).toBe(true);
    expect(await everything()).toBe(objectsBefore);
  });

  test("a second up changes nothing, even after a refresh", async () => {
    expect(Object.keys((await stack.up("--refresh")).summary)).toEqual(["unchanged"]);
  });

  test("exec, logs and stats work on a pod, which runs as non-root with a read-only root file system", async () => {
    const ran = await stack.consortiumRaw(
      "service",
      "exec",
      ...stack.stackOptions,
      "bar.org5.example.com",
      "--",
      "sh",
      "-c",
      "id -u; touch /x; exit 4",
    );
    expect(ran).toMatchObject({
      code: 4,
      stdout: "1000\n",
      stderr: expect.stringContaining("Read-only file system"),
    });
    expect((await stack.tryConsortium("logs", "--grep", "Committed block", "bar*")).stdout).toContain(
      "[mychannel] Committed block",
    );
    expect(
      (await stack.consortium<StatsReport>("service", "stats", "bar*")).services[0]?.memoryBytes,
    ).toBeGreaterThan(5e6);
  });

  test("manual changes are reported as drift, and up --refresh repairs them without replacing a pod", {
    tags: "full",
  }, async () => {
    const pods = await podIds();
    await k("delete networkpolicy/orderer0-example-com");
    await k('patch pdb/consortium-orderers --patch={"spec":{"minAvailable":0}}');
    const { drift } = JSON.parse((await stack.tryConsortium("drift")).stdout) as DriftReport;
    expect(drift.map(({ name, found }) => `${name}: ${found}`).sort()).toEqual([
      "NetworkPolicy orderer0-example-com: missing",
      "PodDisruptionBudget consortium-orderers: changed spec.minAvailable",
    ]);
    await stack.up("--refresh");
    expect((await stack.consortium<DriftReport>("drift")).drift).toEqual([]);
    expect(await podIds()).toBe(pods);
  });

  test("volumes delete removes a claim that no service uses, and refuses one that is in use", {
    tags: "full",
  }, async () => {
    const claims = () => k("get pvc --output=name");
    const inUse = await claims();
    const [{ metadata, spec }] = JSON.parse(await k("get pvc --output=json")).items;
    const claim = {
      apiVersion: "v1",
      kind: "PersistentVolumeClaim",
      metadata: { name: "removed", namespace: metadata.namespace, labels: metadata.labels },
      spec: { accessModes: spec.accessModes, resources: spec.resources },
    };
    await kubectl(["apply", "--filename=-"], { stdin: JSON.stringify(claim) });
    const remove = (name: string) =>
      stack.tryConsortium("volumes", "delete", name, "--yes", "--stack", stack.name);
    expect([(await remove(metadata.name)).code, (await remove("removed")).code]).toEqual([1, 0]);
    expect(await claims()).toBe(inUse);
  });

  test("status and drift report lost records, and the procedure in docs/networks/kubernetes.md restores them", {
    tags: "full",
  }, async () => {
    const network = await k("get configmap/consortium-records --output=jsonpath={.data.network}");
    await k("delete configmap/consortium-records");
    for (const command of ["status", "drift"])
      expect(await stack.tryConsortium(command)).toMatchObject({
        code: 1,
        stdout: expect.stringContaining("Lost records"),
      });
    await k(
      `create configmap consortium-records --from-literal=stack=${stack.name} --from-literal=network=${network}`,
    );
    await k(`label configmap consortium-records consortium.network=${network}`);
    // A change that is applied in the same update still reaches one member at a time.
    await configure({ roles: { orderer: { podAnnotations: { "example.com/changed": "yes" } } } });
    await stack.up("--replace", "**-healthy");
    const times = await k(
      "get pods --selector=consortium.role=orderer --sort-by=.metadata.creationTimestamp --output=jsonpath={.items[*].metadata.creationTimestamp},{.items[*].status.containerStatuses[0].state.running.startedAt}",
    );
    const [created = [], started = []] = times.split(",").map((some) => some.split(" ").map(Date.parse));
    expect(created.slice(1).map((time, index) => time >= (started[index] ?? Infinity))).toEqual([true, true]);
    expect(
      (await k("get configmap/consortium-records --output=jsonpath={.data}")).match(
        /"(bootstrapped|volume)\./g,
      ),
    ).toHaveLength(9);
  });

  test("restart --rebuild-state finishes although a webhook adds a container that keeps running", {
    tags: "full",
  }, async () => {
    await injectSidecars();
    await stack.consortium("service", "restart", "bar.org5.example.com", "--rebuild-state", "--yes");
    expect(await k("get pod/bar-org5-example-com-0 --output=jsonpath={.spec.containers[*].name}")).toBe(
      "proxy peer",
    );
  });

  test("the preview rejects a namespace change and a smaller volume", { tags: "full" }, async () => {
    await configure({ namespace: "other" });
    expect(await refusal("preview")).toContain("a running network cannot be moved");
    await configure({ disks: { peer: "512MiB" } });
    expect(await refusal("preview")).toContain("can not be less than");
    await configure();
  });

  test("a client that has only the SDK bundle commits a transaction through a load balancer", async () => {
    expect(await callWithBundle(stack)).toMatch(/\.2\d\d:7051$/);
  });

  test("a client commits through one gateway port, which routes to the nodes by SNI", {
    tags: "full",
  }, async () => {
    await startGateway(logProgress);
    await configure({
      outside: { type: "TLSRoute", host: front, gateway: { name: "front", namespace: "default" } },
    });
    await stack.up();
    expect(await callWithBundle(stack)).toBe(`grpcs://${front}:443`);
    // `status` connects to every peer and orderer at that address and checks which one responds.
    expect((await stack.consortium<StatusReport>("status")).alarms).not.toHaveProperty("outside-address");
  });

  test("a client commits through a NodePort, and switching to it replaces no pod if the host name is unchanged", {
    tags: "full",
  }, async () => {
    const pods = await podIds();
    await configure({ outside: { type: "NodePort", host: front } });
    await stack.up();
    expect(await callWithBundle(stack)).toMatch(/:3\d{4}$/);
    expect(await podIds()).toBe(pods);
  });

  test("maintain renews what is due, and applies no edit", async () => {
    const leafExpiries = async () =>
      (await stack.consortium<{ name: string; notAfter: string }[]>("certs", "list"))
        .filter(({ name }) => /^(peer|orderer)\d/.test(name))
        .map(({ notAfter }) => Date.parse(notAfter));
    const [before, stackFile, pods] = await Promise.all([leafExpiries(), readFile(stack.file), podIds()]);
    // The update must find nothing due, and maintain everything.
    const renewBeforeMs = Math.min(...before) - Date.now() - 75_000;
    const document = parseDocument(String(stackFile));
    const set = (path: string[], value: string) => {
      document.setIn(["config", "consortium:fabric", ...path], value);
      return writeFile(stack.file, String(document));
    };
    await set(["certificates", "renewBefore"], `${Math.floor(renewBeforeMs / 1000)}s`);
    await stack.up();
    await set(["ordering", "batch", "timeout"], "7s");
    await sleep(Math.max(0, Math.max(...before) - renewBeforeMs - Date.now()));

    const { stdout } = await stack.tryConsortium("maintain", "--yes");
    expect(JSON.parse(stdout).steps).toContainEqual(
      expect.objectContaining({ step: "renewal", result: "done" }),
    );
    expect(Math.max(...(await leafExpiries()))).toBeGreaterThan(Math.max(...before));
    const nodes = await k(
      "get pods --selector=consortium.role=orderer --output=jsonpath={.items[*].metadata.uid}",
    );
    expect(nodes.split(" ").filter((uid) => pods.includes(uid))).toEqual([]);
    expect((await stack.consortiumRaw("plan", ...stack.stackOptions)).stdout).toContain("→ 7s");
    await balances(stack, "write");
    await writeFile(stack.file, stackFile);
  });

  test("no key or token appears in the output, the state, or any object other than a Secret", async () => {
    const held = JSON.parse(await k("get secrets --output=json")) as {
      items: { data: Record<string, string> }[];
    };
    const keys = held.items
      .flatMap(({ data }) => Object.values(data))
      .filter((value) => atob(value).includes("PRIVATE KEY"));
    expect(keys).toHaveLength(15);
    const [, token = ""] = /token: (\w+)/.exec(await readFile(kubeconfigFile, "utf8")) ?? [];
    const everywhere = [
      await readFile(stack.log, "utf8"),
      (await stack.pulumiUnlogged("stack", "export", "--stack", stack.name)).stdout,
      await k("get all,configmaps,events --output=json"),
    ].join();
    const secrets = [token, ...keys, ...keys.map((key) => atob(key).split("\n")[1] ?? "")];
    expect(secrets.filter((secret) => everywhere.includes(secret)).length).toBe(0);
  });

  describe("the teardown", { tags: "full" }, () => {
    test("cannot be replaced", async () => {
      const pods = await podIds();
      const output = await refusal("up", "--yes", "--replace", "**::namespace-claim");
      expect(output).toContain("would tear the network down");
      expect(await podIds()).toBe(pods);
    });

    test("after an early kill of a destroy, up keeps the pods and their data", async () => {
      const pods = await podIds();
      const written = await balances(stack, "write");
      await killDestroyAt(stack, /StatefulSet \S*orderer\S* deleted/);
      await stack.up();
      expect(await podIds()).toBe(pods);
      expect(await balances(stack)).toEqual(written);
    });

    test("after a late kill, up names the destroy", async () => {
      await killDestroyAt(stack, /LocallySignedCert \S+ deleted/);
      expect(await refusal("up", "--yes")).toContain(`pulumi destroy --stack ${stack.name}`);
    });
  });

  test("destroy leaves no namespace and no volume", async () => {
    await stack.destroy();
    expect(await k("get namespace fabric --ignore-not-found")).toBe("");
    await expect.poll(() => k("get pv --output=name"), { timeout: 60_000 }).toBe("");
  });

  test("stopping the lab leaves nothing on this machine", async () => {
    await down(logProgress);
    expect(await Promise.all([...machines, switchName].map(findMachineProcesses))).toEqual(Array(5).fill([]));
    const groups = await readdir("/sys/fs/cgroup", { recursive: true });
    expect(groups.filter((group) => group.includes(cluster.name))).toEqual([]);
    expect((await tryRun(["ip", "link", "show", cluster.name])).code).toBe(1);
    expect(await kernelSettings()).toEqual(before);
  });
});
