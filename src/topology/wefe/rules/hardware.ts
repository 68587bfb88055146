import { formatSize } from "../../../config/units.js";
import { wefeNeeds } from "../../../config/wefe/tiers.js";
import type { Rule } from "../../rules/rule.js";
import { sideRowName } from "../needs.js";
import { deployedSidesOf } from "../sides.js";
import type { WefeStack } from "./subject.js";

const MiB = 1024 ** 2;

const figures = [
  { key: "cpus", of: "cpus", what: "CPU", unit: 1, show: (amount: number) => `${amount} CPUs` },
  { key: "memory", of: "memoryMiB", what: "memory", unit: MiB, show: formatSize },
  { key: "disk", of: "diskMiB", what: "disk", unit: MiB, show: formatSize },
] as const;

/** A server must meet WeFe's minimum hardware requirements, even if its services would need less. */
export const hardware: Rule<WefeStack> = {
  id: "wefe-hardware",
  severity: "error",
  holds:
    "a union or member server must meet WeFe's hardware requirements. A server that runs both needs 32 GiB of memory",
  source: "WeFe deployment manual, 1 and 7.1",
  check(stack, at) {
    const sides = deployedSidesOf(stack);
    return [...new Set(sides.map(({ server }) => server))].flatMap((name) => {
      const server = stack.servers[name];
      if (server === undefined) return [];
      const own = sides.filter((side) => side.server === name);
      const needs = wefeNeeds(own);
      return figures.flatMap(({ key, of, what, unit, show }) => {
        const needed = needs[of] * unit;
        if (server[key] >= needed) return [];
        return [
          at(["servers", name, key], {
            message: `not enough ${what} for WeFe's hardware requirements`,
            found: show(server[key]),
            allowed: `${show(needed)} or more: ${sideRowName(own)}`,
            remedy: "use a larger server, or set a lower tier for the union or member",
          }),
        ];
      });
    });
  },
};
