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

/** The user's labels or annotations. The stack's own keys start with `consortium.`. */
const ownKey = key.regex(/^(?!consortium\.[^/]*$)/, "a key that does not start with consortium.");
const labels = z.record(ownKey, labelValue).default({});
const annotations = z.record(ownKey, z.string()).default({});

const cidr = z
  .union([z.cidrv4(), z.cidrv6()], { error: "an address range, e.g. 10.0.0.0/8" })
  .meta({ examples: ["10.0.0.0/8"] });

const toleration = z
  .strictObject({
    key: key
      .optional()
      .meta({ description: "Key of the taint. Default: any key, which needs `operator: Exists`." }),
    operator: z
      .enum(["Equal", "Exists"])
      .optional()
      .meta({ description: "`Exists` matches any value. Default: `Equal`." }),
    value: labelValue.optional().meta({ description: "Value of the taint." }),
    effect: z
      .enum(["NoSchedule", "PreferNoSchedule", "NoExecute"])
      .optional()
      .meta({ description: "Effect of the taint. Default: any effect." }),
    tolerationSeconds: z
      .int()
      .min(0)
      .optional()
      .meta({ description: "Time until a `NoExecute` taint evicts the pod. Default: never." }),
  })
  .meta({ examples: [{ key: "dedicated", value: "ledger", effect: "NoSchedule" }] });

const destination = z
  .strictObject({
    to: z.union([label, cidr], { error: "a namespace, or an address range such as 10.0.0.0/8" }).meta({
      description: "A namespace, or an address range outside the cluster.",
      examples: ["istio-system"],
    }),
    ports: z
      .array(port)
      .min(1)
      .optional()
      .meta({ description: "TCP ports. Default: all ports and protocols." }),
  })
  .meta({ examples: [{ to: "istio-system", ports: [15012] }] });

/** The settings that apply to all pods, and that a role can extend. Changing any but `egress` replaces the pods. */
const podSettings = {
  labels: labels.meta({
    description: "Labels of the pods and of all other objects. Changing them replaces the pods.",
    examples: [{ "app.kubernetes.io/name": "ledger" }],
  }),
  podAnnotations: annotations.meta({
    description: "Annotations of the pods. Changing them replaces the pods.",
    examples: [{ "cluster-autoscaler.kubernetes.io/safe-to-evict": "false" }],
  }),
  priorityClass: objectName
    .optional()
    .meta({ description: "Name of an existing PriorityClass for the pods." }),
  serviceAccount: objectName.optional().meta({
    description:
      "Name of an existing ServiceAccount for the pods. Its token is not mounted. Default: `default`.",
  }),
  egress: z.array(destination).default([]).meta({
    description:
      "Additional destinations for pods whose egress is restricted: those that run smart contracts always, and the others with `restrictEgress`. A pod with any destination can also use DNS.",
  }),
};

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

const exposure = {
  roles: z
    .array(z.string())
    .min(1)
    .optional()
    .meta({
      description: "The roles to expose. Default: all roles that clients can connect to.",
      examples: [["peer"]],
    }),
  annotations: annotations.meta({
    description: "Annotations of the exposing Services or routes, e.g. to request an internal load balancer.",
  }),
  services: z
    .record(
      z.string(),
      z.strictObject({
        host: host.optional().meta({
          description:
            "Host name or address at which applications reach this service. You maintain its DNS record. The value is included in the service's TLS certificate, so changing it replaces the pod.",
        }),
        annotations: annotations.meta({ description: "Additional annotations, e.g. for a static address." }),
        port: port.optional().meta({
          description:
            "Port of the load balancer, only with `LoadBalancer`. On k3s, each needs a different one. On EKS, keep the default. Default: the service's own port.",
        }),
      }),
    )
    .default({})
    .meta({
      description: "Settings for single services, by the service's full name.",
      examples: [{ "peer0.org1.example.com": { host: "peer0.bank.example" } }],
    }),
};

const outside = z.discriminatedUnion("type", [
  z.strictObject({
    type: z.literal("LoadBalancer").meta({ description: "One load balancer per client-facing service." }),
    ...exposure,
    sourceRanges: z
      .array(cidr)
      .min(1)
      .optional()
      .meta({
        description:
          "The client addresses that the load balancers accept. An update requires it. `[0.0.0.0/0]` accepts any address.",
        examples: [["10.0.0.0/8"]],
      }),
    class: key.optional().meta({
      description:
        "`loadBalancerClass` of the Services. It cannot change while they exist. Default: the cluster's default.",
      examples: ["service.k8s.aws/nlb"],
    }),
  }),
  z.strictObject({
    type: z
      .literal("NodePort")
      .meta({ description: "One node port per client-facing service, allocated by the cluster." }),
    host,
    ...exposure,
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
    ...exposure,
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
      "Create the namespace with the restricted Pod Security Standard. The namespace is deleted with the stack's data, unless it has other PersistentVolumeClaims.",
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
  tolerations: z.array(toleration).default([]).meta({
    description: "Tolerations of all pods, in the format of Kubernetes. Changing them replaces the pods.",
  }),
  ...podSettings,
  annotations: annotations.meta({ description: "Annotations of all objects except the pods." }),
  pullSecrets: z
    .array(objectName)
    .default([])
    .meta({
      description: "Names of existing image pull Secrets in the namespace. Changing them replaces the pods.",
      examples: [["registry-login"]],
    }),
  restrictEgress: z.boolean().default(false).meta({
    description:
      "Allow egress to DNS, to the stack's pods and to `egress`, and no other. Required in a namespace that denies egress by default.",
  }),
  roles: z
    .record(z.string(), z.strictObject(podSettings))
    .default({})
    .meta({
      description:
        "Settings for the pods of one role and their objects. Maps and lists extend the settings for all pods, and names replace them.",
      examples: [{ peer: { priorityClass: "ledger-critical" } }],
    }),
  spread: z.enum(["required", "preferred"]).default("required").meta({
    description:
      "Whether the members of a quorum must run on separate nodes, or only prefer to. Spreading across zones is always preferred.",
  }),
  colocate: z.enum(["required", "preferred"]).optional().meta({
    description:
      "Whether a pod that runs a smart contract must run on the node of the service that calls it, or only prefers to. Use `preferred` with a node autoscaler, which cannot add room to that node. Default: the value of `spread`. Changing it replaces those pods.",
  }),
  user: z
    .int()
    .min(1)
    .max(2 ** 31 - 1)
    .default(1000)
    .meta({ description: "User and group ID of all containers." }),
  seLinuxLevel: z.enum(["stack", "cluster"]).optional().meta({
    description:
      "Who assigns the SELinux level that a pod shares with the temporary pods on its volumes. Use `cluster` only if the cluster gives all pods of a namespace the same level. Default: `cluster` if `user` is in OpenShift's range, from 1000000000, and otherwise `stack`. Changing it replaces the pods.",
  }),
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
