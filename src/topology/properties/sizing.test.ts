import * as fc from "fast-check";
import { expect, test } from "vitest";
import { stacks } from "../../../test/support/topology/arbitrary-stacks.js";
import { settingsOf } from "../../../test/support/topology/stack.js";
import { limitsFor, reserveFor, roles } from "../../config/tiers.js";
import { formatSize, parseSize } from "../../config/units.js";
import type { Plan } from "../plan/model/plan.js";
import { planNetwork } from "../plan/plan.js";
import { runRules } from "../rules/rule.js";
import { serverFits } from "../rules/servers.js";

const MiB = 1024 ** 2;

const plans: fc.Arbitrary<Plan> = stacks.map((stack) => planNetwork(settingsOf(stack), { stack: "prod" }));

const sum = (numbers: readonly number[]) => numbers.reduce((total, one) => total + one, 0);

test("the total requirements of the servers equal those of the services", async () => {
  await fc.assert(
    fc.property(plans, ({ tier, servers, services }) => {
      for (const figure of ["cpus", "memoryMiB", "diskMiB"] as const) {
        const ofServers = sum(servers.map(({ needs }) => needs[figure]));
        const ofServices = sum(
          services
            .flatMap(({ role }) => roles.filter((one) => one === role))
            .map((role) => limitsFor(tier, role)[figure]),
        );
        expect(ofServers).toBeCloseTo(ofServices, 6);
      }
    }),
    { numRuns: 30 },
  );
});

test("the limits of a server's services add up to the server's requirements", async () => {
  await fc.assert(
    fc.property(plans, ({ servers, services }) => {
      for (const { name, needs } of servers) {
        const own = services.filter(({ server }) => server === name);
        expect(sum(own.map(({ limits }) => limits.memoryMiB))).toBe(needs.memoryMiB);
        expect(sum(own.map(({ limits }) => limits.cpus))).toBeCloseTo(needs.cpus, 6);
      }
    }),
    { numRuns: 30 },
  );
});

test("a JVM container's memory limit is at least twice its heap", async () => {
  await fc.assert(
    fc.property(plans, ({ services }) => {
      for (const { limits } of services)
        if (limits.heapMiB !== undefined) expect(limits.memoryMiB).toBeGreaterThanOrEqual(2 * limits.heapMiB);
    }),
    { numRuns: 20 },
  );
});

test("a server of exactly the required size fits, and one with 1 MiB or 1 CPU less does not", async () => {
  await fc.assert(
    fc.property(plans, fc.nat(), (plan, pick) => {
      const server = plan.servers[pick % plan.servers.length];
      if (!server) return;
      const exact = {
        cpus: Math.ceil(server.needs.cpus),
        memoryMiB: server.needs.memoryMiB + reserveFor(plan.tier).memoryMiB,
        diskMiB: server.needs.diskMiB,
      };
      const complaints = (size: typeof exact) =>
        runRules([serverFits], {
          ...plan,
          servers: plan.servers.map((one) => (one === server ? { ...one, ...size } : one)),
        }).map(({ path }) => path);
      expect(complaints(exact)).toEqual([]);
      expect(complaints({ ...exact, cpus: exact.cpus - 1 })).toEqual([`servers.${server.name}.cpus`]);
      expect(complaints({ ...exact, memoryMiB: exact.memoryMiB - 1 })).toEqual([
        `servers.${server.name}.memory`,
      ]);
      expect(complaints({ ...exact, diskMiB: exact.diskMiB - 1 })).toEqual([`servers.${server.name}.disk`]);
    }),
    { numRuns: 30 },
  );
});

test("a formatted size round-trips", async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: 8 * 1024 * 1024 }), (mebibytes) => {
      expect(parseSize(formatSize(mebibytes * MiB))).toBe(mebibytes * MiB);
    }),
  );
});
