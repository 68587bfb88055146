import type { RoleTraits } from "../model/role-traits.js";

/** Role of the stack's own registry, which belongs to no network. */
export const registryRole = "registry";

/** The registry starts before everything else. */
export const registryPhase = "registry";

/** Traits of the registry, from which every server pulls its images. */
export const registryTraits: RoleTraits = {
  title: "Registry",
  callers: { registry: ["everyone"] },
  reservedEnv: [
    {
      pattern: /^REGISTRY_(STORAGE|AUTH|HTTP_(ADDR|NET|HOST|PREFIX|TLS)|CONFIGURATION_PATH)|^REGISTRY_HTTP=/,
      reason: "the servers depend on the registry's address, certificate, account and stored images",
    },
  ],
  tunableEnv: /^OTEL_/,
  backup: "rebuilt",
  dataPaths: () => ["/var/lib/registry"],
};
