import { type common, orderer } from "@hyperledger/fabric-protos";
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

const timeoutValue = (root: common.ConfigGroup) =>
  root.getGroupsMap().get("Orderer")?.getValuesMap().get("BatchTimeout");

/** Checks whether a channel has this batch timeout. */
export function hasBatchTimeout(root: common.ConfigGroup, timeoutMs: number): boolean {
  const value = timeoutValue(root)?.getValue_asU8();
  return (
    value !== undefined &&
    orderer.BatchTimeout.deserializeBinary(value).getTimeout() === goDuration(timeoutMs)
  );
}

/** Returns a copy of a configuration with another batch timeout. Undefined unless it has `fromMs`, and that differs. */
export function withBatchTimeout(
  root: common.ConfigGroup,
  fromMs: number,
  toMs: number,
): common.ConfigGroup | undefined {
  if (fromMs === toMs || !hasBatchTimeout(root, fromMs)) return undefined;
  const to = root.cloneMessage();
  timeoutValue(to)?.setValue(create(orderer.BatchTimeout, { timeout: goDuration(toMs) }).serializeBinary());
  return to;
}

/** Returns why `absoluteMaxBytes` must not be lowered. A configuration transaction holds the configuration and the update. */
export function blockLimitRefusal(present: common.ConfigGroup, to: common.ConfigGroup): string | undefined {
  const [before = 0, after = 0] = [present, to].map((root) => {
    const value = root.getGroupsMap().get("Orderer")?.getValuesMap().get("BatchSize");
    return value && orderer.BatchSize.deserializeBinary(value.getValue_asU8()).getAbsoluteMaxBytes();
  });
  if (after >= before) return undefined;
  const needed = 2 * to.serializeBinary().length;
  return after >= needed
    ? undefined
    : `With ${after} bytes, the orderers could reject every later update. Set ordering.batch.absoluteMaxBytes to at least ${needed} bytes`;
}
