import type { LoadedSettings } from "../../config/load.js";
import { networkKeys } from "../../config/networks.js";
import type { Rule } from "./rule.js";

/** A stack with only servers has nothing to deploy. */
export const networkMissing: Rule<LoadedSettings> = {
  id: "network-missing",
  severity: "error",
  holds: "the stack must define at least one network",
  source: "project rule",
  check(settings, at) {
    if (networkKeys.some((key) => settings[key] !== undefined)) return [];
    return [
      at(["config"], {
        message: "the stack defines no network",
        found: "nothing",
        allowed: `at least one of ${networkKeys.map((key) => `consortium:${key}`).join(", ")}`,
        remedy: "start from Pulumi.prod.yaml",
      }),
    ];
  },
};
