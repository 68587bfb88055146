import { expect, test } from "vitest";
import type { RehearsedNode } from "../command-hooks.js";
import { startCopy } from "./start-copy.js";

function startExiting(exitCode: number) {
  const service = { state: async () => ({ status: "exited", exitCode }), lastLines: async () => "panic" };
  const node = {
    copy: { name: "peer0", server: "s1", limits: { memoryMiB: 512 } },
    service,
    start: async () => {},
  };
  return startCopy(node as unknown as RehearsedNode, async () => undefined);
}

test("a copy that exits by itself counts against the backup", async () => {
  expect(await startExiting(2)).toBe("its copy has exited with status 2. Its log ends with:\npanic");
});

test("a copy that is killed does not", () =>
  expect(startExiting(137)).rejects.toThrow(/was killed.* limit of 512 MiB in overrides/));
