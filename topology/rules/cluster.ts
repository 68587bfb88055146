import { suggestion } from "../../config/findings.js";
import type { LoadedSettings } from "../../config/load.js";
import { kinds } from "../networks.js";
import { inPods } from "../placement/in-pods.js";
import { groupedBy } from "../services-on.js";
import { type Rule, repeated } from "./rule.js";

/** A StatefulSet labels its pod with its own name, a hyphen and a hash of up to 10 characters. A label has 63. */
const longestName = 52;

const serversOnly: Rule<LoadedSettings> = {
  id: "servers-only",
  severity: "error",
  holds: "a stack on a cluster has nothing that needs servers",
  source: "own",
  check(settings, at) {
    if (!settings.cluster) return [];
    const about = { found: "a cluster", allowed: "servers" };
    const networks = kinds
      .filter(({ key, moved }) => !moved && settings[key])
      .map(({ key }) =>
        at([key], {
          ...about,
          message: "this network runs on servers only",
          remedy: "move it to a stack of its own with servers",
        }),
      );
    if (!settings.images.registry) return networks;
    return [
      ...networks,
      at(["images", "registry"], {
        ...about,
        message: "the nodes of a cluster would not trust our own registry",
        remedy: "remove it; name the images in images.references, or import the archives on every node",
      }),
    ];
  },
};

const podName: Rule<LoadedSettings> = {
  id: "pod-name",
  severity: "error",
  holds: `on a cluster a node's full name begins with a letter, has at most ${longestName} characters, and is its own when dots become hyphens`,
  source: "Kubernetes: Service names are RFC 1035 labels; the label controller-revision-hash of StatefulSets",
  check(settings, at) {
    if (!settings.cluster) return [];
    const pods = kinds.filter(({ moved }) => moved).flatMap((kind) => kind.servers(inPods(settings)));
    const twice = repeated(pods, ({ server }) => server).flatMap(([, ...later]) => later);
    // Nodes of one list share their domain, so one that is too long is one mistake.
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
          "the name of its pod is too long",
          `at most ${longestName} characters`,
          `shorten its name or its domain by ${surplus}`,
        );
      if (!/^[a-z]/.test(pod.server))
        return refuse("a Service cannot have this name", "a letter first", "rename it");
      return twice.includes(pod)
        ? refuse("two pods would be called alike", "one pod of a name", "rename it")
        : [];
    });
  },
};

const diskRole: Rule<LoadedSettings> = {
  id: "disk-role",
  severity: "error",
  holds: "`cluster.disks` names roles that keep data",
  source: "own",
  check({ cluster }, at) {
    const known = kinds
      .filter(({ moved }) => moved)
      .flatMap(({ roles }) => Object.keys(roles).filter((role) => roles[role]?.dataPaths));
    return Object.keys(cluster?.disks ?? {})
      .filter((role) => !known.includes(role))
      .map((role) =>
        at(["cluster", "disks", role], {
          message: "no such role keeps data",
          found: role,
          allowed: known.join(", "),
          remedy: suggestion(role, known) ?? "remove it",
        }),
      );
  },
};

/** Rules about a stack that runs on a cluster. What the cluster itself must be like, preflight asks it. */
export const clusterRules: readonly Rule<LoadedSettings>[] = [serversOnly, podName, diskRole];
