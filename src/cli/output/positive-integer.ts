import { InvalidArgumentError } from "commander";

/** Parses the value of an option. @throws InvalidArgumentError */
export function parsePositiveInteger(text: string): number {
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new InvalidArgumentError("Expected a positive integer.");
  return Number(text);
}
