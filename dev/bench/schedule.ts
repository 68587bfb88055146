/** The benchmark's sizes, contenders and operations, in execution order. */

/** The numbers of servers. `4-fisco` runs FISCO BCOS 3.x, 6 runs Fabric on Raft, and the others run Fabric on Kafka. */
export const sizes = [1, 4, 6, 13, "4-fisco"] as const;
export type Size = (typeof sizes)[number];

/** Returns the number of servers of a size. */
export function serverCount(size: Size): number {
  return size === "4-fisco" ? 4 : size;
}

/** Formats a size for a heading. */
export function sizeText(size: Size): string {
  return size === "4-fisco" ? "4 servers, FISCO BCOS" : `${size} ${size === 1 ? "server" : "servers"}`;
}

/** This project, Pulumi alone, and the tools that create the same containers. */
export const contenders = ["consortium", "floor", "shell", "ansible", "pyinfra"] as const;
export type ContenderName = (typeof contenders)[number];

/** Everything that is measured, in the order of a round. */
export const operations = [
  "first up",
  "preview",
  "second run",
  "change of one peer",
  "rolling change of all brokers",
  "destroy",
] as const;
export type OperationName = (typeof operations)[number];

/** One pass through a contender's operations on one network size. It starts and ends with clean hosts. */
export interface Round {
  readonly servers: Size;
  /** Counted from 1. */
  readonly run: number;
  readonly contender: ContenderName;
}

/** The unique key of a measurement in a results file. */
export interface Measured extends Round {
  readonly operation: OperationName;
}

/** Returns a contender's operations. The other tools need one role per server. Ansible and pyinfra need Kafka. */
export function operationsOf(contender: ContenderName, servers: Size): readonly OperationName[] {
  if (contender === "floor" || (contender === "consortium" && servers === "4-fisco"))
    return ["first up", "preview", "second run", "destroy"];
  if (contender === "consortium")
    return servers === 1 || servers === 6
      ? operations.filter((name) => name !== "rolling change of all brokers")
      : operations;
  // The script is not idempotent: a second run fails on conflicting container names.
  if (contender === "shell") return servers === 1 || servers === 4 ? [] : ["first up", "destroy"];
  return servers === 13 ? ["first up", "second run", "destroy"] : [];
}

/** Returns all rounds, size by size. Contenders alternate, so that varying machine load affects them equally. */
export function roundsOf(requested: {
  readonly servers: readonly Size[];
  readonly contenders: readonly ContenderName[];
  readonly runs: number;
}): Round[] {
  const runs = Array.from({ length: requested.runs }, (_, nth) => nth + 1);
  return requested.servers.flatMap((servers) =>
    runs.flatMap((run) =>
      requested.contenders
        .filter((contender) => operationsOf(contender, servers).length > 0)
        .map((contender) => ({ servers, run, contender })),
    ),
  );
}

/** Checks whether every operation of a round was measured. */
export function isComplete(round: Round, measured: readonly Measured[]): boolean {
  return operationsOf(round.contender, round.servers).every((operation) =>
    measured.some((one) => one.operation === operation && sameRound(one, round)),
  );
}

/** Returns the measurements of complete rounds. A round's operations depend on each other, so it cannot be resumed. */
export function ofCompleteRounds<T extends Measured>(measured: readonly T[]): T[] {
  return measured.filter((one) => isComplete(one, measured));
}

function sameRound(one: Round, other: Round): boolean {
  return one.servers === other.servers && one.run === other.run && one.contender === other.contender;
}
