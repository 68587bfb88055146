import { orderer } from "@hyperledger/fabric-protos";
import { goDuration } from "../../formats/go-duration.js";
import { create, type Message } from "./message.js";

/** Block cutting parameters. */
export interface Batch {
  readonly timeoutMs: number;
  readonly maxMessageCount: number;
  readonly absoluteMaxBytes: number;
  readonly preferredMaxBytes: number;
}

/** Returns the batch values of a channel's orderer group. */
export function batchValues(batch: Batch): Record<string, Message> {
  const { timeoutMs, maxMessageCount, absoluteMaxBytes, preferredMaxBytes } = batch;
  return {
    BatchSize: create(orderer.BatchSize, { maxMessageCount, absoluteMaxBytes, preferredMaxBytes }),
    BatchTimeout: create(orderer.BatchTimeout, { timeout: goDuration(timeoutMs) }),
  };
}
