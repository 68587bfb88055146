import { isIP } from "node:net";
import { type Path, suggestion } from "../../config/findings.js";
import type { LoadedSettings } from "../../config/load.js";
import { networkTypes } from "../networks.js";
import { podsOf } from "../plan/kubernetes/pods.js";
import { clientPort } from "../plan/kubernetes/traffic.js";
import { hasCluster, type Plan } from "../plan/model/plan.js";
import { inPods } from "../plan/placement/in-pods.js";
import { type Rule, repeated, type UpdateRule } from "./rule.js";

/** The network types that can run on a cluster. */
const clusterNetworkTypes = networkTypes.filter(({ kubernetes }) => kubernetes);

const serversOnly: Rule<LoadedSettings> = {
  id: "servers-only",
  severity: "error",
  holds: "a stack on a cluster must not use features that require servers",
  source: "project rule",
  check(settings, at) {
    if (!settings.cluster) return [];
    const about = { found: "a cluster", allowed: "servers" };
    const networks = networkTypes
      .filter(({ key, kubernetes }) => !kubernetes && settings[key])
      .map(({ key }) =>
        at([key], {
          ...about,
          message: "this network runs on servers only",
          remedy: "move this network to a separate stack that runs on servers",
        }),
      );
    if (!settings.images.registry) return networks;
    return [
      ...networks,
      at(["images", "registry"], {
        ...about,
        message: "cluster nodes do not trust the stack's registry",
        remedy:
          "remove images.registry; list the images in images.references, or import the archives on every node",
      }),
    ];
  },
};

const podName: Rule<LoadedSettings> = {
  id: "pod-name",
  severity: "error",
  holds: "on a cluster, each node's full name must stay unique when dots are replaced by hyphens",
  source: "Kubernetes: Service names are RFC 1035 labels",
  check(settings, at) {
    if (!settings.cluster) return [];
    const pods = clusterNetworkTypes.flatMap((kind) => kind.servers(inPods(settings)));
    return repeated(pods, ({ server }) => server)
      .flatMap(([, ...later]) => later)
      .map(({ path, server }) =>
        at(path.slice(0, -1), {
          message: "duplicate pod name",
          found: server,
          allowed: "a unique name for each pod",
          remedy: "rename the node",
        }),
      );
  },
};

const diskRole: Rule<LoadedSettings> = {
  id: "disk-role",
  severity: "error",
  holds: "`cluster.disks` must list only roles that store data",
  source: "project rule",
  check({ cluster }, at) {
    const known = clusterNetworkTypes.flatMap(({ roles }) =>
      Object.keys(roles).filter((role) => roles[role]?.dataPaths),
    );
    return Object.keys(cluster?.disks ?? {})
      .filter((role) => !known.includes(role))
      .map((role) =>
        at(["cluster", "disks", role], {
          message: "not a role that stores data",
          found: role,
          allowed: known.join(", "),
          remedy: suggestion(role, known) ?? "remove the entry",
        }),
      );
  },
};

const clusterRole: Rule<LoadedSettings> = {
  id: "cluster-role",
  severity: "error",
  holds:
    "`cluster.roles` must list known roles, and `cluster.outside.roles` only roles that clients connect to",
  source: "project rule",
  check({ cluster }, at) {
    const roles = clusterNetworkTypes.flatMap((kind) => Object.entries(kind.roles));
    const exposable = roles.filter(([, { callers = {} }]) =>
      Object.values(callers).flat().includes("clients"),
    );
    const unlessAmong = (among: typeof roles, path: Path, role: string, message: string) => {
      const known = among.map(([name]) => name);
      const remedy = suggestion(role, known) ?? "remove the entry";
      return known.includes(role)
        ? []
        : [at(path, { message, found: role, allowed: known.join(", "), remedy })];
    };
    return [
      ...Object.keys(cluster?.roles ?? {}).flatMap((role) =>
        unlessAmong(roles, ["cluster", "roles", role], role, "unknown role"),
      ),
      ...(cluster?.outside?.roles ?? []).flatMap((role, index) =>
        unlessAmong(
          exposable,
          ["cluster", "outside", "roles", index],
          role,
          "not a role that clients connect to",
        ),
      ),
    ];
  },
};

