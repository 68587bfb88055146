/** The settings and the plan of the last update that passed the preflight. They hold no secret. */
import { gzipSync } from "node:zlib";
import { z } from "zod";
import { readCompressed } from "./read.js";
import type { State } from "./resources.js";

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
