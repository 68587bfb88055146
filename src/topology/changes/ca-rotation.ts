/** The phases in which CAs are replaced while a network serves: trust both, reissue, remove the old ones. */
import { type CaRotation, rotationPhases } from "../../config/ca-rotation.js";

/** The generations of the trusted CAs. */
export interface CaGenerations {
  /** The generation that issues certificates. */
  readonly issuing: number;
  /** During a rotation: the next generation, or the previous one. */
  readonly other?: number;
}

export function caGenerations(rotation: CaRotation | undefined): CaGenerations {
  const { generation = 1, phase = "complete" } = rotation ?? {};
  if (phase === "trust") return { issuing: generation - 1, other: generation };
  return phase === "reissue" ? { issuing: generation, other: generation - 1 } : { issuing: generation };
}

/** Returns the name of a CA in a generation. Nodes find a CA by its subject, so each generation has its own. */
export function caLabel(name: string, generation: number): string {
  return generation === 1 ? name : `${name}-${generation}`;
}

/** Counts the phases of all rotations so far. */
export function phaseCount(rotation: CaRotation | undefined): number {
  return rotation ? (rotation.generation - 2) * 3 + rotationPhases.indexOf(rotation.phase) + 1 : 0;
}

/** Returns the phase that follows. After `complete`, a new rotation starts. */
export function nextPhase(rotation: CaRotation | undefined, date: string): CaRotation {
  const count = phaseCount(rotation);
  return { generation: Math.floor(count / 3) + 2, phase: rotationPhases[count % 3] ?? "trust", date };
}

/** Why a rotation is refused. */
export interface RotationRefusal {
  readonly message: string;
  readonly remedy: string;
}

/** Returns the words that reset the stack file to the phase in the state. */
export const resetTo = (stored: CaRotation | undefined): string =>
  stored ? `set ${JSON.stringify(stored)}` : "delete the entry";

/** Refuses any phase other than the one in the state and the next one. */
export function phaseOutOfOrder(
  desired: CaRotation | undefined,
  stored: CaRotation | undefined,
): RotationRefusal | undefined {
  const steps = phaseCount(desired) - phaseCount(stored);
  if (steps < 0) return { message: "a CA rotation cannot be reverted", remedy: resetTo(stored) };
  if (steps <= 1) return undefined;
  return {
    message: "each phase of a CA rotation needs its own update",
    remedy: `${resetTo(stored)}, and let npx consortium certs rotate-ca write each phase`,
  };
}

/** Returns the `found` and `allowed` of a finding about a phase. */
export function phaseValues(desired: CaRotation | undefined) {
  return {
    found: desired ? `${desired.phase} of generation ${desired.generation}` : "no entry",
    allowed: "the phase in the Pulumi state, or the next one",
  };
}

/** A change of keys that has started and is not complete. */
export interface PendingRotation {
  /** The revocations that are not complete. `date` is ISO 8601. */
  readonly revoked?: readonly Readonly<Record<"identity" | "date", string>>[];
  readonly phase: string;
  readonly message: string;
  /** The command that continues it, without `--stack`. */
  readonly command: string;
}

/** Describes a CA rotation unless it is complete. @param owner the argument of `certs rotate-ca`, if it takes one */
export function pendingCaRotation(
  started: CaRotation | undefined,
  applied: CaRotation | undefined,
  owner = "",
): PendingRotation[] {
  const isApplied = phaseCount(started) === phaseCount(applied);
  if (!started || (isApplied && started.phase === "complete")) return [];
  return [
    {
      phase: started.phase,
      message: `the CA rotation${owner && ` of ${owner}`} has ${isApplied ? "applied" : "not finished"} its phase ${started.phase}`,
      command: isApplied ? `npx consortium certs rotate-ca ${owner}`.trim() : "pulumi up",
    },
  ];
}
