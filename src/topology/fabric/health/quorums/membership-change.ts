import { quorumSize } from "../../../../protocols/fabric/consensus-traits.js";
import { conditionOf, type Reason } from "../../../../runtime/condition.js";

/** One of the stack's orderers, as its channel is about to get other consenters. */
export interface OrdererHeight {
  readonly name: string;
  /** Its height, or why that is unknown. */
  readonly height: number | string;
}

/** Returns the height of a channel from its consenters' heights. Among three or more, no single one can inflate it. */
export function channelHeight(heights: readonly number[]): number {
  return heights.toSorted((a, b) => b - a)[heights.length > 2 ? 1 : 0] ?? 0;
}

/**
 * Returns why a channel must not get these consenters yet. Each one that responds must have reached `goal`. One may be down
 * only if it is not the one that joins, and the quorum does not need it.
 * @param next.own the stack's orderers among them. The others cannot be observed, and count as caught up
 */
export function membershipObstacles(
  next: {
    readonly type: string;
    readonly size: number;
    readonly own: readonly OrdererHeight[];
    readonly joining: string | undefined;
  },
  goal: number,
): Reason[] {
  const down = next.own.filter(({ height }) => typeof height === "string");
  const lacksQuorum = next.size - down.length < quorumSize(next, next.size);
  return next.own.flatMap(({ name, height }): Reason | [] => {
    if (typeof height === "number")
      return height < goal ? conditionOf(`${name}: `, { at: height, of: goal }) : [];
    return lacksQuorum || name === next.joining ? `${name}: ${height}` : [];
  });
}
