import { orderer } from "@hyperledger/fabric-protos";
import { goDuration } from "../../go-duration.js";
import type { Message } from "./group.js";

/** Block cutting parameters. */
export interface Batch {
  readonly timeoutMs: number;
  readonly maxMessageCount: number;
  readonly absoluteMaxBytes: number;
  readonly preferredMaxBytes: number;
}

/** Returns the batch values of a channel's orderer group. */
export function batchValues(batch: Batch): Record<string, Message> {
  const size = new orderer.BatchSize();
  size.setMaxMessageCount(batch.maxMessageCount);
  size.setAbsoluteMaxBytes(batch.absoluteMaxBytes);
  size.setPreferredMaxBytes(batch.preferredMaxBytes);
  const timeout = new orderer.BatchTimeout();
  timeout.setTimeout(goDuration(batch.timeoutMs));
  return { BatchSize: size, BatchTimeout: timeout };
}
