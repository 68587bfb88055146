import { z } from "zod";
import { bytes } from "./server-schema.js";

const MiB = 1024 ** 2;

/** Docker accepts at most 262144 CPU shares, which is 256 CPUs. */
const cpuCount = z
  .number()
  .min(0.01, { abort: true })
  .max(256)
  .refine((count) => Number(count.toFixed(2)) === count, "at most two decimals")
  .meta({ examples: [2] });

/** Environment variables by name. The Pulumi program recognises their values by this schema. */
export const environment = z.record(
  z.string().regex(/^[A-Za-z_][A-Za-z0-9_]*$/, "letters, digits and _, not starting with a digit"),
  z
    .string()
    .refine((value) => !value.includes("\0"), "text without NUL characters")
    .meta({ secret: true }),
);

/** The keys that override a tier's sizes and add environment variables, for a role or for one service. */
export const overrideFields = {
  cpus: cpuCount.optional().meta({
    description:
      "Reserved CPUs: Docker CPU shares, or a Kubernetes request. The service may also use idle CPUs. Default: set by the tier.",
  }),
  cpuLimit: cpuCount.optional().meta({ description: "Maximum number of CPUs. Default: no limit." }),
  memory: bytes
    .refine((size) => size >= 32 * MiB, "32MiB or more")
    .optional()
    .meta({
      description:
        "Memory limit. A heap size that the tier sets changes in proportion. Default: set by the tier.",
      examples: ["512MiB"],
    }),
  disk: bytes
    .refine((size) => size >= 32 * MiB, "32MiB or more")
    .optional()
    .meta({ description: "Disk space to plan for the service's data. Default: set by the tier." }),
  openFiles: z
    .int()
    .min(1024)
    .max(1_073_741_816)
    .optional()
    .meta({
      description:
        "Maximum number of open files and connections (`nofile`), on servers. Default: 16384 in the trial tier, otherwise 100000.",
      examples: [65_536],
    }),
  env: environment.optional().meta({
    description:
      "Additional environment variables, as strings. Plans show the values, except for Pulumi secrets. Variables that consortium manages are rejected.",
    examples: [{ GOGC: "200" }],
  }),
};

const override = z.strictObject(overrideFields);

/** Overrides by role or service name. */
export const overrides = z.record(z.string().min(1), override).default({}).meta({
  description:
    "Resources and environment variables by role or by service name, as `status` shows them, but without a port in the name. A service's own settings take precedence over those of its role.",
});

/** The overrides of a role or service, with sizes in bytes. */
export type OverrideSettings = z.output<typeof override>;