/** Which annotation or class makes a load balancer internal depends on the cluster's controller, so neither counts. */
export const balancerRanges: UpdateRule = {
  id: "load-balancer-ranges",
  severity: "error",
  holds: "load balancers must have `sourceRanges`, so that they are public only if the stack file says so",
  source:
    "Kubernetes docs, Service: a cloud provider's load balancer is external unless it is marked as internal",
  check({ settings: { cluster } }, at) {
    if (cluster?.outside?.type !== "LoadBalancer" || cluster.outside.sourceRanges) return [];
    return at(["cluster", "outside", "sourceRanges"], {
      message: "missing, so in a cloud the load balancers may accept connections from the internet",
      found: "nothing",
      allowed: "the address ranges of the clients",
      remedy:
        "add to cluster.outside, for clients in private networks: sourceRanges: [10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16]. To accept any address: sourceRanges: [0.0.0.0/0]",
    });
  },
};

const balancerOpen: Rule<LoadedSettings> = {
  id: "load-balancer-open",
  severity: "warning",
  holds: "outside the trial tier, load balancers should not accept every address",
  source: balancerRanges.source,
  check({ cluster, tier }, at) {
    const outside = cluster?.outside?.type === "LoadBalancer" ? cluster.outside : undefined;
    const open = outside?.sourceRanges?.find((range) => range.endsWith("/0"));
    if (tier === "trial" || open === undefined) return [];
    return at(["cluster", "outside", "sourceRanges"], {
      message: "the load balancers accept connections from any address",
      found: open,
      allowed: "the address ranges of the clients",
      remedy: "list those ranges, or add load-balancer-open to consortium:accept",
    });
  },
};

/** Rules for stacks on a cluster. Preflight checks the cluster itself. */
export const clusterRules: readonly Rule<LoadedSettings>[] = [
  serversOnly,
  podName,
  diskRole,
  clusterRole,
  balancerOpen,
];

/** Settings for a single service name one that is exposed. */
export const exposedService: Rule<Plan> = {
  id: "exposed-service",
  severity: "error",
  holds:
    "`cluster.outside.services` must list only exposed services, with `TLSRoute` each host name only once, and a `port` only with `LoadBalancer`",
  source: "project rule",
  check(plan, at) {
    const outside = plan.cluster?.outside;
    if (!hasCluster(plan) || !outside) return [];
    const candidates = podsOf(plan).flatMap((pod) => (clientPort(pod) ? pod.main : []));
    const exposed = candidates
      .filter(({ role }) => outside.roles?.includes(role) ?? true)
      .map(({ name }) => name);
    const entries = Object.entries(outside.services);
    const routed = entries.filter(([, { host }]) => outside.type === "TLSRoute" && host && !isIP(host));
    const sharing = repeated(routed, ([, { host = "" }]) => host).flatMap(([, ...later]) => later);
    return [
      ...entries
        .filter(([name]) => !exposed.includes(name))
        .map(([name]) => {
          const role = candidates.find((one) => one.name === name)?.role;
          return at(["cluster", "outside", "services", name], {
            message: "not an exposed service",
            found: name,
            allowed: exposed.join(", "),
            remedy: role
              ? `add ${role} to cluster.outside.roles`
              : (suggestion(name, exposed) ?? "remove the entry"),
          });
        }),
      ...entries
        .filter(([, { port }]) => port !== undefined && outside.type !== "LoadBalancer")
        .map(([name, { port }]) =>
          at(["cluster", "outside", "services", name, "port"], {
            message: "only a load balancer has a port of its own",
            found: String(port),
            allowed: `no port with ${outside.type}`,
            remedy: "remove it",
          }),
        ),
      ...sharing.map(([name, { host = "" }]) =>
        at(["cluster", "outside", "services", name, "host"], {
          message: "the gateway routes by host name, and another service has the same one",
          found: host,
          allowed: "a different host name for each service",
          remedy: "remove it, so that the service uses cluster.outside.host",
        }),
      ),
    ];
  },
};
