import { z } from "zod";
import { milliseconds, name, port } from "./server-schema.js";

/** The settings of `consortium:monitoring`. */
export const monitoring = z.strictObject({
  server: name.optional().meta({
    description:
      "Server that evaluates the network's health, and runs Prometheus and Alertmanager. Use one without ledger nodes. Omit it on a cluster.",
  }),
  alertmanagerConfig: z.string().min(1).optional().meta({
    secret: true,
    description:
      "Content of `alertmanager.yml`, with the route and the receivers. Required on servers, unless `externalPrometheus` is set.",
    remedy:
      "run pulumi config set --secret --path consortium:monitoring.alertmanagerConfig < alertmanager.yml",
  }),
  externalPrometheus: z.boolean().default(false).meta({
    description:
      "Deploys no Prometheus and no Alertmanager. `npx consortium monitoring export` writes the files for yours. A cluster always uses its Prometheus Operator.",
  }),
  retention: milliseconds
    .prefault("360h")
    .meta({ description: "How long the stack's Prometheus keeps samples." }),
  port: port.default(9190).meta({
    description: "Port on which each server's exporter serves metrics, with mutual TLS.",
  }),
  labels: z
    .record(z.string().min(1), z.string())
    .default({})
    .meta({
      description:
        "On a cluster, the labels by which your Prometheus selects a PodMonitor and a PrometheusRule.",
      examples: [{ release: "kube-prometheus-stack" }],
    }),
  runbookUrl: z
    .string()
    .regex(/^[^\s#{}]+$/, "a URL or path without a fragment")
    .default("node_modules/consortium/docs/reference/alarms.md")
    .meta({
      description: "Location of your copy of docs/reference/alarms.md. Each alert links to its entry there.",
    }),
});
