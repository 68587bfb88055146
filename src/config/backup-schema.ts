import { z } from "zod";
import { secretPlaceholder } from "./errors/redact.js";
import { hostKey, milliseconds } from "./server-schema.js";

/** Every server holds a password that is derived from this one, and could try to guess it offline. */
const passwordLength = 16;

const kept = (what: string, count: number) =>
  z
    .int()
    .min(0)
    .max(10_000)
    .default(count)
    .meta({ description: `Number of ${what} for which the latest backup is kept.` });

export const weekdays = ["Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"] as const;

const timeOfDay = z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/, "a time of day in UTC, such as 02:00");

const common = z.strictObject({
  repository: z
    .string()
    .regex(
      /^((s3|rest):[^\s@?#]+|(azure|b2|gs|swift):[^\s@:]+:[^\s@]+|sftp:(\/\/)?\w[\w.-]*@[\w[][^\s@?#]+)$/,
      "a restic location that starts with s3:, rest:, azure:, b2:, gs:, swift: or sftp:USER@, without a password",
    )
    .meta({
      description:
        "Location in restic's syntax, under which the stack creates its repositories. All servers and the operator's machine must reach it. A local directory and `rclone:` exist on one machine only; serve them over SFTP, with `rest-server` or with `rclone serve restic`.",
      examples: ["s3:https://s3.bank.internal/ledger-backups/prod"],
    }),
  password: z
    .string()
    .refine(
      (text) => text === secretPlaceholder || (text.length >= passwordLength && !/[\0\n]/.test(text)),
      `one line of at least ${passwordLength} characters`,
    )
    .meta({
      secret: true,
      description:
        "Password that encrypts the backups. Keep a copy outside the stack file. It cannot be changed.",
      remedy: "run pulumi config set --secret --path consortium:backup.password",
    }),
  env: z
    .record(
      z.string().regex(/^[A-Z][A-Z0-9_]*$/, "capital letters, digits and _"),
      z
        .string()
        .refine((value) => !value.includes("\0"), "text without NUL characters")
        .meta({ secret: true }),
    )
    .default({})
    .meta({
      description:
        "restic's environment variables for the backend, such as credentials. Every server with data receives them.",
      examples: [{ AWS_DEFAULT_REGION: "eu-central-1" }],
    }),
  key: z
    .string()
    .refine((value) => value.trim() !== "" && !value.includes("\0"), "text without NUL characters")
    .optional()
    .meta({
      secret: true,
      description:
        "For `sftp:`, the private SSH key, without a passphrase. For `gs:`, the service account's JSON key. Every server with data receives it.",
    }),
  hostKey: hostKey.optional().meta({
    description: "For `sftp:`, the server's public SSH host key. Any other key is rejected.",
  }),
  caFile: z.string().min(1).optional().meta({
    projectFile: true,
    description: "PEM file with the CA certificates of the backend, relative to the project directory.",
  }),
  retention: z
    .strictObject({
      last: z.int().min(1).max(10_000).default(3).meta({ description: "Number of latest backups to keep." }),
      daily: kept("days", 7),
      weekly: kept("weeks", 4),
      monthly: kept("months", 0),
    })
    .prefault({})
    .meta({ description: "The backups that `backup prune` keeps, as in `restic forget`." }),
  maxAge: milliseconds.prefault("26h").meta({
    description:
      "`status` warns if the latest backup is older. With a `window`, it is at least the longest time between two backups.",
  }),
  window: z
    .strictObject({
      days: z
        .array(z.enum(weekdays))
        .min(1)
        .default([...weekdays])
        .meta({ description: "The days on which the window begins." }),
      from: timeOfDay.meta({ description: "Its start, in UTC.", examples: ["01:00"] }),
      until: timeOfDay.meta({
        description: "Its end, in UTC. Unless it is later than `from`, it is on the next day.",
        examples: ["05:00"],
      }),
    })
    .optional()
    .meta({
      description:
        "When `maintain` may start a backup. Without it, `maintain` creates only backups that cause no outage.",
    }),
  rehearsalInterval: milliseconds.prefault("720h").meta({
    description: "How often `maintain` rehearses the restore of the latest backup.",
  }),
});

/** The settings of `backup` and `restore`. */
export const backup = common.extend({
  prune: z
    .strictObject({
      repository: common.shape.repository
        .optional()
        .meta({ description: "Another endpoint of the same repositories." }),
      env: common.shape.env.meta({ description: "Variables that replace those of `backup.env`." }),
      key: common.shape.key.meta({ secret: true, description: "Replaces `backup.key`." }),
    })
    .optional()
    .meta({
      description:
        "The access with which `backup prune` deletes. No server receives it, so theirs can be append-only.",
    }),
});

/** The backup settings with defaults applied. `maxAge` and `rehearsalInterval` are in ms. */
export type BackupSettings = z.output<typeof backup>;

/** The backup settings that decide what `maintain` does. They have no secret, so the state has them. */
export const backupSchedule = common.pick({ retention: true, window: true, rehearsalInterval: true }).strip();
