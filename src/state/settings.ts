/** The settings and the plan of the last update that passed the preflight. Its secrets are a separate, encrypted output. */
import { gzipSync } from "node:zlib";
import { z } from "zod";
import { readCompressed } from "./read.js";
import { ofType, revealSecrets, type State } from "./resources.js";

/** The record is the output of a component, which Pulumi does not count as a change. */
export const settingsType = "consortium:index:Settings";

export interface AppliedSettings<Plan> {
  /** The result of `comparableSettings`. */
  readonly settings: unknown;
  /** The settings as written, without secrets. Commands read them if they have no stack file. */
  readonly written: Readonly<Record<string, unknown>>;
  /** Set if `Consortium.create` has passed them. */
  readonly isInCode?: true | undefined;
  /** The settings of the last complete update before this one, if they differ. A revert returns to them. */
  readonly preceding?: unknown;
  /** The settings alone do not determine it, because it also depends on sources, packages and partners' files. */
  readonly plan: Plan;
  readonly fingerprints?: Fingerprints;
  /** What else the update has read from the project, so that a renewal can repeat it. Releases before 0.4.0 stored none. */
  readonly inputs?: unknown;
}

/** The secrets that the update has passed to the services. */
export interface AppliedSecrets<Secret = string> {
  /** Environment values and CA keys, by material name. */
  readonly env: Readonly<Record<string, Secret>>;
  /** Passwords from vendor packages, by their names in the plan. */
  readonly packages: Readonly<Record<string, string>>;
  readonly registryPassword?: Secret | undefined;
  readonly alertmanagerConfig?: string | undefined;
}

/** Digests of public values, by name. */
export type Digests = Readonly<Record<string, string>>;

/** What the next summary compares, in addition to the settings. */
export interface Fingerprints {
  /** The sources that the stack builds, by image name. */
  readonly sources: Digests;
  /** The files of each of these sources. */
  readonly sourceFiles?: Readonly<Record<string, Digests>> | undefined;
  /** The key, issuer, names and lifetime of each certificate, by resource name. */
  readonly certificates: Digests;
  readonly services: Readonly<Record<string, ServiceFingerprint>>;
}

interface ServiceFingerprint {
  /** The planned parts, such as `variable NAME` or `file PATH`. */
  readonly parts: Digests;
  /** What the update had to replace. While the workload still has this `spec`, the update has not reached it. */
  readonly running?: { readonly spec: string; readonly parts: Digests };
}

/** Returns the record's outputs. They are compressed, because each checkpoint writes them. */
export function settingsOutput(applied: AppliedSettings<unknown>): string {
  return gzipSync(JSON.stringify(applied)).toString("base64");
}

/** @throws StatusError */
export function readSettingsRecord(state: State): AppliedSettings<unknown> | undefined {
  return readCompressed(state, settingsType, z.object({ plan: z.object({}) }));
}

/** Returns undefined unless the state is decrypted. */
export function readAppliedSecrets(state: State): AppliedSecrets | undefined {
  return revealSecrets(ofType(state, settingsType)[0]?.outputs?.secrets) as AppliedSecrets | undefined;
}
