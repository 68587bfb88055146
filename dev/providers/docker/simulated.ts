import { sha256 } from "../../../src/protocols/formats/sha256.js";
import type { Kind, ProviderPackage } from "../rpc/kind.js";

/** The variable that replaces every Docker daemon by {@link simulatedDocker}. */
export const simulatedVariable = "CONSORTIUM_SIMULATED_DOCKER";

/** Returns a Docker provider that validates and compares inputs like the given one, but connects to no daemon. */
export function simulatedDocker(docker: ProviderPackage): ProviderPackage {
  const simulate = ({ read: _, update: __, delete: ___, ...kind }: Kind): Kind => ({
    ...kind,
    create: async ({ urn }, inputs) => ({
      id: sha256(`${urn} ${Math.random()}`),
      outputs: kind.computed.includes("imageId")
        ? { imageId: `sha256:${sha256(inputs.requiredText("name"))}` }
        : {},
    }),
  });
  return {
    ...docker,
    instance() {
      const instance = docker.instance();
      const kinds = Object.entries(instance.kinds).map(([type, kind]) => [type, simulate(kind)]);
      return { ...instance, kinds: Object.fromEntries(kinds) };
    },
  };
}
