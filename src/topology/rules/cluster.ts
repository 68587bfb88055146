import { suggestion } from "../../config/findings.js";
import type { LoadedSettings } from "../../config/load.js";
import { networkTypes } from "../networks.js";
import { inPods } from "../placement/in-pods.js";
import { groupedBy } from "../services-on.js";
import { type Rule, repeated } from "./rule.js";

/** A StatefulSet labels its pod with its name, a hyphen and a 10-character hash. A label may have 63 characters. */
const longestName = 52;

/** The network types that can run on a cluster. */
const clusterNetworkTypes = networkTypes.filter(({ reassignServers }) => reassignServers);

const serversOnly: Rule<LoadedSettings> = {
  id: "servers-only",
  severity: "error",
  holds: "a stack on a cluster must not use features that require servers",
  source: "project rule",
  check(settings, at) {
    if (!settings.cluster) return [];
    const about = { found: "a cluster", allowed: "servers" };
    const networks = networkTypes
      .filter(({ key, reassignServers }) => !reassignServers && settings[key])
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
  holds: `on a cluster, each node's full name must start with a letter, have at most ${longestName} characters, and stay unique when dots are replaced by hyphens`,
  source:
    "Kubernetes: Service names are RFC 1035 labels, and the controller-revision-hash label includes the StatefulSet's name",
  check(settings, at) {
    if (!settings.cluster) return [];
    const pods = clusterNetworkTypes.flatMap((kind) => kind.servers(inPods(settings)));
    const twice = repeated(pods, ({ server }) => server).flatMap(([, ...later]) => later);
    // Nodes in one list share their domain, so only the longest name is reported.
    const lists = groupedBy(pods, ({ path }) => path.slice(0, -2).join());
    const longest = [...lists.values()].map((list) =>
      list.reduce((one, other) => (other.server.length > one.server.length ? other : one)),
    );
    return pods.flatMap((pod) => {
      const refuse = (message: string, allowed: string, remedy: string) => [
        at(pod.path.slice(0, -1), { message, found: pod.server, allowed, remedy }),
      ];
      const surplus = pod.server.length - longestName;
      if (surplus > 0 && longest.includes(pod))
        return refuse(
          "the pod name is too long",
          `at most ${longestName} characters`,
          `shorten the node's name or its domain by ${surplus} character${surplus === 1 ? "" : "s"}`,
        );
      if (!/^[a-z]/.test(pod.server))
        return refuse("invalid Service name", "a name that starts with a letter", "rename the node");
      return twice.includes(pod)
        ? refuse("duplicate pod name", "a unique name for each pod", "rename the node")
        : [];
    });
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

/** Rules for stacks on a cluster. Preflight checks the cluster itself. */
export const clusterRules: readonly Rule<LoadedSettings>[] = [serversOnly, podName, diskRole];
