import { expect, test } from "vitest";
import { checkCommand, lastFailure, withoutStacks } from "./container.js";

test.each([
  { checks: [], shows: undefined },
  {
    checks: [
      { ExitCode: 1, Output: "refused" },
      { ExitCode: 0, Output: "ok" },
    ],
    shows: undefined,
  },
  {
    checks: [
      { ExitCode: 0, Output: "ok" },
      { ExitCode: 7, Output: "" },
    ],
    shows: "exit status 7",
  },
  {
    checks: [{ ExitCode: 1, Output: "nc: invalid option -- 'z'\nBusyBox\n\nUsage: nc\n\t-l\tListen\n" }],
    shows: "nc: invalid option -- 'z'\nBusyBox\n",
  },
])("the excerpt of the last failed health check is $shows", ({ checks, shows }) => {
  expect(lastFailure(checks)).toBe(shows);
});

test.each([
  { Test: undefined, command: undefined },
  { Test: [], command: undefined },
  { Test: ["NONE"], command: undefined },
  { Test: ["CMD", "mysqladmin", "ping"], command: ["mysqladmin", "ping"] },
  { Test: ["CMD-SHELL", "nc a b || exit 1"], command: ["/bin/sh", "-c", "nc a b || exit 1"] },
  { Test: ["CMD-SHELL", "true"], Shell: ["/bin/bash", "-ec"], command: ["/bin/bash", "-ec", "true"] },
])("the health check definition $Test results in the command $command", ({ Test, Shell, command }) => {
  const config = {
    Labels: null,
    ...(Test ? { Healthcheck: { Test } } : {}),
    ...(Shell ? { Shell } : {}),
  };
  expect(checkCommand(config)).toEqual(command);
});

// The panic of a peer whose CouchDB contains unknown databases.
const panic = [
  "panic: Error in instantiating ledger provider: unexpected format. db info = [CouchDB for state database]",
  "github.com/hyperledger/fabric/core/ledger/kvledger.(*Provider).initStateDBProvider",
  "\t/go/src/github.com/hyperledger/fabric/core/ledger/kvledger/kv_ledger_provider.go:258",
  "",
  "goroutine 1 [running]:",
  "github.com/hyperledger/fabric/core/ledger/ledgermgmt.NewLedgerMgr(0xc000581c20)",
  "\t/go/src/github.com/hyperledger/fabric/core/ledger/ledgermgmt/ledger_mgmt.go:85 +0x4a5",
  "created by main.main",
  "\t/go/src/github.com/hyperledger/fabric/cmd/peer/main.go:54 +0x2f",
];
const starts = Array.from({ length: 20 }, (_, i) => `INFO ${i + 1}`);

test.each([
  { log: [...starts, ...panic], shows: [...starts.slice(-13), panic[0], ""] },
  { log: [...panic, ...starts], shows: [panic[0], ...starts.slice(-15)] },
  { log: starts, shows: starts.slice(-15) },
  {
    log: ["warning|10:00|[SYNC] inconsistent state root", ...Array(40).fill("info|10:01|heartbeat")],
    shows: ["warning|10:00|[SYNC] inconsistent state root", ...Array(3).fill("info|10:01|heartbeat")],
  },
])("a log excerpt shows why the process exited and omits stack traces", ({ log, shows }) => {
  expect(withoutStacks(`${log.join("\n")}\n`).split("\n")).toEqual(shows);
});

test("the last log lines have no colours", () => {
  expect(withoutStacks("\u001b[34m0018 INFO\u001b[0m \u001b[34;1mstart\u001b[0m\n")).toBe("0018 INFO start");
});
