/** A run of each operation on a {@link FakeStack}. */

import { expect, vi } from "vitest";
import * as copies from "../../../src/actions/copy-volume.js";
import * as startChecks from "../../../src/actions/fabric/ledger/start-check.js";
import * as storedNodes from "../../../src/actions/fabric/ledger/stored-nodes.js";
import type { StackInput } from "../../../src/config/schema.js";
import { backupOperation } from "../../../src/operations/backup/create.js";
import { pruneOperation } from "../../../src/operations/backup/prune.js";
import { rehearseOperation } from "../../../src/operations/backup/rehearse.js";
import { restoreOperation } from "../../../src/operations/backup/restore.js";
import { restoreServiceOperation } from "../../../src/operations/backup/restore-service.js";
import { restoreStateOperation } from "../../../src/operations/backup/restore-state.js";
import { fabricCommandHooks } from "../../../src/operations/fabric/command-hooks.js";
import { deleteChannelOperation } from "../../../src/operations/fabric/delete-channel.js";
import * as channels from "../../../src/operations/fabric/migration/channels.js";
import { migrateOperation } from "../../../src/operations/fabric/migration/migrate.js";
import * as migration from "../../../src/operations/fabric/migration/run.js";
import { publishOperation } from "../../../src/operations/fabric/publish-revocations.js";
import * as recovery from "../../../src/operations/fabric/recovery/assess.js";
import { recoverQuorumOperation } from "../../../src/operations/fabric/recovery/run.js";
import { unjoinOperation } from "../../../src/operations/fabric/unjoin.js";
import * as labelled from "../../../src/operations/inspect/labelled.js";
import type { Operation } from "../../../src/operations/operation.js";
import { patchOperation } from "../../../src/operations/patch/patch.js";
import { hibernateOperation, wakeOperation } from "../../../src/operations/power/hibernation.js";
import { restartOperation } from "../../../src/operations/power/restart.js";
import { startOperation } from "../../../src/operations/power/start.js";
import { stopOperation } from "../../../src/operations/power/stop.js";
import { deleteVolumesOperation } from "../../../src/operations/recovery/delete-volumes.js";
import { purgeOperation } from "../../../src/operations/recovery/purge.js";
import { recoverNodeOperation } from "../../../src/operations/recovery/recover-node.js";
import { recoverServerOperation } from "../../../src/operations/recovery/recover-server.js";
import { recoverUpdateOperation } from "../../../src/operations/recovery/recover-update.js";
import * as target from "../../../src/operations/target.js";
import type { TargetOperations } from "../../../src/operations/target-operations.js";
import { type Genesis, genesisBlock } from "../../../src/protocols/fabric/blocks/index.js";
import * as ssh from "../../../src/runtime/ssh/index.js";
import { formatRecord } from "../../../src/state/records.js";
import type { Phase } from "../../../src/topology/fabric/changes/migration/phases.js";
import * as fabricStatus from "../../../src/topology/fabric/state/status.js";
import type { PlannedService } from "../../../src/topology/plan/model/service.js";
import { origin, raftChannel } from "../../support/protocols/blocks/network.js";
import { storedCommand, storedJournal } from "../../support/state/stored.js";
import { shortName } from "./effects.js";
import { withFakeJobs } from "./jobs.js";
import { withKeys } from "./revocations.js";
import type { FakeStack } from "./stack.js";
import { stacks } from "./stacks.js";

export interface Example {
  readonly line: string;
  readonly operation: Operation<never, unknown>;
  /** Default: Fabric on Raft. */
  readonly input?: StackInput;
  /** Causes the situation that the operation is for. */
  given?(stack: FakeStack): unknown;
}

const { operationsOf } = target;

export function withTarget(changes: Partial<Record<keyof TargetOperations, unknown>>): void {
  vi.spyOn(target, "operationsOf").mockImplementation((plan) => Object.assign(operationsOf(plan), changes));
}

const backUp = (stack: FakeStack) => stack.expectSuccess("backup create");

