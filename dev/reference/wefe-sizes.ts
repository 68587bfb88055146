import { limitsFor } from "../../src/config/tiers.js";
import { formatSize } from "../../src/config/units.js";
import { sideTier } from "../../src/config/wefe/schema.js";
import {
  chainNodeMiB,
  sharedServices,
  type WefeSide,
  wefeHardware,
  wefeLimits,
} from "../../src/config/wefe/tiers.js";

const sides = ["union", "member"] as const satisfies readonly WefeSide[];
const mebibyte = 1024 ** 2;

/** Renders a Markdown table with each WeFe service's memory limit by tier, its CPU weight and the rationale. */
export function wefeTierTable(): string {
  const rows = sides.flatMap((side) =>
    [...sharedServices(side), ...(side === "member" ? ["each optional service"] : [])].map((service) => {
      const limits = sideTier.options.map((name) => wefeLimits(name, side, service));
      const { cpuWeight = 0, why = "" } = limits[0] ?? {};
      const memory = limits.map(({ memoryMiB }) => formatSize(memoryMiB * mebibyte));
      return [side, service, ...memory, String(cpuWeight), why];
    }),
  );
  // The nodes share the memory reserved for the chain. No node gets more than a standalone node would.
  const nodes = [1, 2].map((count) => [
    "union",
    count === 1 ? "a single co-located chain node" : "each of two co-located chain nodes",
    ...sideTier.options.map((name) => {
      const memoryMiB = Math.min(limitsFor(name, "fisco-node").memoryMiB, chainNodeMiB(name, count));
      return formatSize(memoryMiB * mebibyte);
    }),
    "-",
    "estimate: WeFe's hardware requirements for the union include two nodes",
  ]);
  const given = sides.map((side) => [
    side,
    "total",
    ...sideTier.options.map((name) => formatSize(wefeHardware(name, side).memoryMiB * mebibyte)),
    "1024",
    "WeFe's deployment defaults; 1/16 of the memory is reserved for the system",
  ]);
  const head = ["side", "service", ...sideTier.options, "weight", "rationale"];
  return [head, head.map(() => "-"), ...given, ...rows, ...nodes]
    .map((cells) => `| ${cells.join(" | ")} |`)
    .join("\n");
}
