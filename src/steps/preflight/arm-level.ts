import type { ArmLevel } from "../../config/cpu-type.js";

/**
 * Extensions that came with ARMv8.2-A, by their names in `/proc/cpuinfo` (Linux,
 * Documentation/arch/arm64/elf_hwcaps.rst). MongoDB's image detects ARMv8.2 by them (docker-library/mongo,
 * docker-entrypoint.sh; SERVER-71772). Only `dcpop` (FEAT_DPB) is in every ARMv8.2, and older kernels do not name it,
 * so any one of them is enough.
 */
const v82Features = ["dcpop", "fphp", "asimddp", "sha3", "sha512", "sm3", "sm4", "sve"];

/** Large System Extensions (FEAT_LSE), part of every ARMv8.1 and later. Code built for ARMv8.2 uses them. */
const v81Feature = "atomics";

/**
 * Returns the ARM level of a server from the features of each CPU type. A process may run on any CPU, so the weakest
 * counts. ARMv8.1 counts as v8.0, since no deployed software depends on the difference.
 */
export function armLevelOf(kinds: readonly (readonly string[])[]): ArmLevel {
  const isV82 = (features: readonly string[]) =>
    features.includes(v81Feature) && v82Features.some((feature) => features.includes(feature));
  return kinds.length > 0 && kinds.every(isV82) ? "v8.2" : "v8.0";
}
