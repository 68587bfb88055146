import * as fc from "fast-check";
import { expect, test } from "vitest";
import { valueAt } from "../../src/config/errors/issues.js";
import { hasErrors } from "../../src/config/findings.js";
import { firewallsOf } from "../../src/topology/plan/firewall/openings.js";
import { renderServices } from "../../src/topology/plan/render.js";
import { isFullRun } from "../support/full.js";
import { applyRemedy, examples, moved, pathsIn, type Raw, validate, withValue } from "./examples.js";

/** A fixed seed keeps the test deterministic. Use other seeds to find more bugs. */
const seed = 1;

/** Values and names that a user might enter by mistake or as an experiment. */
const odd: readonly unknown[] = [
  ...[null, true, "", " ", "yes", "none", "~", 0, -1, 22, 0.5, 1e26, [], [null], {}, { a: { b: 1 } }],
  ...["constructor", "toString", "__proto__", "hasOwnProperty", "clients", "operator", "registry", "union"],
  ...["1", "0x7f", "localhost", "..", "/..", "/proc", "a b", "a;b", "$(id)", "a\nb", "\u001b[2J", "\u202e"],
  ...["9".repeat(400), `${"9".repeat(400)}GiB`, "x".repeat(300), "OR(".repeat(5000), "1s", "10KiB", "2.5"],
];
const oddNames = odd.filter((value): value is string => typeof value === "string");

const mutation: fc.Arbitrary<(raw: Raw) => Raw> = fc
  .record({
    at: fc.nat(),
    from: fc.nat(),
    kind: fc.constantFrom("value", "value", "remove", "rename", "copy"),
    value: fc.constantFrom(...odd),
    name: fc.constantFrom(...oddNames),
  })
  .map(({ at, from, kind, value, name }) => (raw) => {
    const places = pathsIn(raw).slice(1);
    const location = places[at % places.length] ?? [];
    const other = places[from % places.length] ?? [];
    if (kind === "rename") return moved(raw, location, [...location.slice(0, -1), name]);
    return withValue(raw, location, { value, remove: undefined, copy: valueAt(raw, other) }[kind]);
  });

const mutants = fc
  .record({
    example: fc.constantFrom(...examples),
    changes: fc.array(mutation, { minLength: 1, maxLength: 3 }),
  })
  .map(({ example: { raw }, changes }) => changes.reduce((mutant, change) => change(mutant), raw));

test("a mutated example is either fully planned or rejected with a path and a remedy", {
  timeout: 600_000,
}, async () => {
  await fc.assert(
    fc.property(mutants, (mutant) => {
      const { findings, valid } = validate(mutant);
      expect(valid === undefined).toBe(hasErrors(findings));
      for (const { remedy, message } of findings) expect([remedy, message]).not.toContain("");
      expect(findings.filter(({ remedy }) => /^report this as a bug/.test(remedy))).toEqual([]);
      if (!valid) return;
      renderServices(valid.plan, valid.settings.images, valid.plan.services);
      firewallsOf(valid.plan, { operator: [], clients: [] });
    }),
    { seed, numRuns: isFullRun() ? 600 : 150 },
  );
});

test("a remedy resolves its finding also when the stack has several mistakes", {
  timeout: 600_000,
}, async () => {
  await fc.assert(
    fc.property(mutants, (raw) => {
      for (const finding of validate(raw).findings.slice(0, 3)) {
        const corrected = applyRemedy(raw, finding);
        if (!corrected || /^remove the entry/.test(finding.remedy)) continue;
        const left = validate(corrected).findings;
        expect(left.filter(({ path, rule }) => path === finding.path && rule === finding.rule)).toEqual([]);
      }
    }),
    { seed, numRuns: isFullRun() ? 200 : 50 },
  );
});
