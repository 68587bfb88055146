import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { SignatureTree } from "../../../protocols/policy.js";
import { servicesOf } from "./channels.js";
import { indispensableServices, outagesOfStopping } from "./evaluate.js";

const principal = fc.constantFrom("a", "b", "c", "d");
const gateOf = (part: fc.Arbitrary<SignatureTree>) =>
  fc.record({ outOf: fc.integer({ min: 0, max: 3 }), of: fc.array(part, { maxLength: 4 }) });
const policy = gateOf(fc.oneof(principal, gateOf(principal)));

test("the indispensable services are those whose single stop is an outage", () => {
  const owners = fc.array(principal, { maxLength: 6 });
  fc.assert(
    fc.property(
      owners,
      fc.array(principal, { maxLength: 1 }),
      fc.array(policy, { maxLength: 3 }),
      (own, foreign, policies) => {
        const nodes = own.map((one, nth) => ({ name: `n${nth}`, principals: [one], sidecars: [`db${nth}`] }));
        const requirements = policies.map((policy, nth) => {
          const services = Object.fromEntries(nodes.map(({ name }) => [name, `cc${nth}-${name}`]));
          return { title: `r${nth}`, policy, contract: { name: `cc${nth}`, services, namesakes: [] } };
        });
        const external = foreign.map((one) => ({ principals: [one] }));
        const channel = { name: "ch", title: "ch", quorums: [], nodes, external, requirements };
        const outages = servicesOf(channel).flatMap((name) =>
          outagesOfStopping([channel], [name]).map(({ requirement }) => [name, requirement] as const),
        );
        expect(indispensableServices(channel)).toEqual(new Map(outages));
      },
    ),
    { numRuns: 300, seed: 1 },
  );
});
