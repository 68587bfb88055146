import { z } from "zod";
import { type Finding, formatPath, type Path, showValue } from "../findings.js";
import {
  isOptional,
  knownKeys,
  metaOf,
  type Schema,
  schemaAt,
  unionVariants,
  unwrap,
} from "../schema-walk.js";
import { describeValue, mayShowKey, mayShowValue, secretPlaceholder, skippedChecks } from "./redact.js";
import {
  accepts,
  convertQuantity,
  exampleOf,
  exampleRemedy,
  intendedValue,
  intendedWord,
  respellings,
} from "./remedies.js";
import type { SchemaRule } from "./schema-rules.js";
import { type UnsupportedFeature, unsupportedAt } from "./unsupported.js";

type Issue = z.core.$ZodIssue;

/** The fields of a finding derived from a schema issue, without path and value. */
type IssueDetails = Pick<Finding, "message" | "remedy"> & {
  readonly rule: SchemaRule;
  readonly allowed?: string;
};

/** One mistake in a file. */
interface Mistake {
  readonly finding: Finding;
  /** Absent keys that the user meant to set with this one. They are not reported as missing. */
  readonly meant?: readonly Path[];
  /** Absent keys that the user may have meant to set. */
  readonly doubtful?: readonly Path[];
}

/** Returns the raw value at a path. */
export function valueAt(raw: unknown, path: readonly PropertyKey[]): unknown {
  return path.reduce<unknown>(
    (value, key) =>
      typeof value === "object" && value !== null ? (value as Record<PropertyKey, unknown>)[key] : undefined,
    raw,
  );
}

/** Replaces the issue of a union by the issues inside the value, if only one variant has the value's structure. */
export function flattenIssues(issues: readonly Issue[]): Issue[] {
  return issues.flatMap((issue) => {
    if (issue.code !== "invalid_union") return [issue];
    const [variant, ...others] = issue.errors.filter((own) =>
      own.every(({ path, code }) => path.length > 0 || code === "unrecognized_keys"),
    );
    if (!variant || others.length > 0) return [issue];
    return flattenIssues(variant.map((one) => ({ ...one, path: [...issue.path, ...one.path] })));
  });
}

/**
 * Converts zod issues in `raw` to one finding per mistake.
 * @returns also the absent keys whose defaults cannot be trusted, because an unknown key may stand for them
 */
export function explainIssues(
  schema: Schema,
  raw: unknown,
  issues: readonly Issue[],
  features: readonly UnsupportedFeature[],
): { readonly findings: Finding[]; readonly doubtful: Path[] } {
  const rejected = flattenIssues(issues).flatMap((issue): { issue: Issue; path: Path }[] =>
    issue.code === "unrecognized_keys"
      ? issue.keys.map((key) => ({ issue, path: [...issue.path, key] as Path }))
      : [{ issue, path: issue.path as Path }],
  );
  const featureAt = (path: Path) => unsupportedAt(features, path, valueAt(raw, path));
  const mistakes = rejected.map(({ issue, path }): Mistake => {
    const feature = featureAt(path);
    if (feature) {
      const places = rejected.map((one) => one.path).filter((one) => featureAt(one) === feature);
      return unsupported(feature, path, places);
    }
    if (issue.code === "unrecognized_keys") return unknownKey(schema, raw, path);
    return {
      finding: issue.code === "invalid_key" ? badName(schema, raw, issue) : badValue(schema, raw, issue),
    };
  });
  const meant = mistakes.flatMap((mistake) => mistake.meant ?? []);
  const seen = new Set<string>();
  const excused = new Set(meant.map(formatPath));
  const findings = mistakes
    .map(({ finding }) => finding)
    .filter(
      ({ path, rule }) => !(rule === "missing" && excused.has(path)) && !seen.has(path) && seen.add(path),
    );
  return { findings, doubtful: [...meant, ...mistakes.flatMap(({ doubtful = [] }) => doubtful)] };
}

/** Reports a feature at the first of the places that ask for it. */
function unsupported(feature: UnsupportedFeature, path: Path, places: readonly Path[]): Mistake {
  const [first = "", ...others] = places.map(formatPath);
  return {
    meant: (feature.replaces ?? []).map((key) => [...path.slice(0, -1), key]),
    finding: {
      path: first,
      rule: "unsupported",
      severity: "error",
      message: `not supported: ${feature.feature}`,
      ...(others.length > 0 ? { found: `also at ${others.join(", ")}` } : {}),
      remedy: feature.remedy,
    },
  };
}

