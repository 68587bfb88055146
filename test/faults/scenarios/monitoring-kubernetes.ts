import { writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { kubectl } from "../../../dev/lab/kubernetes/kubectl.js";
import { serverOf } from "../../../src/actions/gates/member.js";
import { tlsOver } from "../../../src/actions/tls-over.js";
import { cachePath, root } from "../../../src/cli/checkout.js";
import { httpGet } from "../../../src/runtime/exchange.js";
import { poll } from "../../../src/runtime/poll.js";
import { importOnAllNodes, kubectlInNamespace } from "../cluster.js";
import type { Scenario } from "../scenario.js";
import { summaryText, type TestEnvironment } from "../test-environment.js";
import { addMonitoringImages } from "./monitoring-steps.js";

/** Stubs of the Prometheus Operator's CRDs, which accept any spec. */
const crds = ["PodMonitor", "PrometheusRule"].map((kind) => ({
  ...{ apiVersion: "apiextensions.k8s.io/v1", kind: "CustomResourceDefinition" },
  metadata: { name: `${kind.toLowerCase()}s.monitoring.coreos.com` },
  spec: {
    ...{
      group: "monitoring.coreos.com",
      scope: "Namespaced",
      names: { kind, plural: `${kind.toLowerCase()}s` },
    },
    versions: [
      {
        ...{ name: "v1", served: true, storage: true },
        schema: { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } },
      },
    ],
  },
}));

/** Requests each endpoint of the deployed PodMonitor with the Secret that it names. @returns the bodies */
async function scrape(testEnv: TestEnvironment): Promise<string[]> {
  const get = async (object: string) => JSON.parse(await kubectlInNamespace(`get ${object} --output=json`));
  const { podMetricsEndpoints } = (await get("podmonitor/consortium-monitoring")).spec;
  const { data } = await get(`secret/${podMetricsEndpoints[0].tlsConfig.keySecret.name}`);
  return testEnv.withContext(async ({ plan, runtime }) => {
    const exporter = { container: "exporter", server: serverOf(plan, { server: "exporter" }) };
    const bodies: string[] = [];
    for (const { path, tlsConfig } of podMetricsEndpoints) {
      const { serverName, ca, cert, keySecret } = tlsConfig;
      const client = {
        ca: atob(data[ca.secret.key]),
        certificate: atob(data[cert.secret.key]),
        key: atob(data[keySecret.key]),
      };
      const socket = await (await runtime.to(exporter)).dial("127.0.0.1", 9190);
      bodies.push((await httpGet(await tlsOver(socket, serverName, client), serverName, path)).body);
    }
    return bodies;
  });
}

export const kubernetesMonitored: Scenario = {
  name: "kubernetes-monitored",
  title:
    "monitoring is enabled without and with stubs of the Prometheus Operator's CRDs; the only orderer is stopped",
  holds:
    "a missing CRD is an error; no pod restarts; the PodMonitor's endpoints serve metrics that follow the quorum",
  starts: "network",
  testEnv: "kubernetesSmall",
  async run(stage) {
    const { testEnv, findings } = stage;
    await addMonitoringImages(stage);
    await importOnAllNodes(relative(root, cachePath("images")), "exporter");
    await testEnv.configurePermanently((config) =>
      Object.assign(config, { "consortium:monitoring": { labels: { release: "own" } } }),
    );
    findings.expectOutput(
      await testEnv.pulumiError("up", "--yes", "--skip-preview"),
      "install the Prometheus Operator",
    );
    const file = join(testEnv.stack.temporary, "crds.json");
    await writeFile(file, JSON.stringify({ apiVersion: "v1", kind: "List", items: crds }));
    await kubectl(["apply", "--filename", file]);
    await kubectl(["wait", "--for=condition=Established", "--filename", file]);

    const pods = () =>
      kubectlInNamespace("get pods -l consortium.role!=exporter -o jsonpath={.items[*].metadata.uid}");
    const before = await pods();
    await testEnv.up();
    findings.expect(before === (await pods()), "enabling monitoring replaced pods");
    findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
    await testEnv.stack.consortium("drift");

    const expectMetrics = async (...patterns: RegExp[]) => {
      const matches = (body = "") => patterns.every((pattern) => pattern.test(body));
      const bodies = await poll(
        { pauseMs: 3000 },
        () => scrape(testEnv),
        ([own], elapsedMs) => matches(own) || elapsedMs > 150_000,
      );
      findings.expect(matches(bodies[0]), `the metrics lack ${patterns.join(" or ")}:\n${bodies[0]}`);
      return bodies;
    };
    const [own = "", ...nodes] = await expectMetrics(/tolerance\{quorum="orderers"\} 0/);
    findings.expect(!/service_up\{.*\} 0/.test(own), `a service counts as down:\n${own}`);
    findings.expect(
      nodes.length > 1 && nodes.every((body) => body.includes("ledger_blockchain_height")),
      "a node's metrics are missing",
    );
    await testEnv.stack.consortium("service", "stop", "orderer0.example.com", "--accept=outage", "--yes");
    const begun = Date.now();
    await expectMetrics(/tolerance\{quorum="orderers"\} -1/, /planned_outage\{quorum="orderers"\} 1/);
    findings.note(
      `the exporter reported the announced outage after ${Math.round((Date.now() - begun) / 1000)} s`,
    );
    await testEnv.stack.consortium("service", "start", "orderer0.example.com", "--yes");
    await expectMetrics(/tolerance\{quorum="orderers"\} 0/, /planned_outage\{quorum="orderers"\} 0/);
  },
};
