import { isDeepStrictEqual } from "node:util";
import { expect, test } from "vitest";
import { valueAt } from "../../src/config/errors/issues.js";
import { accepts, exampleOf } from "../../src/config/errors/remedies.js";
import { schemaRules } from "../../src/config/errors/schema-rules.js";
import { type Finding, formatPath } from "../../src/config/findings.js";
import { stackSchema } from "../../src/config/schema.js";
import { isOptional } from "../../src/config/schema-walk.js";
import { isFullRun } from "../support/full.js";
import {
  applyRemedy,
  errorsOf,
  example,
  examples,
  moved,
  type Raw,
  validate,
  withValue,
} from "./examples.js";
import { type Place, patternsOf, places } from "./places.js";

/* These tests derive their cases from the schema and the examples, so they cover a new key without being changed. */

/** A stack with one mistake, and the path at which the user made it. */
interface Broken {
  readonly raw: Raw;
  readonly path: Place["path"];
}

const invalid =
  (change: (value: unknown) => unknown) =>
  ({ raw, path, field }: Place) => {
    const value = change(valueAt(raw, path) ?? exampleOf(field));
    return value === undefined || accepts(field, value)
      ? undefined
      : { raw: withValue(raw, path, value), path };
  };
const ofString = (change: (text: string) => unknown) =>
  invalid((value) => (typeof value === "string" ? change(value) : undefined));
const isNamedByUser = ({ pattern }: Place) => pattern.endsWith("*");

/** Mistakes that the schema rejects. Each returns undefined where it does not apply. */
const mistakes: Readonly<Record<string, (location: Place) => Broken | undefined>> = {
  "no value": invalid(() => null),
  "a nested list": invalid(() => [["a"]]),
  "a map for a number": invalid((value) => (typeof value === "number" ? { a: value } : undefined)),
  text: invalid(() => "not valid!"),
  "a negative number": invalid(() => -1),
  "upper case": ofString((text) => text.toUpperCase()),
  "an underscore": ofString((text) => `${text}_x`),
  "a decimal unit": ofString((text) => text.replace(/iB$/, "B")),
  "no quotes": ofString((text) => (/^[\d.]+$/.test(text) && Number(text)) || undefined),
  quotes: invalid((value) =>
    typeof value === "number" || typeof value === "boolean" ? String(value) : undefined,
  ),
  "one entry without its list": invalid((value) => (Array.isArray(value) ? value[0] : undefined)),
  "a missing key": (location) =>
    isOptional(location.field) || isNamedByUser(location)
      ? undefined
      : { raw: withValue(location.raw, location.path, undefined), path: location.path },
  "a misspelt key"(location) {
    const { raw, path } = location;
    if (
      isNamedByUser(location) ||
      valueAt(raw, path) === undefined ||
      /\(\w+\)\.type$/.test(location.pattern)
    )
      return undefined;
    const key = String(path.at(-1));
    const misspelt = [...path.slice(0, -1), key[0] + key];
    return { raw: moved(raw, path, misspelt), path: misspelt };
  },
  "an invalid name"(location) {
    const { raw, path } = location;
    const renamed = [...path.slice(0, -1), `${path.at(-1)} !`];
    if (!isNamedByUser(location) || typeof path.at(-1) === "number") return undefined;
    const broken = moved(raw, path, renamed);
    return accepts(stackSchema, broken) ? undefined : { raw: broken, path: renamed };
  },
};

const idOf = ({ path, rule }: Finding) => `${path} [${rule}]`;
const before = new Map<Raw, string[]>();

/** Returns the findings of a changed stack that the unchanged one does not have. */
function newFindings({ raw }: Place, changed: Raw): Finding[] {
  const known = before.get(raw) ?? validate(raw).findings.map(idOf);
  before.set(raw, known);
  return validate(changed).findings.filter((finding) => !known.includes(idOf(finding)));
}

/** Returns the mistakes that apply to a place, from the nth on. */
function* casesAt(location: Place, nth: number) {
  const all = Object.entries(mistakes);
  for (const [mistake, make] of [...all.slice(nth % all.length), ...all.slice(0, nth % all.length)]) {
    const broken = make(location);
    if (broken)
      yield { location, broken, title: `${location.stack}: ${mistake} at ${formatPath(location.path)}` };
  }
}

/**
 * In a full run, the first place of each key of the schema gets every mistake, and its other places get one each.
 * Otherwise, only the first place gets one.
 */
const cases = places.flatMap((location, nth) => {
  const isFirst = places.find(({ pattern }) => pattern === location.pattern) === location;
  if (isFirst && isFullRun()) return [...casesAt(location, nth)];
  return isFirst || isFullRun() ? (casesAt(location, nth).next().value ?? []) : [];
});

let results: readonly ((typeof cases)[number] & { readonly findings: readonly Finding[] })[] | undefined;
const run = () => {
  results ??= cases.map((one) => ({ ...one, findings: newFindings(one.location, one.broken.raw) }));
  return results;
};

