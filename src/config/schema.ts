import { z } from "zod";
import { backup } from "./backup-schema.js";
import { cluster } from "./cluster-schema.js";
import { dataPolicy, tier } from "./enums.js";
import { images } from "./images-schema.js";
import { monitoring, thresholds } from "./monitoring-schema.js";
import { networkSchemas } from "./networks.js";
import { overrides } from "./overrides.js";
import {
  dockerInstallation,
  host,
  hostKey,
  localSshSettings,
  name,
  port,
  server,
  sharedSsh,
  user,
} from "./server-schema.js";

/** The complete `consortium:` configuration of a stack. Unknown keys are errors. */
export const stackSchema = z.strictObject({
  tier: tier.default("production").meta({
    description:
      "Sets the default CPU reservation, memory limit and disk space of each role. `trial`, `economy` and `production` apply to every network type. `professional` and `enterprise` match the editions of the same names in Huawei Cloud Blockchain Service (BCS), and apply only to the network type that BCS offers.",
  }),
  data: dataPolicy.default("keep").meta({
    description:
      "Retention policy for data volumes on destroy. `keep` protects them. `delete` is intended for demo stacks; outside the trial tier, its destroy needs an acceptance. See docs/guides/teardown.md.",
  }),
  servers: z.record(name, server).optional().meta({
    description: "Servers by name. Set exactly one of `servers`, `inventory` and `cluster`.",
  }),
  inventory: z.string().min(1).optional().meta({
    projectFile: true,
    description:
      "YAML file that contains the `servers` map, relative to the project directory (which contains Pulumi.yaml).",
  }),
  cluster: cluster.optional().meta({
    description:
      "Kubernetes cluster to deploy to instead of servers. Each service runs in a pod. Server names are ignored, so you can use any placeholder, e.g. `peer0: cluster`.",
  }),
  ssh: sharedSsh.optional().meta({
    description: "SSH settings of all servers, including those of an inventory. Jump hosts have their own.",
  }),
  jumpHosts: z
    .record(
      name,
      z.strictObject({
        host: host.meta({ description: "SSH host name or address." }),
        port: port.default(22).meta({ description: "SSH port." }),
        user: user.default("root").meta({ description: "SSH user." }),
        hostKey,
        ...localSshSettings,
      }),
    )
    .default({})
    .meta({
      description: "Bastion hosts that servers reference in `ssh.jump`, each with a pinned host key.",
    }),
  docker: dockerInstallation.optional().meta({
    description:
      "How Docker Engine is installed on servers that have none. An existing installation is not changed.",
  }),
  images,
  overrides,
  backup: z
    .union([backup, z.literal("none")], { error: "a map with the keys repository and password, or none" })
    .transform((value) => (value === "none" ? undefined : value))
    .optional()
    .meta({
      description:
        "Settings of the `npx consortium backup` commands. They deliver the image `restic` to the servers. Outside the trial tier, a new stack needs them, or `none` to run without backups.",
      remedy: "follow docs/guides/backup.md, or write none to run without backups",
    }),
  monitoring: monitoring.optional().meta({
    description:
      "Deploys exporters, and Prometheus with Alertmanager or the objects for your own. No ledger node restarts.",
  }),
  thresholds: thresholds.prefault({}).meta({
    description: "Usage at which `status`, the dashboard and the alerts report a disk or a machine.",
  }),
  accept: z.array(z.string().min(1)).default([]).meta({
    description: "Rule IDs of warnings to suppress. Errors cannot be suppressed.",
  }),
  plainVariables: z
    .array(z.string().min(1))
    .optional()
    .meta({
      description:
        "Names of environment variables and build arguments that look like credentials but hold none. They may be plain text, and plans show their values.",
      examples: [["TOKEN_COLOR"]],
    }),
  ...networkSchemas,
});

/** A stack configuration with defaults applied and units parsed. */
export type StackSettings = z.output<typeof stackSchema>;
/** A stack's configuration as written. */
export type StackInput = z.input<typeof stackSchema>;
export type ServerSettings = z.output<typeof server>;
export type ImageSettings = z.output<typeof images>;