function loseDisk(stack: FakeStack): void {
  const names = [0, 1, 2].map((index) => `orderer${index}.example.com`);
  const volumes: Record<string, "data" | "absent"> = Object.fromEntries(
    names.map((name, index) => [`dev-${name}-ledger`, index === 2 ? "absent" : "data"]),
  );
  const members = Object.fromEntries(names.map((name) => [name, { server: "", volumes: [] }]));
  stack.quorumState = { volumes, stamp: { network: "3f9a", since: "", members } };
  stack.nodes.get("orderer2").status = "absent";
  vi.spyOn(fabricCommandHooks.members ?? expect.unreachable(), "remove").mockImplementation(async () =>
    stack.effects.record("leave channels"),
  );
  stack.effects.before("up --refresh", () => {
    expect(stack.mode).toMatchObject({ scope: "recovery", held: names.slice(0, 2) });
    volumes[`dev-${names[2]}-ledger`] = "data";
    stack.nodes.get("orderer2").status = "running";
  });
}

function loseQuorum(stack: FakeStack): void {
  const { nodes, storage, effects } = stack;
  const rebuilt = ["orderer1.example.com", "orderer2.example.com"];
  for (const name of rebuilt) nodes.get(name).status = "absent";
  vi.spyOn(recovery, "assess").mockResolvedValue({
    heights: { trade: 10 },
    rebuilt,
    refused: [],
    stale: false,
  });
  vi.spyOn(copies, "copyVolume").mockImplementation(async (from, to) => {
    expect(nodes.get(from.name).status).toBe("exited");
    storage.contents.set(shortName(to.name), `copy of ${from.name}`);
  });
  effects.before("up --refresh", () => {
    expect(stack.mode?.scope).toBe("recovery");
    for (const name of nodes.down()) nodes.get(name).status = "running";
  });
}

/** The phases are stubs that leave a trace. The scenario `kafka-migrated` kills the real ones. */
function allowMigration(stack: FakeStack): void {
  stack.outputs.operations = { organizations: [], channels: [], orderers: {} };
  vi.spyOn(migration, "findMigrationObstacles").mockResolvedValue([]);
  vi.spyOn(channels, "restoreObstacles").mockResolvedValue([]);
  for (const phase of Object.keys(migration.phaseHandlers) as Phase[])
    vi.spyOn(migration.phaseHandlers, phase).mockImplementation(
      async () => void stack.storage.contents.set(phase, "ran"),
    );
}

/** peer1 was taken off the channel `audit`, and retains 5 blocks. */
export const unjoinExample = {
  line: "channel unjoin audit peer1.org1.example.com",
  operation: unjoinOperation,
  input: {
    ...stacks.raft,
    fabric: {
      ...stacks.raft.fabric,
      channels: {
        ...stacks.raft.fabric.channels,
        audit: { organizations: ["Org1"], peers: { Org1: ["peer0"] } },
      },
    },
  },
  given(stack) {
    const name = "peer1.org1.example.com";
    vi.spyOn(fabricStatus, "channelPeersIn").mockReturnValue(new Map([["audit", { peers: [name] }]]));
    vi.spyOn(storedNodes, "readNodes").mockResolvedValue([
      { name, ledgers: new Map([["audit", { height: 5 }]]) },
    ] as never);
    stack.nodes.get(name).heights = { trade: 10 };
  },
} satisfies Example;

/** Every node has 5 blocks of the channel `old`, which the stack file no longer has, until it is stopped. */
export const deleteChannelExample = {
  line: "channel delete old",
  operation: deleteChannelOperation,
  given(stack, members: Genesis = { ...raftChannel, organizations: raftChannel.organizations.slice(0, 1) }) {
    for (const name of ["old-channel", "old/cc-sequence", "older-channel"])
      stack.store(`${name}-status`, "pulumi:index:Stash", { input: { removed: true } });
    stack.store("fabric-former-channels", "pulumi:index:Stash", { input: { old: { members: {} } } });
    const deleted = new Set<string>();
    for (const name of ["peer0", "peer1", "orderer0", "orderer1", "orderer2"])
      stack.effects.before(`stop ${name}`, () => deleted.add(name));
    const ledger = { height: 5, configAt: async () => genesisBlock(members, origin) };
    vi.spyOn(storedNodes, "readNodes").mockImplementation(
      async (_role, volumes) =>
        volumes.map(({ name }) => ({
          name,
          ledgers: new Map(deleted.has(shortName(name)) ? [] : [["old", ledger]]),
          problem: stack.nodes.get(name).status === "absent" ? "no route" : undefined,
        })) as never,
    );
  },
} satisfies Example;

