import { spawn } from "node:child_process";
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { eventsText } from "../cli/commands/audit.js";
import { UsageError } from "./errors.js";
import { readEvents } from "./event-file.js";
import { recordEvent } from "./record-event.js";

let folder = "";
const stackRef = () => ({ file: join(folder, "Pulumi.dev.yaml"), label: "dev" });
const act = { command: "restart", arguments: { services: ["kafka1", "kafka2"] } };

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "events-"));
});

afterEach(() => {
  chmodSync(folder, 0o700);
  rmSync(folder, { recursive: true });
});

async function results(): Promise<string[]> {
  return (await readEvents(stackRef())).events.map(({ result }) => result);
}

describe("a mutating command", () => {
  test("records one line with the user, host, command and result", async () => {
    expect(await recordEvent(stackRef(), act, async () => 0)).toBe(0);
    const text = readFileSync(join(folder, ".consortium/events.jsonl"), "utf8");
    expect(text.split("\n")).toHaveLength(2);
    expect(JSON.parse(text)).toEqual({
      time: expect.stringMatching(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/),
      user: expect.any(String),
      host: expect.any(String),
      stack: "dev",
      command: "restart",
      arguments: { services: ["kafka1", "kafka2"] },
      result: "done",
      seconds: expect.any(Number),
    });
  });

  test("records a failure, but omits the server's output", async () => {
    await recordEvent(stackRef(), act, async () => 1);
    const failing = recordEvent(stackRef(), act, async () => {
      throw new UsageError("removing volumes failed\n  k1: password=hunter2");
    });
    await expect(failing).rejects.toThrow("removing volumes failed");
    expect(await results()).toEqual(["exit status 1", "failed: removing volumes failed"]);
  });

  test("does not start if the audit log is not writable", async () => {
    writeFileSync(join(folder, ".consortium"), "in the way");
    let begun = false;
    await expect(
      recordEvent(stackRef(), act, async () => {
        begun = true;
        return 0;
      }),
    ).rejects.toThrow("Nothing was changed");
    expect(begun).toBe(false);
  });

  test("writes an owner-only file in a directory that git ignores", async () => {
    await recordEvent(stackRef(), act, async () => 0);
    expect(statSync(join(folder, ".consortium/events.jsonl")).mode & 0o777).toBe(0o600);
    expect(readFileSync(join(folder, ".consortium/.gitignore"), "utf8")).toBe("*\n");
  });

  test("records a signal and is then terminated by that signal", async () => {
    const script = `
      import { recordEvent } from ${JSON.stringify(join(import.meta.dirname, "record-event.ts"))};
      await recordEvent(${JSON.stringify(stackRef())}, ${JSON.stringify(act)}, () => {
        console.log("begun");
        return new Promise((resolve) => setTimeout(resolve, 60_000, 0));
      });`;
    const child = spawn(process.execPath, ["--import", "tsx", "--input-type=module", "-e", script]);
    const ended = new Promise((resolve) => child.once("exit", (_, signal) => resolve(signal)));
    child.stdout.once("data", () => child.kill("SIGINT"));
    expect(await ended).toBe("SIGINT");
    expect(await results()).toEqual(["interrupted by SIGINT"]);
  });
});

test("malformed lines are counted and skipped", async () => {
  mkdirSync(join(folder, ".consortium"));
  writeFileSync(
    join(folder, ".consortium/events.jsonl"),
    '{"time":"2025-06-01T10:00:00.000Z","command":"stop"}\n{"ti\nnull\n',
  );
  const { events, unreadable } = await readEvents(stackRef());
  expect(events.map(({ command }) => command)).toEqual(["stop"]);
  expect(unreadable).toBe(2);
});

test("without a file there are no events", async () => {
  expect(await readEvents(stackRef())).toEqual({ events: [], unreadable: 0 });
});

test("events are formatted as a table", () => {
  const event = {
    time: "2025-06-01T10:00:00.123Z",
    user: "ann",
    host: "desk",
    stack: "dev",
    command: "exec",
    arguments: { service: "kafka1", program: "df" },
    result: "exit status 1",
    seconds: 0.4,
  };
  expect(
    eventsText([{ ...event, kind: "command", servers: [] }]),
  ).toBe(`TIME                  USER      KIND     COMMAND  RECORDED ON  RESULT         ARGUMENTS
2025-06-01T10:00:00Z  ann@desk  command  exec     -            exit status 1  service=kafka1 program=df
`);
});
