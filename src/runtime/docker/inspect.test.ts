import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { inspectContainersCommand } from "./inspect.js";

test.each([
  { when: "inspects every container", ending: "exit 0", ok: true },
  { when: "reports a missing container", ending: 'echo "Error: No such container: b" >&2; exit 1', ok: true },
  { when: "times out", ending: "exit 124", ok: false },
  {
    when: "loses its connection",
    ending: 'echo "dial unix docker.sock: no such file or directory" >&2; exit 1',
    ok: false,
  },
])("when Docker $when, the inspection succeeds: $ok", ({ ending, ok }) => {
  const docker = `sh -c 'if [ $1 = ps ]; then echo a; else echo "container {}"; ${ending}; fi' docker`;
  const command = inspectContainersCommand("dev", { names: ["b"], docker });
  const { status, stdout } = spawnSync("sh", ["-c", command], { encoding: "utf8" });
  expect({ ok: status === 0, stdout }).toEqual({ ok, stdout: "container {}\n" });
});