test("the examples are valid, and the cases cover every key of the schema", () => {
  expect(examples.flatMap(({ raw }) => errorsOf(raw))).toEqual([]);
  const covered = new Set(cases.map(({ location }) => location.pattern));
  expect(patternsOf(stackSchema).filter((pattern) => !covered.has(pattern))).toEqual([]);
});

test(`a key that is broken gives exactly one finding, at its path (${cases.length} cases at ${places.length} keys)`, {
  timeout: 600_000,
}, () => {
  const wrong = run().filter(({ broken, findings: [finding, ...others] }) => {
    // A list where a list belongs has its mistake inside.
    const inside = finding?.path.startsWith(formatPath(broken.path));
    return !inside || finding?.severity !== "error" || others.length > 0;
  });
  expect(wrong.map(({ title, findings }) => `${title}: ${findings.map(idOf).join(", ")}`)).toEqual([]);
});

test("a remedy removes its error, and one that corrects the user's own value leaves no other", {
  timeout: 600_000,
}, async ({ annotate }) => {
  // An example cannot name an existing file.
  const ofSchema = schemaRules
    .map(({ id }) => id)
    .filter((id) => !id.startsWith("servers-") && id !== "file");
  const tried = new Set<string>();
  let applied = 0;
  const wrong = run().flatMap(({ location, broken, title, findings: [finding] }) => {
    const fixed = finding && applyRemedy(broken.raw, finding);
    if (!finding || !fixed) return [];
    applied++;
    const id = `${location.pattern} ${finding.remedy}`;
    if (isDeepStrictEqual(fixed, location.raw) || tried.has(id)) return [];
    tried.add(id);
    // An example cannot know the rest of the stack, so it may conflict with it.
    const exact = location.written && (/^(rename|move)/.test(finding.remedy) || title.includes("quotes"));
    const left = newFindings(location, fixed).filter(
      ({ rule, severity }) => severity === "error" && (exact || ofSchema.includes(rule)),
    );
    return left.map((one) => `${title}: ${finding.remedy}: ${idOf(one)}`);
  });
  await annotate(`${applied} remedies applied`);
  expect(applied).toBeGreaterThan(cases.length / 3);
  expect(wrong).toEqual([]);
});

/** Well-formed values that are wrong: a misspelt string, and the value of the same key in the neighbouring entry. */
const wrongValues = places
  .filter((location) => location.written && typeof valueAt(location.raw, location.path) !== "object")
  .filter((location, _, all) => all.findLast(({ pattern }) => pattern === location.pattern) === location)
  .flatMap((location) => {
    const own = valueAt(location.raw, location.path);
    const neighbour = places.find(
      ({ raw, pattern, path }) =>
        raw === location.raw && pattern === location.pattern && valueAt(raw, path) !== own,
    );
    return [
      typeof own === "string" ? `${own}x` : undefined,
      neighbour && valueAt(location.raw, neighbour.path),
    ]
      .filter((value) => value !== undefined && accepts(location.field, value))
      .map((value) => ({ location, value }));
  });

test(`a well-formed but wrong value gives at most one error, which its remedy removes (${wrongValues.length} cases)`, {
  timeout: 600_000,
}, () => {
  const wrong = wrongValues.flatMap(({ location, value }) => {
    const raw = withValue(location.raw, location.path, value);
    const errors = errorsOf(raw);
    const fixed = errors[0] && applyRemedy(raw, errors[0]);
    const left = errors.length > 1 ? errors : fixed ? errorsOf(fixed) : [];
    return left.length > 0
      ? `${location.stack}: ${formatPath(location.path)}: ${value}: ${left.map(idOf).join(", ")}`
      : [];
  });
  expect(wrong).toEqual([]);
});

test.each([
  ["fisco4", "1.9.1"],
  ["wefe-prod", "3.7.3"],
  ["wefe-prod", "3.9.0"],
])("in %s, no other rule relies on the rejected version %s", (stack, version) => {
  expect(errorsOf(withValue(example(stack), ["fisco", "version"], version))).toMatchObject([
    { path: "fisco.version" },
  ]);
});

test("a mistake in one chaincode does not hide one in another", () => {
  const chaincodes = { a: { image: "a", version: "1 2" }, b: { image: "b", version: "1", policy: "OR(" } };
  const errors = errorsOf(
    withValue(example("dev"), ["fabric", "channels", "mychannel", "chaincodes"], chaincodes),
  );
  expect(errors.map(({ rule }) => rule)).toEqual(["malformed", "chaincode-policy"]);
});

test.each([
  { added: { alertRules: { disk: 80 } }, path: "monitoring.alertRules" },
  { added: { grafana: true }, path: "monitoring.grafana" },
  { added: { ann: "hunter2" }, path: 'monitoring["(not shown)"]' },
  { added: { swordfish: null }, path: 'monitoring["(not shown)"]' },
])("an unknown key beside a secret is shown unless it may be a login: $added", ({ added, path }) => {
  const monitoring = { server: "s1", externalPrometheus: true, ...added };
  expect(errorsOf({ ...example("dev"), monitoring })).toMatchObject([{ path, rule: "unknown-key" }]);
});
