/** A ledger's height, and the height that it must reach. */
interface Position {
  readonly at: number;
  readonly of: number;
}

/** Something that a wait has observed. */
export interface Condition {
  readonly condition: string;
  /** Set if the text states a height. A wait lasts while that rises, whatever happens to its target. */
  readonly parts?: readonly (string | Position)[] | undefined;
}

/** A text that may state a height. */
export type Reason = string | Condition;

/** Concatenates texts and heights. */
export function conditionOf(...given: readonly (Reason | Position)[]): Condition {
  const parts = given.flatMap((one) =>
    typeof one === "object" && "condition" in one ? (one.parts ?? [one.condition]) : [one],
  );
  const condition = parts.map(textOf).join("");
  return parts.every((one) => typeof one === "string") ? { condition } : { condition, parts };
}

export function joinConditions(reasons: readonly Reason[], separator: string): Condition {
  return conditionOf(...reasons.flatMap((one, index) => (index > 0 ? [separator, one] : [one])));
}

export function textOf(one: Reason | Position): string {
  if (typeof one === "string") return one;
  return "condition" in one ? one.condition : `height ${one.at} of ${one.of}`;
}
