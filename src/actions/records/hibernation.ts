import { storedPaths } from "../../runtime/stored-names.js";
import type { Heights } from "../../topology/quorum/rules.js";
import type { RecordFound } from "./server-record.js";

/** The record of a hibernated network. Each server stores it until `wake` has verified the block heights. */
export interface Hibernation {
  readonly network: string;
  /** Start time, ISO 8601. */
  readonly since: string;
  /** The operator: `user@host`. */
  readonly by: string;
  /** Block heights by service and channel. */
  readonly heights: Readonly<Record<string, Heights>>;
}

/** The ID of the network that owns a server, and the server's hibernation record, if any. */
export type HibernationFound = RecordFound<Hibernation>;

/** Returns the path of the hibernation record on a server. */
export function hibernationFile(stack: string, root = ""): string {
  return storedPaths(stack, root).record("hibernation");
}
