/** The checks and phases of a migration, which its example replaces, in unsafe situations. */

import { vi } from "vitest";
import { ChannelOrderers } from "../../src/actions/fabric/channel/channel-orderers.js";
import * as startChecks from "../../src/actions/fabric/ledger/start-check.js";
import { OrdererClient } from "../../src/actions/fabric/orderer-client.js";
import * as clientPort from "../../src/actions/gates/client-port.js";
import * as channels from "../../src/operations/fabric/migration/channels.js";
import * as consenters from "../../src/operations/fabric/migration/consenters.js";
import * as migration from "../../src/operations/fabric/migration/run.js";
import { ConnectionPool } from "../../src/runtime/connection-pool.js";
import { Deadline } from "../../src/runtime/poll.js";
import * as names from "../../src/topology/fabric/changes/history/endpoint-history.js";
import type { Phase } from "../../src/topology/fabric/changes/migration/phases.js";
import { administrators, firstBlock } from "./support/channels.js";
import type { FakeStack, Situation } from "./support/stack.js";
import { node, refused, stops } from "./support/unsafe.js";

/** Runs the real checks, which only `arrange` makes fail. */
const checked = (arrange: Situation[2]) => (stack: FakeStack) => {
  vi.mocked(migration.findMigrationObstacles).mockRestore();
  vi.spyOn(clientPort, "tlsCertificate").mockResolvedValue({ validTo: "2099-01-01" } as never);
  vi.spyOn(consenters, "consensusChange").mockResolvedValue(() => undefined);
  vi.spyOn(channels, "channelObstacles").mockResolvedValue([]);
  vi.mocked(ConnectionPool.prototype.runAsRoot).mockResolvedValue("1024 4096");
  stack.nodes.get("orderer0").heights["system-channel"] = 3;
  return arrange(stack);
};

const withKeys = ({ outputs }: FakeStack) => Object.assign(outputs.operations ?? {}, { administrators });

/** Runs one real phase, whose waits time out at once. */
const inPhase = (phase: Phase, arrange: Situation[2]) => (stack: FakeStack) => {
  vi.mocked(migration.phaseHandlers[phase]).mockRestore();
  // The fake volumes have no block files.
  vi.spyOn(startChecks, "checkStart").mockResolvedValue();
  vi.spyOn(Deadline.prototype, "left", "get").mockReturnValue(0);
  withKeys(stack);
  return arrange(stack);
};

refused(
  ["network migrate"],
  ["a node is stopped", "not running: kafka1", checked(node("kafka1", { status: "exited" }))],
  [
    "a certificate is about to expire",
    "is due for renewal",
    checked(() => vi.mocked(clientPort.tlsCertificate).mockResolvedValue({ validTo: new Date() } as never)),
  ],
  [
    "a disk has no room for the backups",
    "the backups need 4 MiB",
    checked(() => vi.mocked(ConnectionPool.prototype.runAsRoot).mockResolvedValue("4096 1024")),
  ],
  [
    "the stack cannot sign a channel's update",
    "needs the signature of Org9MSP",
    checked(() => vi.mocked(channels.channelObstacles).mockResolvedValue(["needs the signature of Org9MSP"])),
  ],
  [
    "the channels list the orderers under other names",
    "have not switched to names",
    () => vi.spyOn(names, "unappliedNames").mockReturnValue(["the channels have not switched to names"]),
  ],
);

refused(
  ["network migrate raft --back"],
  [
    "a channel accepts transactions",
    "restoring the backups would lose blocks",
    (stack) => {
      withKeys(stack);
      vi.mocked(channels.restoreObstacles).mockRestore();
      vi.spyOn(OrdererClient.prototype, "block").mockImplementation(async (channel) => firstBlock(channel));
    },
  ],
);

stops(
  ["network migrate"],
  [
    "the orderers do not enter maintenance mode",
    "every orderer to apply the update",
    inPhase("maintenance", ({ nodes }) => {
      nodes.get("orderer0").heights["system-channel"] = 3;
      vi.spyOn(ChannelOrderers.prototype, "configBlock").mockResolvedValue(firstBlock("trade"));
      vi.spyOn(ChannelOrderers.prototype, "change").mockResolvedValue(undefined as never);
      vi.spyOn(OrdererClient.prototype, "block").mockRejectedValue(new Error("no response"));
    }),
    /^import copy/,
  ],
  [
    "a broker had to be killed",
    "kafka1 did not stop in time",
    inPhase("copy", node("kafka1", { exitCode: 137 })),
    /^(run script|import start)/,
  ],
  [
    "a peer lacks blocks",
    "peer1.org1.example.com in trade: height 3 of 10",
    inPhase("deliver", node("peer1", { heights: { trade: 3, audit: 5 } })),
    /^import peers/,
  ],
);