function unknownKey(schema: Schema, raw: unknown, path: Path): Mistake {
  const map = path.slice(0, -1);
  const key = String(path.at(-1));
  const value = valueAt(raw, path);
  const keysOf = (at: Path) => {
    const field = schemaAt(schema, at, raw);
    return field ? knownKeys(field, valueAt(raw, at)) : [];
  };
  const absentIn = (at: Path) => keysOf(at).filter((name) => valueAt(raw, [...at, name]) === undefined);
  const fits = (at: Path) => accepts(schemaAt(schema, at, raw) ?? z.never(), value);
  const known = keysOf(map);
  const absent = absentIn(map);
  const required = absent.filter((name) => !isOptional(schemaAt(schema, [...map, name], raw) ?? z.unknown()));
  // Wrong indentation puts a key into a map above or below its own.
  const home = [...known.map((name) => [...map, name]), map.slice(0, -1), map.slice(0, -2)]
    .map((at) => [...at, key])
    .find((at) => absentIn(at.slice(0, -1)).includes(key) && fits(at));
  const shown = mayShowKey(schemaAt(schema, map, raw) ?? z.unknown(), key, value, known);
  const guess =
    intendedWord(key, absent) ??
    absent.find((name) => name === metaOf(schemaAt(schema, map, raw) ?? z.unknown()).aliases?.[key]) ??
    (shown && !home && required.length === 1 ? required.find((name) => fits([...map, name])) : undefined);
  const finding = {
    path: formatPath(shown || home ? path : [...map, skippedChecks]),
    rule: "unknown-key",
    severity: "error",
    message: "unknown key",
    allowed: known.join(", "),
    remedy: "remove the key, or use one of the known keys",
  } as const;
  if (guess !== undefined)
    return {
      finding: {
        ...finding,
        message: `unknown key: did you mean "${guess}"?`,
        remedy: `rename it to "${guess}"`,
      },
      meant: [[...map, guess]],
    };
  if (home) return { finding: { ...finding, remedy: `move it to ${formatPath(home)}` }, meant: [home] };
  return { finding, doubtful: absent.map((name) => [...map, name]) };
}

function badName(schema: Schema, raw: unknown, { path, issues }: z.core.$ZodIssueInvalidKey): Finding {
  const map = unwrap(schemaAt(schema, path.slice(0, -1), raw) ?? z.unknown());
  const key = String(path.at(-1));
  const names = map instanceof z.ZodRecord ? map.keyType : z.never();
  const valid = [intendedValue(names, key), ...respellings(key)].find(
    (one) => accepts(names, one) && valueAt(raw, [...path.slice(0, -1), String(one)]) === undefined,
  );
  return {
    path: formatPath(path),
    rule: "bad-name",
    severity: "error",
    message: "not a valid name",
    found: showValue(key),
    allowed: issues.map((issue) => allowedValues(issue)?.join(", ") ?? issue.message).join("; "),
    remedy: valid === undefined ? "use an allowed name" : `rename it to ${JSON.stringify(valid)}`,
  };
}

function badValue(schema: Schema, raw: unknown, issue: Issue): Finding {
  const parent = issue.path.slice(0, -1);
  const map = valueAt(raw, parent);
  // In the shorthand `NAME: VALUE`, zod reports the field that the value stands for.
  const path = typeof map === "object" ? issue.path : parent;
  const value = valueAt(raw, path);
  const own = schemaAt(schema, issue.path, raw) ?? z.never();
  const meta = metaOf(own);
  const field =
    "discriminator" in issue ? discriminatorOf(schemaAt(schema, parent, raw) ?? own, Object(map)) : own;
  const fixed = typeof meta.remedy === "function" ? meta.remedy(map, raw) : meta.remedy;
  const base = { path: formatPath(path), severity: "error" } as const;
  if (value === undefined) return { ...base, ...missing(issue, field), ...(fixed ? { remedy: fixed } : {}) };

  if (value === secretPlaceholder)
    return {
      ...base,
      rule: "wrong-type",
      message: "this value cannot be a Pulumi secret",
      remedy: "write the value in plain text; commands read it without decrypting the stack file",
    };

  const shown = mayShowValue(schema, raw, issue.path, value);
  const intended = shown ? intendedValue(field, value) : undefined;
  // A size or duration in another notation may also be out of range, which is the more useful thing to know.
  const converted = shown ? convertQuantity(field, value) : undefined;
  const [cause = issue] = converted === undefined ? [] : (z.safeParse(field, converted).error?.issues ?? []);
  const details = read(cause, field);
  // The text of a number is lost, so it cannot be proposed.
  const quotes = typeof value !== "object" && typeof value !== "string" && accepts(field, String(value));
  const remedy =
    intended !== undefined
      ? `write ${JSON.stringify(intended)}`
      : quotes
        ? "put the value in quotes; without them, YAML does not read it as a string, and 1.10 becomes 1.1"
        : (fixed ?? details.remedy);
  const guessed = details.rule === "not-allowed" && intended !== undefined && typeof value === "string";
  return {
    ...base,
    ...details,
    ...(guessed ? { message: `not allowed: did you mean ${JSON.stringify(intended)}?` } : {}),
    found: describeValue(value, shown ? "shown" : "redacted"),
    remedy,
  };
}

