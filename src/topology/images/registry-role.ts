import type { RoleTraits } from "../model/role-traits.js";

/** Role of the stack's own registry, which belongs to no network. */
export const registryRole = "registry";

/** The registry starts before everything else. */
export const registryPhase = "registry";

/** Traits of the registry, from which every server pulls its images. */
export const registryTraits: RoleTraits = {
  title: "Registry",
  callers: { registry: ["everyone"] },
  dataPaths: () => ["/var/lib/registry"],
};
