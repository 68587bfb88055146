import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { startAfterViewChange } from "./kinds.js";

test.each([
  { wal: undefined, heartbeatMs: 10_000, runs: ["orderer"] },
  { wal: [], heartbeatMs: 10_000, runs: ["orderer"] },
  { wal: ["mychannel"], heartbeatMs: 10_000, runs: ["sleep 13", "orderer"] },
  { wal: ["mychannel"], heartbeatMs: 1_500, runs: ["sleep 5", "orderer"] },
  { wal: ["mychannel"], heartbeatMs: 60_000, runs: ["orderer"] },
])("a BFT orderer with the logs $wal and a timeout of $heartbeatMs ms runs $runs", (example) => {
  const directory = mkdtempSync(join(tmpdir(), "bft-start-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const wal = join(directory, "wal");
  if (example.wal) mkdirSync(wal);
  for (const channel of example.wal ?? []) mkdirSync(join(wal, channel));
  for (const program of ["sleep", "orderer"])
    writeFileSync(join(directory, program), `#!/bin/sh\necho ${program} "$@" >&2`, { mode: 0o755 });

  const command = startAfterViewChange(wal, example.heartbeatMs);
  const { stderr } = spawnSync("env", [`PATH=${directory}:${process.env.PATH}`, ...command]);
  expect(String(stderr).trim().split("\n")).toEqual(example.runs);
});
