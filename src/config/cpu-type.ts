/** The CPU types that a server can declare. `arm64` may be followed by an Arm architecture version. */
export const cpuTypes = ["amd64", "arm64", "arm64-v8.0", "arm64-v8.2"] as const;
export type CpuType = (typeof cpuTypes)[number];

/** The Arm architecture versions that affect which images can run: ARMv8.0-A and ARMv8.2-A. */
export type ArmLevel = "v8.0" | "v8.2";

const levels: Readonly<Partial<Record<CpuType, ArmLevel>>> = { "arm64-v8.0": "v8.0", "arm64-v8.2": "v8.2" };

/** The CPU properties that determine which software can run. */
export interface Architecture {
  /** Determines which images are selected. */
  readonly arch: "amd64" | "arm64";
  /** The declared Arm architecture version. Software built for a later version fails with "illegal instruction". */
  readonly armLevel?: ArmLevel;
}

/** Returns the architecture of a CPU type, and its Arm architecture version if one is declared. */
export function parseCpuType(cpuType: CpuType): Architecture {
  const level = levels[cpuType];
  return { arch: cpuType === "amd64" ? "amd64" : "arm64", ...(level ? { armLevel: level } : {}) };
}
