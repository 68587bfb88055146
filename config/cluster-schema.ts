import { z } from "zod";
import { bytes, domain, port } from "./server-schema.js";

/** Name of a namespace: one DNS label in lower case. */
const label = z
  .string()
  .regex(/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/, "lower-case letters, digits and hyphens, at most 63")
  .meta({ examples: ["fabric"] });

const objectName = z
  .string()
  .regex(/^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$/, "lower-case letters, digits, dots and hyphens");

/** Key of a label or an annotation. */
const key = z
  .string()
  .regex(
    /^(?!pulumi\.com\/)([a-z0-9.-]+\/)?[A-Za-z0-9]([\w.-]{0,61}[A-Za-z0-9])?$/,
    "NAME or DOMAIN/NAME, not of pulumi.com",
  );

const labelValue = z
  .string()
  .regex(/^([A-Za-z0-9]([\w.-]{0,61}[A-Za-z0-9])?)?$/, "letters, digits and _ . -, at most 63");

const host = z
  .string()
  .regex(
    /^([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)*[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/,
    "a lower-case host name or an IPv4 address, without a port",
  )
  .meta({
    description:
      "Name or address that applications dial. It stands in the nodes' certificates, so a change replaces their pods.",
    examples: ["fabric.example.com"],
  });

const outside = z.discriminatedUnion("type", [
  z.strictObject({
    type: z.literal("LoadBalancer").meta({ description: "A load balancer for each peer and orderer." }),
    annotations: z
      .record(key, z.string())
      .default({})
      .meta({ description: "For the cloud, e.g. to ask for an internal one." }),
  }),
  z.strictObject({
    type: z
      .literal("NodePort")
      .meta({ description: "A port on every node of the cluster for each. The cluster chooses it." }),
    host,
  }),
  z.strictObject({
    type: z
      .literal("TLSRoute")
      .meta({ description: "One port of a gateway for all, told apart by SNI. Needs Gateway API 1.5." }),
    host,
    port: port.default(443).meta({ description: "Port that applications dial." }),
    gateway: z
      .strictObject({
        name: objectName.meta({ description: "Its name." }),
        namespace: label.meta({ description: "Its namespace." }),
      })
      .meta({
        description: "A Gateway with a TLS listener in mode Passthrough that allows routes of our namespace.",
      }),
  }),
]);

/** A Kubernetes cluster as the user describes it. Preflight verifies it. */
export const cluster = z.strictObject({
  context: z.string().min(1).meta({
    description:
      "Context in the operator's kubeconfig (`KUBECONFIG`, else `~/.kube/config`). The current context is never used.",
    remedy: "name one of: kubectl config get-contexts",
  }),
  namespace: label.meta({ description: "Namespace of everything. One stack a namespace; frozen." }),
  createNamespace: z.boolean().default(false).meta({
    description: "Create the namespace, with restricted pod security. It is deleted together with the data.",
  }),
  storageClass: objectName
    .optional()
    .meta({ description: "Class of new volumes. Default: the cluster's default class." }),
  disks: z
    .record(
      z.string(),
      bytes.refine((size) => size >= 1024 ** 2, "1MiB or more"),
    )
    .default({})
    .meta({
      description:
        "Size of each volume by role. Default: the tier's. A volume can grow if its class allows it, and never shrinks.",
      examples: [{ peer: "500GiB" }],
    }),
  nodes: z
    .record(key, labelValue)
    .default({})
    .meta({
      description:
        "Labels of the nodes that may run pods. Default: any node. Taints with these keys and values are tolerated.",
      examples: [{ pool: "ledger" }],
    }),
  spread: z.enum(["required", "preferred"]).default("required").meta({
    description:
      "Whether each member of a quorum must have a node of its own, and each chaincode that of its peer. Different zones are always preferred.",
  }),
  user: z
    .int()
    .min(1)
    .max(2 ** 31 - 1)
    .default(1000)
    .meta({ description: "User and group id of all containers." }),
  domain: domain
    .default("cluster.local")
    .meta({ description: "The cluster's DNS domain.", examples: ["cluster.local"] }),
  outside: outside.optional().meta({
    description: "How applications outside the cluster reach peers and orderers. Default: they do not.",
  }),
});

/** A cluster with every default filled in. Sizes are bytes. */
export type ClusterSettings = z.output<typeof cluster>;
