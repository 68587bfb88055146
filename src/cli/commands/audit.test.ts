import { describe, expect, test } from "vitest";
import { mergedEvents } from "../../actions/records/audit-entries.js";
import { eventsText } from "./audit.js";

describe("server events", () => {
  const at = (server: string, time: string, quorums: string, command = "restart") => ({
    server,
    line: JSON.stringify({ time, user: "anna", host: "desk", command, quorums }),
  });

  test("the entries that one command wrote on several servers merge into one event, sorted by time", () => {
    const noon = "2026-12-19T12:00:00.000Z";
    const morning = "2026-12-19T08:00:00.000Z";
    const about = { kind: "lease", user: "anna", host: "desk" };
    expect(
      mergedEvents(
        [
          at("k1", noon, "kafka"),
          at("z1", noon, "kafka zookeeper"),
          at("k1", morning, "kafka", "pulumi up"),
          { server: "z1", line: "half a li" },
          { server: "z1", line: "null" },
          { server: "z1", line: '{"time":7}' },
        ],
        [],
      ),
    ).toEqual([
      { ...about, command: "pulumi up", time: morning, arguments: { quorums: ["kafka"] }, servers: ["k1"] },
      {
        ...about,
        command: "restart",
        time: noon,
        arguments: { quorums: ["kafka", "zookeeper"] },
        servers: ["k1", "z1"],
      },
    ]);
  });
});

test("an export gets the local result, and a server that alters its copy hides nothing", () => {
  const own = { time: "1", user: "anna", host: "desk", command: "sdk", arguments: { user: "Admin" } };
  const on = (server: string, edit = {}) => ({
    server,
    line: JSON.stringify({ ...own, kind: "export", ...edit }),
  });
  const local = [own, { ...own, time: "2", command: "exec" }].map((one) => ({
    ...one,
    stack: "dev",
    result: "done",
    seconds: 1,
  }));
  expect(mergedEvents([on("s1", { arguments: { user: "Shop" } }), on("s2"), on("s3")], local)).toMatchObject([
    { kind: "export", arguments: { user: "Shop" }, servers: ["s1"] },
    { kind: "export", arguments: { user: "Admin" }, servers: ["s2", "s3"], result: "done" },
    { kind: "command", command: "exec", servers: [] },
  ]);
});

test("a server's huge entry does not widen the other rows", () => {
  const entry = (user: string) => ({
    server: "s1",
    line: JSON.stringify({ time: "1", user, host: "desk", command: "sdk" }),
  });
  const text = eventsText(mergedEvents([entry("anna"), entry("x".repeat(100_000))], []));
  expect(text).toContain("anna@desk");
  expect(text.length).toBeLessThan(1000);
});

test("an entry is marked as restored only if no server has the original, and no server gives it a result", () => {
  const update = { kind: "update", time: "1", user: "anna", host: "desk", command: "pulumi up" };
  const on = (server: string, edit: object) => ({
    server,
    line: JSON.stringify({ ...update, arguments: { summary: ["renew a, b", "outage none"] }, ...edit }),
  });
  const restored = on("s1", { restored: true, result: "failed" });
  expect(eventsText(mergedEvents([restored], []))).toMatch(
    /update +pulumi up +s1 \(restored\) +- +summary=renew a, b \| outage none\n/,
  );
  expect(eventsText(mergedEvents([on("s2", {}), restored], []))).toMatch(/ s1,s2 +- /);
});
