import { type Finding, formatPath, type Path, type RuleDescription } from "../../config/findings.js";
import { groupedBy } from "../services-on.js";

/** What a rule has to say about one place. */
export interface Complaint {
  /** What is wrong, without a full stop. */
  readonly message: string;
  /** What was found, as the user would recognise it. */
  readonly found: string;
  readonly allowed: string;
  readonly remedy: string;
}

/** Rules that belong together on the reference page. */
export interface RuleGroup {
  readonly title: string;
  readonly rules: readonly RuleDescription[];
}

/** A name, and where it stands in the configuration. */
export interface Named {
  readonly name: string;
  readonly path: Path;
}

/** The keys of a map of the configuration as names. */
export function named(base: Path, map: Readonly<Record<string, unknown>>): Named[] {
  return Object.keys(map).map((name) => ({ name, path: [...base, name] }));
}

/** An image that some service will run: its name in the catalogue, and where in the settings the need comes from. */
export interface Needed extends Named {
  /** Each build of the image is a separate service, so planning needs its image ID. */
  readonly byContent?: true;
}

/** The need for an image that is in the catalogue. */
export function referenced(name: string): Needed {
  return { name, path: ["images", "references", name] };
}

/** Makes a finding of the running rule, at a path relative to the rule's subject. */
export type At = (path: Path, complaint: Complaint) => Finding;

/** One rule about a part of the configuration: a pure function, tested as a table. */
export interface Rule<Subject> extends RuleDescription {
  check(subject: Subject, at: At): readonly Finding[];
}

/** Runs rules over a subject whose path in the configuration is `base`. */
export function runRules<Subject>(
  rules: readonly Rule<Subject>[],
  subject: Subject,
  base: Path = [],
): Finding[] {
  return rules.flatMap(({ id, severity, check }) =>
    check(subject, (path, complaint) => ({
      path: formatPath([...base, ...path]),
      rule: id,
      severity,
      ...complaint,
    })),
  );
}

/** Groups of two or more items with the same key, in the order given. */
export function repeated<T>(items: readonly T[], keyOf: (item: T) => string): T[][] {
  return [...groupedBy(items, keyOf).values()].filter((group) => group.length > 1);
}
