import { resolve } from "node:path";
import { z } from "zod";
import type { Finding } from "./findings.js";
import { taggedReference } from "./images-schema.js";
import { readYaml } from "./yaml/yaml-file.js";
import { yamlText } from "./yaml/yaml-writer.js";

const entry = z.strictObject({
  /** What the stack file asked for. The entry applies until this changes. */
  requested: z.string(),
  /** The image's name and tag, without the mirror. */
  image: z.string().regex(taggedReference),
  /** Digest of the index, or of the manifest if the image has no index. */
  digest: z.string().regex(/^sha256:[0-9a-f]{64}$/),
  /** The Linux architectures that the image supports, by their GOARCH names. */
  architectures: z.array(z.string()),
});

/** The version of the lock file. A file without one has version 1. */
const version = 1;

const lockSchema = z.strictObject({
  version: z.literal(version).optional(),
  images: z.record(z.string(), entry),
  releases: z.record(z.string(), z.string().regex(/^[0-9a-f]{64}$/)).optional(),
});

/** An image whose tag was resolved to a digest. */
export type LockedImage = z.output<typeof entry>;

/** The lock file of a stack. */
export interface ImageLock {
  /** Path, relative to the project directory. */
  readonly file: string;
  /** Entries by image name. Empty if the file does not exist. */
  readonly images: ReadonlyMap<string, LockedImage>;
  /** The SHA-256 of each release archive, by `IMAGE VERSION ARCHITECTURE`. */
  readonly releases?: Readonly<Record<string, string>> | undefined;
}

/** Reads a stack's lock file. @param configured the value of `images.lock` */
export function readImageLock(
  configured: string | undefined,
  { stack, directory }: { readonly stack: string; readonly directory: string },
): { readonly lock: ImageLock; readonly findings: readonly Finding[] } {
  const file = configured ?? `Pulumi.${stack}.images.lock`;
  const content = readYaml(resolve(directory, file), file);
  const parsed = lockSchema.safeParse(content.ok ? content.value : undefined);
  const lock = {
    file,
    releases: parsed.data?.releases,
    images: new Map(Object.entries(parsed.data?.images ?? {})),
  };
  const [problem] = content.ok ? [] : content.findings;
  if (parsed.success || (!content.ok && content.isMissing)) return { lock, findings: [] };
  const invalid: Finding = {
    path: problem?.path ?? file,
    rule: "image-lock",
    severity: "error",
    message: "the lock file is invalid",
    found:
      problem?.message ??
      `an unexpected value at ${parsed.error.issues[0]?.path.join(".") || "the top level"}`,
    allowed: "a file that npx consortium images pin wrote",
    remedy: "restore the file from version control, or delete it and run npx consortium images pin",
  };
  const written = content.ok ? Object(content.value).version : undefined;
  if (!(Number.isInteger(written) && written > version)) return { lock, findings: [invalid] };
  const newer = {
    message: "a later version of consortium has written the lock file",
    found: `version ${written}`,
    allowed: `version ${version}`,
    remedy: "install the version of consortium that wrote it",
  };
  return { lock, findings: [{ ...invalid, ...newer }] };
}

/** Renders a lock file, with the entries sorted by name. */
export function imageLockText(
  images: ReadonlyMap<string, LockedImage>,
  releases: Readonly<Record<string, string>>,
): string {
  const text = yamlText(
    { images, ...(Object.keys(releases).length > 0 && { releases }) },
    { sortMapEntries: true },
  );
  return `# Written by npx consortium images pin. Commit this file.\nversion: ${version}\n${text}`;
}
