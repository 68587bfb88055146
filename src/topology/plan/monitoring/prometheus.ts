/** Plans the programs of the Prometheus project that a stack runs on servers. */

import { limitsFor } from "../../../config/tiers.js";
import { yamlText } from "../../../config/yaml/yaml-writer.js";
import { endpoint } from "../../../runtime/endpoint.js";
import { maxBackupAgeMs } from "../backup-window.js";
import { dataVolume, type StackBase } from "../context.js";
import type { Networks } from "../model/plan.js";
import type { PlannedService, ReadyCheck } from "../model/service.js";
import { ruleGroupsOf } from "./alerts.js";
import type { MonitoringRole } from "./roles.js";
import {
  baseService,
  clientFiles,
  directory,
  materialFile,
  monitoringMaterial,
  textFile,
} from "./service-parts.js";
import type { ScrapeTarget, TlsFiles } from "./types.js";

/** The collectors of node_exporter that the rules and the usual dashboards need. */
const collectors = [
  "cpu",
  "diskstats",
  "filesystem",
  "loadavg",
  "meminfo",
  "netdev",
  "stat",
  "time",
  "uname",
];

/** Plans a server's node_exporter, which listens on loopback. */
export function nodeExporter(context: StackBase, server: string): PlannedService {
  // Not 9100, which the user's own node_exporter may have.
  const port = context.placement.ownPort("metrics", context.ports.allocate(server, 9191));
  return {
    ...baseService(context, "node-exporter", `node-exporter-${server}`, server),
    command: [
      `--web.listen-address=${port.address}:${port.port}`,
      "--web.disable-exporter-metrics",
      "--path.rootfs=/host",
      "--collector.disable-defaults",
      ...collectors.map((name) => `--collector.${name}`),
      "--collector.filesystem.mount-points-exclude=^/(dev|proc|sys|run|etc|snap|var/lib/docker/(overlay2|containers))($|/)",
    ],
    // The image's user is nobody, which cannot read keys or ledgers there.
    binds: [{ from: "/", path: "/host", access: "read" }],
    ports: [port],
    ready: [{ kind: "http", host: port.address, port: port.port, path: "/" }],
  };
}

/** Returns a Prometheus `scrape_config`. @param tls the paths of the client's files */
export function scrapeConfig(stack: string, targets: readonly ScrapeTarget[], tls: TlsFiles) {
  return {
    job_name: `consortium-${stack}`,
    scrape_interval: "10s",
    scrape_timeout: "8s",
    // One server must not exhaust the memory of Prometheus.
    sample_limit: 100_000,
    body_size_limit: "16MB",
    scheme: "https",
    tls_config: { ca_file: tls.ca, cert_file: tls.certificate, key_file: tls.key },
    static_configs: targets.map(({ host, port, path, labels }) => ({
      targets: [endpoint(host, port)],
      // The targets of one exporter differ only in their paths.
      labels: { __metrics_path__: path, instance: labels.service ?? "network", ...labels },
    })),
  };
}

/** Plans Alertmanager and Prometheus. Both listen on loopback, because neither has authentication. */
export function prometheusServices(
  context: StackBase,
  server: string,
  targets: readonly ScrapeTarget[],
  networks: Networks,
): PlannedService[] {
  const { stack, settings, placement, ports } = context;
  const { retention = 0, runbookUrl = "" } = settings.monitoring ?? {};
  const service = (role: MonitoringRole, preferred: number) => {
    const port = placement.ownPort("http", ports.allocate(server, preferred));
    const ready: ReadyCheck = { kind: "http", host: port.address, port: port.port, path: "/-/ready" };
    return {
      ...baseService(context, role, role, server),
      command: [
        `--config.file=${directory}/${role}.yml`,
        `--web.listen-address=${port.address}:${port.port}`,
      ],
      // Uploaded files belong to root, and the image's user could not read the keys.
      options: { user: "0" },
      volumes: [dataVolume(context, role, "data", "/data")],
      ports: [port],
      ready: [ready],
      at: `${port.address}:${port.port}`,
    };
  };
  const { at: alertsAt, ...alertmanager } = service("alertmanager", 9093);
  const { at: _, ...prometheus } = service("prometheus", 9090);
  const client = clientFiles();
  const configuration = {
    rule_files: [`${directory}/rules.yml`],
    alerting: { alertmanagers: [{ static_configs: [{ targets: [alertsAt] }] }] },
    scrape_configs: [scrapeConfig(stack, targets, client.paths)],
  };
  const backup = settings.backup && { backup: { maxAgeMs: maxBackupAgeMs(settings.backup) } };
  const { receiverCa } = context.packages;
  const ca = receiverCa === undefined ? undefined : textFile("receiver-ca.crt", receiverCa);
  const sizeMiB = Math.floor(0.8 * limitsFor(context.tier, "prometheus").diskMiB);
  return [
    {
      ...alertmanager,
      // Only the debug level logs every delivered notification, which `status` reads.
      command: [
        ...alertmanager.command,
        "--storage.path=/data",
        "--cluster.listen-address=",
        "--log.level=debug",
      ],
      // Go uses this file for every TLS connection, and still reads the public CAs in /etc/ssl/certs.
      env: ca ? { SSL_CERT_FILE: ca.path } : {},
      files: [materialFile("alertmanager.yml", "0600", monitoringMaterial.alertmanager), ...(ca ? [ca] : [])],
    },
    {
      ...prometheus,
      command: [
        ...prometheus.command,
        "--storage.tsdb.path=/data",
        `--storage.tsdb.retention.time=${Math.ceil(retention / 1000)}s`,
        `--storage.tsdb.retention.size=${sizeMiB}MB`,
      ],
      files: [
        textFile("prometheus.yml", yamlText(configuration)),
        textFile(
          "rules.yml",
          yamlText(
            ruleGroupsOf({
              stack,
              tier: settings.tier,
              ...backup,
              networks,
              runbookUrl,
              thresholds: settings.thresholds,
            }),
          ),
        ),
        ...client.files,
      ],
      stopSeconds: 60,
    },
  ];
}
