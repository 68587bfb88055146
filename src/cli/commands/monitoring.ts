import { createPrivateKey, randomBytes, X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { parse } from "yaml";
import { yamlText } from "../../config/yaml/yaml-writer.js";
import { UsageError } from "../../operations/errors.js";
import { recordExport } from "../../operations/inspect/exports.js";
import { alertmanagerIn, deliverySeconds, sendTestAlert } from "../../operations/inspect/notifications.js";
import { addToGitignore, requireReplaceable } from "../../operations/output-file.js";
import { openStack } from "../../operations/stack/open.js";
import { readOutput } from "../../operations/stack/state.js";
import { listText } from "../../operations/text/lines.js";
import { failFast } from "../../runtime/connection-pool.js";
import { withRuntime } from "../../runtime/create-runtime.js";
import { sanitize } from "../../runtime/sanitize.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { monitoringClient } from "../../topology/health/exports.js";
import { alertSubjectOf, grafanaDashboard, ruleGroupsOf } from "../../topology/plan/monitoring/alerts.js";
import { scrapeConfig } from "../../topology/plan/monitoring/prometheus.js";
import type { TlsFiles } from "../../topology/plan/monitoring/types.js";
import type { CliCommand, ParentCommand } from "../command.js";

/** Checks whether a file is an earlier export of the same stack. @param content the next export of that file */
function isEarlierExport(path: string, content: string): boolean {
  const text = readFileSync(path, "utf8");
  if (text === content) return true;
  if (path.endsWith(".crt")) return new X509Certificate(text).issuer === new X509Certificate(content).issuer;
  if (path.endsWith(".key"))
    return new X509Certificate(readFileSync(join(dirname(path), "client.crt"))).checkPrivateKey(
      createPrivateKey(text),
    );
  // A job or a group that the user has added would be lost.
  const namesIn = ({ uid, groups = [], scrape_configs: jobs = [] }: ExportedNames) =>
    String([uid, ...groups.map(({ name }) => name), ...jobs.map(({ job_name }) => job_name)]);
  return namesIn(parse(text)) === namesIn(parse(content));
}

interface ExportedNames {
  readonly uid?: string;
  readonly groups?: readonly { readonly name: string }[];
  readonly scrape_configs?: readonly { readonly job_name: string }[];
}

const exportFiles: CliCommand<{ readonly withKey?: true }> = {
  name: "export",
  summary: "Write the scrape configuration, the alerting rules and a Grafana dashboard",
  details: `
Writes these files. It replaces an earlier export of the stack, and refuses to replace any other file. Export them again
after you add, move or remove a node.

  scrape.yml       an entry for scrape_configs
  rules.yml        a file for rule_files
  dashboard.json   a dashboard to import into Grafana

With --with-key, it also writes ca.crt, client.crt and client.key, which scrape.yml expects in
/etc/prometheus/consortium-STACK, and adds client.key to the directory's .gitignore. Export them again after a renewal;
until then, the alarm export-expiry follows the exported certificate.

Examples:
  npx consortium monitoring export monitoring --stack prod
  npx consortium monitoring export monitoring --stack prod --with-key

Exit status:
  0  success
  2  the stack has no monitoring, its outputs could not be read, another file is in the way, or the export of the key could not be recorded`,
  needs: "stack",
  configure: (command) =>
    command
      .argument("<directory>", "the directory to write to")
      .option("--with-key", "also write the client certificate and its private key"),
  dryRun: "list the files without writing them",
  json: "print the result as JSON {stack, files}",
  async run({ stackRef, options, show }, directory: string) {
    const { plan } = await openStack(stackRef).desired();
    if (!plan.monitoring)
      throw new UsageError(`${stackRef.file} has no consortium:monitoring; see docs/guides/monitoring.md`);
    const subject = alertSubjectOf(plan);
    const at = (file: string) => `/etc/prometheus/consortium-${plan.stack}/${file}`;
    const tls = { ca: at("ca.crt"), certificate: at("client.crt"), key: at("client.key") };
    const client = options.withKey && (await readOutput<TlsFiles>(stackRef, "monitoringClient"));
    const files = Object.entries({
      "scrape.yml": yamlText({ scrape_configs: [scrapeConfig(plan.stack, plan.monitoring.targets, tls)] }),
      "rules.yml": yamlText(ruleGroupsOf(subject)),
      "dashboard.json": `${JSON.stringify(grafanaDashboard(subject), null, 2)}\n`,
      ...(client && {
        "ca.crt": client.ca,
        "client.crt": client.certificate,
        "client.key": client.key,
      }),
    }).map(([name, content]) => ({ path: join(directory, name), content }));
    for (const { path, content } of files) requireReplaceable(path, () => isEarlierExport(path, content));
    const paths = files.map(({ path }) => path);
    const report = { stack: stackRef.stack, files: paths };
    show(`${listText(`stack ${stackRef.stack}: write these files`, paths)}\n`);
    const apply = async () => {
      await mkdir(directory, { recursive: true });
      if (client) addToGitignore(directory, "client.key");
      for (const { path, content } of files) {
        // An existing file would keep its mode.
        await rm(path, { force: true });
        await writeFile(path, content, { mode: path.endsWith(".key") ? 0o600 : 0o644 });
      }
      if (client) await recordExport(stackRef, monitoringClient, client.certificate);
      return { report };
    };
    return {
      report,
      change: { confirm: false, audit: client ? { withKey: true } : false, shared: "export", apply },
    };
  },
};

function parseLabel(text: string): [string, string] {
  const [, name, value] = /^([a-z_]\w*)=(.+)$/i.exec(text) ?? [];
  if (!name || !value) throw new UsageError(`--label ${text}: expected NAME=VALUE, such as severity=warning`);
  return [name, value];
}

const test: CliCommand<{ readonly label?: readonly string[] }> = {
  name: "test",
  summary: "Send a test alert, and report whether it was delivered",
  details: `
Fires a critical alert in the stack's Alertmanager, which routes it like any other. Waits up to ${deliverySeconds} s for each
receiver. The alert resolves after Alertmanager's resolve_timeout, by default 5 minutes.

Examples:
  npx consortium monitoring test --stack prod
  npx consortium monitoring test --stack prod --label severity=warning

Exit status:
  0  every receiver of the alert accepted the notification
  1  a notification failed, or the alert is silenced or has no receiver
  2  the stack runs no Alertmanager, or it could not be reached`,
  needs: "stack",
  configure: (command) =>
    command.option("--label <name=value...>", "set labels of the alert, to select a route"),
  dryRun: "print the alert's labels without sending it",
  json: "print the result as JSON {stack, labels, delivered, deliveries}",
  async run({ stackRef, options, show }) {
    const { plan } = await openStack(stackRef).desired();
    const service = alertmanagerIn(plan.services);
    if (!service)
      throw new UsageError(
        `stack ${stackRef.stack} runs no Alertmanager; see docs/guides/monitoring.md. To test your own, run amtool alert add`,
      );
    const labels = {
      // Alertmanager would delay or drop a repeated alert.
      alertname: `test-${randomBytes(3).toString("hex")}`,
      severity: "critical",
      stack: plan.stack,
      ...Object.fromEntries((options.label ?? []).map(parseLabel)),
    };
    const report = { stack: stackRef.stack, labels };
    show(`stack ${stackRef.stack}: send the alert ${JSON.stringify(labels)}\n`);
    const apply = async () => {
      const deliveries = await withRuntime(
        (runtime) => sendTestAlert(plan, service, labels, runtime),
        failFast,
      ).catch((error: unknown) => {
        throw new UsageError(
          `Alertmanager could not be queried: ${messageOf(error)}. Run npx consortium status`,
        );
      });
      const delivered = deliveries.length > 0 && deliveries.every(({ failure }) => !failure);
      const lines = deliveries.map(({ integration, failure }) =>
        sanitize(`${integration}: ${failure ? `not delivered: ${failure}` : "delivered"}`),
      );
      const text = `${lines.join("\n") || "not delivered: the alert is silenced or inhibited, or its receiver has no integration"}\n`;
      return { report: { ...report, delivered, deliveries }, text, status: delivered ? 0 : 1 };
    };
    return { report, change: { confirm: false, audit: { alert: labels.alertname }, apply } };
  },
};

export const monitoring: ParentCommand = {
  name: "monitoring",
  summary: "Test notifications, or export Prometheus and Grafana files",
  details: `
Monitoring needs consortium:monitoring in the stack file. See docs/guides/monitoring.md.

Examples:
  npx consortium monitoring test --stack prod
  npx consortium monitoring export monitoring --stack prod

Exit status: see each subcommand.`,
  subcommands: [test, exportFiles],
};
