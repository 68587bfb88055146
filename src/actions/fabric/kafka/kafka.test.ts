import { describe, expect, test } from "vitest";
import { logDirsRequest, metadataRequest, outOfSyncReplicas, readLogDirs, readMetadata } from "./kafka.js";
import { responseLength } from "./kafka-wire.js";

describe("kafka metadata", () => {
  /** A Kafka 3.9.1 broker's response to request 7: four brokers, two topics with three replicas each. */
  const response = Buffer.from(
    "000000ca00000007000000040000000100066b61666b613100002384ffff0000000400066b61666b613400002384ffff0000000200066b61666b613200002384ffff0000000300066b61666b613300002384ffff0000000300000002000000037379730000000001000000000000000000020000000300000004000000020000000300000003000000020000000300000004000000096d796368616e6e656c0000000001000000000000000000010000000300000001000000030000000400000003000000030000000100000004",
    "hex",
  );

  test("the request covers all topics and uses version 1", () => {
    expect(metadataRequest(7).toString("hex")).toBe(
      "0000001d0003000100000007000f636f6e736f727469756d2d67617465ffffffff",
    );
  });

  describe("a broker's response", () => {
    test("lists the advertised brokers, the controller, and each partition's replicas and in-sync replicas", () => {
      expect(readMetadata(response, 7)).toEqual({
        controller: 3,
        brokers: [
          { id: 1, host: "kafka1", port: 9092 },
          { id: 4, host: "kafka4", port: 9092 },
          { id: 2, host: "kafka2", port: 9092 },
          { id: 3, host: "kafka3", port: 9092 },
        ],
        partitions: [
          { topic: "sys", partition: 0, replicas: [4, 2, 3], isr: [2, 3, 4] },
          { topic: "mychannel", partition: 0, replicas: [1, 3, 4], isr: [3, 1, 4] },
        ],
      });
    });

    test("counts as complete only after its last byte has arrived", () => {
      expect(responseLength(response)).toBe(response.length);
      expect(responseLength(response.subarray(0, 4))).toBe(response.length);
      expect(responseLength(response.subarray(0, 3))).toBeUndefined();
    });

    test("causes an error if it is truncated, instead of being read as an empty cluster", () => {
      expect(() => readMetadata(response.subarray(0, 100), 7)).toThrow("before its response was complete");
      expect(() => readMetadata(Buffer.alloc(0), 7)).toThrow("before its response was complete");
    });

    test("is an error when it belongs to another request", () => {
      expect(() => readMetadata(response, 8)).toThrow("responded to a different request");
    });
  });

  describe("replication progress", () => {
    /** A Kafka 3.9.1 broker's response to request 2 for the topic syschannel. */
    const sizes = Buffer.from(
      "0000004b000000020000000000000001000000122f746d702f67617465732d7265616c2f6b3200000001000a7379736368616e6e656c00000001000000000000000000000047000000000000000000",
      "hex",
    );
    const view = {
      brokers: [],
      partitions: [
        { topic: "syschannel", partition: 0, replicas: [1, 2], isr: [1] },
        { topic: "mychannel", partition: 0, replicas: [1, 2], isr: [1, 2] },
        { topic: "other", partition: 3, replicas: [1, 3], isr: [1] },
      ],
    };

    test("is requested for a broker's out-of-sync replicas, with version 0 of DescribeLogDirs", () => {
      expect(outOfSyncReplicas(view, 2)).toEqual([{ topic: "syschannel", partition: 0 }]);
      expect(outOfSyncReplicas(view, 1)).toEqual([]);
      expect(logDirsRequest(2, outOfSyncReplicas(view, 2)).toString("hex")).toBe(
        "000000310023000000000002000f636f6e736f727469756d2d6761746500000001000a7379736368616e6e656c0000000100000000",
      );
    });

    test("is measured as the replica's size in bytes", () => {
      expect(readLogDirs(sizes, 2)).toEqual({ "syschannel-0": 71 });
    });
  });
});
