import { nameIn, type StateExport } from "./state.js";

/**
 * Taints a service's keys in the state, so that the next `pulumi up` generates new keys and certificates. The taint
 * survives interrupted updates. Only the old keys are unprotected.
 */
export function withNewKeys(state: StateExport, service: string): StateExport {
  const { resources = [], ...deployment } = state.deployment ?? {};
  return {
    ...state,
    deployment: {
      ...deployment,
      resources: resources.map((resource) =>
        resource.type === "tls:index/privateKey:PrivateKey" &&
        nameIn(resource.urn).startsWith(`${service}-`) &&
        resource.delete !== true
          ? { ...resource, protect: false, taint: true }
          : resource,
      ),
    },
  };
}
