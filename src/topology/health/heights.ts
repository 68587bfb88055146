import { byName } from "../plan/names.js";
import { highest } from "./quorum/heights.js";
import type { Heights } from "./quorum/rules.js";

/** Block heights by service and channel. */
export type HeightsByService = Readonly<Record<string, Heights>>;

/** Merges two records, keeping the greater height for each service and channel. */
export function higherOf(one: HeightsByService, other: HeightsByService): HeightsByService {
  const services = [...new Set([...Object.keys(one), ...Object.keys(other)])];
  return Object.fromEntries(services.map((name) => [name, highest(one[name] ?? {}, other[name] ?? {})]));
}

/** The recorded and current height of one ledger. */
export interface HeightComparison {
  readonly service: string;
  readonly channel: string;
  readonly before: number;
  /** Undefined when it could not be read. */
  readonly now?: number;
  readonly kept: boolean;
}

/** Compares each recorded height with the current one, ordered by service and channel. */
export function compareHeights(before: HeightsByService, now: HeightsByService): HeightComparison[] {
  return Object.entries(before)
    .sort(([a], [b]) => byName(a, b))
    .flatMap(([service, channels]) =>
      Object.entries(channels)
        .sort(([a], [b]) => byName(a, b))
        .map(([channel, height]): HeightComparison => {
          const observed = now[service]?.[channel];
          return {
            service,
            channel,
            before: height,
            ...(observed === undefined ? {} : { now: observed }),
            kept: observed !== undefined && observed >= height,
          };
        }),
    );
}
