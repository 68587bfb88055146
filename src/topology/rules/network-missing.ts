import type { LoadedSettings } from "../../config/load.js";
import { networkKeys } from "../../config/networks.js";
import type { Rule } from "./rule.js";

/** A stack with only servers has nothing to deploy. */
export const networkMissing: Rule<LoadedSettings> = {
  id: "network-missing",
  severity: "error",
  holds: "the stack defines at least one network",
  source: "own",
  check(settings, at) {
    if (networkKeys.some((key) => settings[key] !== undefined)) return [];
    return [
      at(["fabric"], {
        message: "the stack defines no network",
        found: "nothing",
        allowed: "consortium:fabric with a version, an ordering service and organisations",
        remedy: "start from Pulumi.prod.yaml",
      }),
    ];
  },
};
