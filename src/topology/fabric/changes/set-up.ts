/**
 * A chaincode's approval, its commit and its `init` are each alone in a block, and would wait for the whole batch timeout.
 * So a new channel has a short one until its chaincodes are committed.
 */

import type { common } from "@hyperledger/fabric-protos";
import { hasBatchTimeout } from "../../../protocols/fabric/blocks/batch.js";
import { isByzantine } from "../../../protocols/fabric/consensus-traits.js";
import { goDuration } from "../../../protocols/formats/go-duration.js";
import type { Status } from "../../../state/status.js";
import type { StatusFinding } from "../../health/status/report.js";
import { isShared } from "../plan/partners.js";
import type { FabricPlan } from "../plan/types.js";
import { recordedGenesisHash } from "./history/known-channels.js";

/** The batch timeout meanwhile. The unusual value shows that the set-up has not ended. */
export const setUpTimeoutMs = 17;

/** Below this timeout, the two configuration updates would take longer than the waits. */
const shortestReplacedMs = 500;

/** The first smoke test follows the end of the set-up. */
const isComplete = (status: Status, channel: string) => status.resources.has(`${channel}-smoke`);

/** Returns whether an update gives a channel {@link setUpTimeoutMs}, and whether it takes that back. */
export function setUpSteps(
  { ordering, channels }: FabricPlan,
  previous: Status,
  channel: string,
): Readonly<Record<"begins" | "ends", boolean>> {
  const planned = channels.find(({ name }) => name === channel);
  if (!planned || planned.invitation || isComplete(previous, channel)) return { begins: false, ends: false };
  // An earlier update may have begun it, with another stack file.
  if (recordedGenesisHash(previous, channel) !== undefined) return { begins: false, ends: true };
  // Other owners would have to sign the updates, and BFT has timeouts of its own.
  const begins =
    ordering.batch.timeoutMs >= shortestReplacedMs &&
    planned.chaincodes.length > 0 &&
    !isShared(planned) &&
    !isByzantine(ordering.consensus);
  return { begins, ends: begins };
}

/**
 * Reports the channels that an update has left with {@link setUpTimeoutMs}. No update changes one that the stack file lacks.
 * @param configs their configurations
 */
export function unfinishedSetUps(
  { ordering: { batch }, channels }: FabricPlan,
  status: Status,
  configs: ReadonlyMap<string, common.ConfigGroup>,
): StatusFinding[] {
  return [...configs]
    .filter(([channel]) => batch.timeoutMs !== setUpTimeoutMs && !isComplete(status, channel))
    .filter(([channel]) => channels.some(({ name }) => name === channel))
    .filter(([, root]) => hasBatchTimeout(root, setUpTimeoutMs))
    .map(([channel]) => ({
      level: "warn",
      subject: `channel ${channel}`,
      message: `its set-up has not ended, so its batch timeout is ${goDuration(setUpTimeoutMs)} until pulumi up sets ${goDuration(batch.timeoutMs)}`,
      next: "pulumi up",
    }));
}
