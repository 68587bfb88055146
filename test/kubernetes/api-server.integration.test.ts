/** The Kubernetes client, the preflight and drift detection against a real API server, and against kubectl. */
import { once } from "node:events";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import type { KubernetesObject, V1SelfSubjectReview } from "@kubernetes/client-node";
import { afterAll, afterEach, assert, beforeAll, describe, expect, test, vi } from "vitest";
import { hasMicromamba } from "../../dev/tools/conda.js";
import { dryRun, withLive } from "../../src/actions/kubernetes/preflight/dry-run.js";
import { checkCluster } from "../../src/actions/kubernetes/preflight/run.js";
import { clusterCheckSpec } from "../../src/actions/kubernetes/preflight/spec.js";
import { connectApi } from "../../src/runtime/kubernetes/api.js";
import { pathOf, pathOfObject } from "../../src/runtime/kubernetes/paths.js";
import { run } from "../../src/runtime/process.js";
import { driftedPaths } from "../../src/topology/plan/kubernetes/as-applied.js";
import { type Manifest, objectsOf } from "../../src/topology/plan/kubernetes/objects.js";
import { clusterPlan, images } from "../support/topology/cluster.js";
import { startApiServer } from "./api-server.js";

describe.runIf(process.env.CI || hasMicromamba())("a real API server", () => {
  let server: Awaited<ReturnType<typeof startApiServer>>;
  beforeAll(async () => {
    server = await startApiServer();
  }, 900_000);
  afterAll(() => void server?.stop());
  afterEach(() => vi.unstubAllEnvs());

  describe("a kubeconfig", () => {
    const issue = (status: object) =>
      `echo '${JSON.stringify({ apiVersion: "client.authentication.k8s.io/v1", kind: "ExecCredential", status })}'`;
    const plugin = (script: string, more: object = {}) => ({
      exec: {
        apiVersion: "client.authentication.k8s.io/v1",
        interactiveMode: "Never",
        command: "sh",
        args: ["-c", script],
        ...more,
      },
    });
    const ann = issue({ token: "ann-token" });
    let count = 0;
    /** Writes a file for each user, all with the same names, and returns the context. `undefined` is a missing file. */
    function useKubeconfigs(users: readonly (object | undefined)[]): string {
      const name = `context${count++}`;
      const paths = users.map((user, index) => {
        const path = server.file(`${name}-${index}`);
        const content = {
          clusters: [
            { name, cluster: server.cluster },
            { name: "incomplete", cluster: {} },
          ],
          users: [{ name, user }],
          contexts: [{ name, context: { cluster: name, user: name } }],
        };
        if (user) writeFileSync(path, JSON.stringify(content));
        return path;
      });
      vi.stubEnv("KUBECONFIG", paths.join(":"));
      return name;
    }
    const whoami = async (context: string) =>
      (
        await (
          await connectApi({ context })
        ).send<V1SelfSubjectReview>("POST", "/apis/authentication.k8s.io/v1/selfsubjectreviews", {})
      ).status?.userInfo;

    beforeAll(() => {
      writeFileSync(server.file("token"), "bob-token\n");
      mkdirSync(server.file("bin"));
      writeFileSync(server.file("bin/login"), `#!/bin/sh\n${ann}\n`, { mode: 0o755 });
    });

    test.each<[string, string, () => (object | undefined)[]]>([
      ["two files that share their names", "ann", () => [{ token: "ann-token" }, { token: "bob-token" }]],
      ["a missing file", "bob", () => [undefined, { token: "bob-token" }]],
      ["a relative tokenFile", "bob", () => [{ tokenFile: "token" }]],
      ["a client certificate", "carol", () => [{ "client-certificate": "tls.crt", "client-key": "tls.key" }]],
      [
        "impersonation",
        "dave",
        () => [
          {
            token: "admin-token",
            as: "dave",
            "as-uid": "7",
            "as-groups": ["a", "b"],
            "as-user-extra": { "x.example/y": ["z"] },
          },
        ],
      ],
      [
        "a plugin that needs KUBERNETES_EXEC_INFO",
        "ann",
        () => [
          plugin(
            `echo "$KUBERNETES_EXEC_INFO" | grep ExecCredential | grep -q certificate-authority-data && ${ann}`,
            { provideClusterInfo: true },
          ),
        ],
      ],
      [
        "a plugin with a relative path",
        "ann",
        () => [plugin("", { command: "bin/login", args: null, env: null })],
      ],
      [
        "a plugin that issues a certificate",
        "carol",
        () => [
          plugin(
            issue({ clientCertificateData: server.tls.cert, clientKeyData: server.tls.key }).replace(
              "echo",
              "printf %s",
            ),
          ),
        ],
      ],
      ["a token and a plugin", "bob", () => [{ token: "bob-token", ...plugin("exit 1") }]],
    ])("with %s authenticates as %s, as in kubectl", async (_title, username, users) => {
      const context = useKubeconfigs(users());
      const reference = await run([
        ...server.kubectl,
        `--context=${context}`,
        "auth",
        "whoami",
        "--output=json",
      ]);
      const user = await whoami(context);
      expect(user).toEqual(JSON.parse(reference).status.userInfo);
      expect(user?.username).toBe(username);
    });

    test("with a plugin runs it once if the token has no expiry, and again after the token is rejected", async () => {
      const starts = server.file("starts");
      const context = useKubeconfigs([
        plugin(`echo >> ${starts}; [ $(wc -l < ${starts}) = 1 ] && ${issue({ token: "revoked" })} || ${ann}`),
      ]);
      await Promise.all([1, 2, 3].map(() => whoami(context)));
      expect((await whoami(context))?.username).toBe("ann");
      expect(readFileSync(starts, "utf8")).toBe("\n\n");
    });

    test("with a plugin shows its login code while it waits", async () => {
      const seen = server.file("seen");
      const context = useKubeconfigs([
        plugin(`echo enter WXYZ >&2; until [ -e ${seen} ]; do sleep 0.1; done; ${ann}`),
      ]);
      const script = `await (await (await import("./src/runtime/kubernetes/api.ts")).connectApi({context: "${context}"})).get("/version"); process.exit()`;
      const onLine = (line: string) => line === "enter WXYZ" && writeFileSync(seen, "");
      await run([process.execPath, "--import=tsx", "--input-type=module", "--eval", script], {
        onLine,
        timeoutSeconds: 55,
      });
    });
  });

  describe("a namespace with rules", () => {
    const apply = (...objects: object[]) =>
      run([...server.admin, "apply", "--filename=-"], {
        stdin: objects.map((one) => JSON.stringify(one)).join("\n"),
      });
    const object = (apiVersion: string, kind: string, path: string, body: object = {}) => {
      const [name, namespace] = path.split("/").reverse();
      return { apiVersion, kind, metadata: { name, namespace }, ...body };
    };
    const admission = "admissionregistration.k8s.io/v1";
    const inNamespace = (name: string) => ({ matchLabels: { "kubernetes.io/metadata.name": name } });
    const rules = (resources: string[]) => [
      {
        apiGroups: ["*"],
        apiVersions: ["v1"],
        operations: ["CREATE", "UPDATE"],
        resources,
        scope: "Namespaced",
      },
    ];
    const requireLabel = (namespace: string, label: string, resources: string[]) => [
      object(admission, "ValidatingAdmissionPolicy", namespace, {
        spec: {
          matchConstraints: { namespaceSelector: inNamespace(namespace), resourceRules: rules(resources) },
          validations: [
            { expression: `'${label}' in object.metadata.labels`, message: `needs the label ${label}` },
          ],
        },
      }),
      object(admission, "ValidatingAdmissionPolicyBinding", namespace, {
        spec: { policyName: namespace, validationActions: ["Deny"] },
      }),
    ];
    const quotas = {
      tight: {
        "services.loadbalancers": "0",
        secrets: "2",
        "local.storageclass.storage.k8s.io/requests.storage": "2Gi",
      },
      mesh: { "requests.ephemeral-storage": "100Gi" },
    };
    const planOf = (cluster: object, more: object = {}) =>
      clusterPlan({ tier: "trial", cluster: { context: "bare", namespace: "plain", ...cluster }, ...more });
    async function problems(cluster: object, more: object = {}, network?: string): Promise<string[]> {
      vi.stubEnv("KUBECONFIG", server.file("kubeconfig"));
      const { rows } = await checkCluster(clusterCheckSpec(planOf(cluster, more), images, network));
      return rows
        .filter(({ verdict }) => verdict !== "pass")
        .map(
          ({ verdict, check, subject = "", found, remedy }) =>
            `${verdict} ${check} ${subject}: ${found} => ${remedy}`,
        );
    }

    /** Puts a container first in each pod, and adds a toleration to each StatefulSet. */
    const webhook = () =>
      createServer(server.tls, async (request, response) => {
        const { request: review, ...head } = Object(await json(request));
        const proxy = {
          name: "proxy",
          image: "proxy",
          resources: { requests: { "ephemeral-storage": "10Gi" } },
        };
        const patch =
          review.kind.kind === "Pod"
            ? [{ op: "add", path: "/spec/containers/0", value: proxy }]
            : [
                {
                  op: "add",
                  path: "/spec/template/spec/tolerations/-",
                  value: { key: "spot", operator: "Exists" },
                },
                { op: "add", path: "/spec/template/spec/containers/0", value: proxy },
              ];
        const isDone = JSON.stringify(review.object.spec).includes('"proxy"');
        const change = isDone ? {} : { patchType: "JSONPatch", patch: btoa(JSON.stringify(patch)) };
        response.end(JSON.stringify({ ...head, response: { uid: review.uid, allowed: true, ...change } }));
      });

    beforeAll(async () => {
      const listener = webhook().listen(0, "127.0.0.1").unref();
      await once(listener, "listening");
      const url = `https://127.0.0.1:${(listener.address() as AddressInfo).port}`;
      const node = (name: string, pool: string, taints: object[]) => ({
        apiVersion: "v1",
        kind: "Node",
        metadata: { name, labels: { pool } },
        spec: { taints },
        status: { allocatable: { cpu: "64", memory: "256Gi" } },
      });
      const dedicated = { key: "dedicated", value: "ledger", effect: "NoSchedule" };
      const defaultClass = { "storageclass.kubernetes.io/is-default-class": "true" };
      await apply(
        ...["plain", "labelled", "tight", "closed", "mesh", "later"].map((name) =>
          object("v1", "Namespace", name),
        ),
        ...["default", "plain", "labelled", "tight", "closed", "mesh", "later"].map((name) =>
          object("v1", "ServiceAccount", `${name}/default`),
        ),
        ...[1, 2, 3, 4].flatMap((n) => [node(`n${n}`, "any", []), node(`t${n}`, "ledger", [dedicated])]),
        {
          ...object("storage.k8s.io/v1", "StorageClass", "", { provisioner: "lab/local" }),
          metadata: { name: "local", annotations: defaultClass },
        },
        object("v1", "ServiceAccount", "plain/fabric"),
        object("scheduling.k8s.io/v1", "PriorityClass", "ledger", { value: 1000 }),
        object("v1", "Secret", "plain/login", {
          type: "kubernetes.io/dockerconfigjson",
          stringData: { ".dockerconfigjson": "{}" },
        }),
        object("v1", "LimitRange", "tight/claims", {
          spec: { limits: [{ type: "PersistentVolumeClaim", min: { storage: "10Gi" } }] },
        }),
        ...Object.entries(quotas).map(([name, hard]) =>
          object("v1", "ResourceQuota", `${name}/tenant`, { spec: { hard } }),
        ),
        object("networking.k8s.io/v1", "NetworkPolicy", "closed/deny", {
          spec: { podSelector: {}, policyTypes: ["Egress"] },
        }),
        object(admission, "MutatingWebhookConfiguration", "mesh", {
          webhooks: [
            {
              name: "mesh.example.com",
              admissionReviewVersions: ["v1"],
              sideEffects: "None",
              clientConfig: { url, caBundle: btoa(server.tls.cert) },
              namespaceSelector: inNamespace("mesh"),
              objectSelector: { matchExpressions: [{ key: "inject", operator: "NotIn", values: ["no"] }] },
              rules: rules(["pods", "statefulsets"]),
            },
          ],
        }),
        ...requireLabel("tight", "owner", ["statefulsets", "deployments"]),
        ...requireLabel("labelled", "app.kubernetes.io/name", ["*"]),
      );
      vi.stubEnv("KUBECONFIG", server.file("kubeconfig"));
      // There is no controller to compute the usage.
      for (const [name, hard] of Object.entries(quotas)) {
        const status = { hard, used: Object.fromEntries(Object.keys(hard).map((key) => [key, "0"])) };
        await (await connectApi({ context: "bare" })).send(
          "PATCH",
          `${pathOf(name, "ResourceQuota", "tenant")}/status`,
          { status },
        );
      }
      // Policies take effect after a moment.
      await vi.waitUntil(async () => (await problems({ namespace: "labelled" })).length > 0, 50_000);
    });

    const balancers = { outside: { type: "LoadBalancer" } };
    const toleration = { key: "dedicated", value: "ledger", effect: "NoSchedule" };
    const mesh = { namespace: "mesh", tolerations: [toleration] };
    const needsLabel = (kind: string) =>
      new RegExp(`^fail admission ${kind} .*needs the label.* => add the label to cluster.labels$`);

    test.each<[string, object, RegExp[]]>([
      ["no rules", {}, []],
      ["a namespace that the stack will create", { namespace: "new", createNamespace: true }, []],
      [
        "every setting",
        {
          labels: { a: "b" },
          annotations: { c: "d e" },
          podAnnotations: { f: "g" },
          restrictEgress: true,
          colocate: "preferred",
          priorityClass: "ledger",
          serviceAccount: "fabric",
          pullSecrets: ["login"],
          egress: [{ to: "10.0.0.0/8" }, { to: "istio-system", ports: [15012] }],
          outside: {
            type: "LoadBalancer",
            roles: ["peer"],
            class: "example.com/lb",
            services: { "bar.org5.example.com": { port: 8051 } },
            sourceRanges: ["10.0.0.0/8"],
          },
        },
        [],
      ],
      [
        "a label that all objects need",
        { namespace: "labelled" },
        [
          "ConfigMap",
          "Secret",
          "PersistentVolumeClaim",
          "NetworkPolicy",
          "Service",
          "StatefulSet",
          "Pod",
          "Deployment",
          "PodDisruptionBudget",
        ].map(needsLabel),
      ],
      [
        "that label in the stack file",
        { namespace: "labelled", labels: { "app.kubernetes.io/name": "fabric" }, ...balancers },
        [],
      ],
      [
        "a quota, a LimitRange and a policy for workloads",
        { namespace: "tight", ...balancers },
        [
          /^fail quota tenant: local.storageclass.storage.k8s.io\/requests.storage 2Gi, secrets 2, services.loadbalancers 0 /,
          /^fail admission PersistentVolumeClaim .*minimum storage usage .* => change cluster.disks/,
          needsLabel("StatefulSet"),
          needsLabel("Deployment"),
        ],
      ],
      [
        "a tainted node pool",
        { nodes: { pool: "ledger" } },
        [
          /^warn nodes : 0, and 4 with the taint dedicated=ledger:NoSchedule .*: {key: dedicated, value: "ledger", effect: NoSchedule}$/,
        ],
      ],
      ["that toleration in the stack file", { nodes: { pool: "ledger" }, tolerations: [toleration] }, []],
      [
        "a missing service account",
        { roles: { peer: { serviceAccount: "x" } } },
        [/^fail admission Pod .* => create the service account/],
      ],
      [
        "a missing priority class",
        { priorityClass: "x" },
        [/^fail admission Pod .* => set cluster.priorityClass to/],
      ],
      ["a missing pull Secret", { pullSecrets: ["x"] }, [/^fail pull secret x: missing/]],
      [
        "egress that is denied by default",
        { namespace: "closed" },
        [/^fail egress .*deny => set cluster.restrictEgress: true$/],
      ],
      ["restrictEgress in that namespace", { namespace: "closed", restrictEgress: true }, []],
      [
        "an injected container",
        mesh,
        [
          /^fail quota tenant: requests.ephemeral-storage 100Gi/,
          /^warn egress chaincode: the injected container proxy/,
        ],
      ],
      [
        "injection that is disabled for two roles",
        { ...mesh, roles: { chaincode: { labels: { inject: "no" } }, kafka: { labels: { inject: "no" } } } },
        [],
      ],
    ])("the preflight finds exactly the problems of %s", async (_title, cluster, expected) => {
      expect(await problems(cluster)).toEqual(expected.map((pattern) => expect.stringMatching(pattern)));
    });

    test("the API server accepts the shortened names of long domains and of a node that starts with a digit", async () => {
      const long = {
        "fabric.organizations.Org5.domain": "manufacturer-net.org2ambassador.ledgercloud.example.com",
        "fabric.organizations.Org5.peers.2nd": "cluster",
      };
      expect(await problems({ outside: { type: "NodePort", host: "a.example" } }, long)).toEqual([]);
    });

    test("a new policy blocks only an update that changes an object which it rejects", async () => {
      const settings = { namespace: "later", ...balancers };
      const api = await connectApi({ context: "bare" });
      for (const one of objectsOf(planOf(settings), images, "3f9a"))
        if (one.kind === "Service" || one.kind === "PersistentVolumeClaim")
          await api.send("APPLY", `${pathOfObject(one)}?fieldManager=consortium`, one);
      expect(await problems(settings, {}, "3f9a")).toEqual([]);
      expect(
        await problems({ ...settings, outside: { type: "LoadBalancer", class: "a.example/b" } }, {}, "3f9a"),
      ).toEqual([expect.stringContaining("=> restore cluster.outside.class")]);
      await apply(...requireLabel("later", "owner", ["services"]));
      await expect
        .poll(() => problems(settings, {}, "3f9a"), { timeout: 50_000 })
        .toEqual([expect.stringMatching(/^warn admission Service/)]);
      expect(await problems({ ...settings, labels: { a: "b" } }, {}, "3f9a")).toEqual([
        expect.stringMatching(needsLabel("Service")),
      ]);
    });

    test("a namespace that the operator may not patch counts as unchanged, so it blocks no update", async () => {
      const spec = clusterCheckSpec(planOf({ namespace: "owned", createNamespace: true }), images, "3f9a");
      const namespace = spec.objects.filter(({ kind }) => kind === "Namespace");
      const admin = await connectApi({ context: "bare" });
      await admin.send("POST", "/api/v1/namespaces", namespace[0] ?? {});
      const config = JSON.parse(
        readFileSync(server.file("kubeconfig"), "utf8").replace("admin-token", "ann-token"),
      );
      config.contexts[0].name = "ann";
      writeFileSync(server.file("ann"), JSON.stringify(config));
      vi.stubEnv("KUBECONFIG", server.file("ann"));
      const live = await admin.get<Manifest>("/api/v1/namespaces/owned");
      const planned = withLive(namespace, live ? [live] : []);
      expect(await dryRun(await connectApi({ context: "ann" }), planned, "owned")).toMatchObject([
        { refusal: expect.stringContaining("forbidden"), unchanged: true },
      ]);
    });

    test("a service account that is removed from the stack file is removed from the workload", async () => {
      const api = await connectApi({ context: "bare" });
      const applyWith = async (settings: object) => {
        const objects = objectsOf(planOf({ namespace: "later", ...settings }), images, "3f9a");
        const workload = objects.find(({ kind }) => kind === "StatefulSet");
        assert(workload);
        return api.send("APPLY", `${pathOfObject(workload)}?fieldManager=consortium`, workload);
      };
      const account = "spec.template.spec.serviceAccountName";
      expect(await applyWith({ serviceAccount: "privileged" })).toHaveProperty(account, "privileged");
      expect(await applyWith({})).not.toHaveProperty(account);
    });

    test("a webhook's additions are not drift, and manual ones are, also after a refresh", async () => {
      const api = await connectApi({ context: "bare" });
      const applied = JSON.parse(
        JSON.stringify(objectsOf(planOf(mesh), images, "3f9a").find(({ kind }) => kind === "StatefulSet")),
      );
      const path = pathOfObject(applied);
      const admitted = await api.send<KubernetesObject>("APPLY", `${path}?fieldManager=consortium`, applied);
      expect(admitted).toHaveProperty("spec.template.spec.tolerations.1.key", "spot");
      expect(driftedPaths(applied, admitted, admitted)).toEqual([]);
      const spec = {
        tolerations: [toleration, { operator: "Exists" }],
        volumes: [{ name: "extra", emptyDir: {} }],
        containers: [{ name: "zookeeper", image: "other" }],
      };
      await run([
        ...server.admin,
        "--namespace=mesh",
        "patch",
        `statefulset/${applied.metadata.name}`,
        `--patch=${JSON.stringify({ spec: { template: { spec } } })}`,
      ]);
      const live = (await api.get<KubernetesObject>(path)) ?? {};
      for (const recorded of [admitted, live])
        expect(driftedPaths(applied, recorded, live)).toEqual(
          expect.arrayContaining(
            ["tolerations.1", "containers.1", "volumes.0.name"].map((end) => `spec.template.spec.${end}`),
          ),
        );
    });
  });
});
