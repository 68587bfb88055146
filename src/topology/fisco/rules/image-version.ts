import type { Rule } from "../../rules/rule.js";
import type { FiscoStack } from "./subject.js";

/** A binary older than `supported_version` does not start. Other release lines use different files. */
export const imageVersion: Rule<FiscoStack> = {
  id: "fisco-image-version",
  severity: "error",
  holds: "if the node image's tag contains a version, it must match `fisco.version`",
  source: "FISCO-BCOS libinitializer/GlobalConfigureInitializer.cpp: InvalidSupportedVersion",
  check({ fisco, images }, at) {
    const [, tag] = /:v?(\d+\.\d+\.\d+)[^/:@]*@/.exec(images.references["fisco-bcos"] ?? "") ?? [];
    if (tag === undefined || tag === fisco.version) return [];
    return [
      at(["images", "references", "fisco-bcos"], {
        message: "the image version does not match the chain",
        found: tag,
        allowed: `${fisco.version}, as in fisco.version`,
        remedy: "use the matching image; change both tag and digest, because the digest selects the image",
      }),
    ];
  },
};
