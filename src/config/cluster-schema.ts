import { z } from "zod";
import { bytes, domain, port } from "./server-schema.js";

/** A namespace name: one lower-case DNS label. */
const label = z
  .string()
  .regex(
    /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/,
    "lower-case letters, digits and hyphens, at most 63 characters",
  )
  .meta({ examples: ["ledger"] });

const objectName = z
  .string()
  .regex(/^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$/, "lower-case letters, digits, dots and hyphens");

/** Key of a label or an annotation. */
const key = z
  .string()
  .regex(
    /^(?!pulumi\.com\/)([a-z0-9.-]+\/)?[A-Za-z0-9]([\w.-]{0,61}[A-Za-z0-9])?$/,
    "NAME or DOMAIN/NAME, with a domain other than pulumi.com",
  );

const labelValue = z
  .string()
  .regex(/^([A-Za-z0-9]([\w.-]{0,61}[A-Za-z0-9])?)?$/, "letters, digits and _ . -, at most 63 characters");

const host = z
  .string()
  .regex(
    /^([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)*[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/,
    "a lower-case host name or an IPv4 address, without a port",
  )
  .meta({
    description:
      "Host name or address that applications connect to. The value is included in the services' TLS certificates, so changing it replaces the pods.",
    examples: ["ledger.example.com"],
  });

const outside = z.discriminatedUnion("type", [
  z.strictObject({
    type: z.literal("LoadBalancer").meta({ description: "One load balancer per client-facing service." }),
    annotations: z
      .record(key, z.string())
      .default({})
      .meta({ description: "Service annotations, e.g. to request an internal load balancer." }),
  }),
  z.strictObject({
    type: z
      .literal("NodePort")
      .meta({ description: "One node port per client-facing service, allocated by the cluster." }),
    host,
  }),
  z.strictObject({
    type: z
      .literal("TLSRoute")
      .meta({ description: "One shared gateway port, routed by SNI. Requires Gateway API 1.5." }),
    host,
    port: port.default(443).meta({ description: "Port that applications connect to." }),
    gateway: z
      .strictObject({
        name: objectName.meta({ description: "Name of the Gateway." }),
        namespace: label.meta({ description: "Namespace of the Gateway." }),
      })
      .meta({
        description:
          "Gateway to use. It must have a TLS listener in Passthrough mode and must allow routes from the stack's namespace.",
      }),
  }),
]);

/** The Kubernetes cluster as declared in the stack file. The preflight verifies these settings. */
export const cluster = z.strictObject({
  context: z.string().min(1).meta({
    description:
      "Context in the kubeconfig (`KUBECONFIG`, or `~/.kube/config` if unset). The current context is never used.",
    remedy: "use a context listed by: kubectl config get-contexts",
  }),
  namespace: label.meta({
    description: "Namespace for all objects. Each stack needs its own namespace. Immutable.",
  }),
  createNamespace: z.boolean().default(false).meta({
    description:
      "Create the namespace with the restricted Pod Security Standard. The namespace is deleted when the stack's data is deleted.",
  }),
  storageClass: objectName
    .optional()
    .meta({ description: "StorageClass for new volumes. Default: the cluster's default class." }),
  disks: z
    .record(
      z.string(),
      bytes.refine((size) => size >= 1024 ** 2, "1MiB or more"),
    )
    .default({})
    .meta({
      description:
        "Volume size by role. Default: set by the tier. A volume can be expanded if its StorageClass allows it, but cannot shrink.",
      examples: [{ peer: "500GiB" }],
    }),
  nodes: z
    .record(key, labelValue)
    .default({})
    .meta({
      description:
        "Node selector for all pods. Default: any node. The pods also tolerate taints that have the same keys and values as the selector.",
      examples: [{ pool: "ledger" }],
    }),
  spread: z.enum(["required", "preferred"]).default("required").meta({
    description:
      "Whether the pod affinity rules are required or only preferred. The rules place each quorum member on a separate node, and each dependent pod on the same node as the service that calls it. Spreading across zones is always preferred.",
  }),
  user: z
    .int()
    .min(1)
    .max(2 ** 31 - 1)
    .default(1000)
    .meta({ description: "User and group ID of all containers." }),
  domain: domain
    .default("cluster.local")
    .meta({ description: "The cluster's DNS domain.", examples: ["cluster.local"] }),
  outside: outside.optional().meta({
    description:
      "Exposes the client-facing services to applications outside the cluster. Default: not exposed.",
  }),
});

/** Cluster settings with defaults applied. Sizes are in bytes. */
export type ClusterSettings = z.output<typeof cluster>;
