import { describe, expect, test } from "vitest";
import { readReassigned, readReassignmentCount, reassignRequest } from "./kafka-partitions.js";
import { compactLength, int32, Reader } from "./kafka-wire.js";

describe("kafka reassignments", () => {
  const bytesOf = (hex: string) => Buffer.from(hex.replaceAll(" ", ""), "hex");

  /** Builds a response to request 1. `hex` starts at the error code. */
  function response(hex: string): Buffer {
    const body = bytesOf(`00000001 00 00000000 ${hex}`);
    return Buffer.concat([int32(body.length), body]);
  }

  test.each([
    { length: -1, hex: "00" },
    { length: 126, hex: "7f" },
    { length: 249, hex: "fa01" },
  ])("the compact length $length is encoded as $hex", ({ length, hex }) => {
    expect(compactLength(length).toString("hex")).toBe(hex);
    expect(new Reader(bytesOf(hex)).compactLength()).toBe(length);
  });

  test("a reassignment lists all brokers that hold the partition afterwards", () => {
    const request = reassignRequest(1, { topic: "ab", partition: 0, from: 2, to: 5, replicas: [1, 5] });
    const body = bytesOf("00 00007530 02 036162 02 00000000 03 00000001 00000005 00 00 00");
    expect(request.subarray(-body.length)).toEqual(body);
  });

  test("both request-level and partition-level errors are reported", () => {
    expect(() => readReassigned(response("0000 00 02 036162 02 00000000 0000 00 00 00 00"), 1)).not.toThrow();
    expect(() => readReassigned(response("0029 00 01 00"), 1)).toThrow("error 41 (no reason given)");
    expect(() => readReassigned(response("0000 00 02 036162 02 00000000 0027 036e6f 00 00 00"), 1)).toThrow(
      "error 39 (no)",
    );
  });

  test("topics with an ongoing reassignment are counted", () => {
    expect(readReassignmentCount(response("0000 00 01 00"), 1)).toBe(0);
    expect(readReassignmentCount(response("0000 00 02 036162 01 00 00"), 1)).toBe(1);
  });
});
