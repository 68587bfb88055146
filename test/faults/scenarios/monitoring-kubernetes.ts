import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { mkdtemp, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { ensureCurrentPackage } from "../../../dev/lab/current-packages.js";
import { kubectl, kubectlLine } from "../../../dev/lab/kubernetes/kubectl.js";
import { serverOf } from "../../../src/actions/gates/member.js";
import { tlsOver } from "../../../src/actions/tls-over.js";
import { httpGet } from "../../../src/runtime/exchange.js";
import { poll } from "../../../src/runtime/poll.js";
import { retryUntil } from "../../support/load/load.js";
import { freePort } from "../../support/runtime/ports.js";
import { kubectlInNamespace } from "../cluster.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText, type TestEnvironment } from "../test-environment.js";
import { addMonitoringImages } from "./monitoring-steps.js";

/** Stubs of the Prometheus Operator's CRDs, which accept any spec. */
const crds = ["PodMonitor", "PrometheusRule"].map((kind) => ({
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: `${kind.toLowerCase()}s.monitoring.coreos.com` },
  spec: {
    group: "monitoring.coreos.com",
    scope: "Namespaced",
    names: { kind, plural: `${kind.toLowerCase()}s` },
    versions: [
      {
        name: "v1",
        served: true,
        storage: true,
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

/**
 * Runs Prometheus with the deployed PrometheusRule on the metrics of the node's kubelet.
 * @returns the volumes for which `disk-full` is critical within 90 s, which is 30 s more than its rule waits
 */
async function fullVolumes({ stack }: TestEnvironment): Promise<string[]> {
  const directory = await mkdtemp(join(stack.temporary, "prometheus-"));
  const proxy = await freePort();
  const web = await freePort();
  const scraped = {
    job_name: "kubelet",
    metrics_path: "/api/v1/nodes/n1/proxy/metrics",
    static_configs: [{ targets: [`127.0.0.1:${proxy}`] }],
  };
  const config = { global: { scrape_interval: "5s" }, rule_files: ["rules.yml"], scrape_configs: [scraped] };
  await writeFile(join(directory, "prometheus.yml"), JSON.stringify(config));
  await writeFile(
    join(directory, "rules.yml"),
    await kubectlInNamespace("get prometheusrules --output=jsonpath={.items[0].spec}"),
  );
  const prometheus = join(await ensureCurrentPackage("prometheus", () => {}), "usr/bin/prometheus");
  const children = [
    kubectlLine(["proxy", `--port=${proxy}`]),
    [
      prometheus,
      "--config.file=prometheus.yml",
      "--storage.tsdb.path=data",
      `--web.listen-address=127.0.0.1:${web}`,
    ],
  ].map(([program = "", ...args]) => spawn(program, args, { cwd: directory, stdio: "ignore" }));
  const claimsOf = async (query: string) => {
    const response = await fetch(`http://127.0.0.1:${web}/api/v1/query?${new URLSearchParams({ query })}`);
    const { data } = (await response.json()) as { data: { result: { metric: Record<string, string> }[] } };
    return data.result.map(({ metric }) => metric.persistentvolumeclaim ?? "");
  };
  try {
    await retryUntil(Date.now() + 150_000, async () =>
      assert.ok((await claimsOf("kubelet_volume_stats_used_bytes")).length > 0),
    );
    return await poll(
      { pauseMs: 3000 },
      () => claimsOf('ALERTS{alertname="disk-full",severity="critical",alertstate="firing"}'),
      (claims, elapsedMs) => claims.length > 0 || elapsedMs > 90_000,
    );
  } finally {
    for (const child of children) child.kill();
  }
}

/** The lab's volumes share this machine's disk, which is more than 2 % full. */
async function lowerDiskThreshold({ testEnv, findings }: ScenarioContext): Promise<void> {
  findings.expect((await fullVolumes(testEnv)).length === 0, "disk-full fires with the default threshold");
  await testEnv.configure((config) =>
    Object.assign(config, { "consortium:thresholds": { diskWarning: 1, diskCritical: 2 } }),
  );
  await testEnv.up();
  const full = await fullVolumes(testEnv);
  findings.note(`with a threshold of 2 %, disk-full fires for ${full.join(", ")}`);
  findings.expect(full.length > 0, "disk-full does not fire with a threshold of 2 %");
  const { code, stdout } = await testEnv.stack.tryConsortium("status");
  findings.expect(code === 1 && stdout.includes("disk-full"), `status ignores the threshold: ${stdout}`);
  await testEnv.configure();
  await testEnv.up();
  await testEnv.stack.consortium("status");
}

export const kubernetesMonitored: Scenario = {
  name: "kubernetes-monitored",
  title:
    "monitoring is enabled without and with stubs of the Prometheus Operator's CRDs; the only orderer is stopped; the disk threshold is lowered",
  holds:
    "a missing CRD is an error; no pod restarts; the PodMonitor's endpoints serve metrics that follow the quorum; Prometheus and status report the volumes above the new threshold",
  starts: "network",
  testEnv: "kubernetesSmall",
  async run(stage) {
    const { testEnv, findings } = stage;
    await addMonitoringImages(stage);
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
    await lowerDiskThreshold(stage);
  },
};
