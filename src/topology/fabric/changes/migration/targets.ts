import type { ForwardDirection } from "./phases.js";

/** The source and target consensus of a migration. */
export interface Target {
  /** The subcommand that runs the migration. */
  readonly command: string;
  /** The source consensus type, as written in a stack file. */
  readonly type: "kafka" | "etcdraft";
  /** Display names of the source and the target. */
  readonly from: string;
  readonly to: string;
}

/** The targets of `npx consortium network migrate`. */
export const targets: Readonly<Record<ForwardDirection, Target>> = {
  "to raft": { command: "network migrate raft", type: "kafka", from: "Kafka", to: "Raft" },
  "to bft": { command: "network migrate bft", type: "etcdraft", from: "Raft", to: "BFT" },
};
