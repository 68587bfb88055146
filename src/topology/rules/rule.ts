import { unlessAssumed } from "../../config/errors/assumed.js";
import { type Finding, formatPath, type Path, type RuleDescription } from "../../config/findings.js";
import type { LoadedSettings } from "../../config/load.js";
import type { SettingsOrigin } from "../../config/stack-file.js";
import type { Status } from "../../state/status.js";
import type { Packages } from "../plan/context.js";
import type { ImageBuild } from "../plan/images/build.js";
import type { Plan } from "../plan/model/plan.js";
import { groupedBy } from "../plan/services-on.js";

/** A rule violation at one path. */
export interface Violation {
  /** The problem, without a full stop. */
  readonly message: string;
  /** The actual value, in a form that the user recognises. */
  readonly found: string;
  readonly allowed: string;
  readonly remedy: string;
}

/** Rules that belong together on the reference page. */
export interface RuleGroup {
  readonly title: string;
  readonly rules: readonly RuleDescription[];
}

/** A name with its path in the configuration. */
export interface Named {
  readonly name: string;
  readonly path: Path;
}

/** Returns the keys of a configuration map as names. */
export function named(base: Path, map: Readonly<Record<string, unknown>>): Named[] {
  return Object.keys(map).map((name) => ({ name, path: [...base, name] }));
}

/** A required image: its catalogue name and the path of the setting that requires it. */
export interface RequiredImage extends Named {
  /** Each build of the image is a separate service, so planning needs its image ID. */
  readonly byContent?: true;
  /** Set if the stack builds the image from source. */
  readonly build?: ImageBuild | undefined;
  /** The default image. Without it, the stack file must name a source. */
  readonly published?: PublishedImage | undefined;
}

/** An image that its project publishes on Docker Hub. */
export interface PublishedImage {
  /** Repository and tag, e.g. `library/registry:3.0.0`. */
  readonly image: string;
  /** The version in the stack file that selects the tag, if there is one. */
  readonly version?: string;
  /** Set if the image is not published for both amd64 and arm64. */
  readonly architectures?: readonly string[];
}

/** Returns the requirement for a catalogue image. */
export function referenced(name: string, published?: PublishedImage): RequiredImage {
  return { name, path: ["images", "references", name], published };
}

/** Creates a finding of the current rule, at a path relative to the rule's subject. */
export type At = (path: Path, violation: Violation) => Finding;

/** A validation rule for part of the configuration, as a pure function. */
export interface Rule<Subject> extends RuleDescription {
  /** Returns one finding or a list of findings. The list is empty if the rule holds. */
  check(subject: Subject, at: At): Finding | readonly Finding[];
}

/** A valid stack, and the state to which an update would apply it. */
export interface ProposedUpdate {
  /** With their defaults. */
  readonly settings: LoadedSettings;
  /** The values under `consortium:` as they are written, with placeholders for the encrypted ones. */
  readonly written: Readonly<Record<string, unknown>>;
  readonly plan: Plan;
  readonly status: Status;
  readonly origin?: SettingsOrigin | undefined;
  /** What the readers have found in the files that the settings name. */
  readonly packages?: Packages;
}

/** A rule that blocks only `validate` and updates (`updates.ts`). Its paths start at the top of the settings. */
export interface UpdateRule extends Rule<ProposedUpdate> {
  readonly severity: "error";
  /** Set if a deployed stack may keep what a new one is refused. Without the state, `validate` then only warns. */
  readonly sparesDeployed?: true;
}

/** Runs rules over a subject whose path in the configuration is `base`. A rule that reads an assumed value is skipped. */
export function runRules<Subject>(
  rules: readonly Rule<Subject>[],
  subject: Subject,
  base: Path = [],
): Finding[] {
  return rules.flatMap(({ id, severity, check }) =>
    unlessAssumed(() =>
      check(subject, (path, violation) => ({
        path: formatPath([...base, ...path]),
        rule: id,
        severity,
        ...violation,
      })),
    ),
  );
}

/** Returns the groups of two or more items with the same key, in input order. */
export function repeated<T>(items: readonly T[], keyOf: (item: T) => string): T[][] {
  return [...groupedBy(items, keyOf).values()].filter((group) => group.length > 1);
}
