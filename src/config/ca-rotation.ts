import { z } from "zod";

/** A date and time in UTC, as ISO 8601. */
export const timestamp = z
  .string()
  // YAML tools drop the quotes around a timestamp, and Pulumi then converts it to Go's time format.
  .overwrite((text) => text.replace(/^(\S+) (\S+) \+0000 UTC$/, "$1T$2Z"))
  .check(z.iso.datetime());

/** The phases of a CA rotation, in order. Each is applied by one `pulumi up`. */
export const rotationPhases = ["trust", "reissue", "complete"] as const;

/** The latest rotation of a set of CAs. */
export const caRotation = z.strictObject({
  generation: z
    .int()
    .min(2)
    .max(1000)
    .meta({
      description: "Generation of the new CAs. The first CAs have generation 1.",
      examples: [2],
    }),
  phase: z.enum(rotationPhases).meta({
    description:
      "`trust`: the old and the new CAs are trusted. `reissue`: nodes and users get new keys from the new CAs. `complete`: the old CAs are removed.",
  }),
  date: timestamp.meta({
    description: "When the phase was requested, UTC.",
    examples: ["2026-12-01T09:30:00Z"],
  }),
});

export type CaRotation = z.output<typeof caRotation>;
