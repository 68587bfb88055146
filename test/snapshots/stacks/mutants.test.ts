import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { expect, test } from "vitest";
import { type Finding, hasErrors } from "../../../src/config/findings.js";
import { loadStack, readStackFile } from "../../../src/config/load.js";
import { checkStack } from "../../../src/topology/check.js";
import { firewallsOf } from "../../../src/topology/firewall/openings.js";
import { planFiles } from "../../../src/topology/plan-text/plan-text.js";

const project = join(import.meta.dirname, "../../..");

/** A fixed seed keeps the test deterministic. Use other seeds to find more bugs. */
const seed = 1;

/** Every example stack, with the inventory that its plan is generated from. */
const examples = ["", "test/snapshots/stacks"].flatMap((folder) =>
  readdirSync(join(project, folder))
    .filter((name) => /\.yaml$/.test(name) && !/^(Pulumi|bad)\.yaml$/.test(name))
    .map((name) => {
      const { stack, raw } = readStackFile(join(project, folder, name));
      const inventory = join("plans", `${stack}.inventory.yaml`);
      const committed = raw.inventory !== undefined && existsSync(join(project, inventory));
      return { stack, raw: { ...raw, ...(committed ? { inventory } : {}) } };
    }),
);

/** Values and names that a user might enter by mistake or as an experiment. */
const odd: readonly unknown[] = [
  ...[null, true, "", " ", "yes", "none", "~", 0, -1, 22, 0.5, 1e26, [], [null], {}, { a: { b: 1 } }],
  ...["constructor", "toString", "__proto__", "hasOwnProperty", "clients", "operator", "registry", "union"],
  ...["1", "0x7f", "localhost", "..", "/..", "/proc", "a b", "a;b", "$(id)", "a\nb", "\u001b[2J", "\u202e"],
  ...["9".repeat(400), `${"9".repeat(400)}GiB`, "x".repeat(300), "OR(".repeat(5000), "1s", "10KiB", "2.5"],
];
const oddNames = odd.filter((value): value is string => typeof value === "string");

type Keys = readonly (string | number)[];
type Change = (value: unknown) => unknown;

/** Returns every path in a value, including the root. */
function pathsIn(value: unknown, path: Keys = []): Keys[] {
  if (typeof value !== "object" || value === null) return [path];
  const inner = Array.isArray(value) ? value.map((item, nth) => [nth, item] as const) : Object.entries(value);
  return [path, ...inner.flatMap(([key, item]) => pathsIn(item, [...path, key]))];
}

/** Returns a copy with the value at a path changed. `undefined` removes it. */
function changed(value: unknown, [key, ...rest]: Keys, change: Change): unknown {
  if (key === undefined) return change(value);
  if (Array.isArray(value))
    return value.flatMap((item, nth) => (nth === key ? (changed(item, rest, change) ?? []) : [item]));
  const known = typeof value === "object" && value !== null ? value : {};
  const entries = new Map(Object.entries(known));
  const inner = changed(entries.get(String(key)), rest, change);
  if (inner === undefined) entries.delete(String(key));
  else entries.set(String(key), inner);
  return Object.fromEntries(entries);
}

const mutation: fc.Arbitrary<(raw: unknown) => unknown> = fc
  .record({
    at: fc.nat(),
    from: fc.nat(),
    kind: fc.constantFrom("value", "value", "remove", "rename", "copy"),
    value: fc.constantFrom(...odd),
    name: fc.constantFrom(...oddNames),
  })
  .map(({ at, from, kind, value, name }) => (raw) => {
    const places = pathsIn(raw).slice(1);
    const place = places[at % places.length] ?? [];
    const other = places[from % places.length] ?? [];
    if (kind === "value") return changed(raw, place, () => value);
    if (kind === "remove") return changed(raw, place, () => undefined);
    const source = kind === "copy" ? other : place;
    const target = kind === "copy" ? place : [...place.slice(0, -1), name];
    const taken = source.reduce<unknown>((inner, key) => Reflect.get(Object(inner), key), raw);
    return changed(kind === "copy" ? raw : changed(raw, place, () => undefined), target, () => taken);
  });

const mutants = fc
  .record({
    example: fc.constantFrom(...examples),
    changes: fc.array(mutation, { minLength: 1, maxLength: 3 }),
  })
  .map(({ example: { stack, raw }, changes }) => ({
    stack,
    raw: changes.reduce<unknown>((mutant, change) => change(mutant), raw) as Readonly<
      Record<string, unknown>
    >,
  }));

function validateMutant({
  stack,
  raw,
}: {
  readonly stack: string;
  readonly raw: Readonly<Record<string, unknown>>;
}) {
  return checkStack(loadStack(raw, { stack, directory: project }));
}

test("a mutated example is either fully planned or rejected with a path and a remedy", {
  timeout: 600_000,
}, () => {
  fc.assert(
    fc.property(mutants, (mutant) => {
      const { findings, good } = validateMutant(mutant);
      expect(good === undefined).toBe(hasErrors(findings));
      for (const { remedy, message } of findings) expect([remedy, message]).not.toContain("");
      expect(findings.filter(({ remedy }) => /^report this as a bug/.test(remedy))).toEqual([]);
      if (!good) return;
      planFiles({ plan: good.plan, images: good.settings.images, files: ["stack.yaml"] });
      firewallsOf(good.plan, { operator: [], clients: [] });
    }),
    { seed, numRuns: 600 },
  );
});

/** Returns the value that a finding's remedy proposes. */
function proposed({ remedy }: Finding): unknown {
  const text =
    /^(?:put it in quotes:|write it like|use a policy such as|add it, e\.g\.|did you mean) (.*?)\??$/.exec(
      remedy,
    )?.[1];
  // Policies are printed without quotes.
  return text?.startsWith("OR(") ? text : JSON.parse(text ?? "null");
}

/** Parses a finding's path, as formatted by `formatPath`, into keys. */
function keysOf(path: string): Keys {
  return [...path.matchAll(/\["(?:[^"\\]|\\.)*"\]|\[(\d+)\]|[^.[\]]+/g)].map(([text, index]) =>
    index !== undefined ? Number(index) : text.startsWith("[") ? String(JSON.parse(text)[0]) : text,
  );
}

test("applying the value that a remedy proposes resolves the finding", { timeout: 600_000 }, () => {
  fc.assert(
    fc.property(mutants, ({ stack, raw }) => {
      for (const finding of validateMutant({ stack, raw }).findings) {
        const value = proposed(finding);
        if (value === null || finding.path.includes(":")) continue;
        const corrected = changed(raw, keysOf(finding.path), () => value) as Readonly<
          Record<string, unknown>
        >;
        const left = validateMutant({ stack, raw: corrected }).findings;
        expect(left.filter(({ path, rule }) => path === finding.path && rule === finding.rule)).toEqual([]);
      }
    }),
    { seed, numRuns: 200 },
  );
});
