import { describe, expect, test } from "vitest";
import { mergedEvents } from "./events.js";

describe("server events", () => {
  const at = (server: string, time: string, quorums: string, command = "restart") => ({
    server,
    line: JSON.stringify({ time, user: "anna", host: "desk", command, quorums }),
  });

  test("the entries that one command wrote on several servers merge into one event, sorted by time", () => {
    const noon = "2026-12-19T12:00:00.000Z";
    const morning = "2026-12-19T08:00:00.000Z";
    const about = { user: "anna", host: "desk" };
    expect(
      mergedEvents([
        at("k1", noon, "kafka"),
        at("z1", noon, "kafka zookeeper"),
        at("k1", morning, "kafka", "pulumi up"),
        { server: "z1", line: "half a li" },
        { server: "z1", line: "null" },
        { server: "z1", line: '{"time":7}' },
      ]),
    ).toEqual([
      { ...about, command: "pulumi up", time: morning, quorums: ["kafka"], servers: ["k1"] },
      { ...about, command: "restart", time: noon, quorums: ["kafka", "zookeeper"], servers: ["k1", "z1"] },
    ]);
  });
});