export const examples: readonly Example[] = [
  deleteChannelExample,
  unjoinExample,
  {
    line: "service start",
    operation: startOperation,
    given: ({ nodes }) => Object.assign(nodes.get("peer1"), { status: "exited" }),
  },
  { line: "service stop peer1.org1.example.com", operation: stopOperation },
  { line: "service restart role:orderer", operation: restartOperation },
  { line: "network patch p1 --run true", operation: patchOperation, given: withFakeJobs },
  { line: "network hibernate", operation: hibernateOperation },
  {
    line: "network wake",
    operation: wakeOperation,
    given(stack) {
      // The fake volumes have no block files.
      vi.spyOn(startChecks, "checkStart").mockResolvedValue();
      return stack.expectSuccess("network hibernate");
    },
  },
  {
    line: "certs publish",
    operation: publishOperation,
    given(stack) {
      withKeys(stack);
      return stack.expectSuccess("certs revoke User1@org1.example.com");
    },
  },
  { line: "backup create", operation: backupOperation },
  { line: "backup prune", operation: pruneOperation, given: backUp },
  { line: "backup rehearse", operation: rehearseOperation, given: backUp },
  { line: "backup restore latest --discard-data", operation: restoreOperation, given: backUp },
  {
    line: "backup restore latest --abandon",
    operation: restoreOperation,
    async given(stack) {
      await backUp(stack);
      stack.effects.fail("up");
      await stack.run("backup restore latest --discard-data");
    },
  },
  {
    line: "backup restore latest peer0.org1.example.com",
    operation: restoreServiceOperation,
    given: (stack) => backUp(stack).then(() => stack.storage.contents.delete("peer0")),
  },
  {
    line: "backup restore latest --state",
    operation: restoreStateOperation,
    async given(stack) {
      vi.spyOn(labelled, "withCurrentContainerIds").mockImplementation(async (state) => state);
      await backUp(stack);
      stack.resources = [];
    },
  },
  { line: "recover node orderer2.example.com", operation: recoverNodeOperation, given: loseDisk },
  {
    line: "recover quorum --from orderer0.example.com",
    operation: recoverQuorumOperation,
    given: loseQuorum,
  },
  { line: "network migrate raft", operation: migrateOperation, input: stacks.kafka, given: allowMigration },
  {
    line: "network migrate raft --back",
    operation: migrateOperation,
    input: stacks.kafka,
    given(stack) {
      allowMigration(stack);
      stack.resources.push(storedJournal("migrate", "switch", { facts: { direction: "to raft" } }));
    },
  },
  {
    line: "recover server lost",
    operation: recoverServerOperation,
    given(stack) {
      stack.resources.push(
        storedCommand("teardown", {
          servers: [{ name: "lost", ssh: { host: "192.0.2.1", hostKey: "ssh-ed25519 AAAA" } }],
        }),
      );
      stack.store("lost", "consortium:server:Server", {});
      vi.spyOn(ssh, "dial").mockRejectedValue(new ssh.SshError("host-key", "another machine"));
    },
  },
  {
    line: "recover update",
    operation: recoverUpdateOperation,
    given: () => vi.spyOn(labelled, "listLabelled").mockResolvedValue([]),
  },
  {
    line: "network purge --stack dev",
    operation: purgeOperation,
    given(stack) {
      stack.store(formatRecord.name, "pulumi:index:Stash", { input: formatRecord.input });
      withTarget({
        findRetained: async () => ({
          decision: { kind: "purge", volumes: [], bridges: [], others: [] },
          remove: async () => stack.storage.contents.clear(),
        }),
      });
    },
  },
  {
    line: "volumes delete old --stack dev",
    operation: deleteVolumesOperation,
    given: ({ effects }) =>
      withTarget({
        findVolumes: async () => ({
          volumes: [{ server: "p1", name: "old", network: "3f9a" }],
          remove: async () => effects.record("delete old"),
        }),
        inspect: async (_: unknown, services: readonly PlannedService[]) => ({
          servers: Object.fromEntries(
            services.map(({ server, container }) => [
              server,
              { containers: [{ name: container, status: "running" }] },
            ]),
          ),
        }),
      }),
  },
];
