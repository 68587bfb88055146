import { InvalidArgumentError } from "commander";
import { type ContenderName, contenders, type Size, sizes } from "./schedule.js";

/** Parses `--servers 4,13` and sorts the values. @throws InvalidArgumentError that lists the valid sizes */
export function parseSizes(text: string): Size[] {
  return chosen(text, sizes);
}

/** Parses `--contenders shell,ansible`. @throws InvalidArgumentError that lists the valid names */
export function parseContenders(text: string): ContenderName[] {
  return chosen(text, contenders);
}

/** Parses `--runs 5`. @throws InvalidArgumentError unless it is 1 to 99 */
export function parseRuns(text: string): number {
  if (!/^[1-9]\d?$/.test(text)) throw new InvalidArgumentError("Use a whole number from 1 to 99.");
  return Number(text);
}

/** Parses `scale --servers 200`. @throws InvalidArgumentError unless it is 8 to 250 */
export function parseServerCount(text: string): number {
  if (!/^\d+$/.test(text) || Number(text) < 8 || Number(text) > 250)
    throw new InvalidArgumentError("Use a whole number from 8 to 250.");
  return Number(text);
}

/** Parses `ledger --blocks 20000`. @throws InvalidArgumentError below 1,000, where a replay ends before it can be interrupted */
export function parseBlocks(text: string): number {
  if (!/^[1-9]\d{3,6}$/.test(text))
    throw new InvalidArgumentError("Use a whole number from 1000 to 9999999.");
  return Number(text);
}

function chosen<T extends string | number>(text: string, all: readonly T[]): T[] {
  const words = text.split(",").map((word) => word.trim());
  const unknown = words.find((word) => !all.some((one) => String(one) === word));
  if (unknown !== undefined)
    throw new InvalidArgumentError(
      `${JSON.stringify(unknown)} is not one of ${all.join(", ")}; separate multiple values with commas`,
    );
  return all.filter((one) => words.includes(String(one)));
}