/** Returns a discriminator as an enum. Its example is the simplest variant that fits the map's keys best. */
function discriminatorOf(union: Schema, map: object): Schema {
  const inner = unwrap(union);
  const variants = inner instanceof z.ZodDiscriminatedUnion ? unionVariants(inner) : [];
  const misfits = ({ shape }: z.ZodObject) =>
    Object.keys(map).filter((key) => !(key in shape)).length +
    Object.entries(shape).filter(([key, field]) => !(key in map) && !isOptional(field)).length;
  const size = ({ shape }: z.ZodObject) => Object.keys(shape).length;
  const examples = variants
    .toSorted((a, b) => misfits(a.form) - misfits(b.form) || size(a.form) - size(b.form))
    .map(({ name }) => name);
  return z.enum(variants.map(({ name }) => name)).meta({ examples, aliases: metaOf(union).aliases });
}

/** Returns the allowed values if the issue concerns an enum or a discriminator. */
function allowedValues(issue: Issue): readonly unknown[] | undefined {
  if (issue.code === "invalid_value") return issue.values;
  return "options" in issue && Array.isArray(issue.options) ? issue.options : undefined;
}

function missing(issue: Issue, field: Schema): IssueDetails {
  const own = issue.code === "custom" ? issue.message : allowedValues(issue)?.map(showValue).join(", ");
  const allowed = own ?? metaOf(field).description;
  const keys = knownKeys(field, {}).filter((key) => !isOptional(schemaAt(field, [key]) ?? z.unknown()));
  const filled = Object.fromEntries(keys.map((key) => [key, exampleOf(schemaAt(field, [key]) ?? z.never())]));
  const example = exampleOf(field) ?? (keys.length > 0 && accepts(field, filled) ? filled : undefined);
  const bare =
    keys.length > 0 ? `add it, with the key${keys.length > 1 ? "s" : ""} ${keys.join(", ")}` : "add it";
  return {
    rule: "missing",
    message: "missing",
    ...(allowed === undefined ? {} : { allowed }),
    remedy: example === undefined ? bare : `add it, with a value such as ${JSON.stringify(example)}`,
  };
}

const typeNames: Readonly<Record<string, string>> = {
  object: "a map",
  record: "a map by name",
  array: "a list",
  int: "an integer",
  boolean: "true or false",
};

function read(issue: Issue, field: Schema): IssueDetails {
  const remedy = exampleRemedy(field);
  const values = allowedValues(issue)?.map(showValue).join(", ");
  if (values !== undefined)
    return { rule: "not-allowed", message: "not one of the allowed values", allowed: values, remedy };
  if (issue.code === "invalid_type") {
    const keys = knownKeys(field, {});
    const type = typeNames[issue.expected] ?? `a ${issue.expected}`;
    const allowed = keys.length > 0 ? `${type} with the keys ${keys.join(", ")}` : type;
    return { rule: "wrong-type", message: "wrong type", allowed, remedy };
  }
  if (issue.code === "too_small" || issue.code === "too_big") {
    const short = issue.code === "too_small" && unwrap(field) instanceof z.ZodArray;
    const allowed = rangeOf(issue, field);
    return {
      rule: "out-of-range",
      message: "out of range",
      allowed,
      remedy: short ? "add an entry" : remedy,
    };
  }
  // zod has only a generic message for a check without its own.
  const generic = /^Invalid (input|string)/.test(issue.message);
  const allowed = (generic ? metaOf(field).description : undefined) ?? issue.message;
  // The first check of a size or duration is its format, and the others are its bounds.
  const bound = metaOf(field).pattern !== undefined && issue.code === "custom" && !issue.params?.format;
  return bound
    ? { rule: "out-of-range", message: "out of range", allowed, remedy }
    : { rule: "malformed", message: "malformed", allowed, remedy };
}

function rangeOf(issue: z.core.$ZodIssueTooSmall | z.core.$ZodIssueTooBig, field: Schema): string {
  const inner = unwrap(field);
  if (inner instanceof z.ZodNumber) {
    const { minValue, maxValue } = inner;
    if (issue.code === "too_small" && !issue.inclusive) return `more than ${issue.minimum}`;
    const open = maxValue === null || (maxValue >= Number.MAX_SAFE_INTEGER && issue.code === "too_small");
    return open ? `${minValue} or more` : `${minValue} to ${maxValue}`;
  }
  if (issue.origin !== "array" && issue.origin !== "string") return issue.message;
  const [one, many] = issue.origin === "array" ? ["entry", "entries"] : ["character", "characters"];
  const [limit, count] =
    issue.code === "too_small" ? ["at least", issue.minimum] : ["at most", issue.maximum];
  return `${limit} ${count} ${count === 1 ? one : many}`;
}
