import { connectApi } from "../../../src/runtime/kubernetes/api.js";
import { ClusterError } from "../../../src/runtime/kubernetes/errors.js";
import { resources } from "../../../src/runtime/kubernetes/paths.js";
import type { ProviderInstance, ProviderPackage } from "../rpc/kind.js";
import { objectKind } from "./object.js";

/** Options of the official provider that the fallback provider cannot disable. The program must enable them. */
const assumed = ["enableSecretMutable", "upsertExistingObjects"];

/** Creates the kubernetes provider, with one instance per kubernetes.Provider. */
export function kubernetesPackage(version: string): ProviderPackage {
  return { name: "kubernetes", version, instance };
}

function instance(): ProviderInstance {
  let context: string | undefined;
  const kind = objectKind(async () => {
    if (context === undefined) throw new ClusterError("the provider's context is not known yet");
    return connectApi({ context });
  });
  const types = Object.entries({ ...resources, Namespace: ["v1"] }).map(
    ([name, [version]]) => `kubernetes:${version === "v1" ? "core/v1" : version}:${name}`,
  );
  return {
    kinds: Object.fromEntries(types.map((type) => [type, kind])),
    checkConfig: (given) => [
      ...[
        ...(given.has("context") ? [] : ["context"]),
        ...assumed.filter((option) => !given.flag(option)),
      ].map((property) => ({
        property,
        reason: `the fallback provider requires ${property} to be set`,
      })),
      ...["kubeconfig", "cluster", "namespace", "renderYamlToDirectory"]
        .filter((property) => given.has(property))
        .map((property) => ({ property, reason: `${property} is not supported by the fallback provider` })),
    ],
    replacesConfig: (key) => key === "clusterIdentifier",
    configure(given) {
      context = given.text("context");
    },
  };
}
