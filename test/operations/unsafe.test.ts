/** The operations in situations in which they would endanger data, keys or availability. */

import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test, vi } from "vitest";
import { parse, stringify } from "yaml";
import * as revocations from "../../src/actions/fabric/ledger/revocation-check.js";
import * as startChecks from "../../src/actions/fabric/ledger/start-check.js";
import * as storedNodes from "../../src/actions/fabric/ledger/stored-nodes.js";
import * as fiscoStart from "../../src/actions/fisco/start-check.js";
import { watchedQuorum } from "../../src/actions/gates/member.js";
import * as preflight from "../../src/actions/preflight/run.js";
import { createCommandLease, withLease } from "../../src/actions/records/lease.js";
import { fabricCommandHooks } from "../../src/operations/fabric/command-hooks.js";
import * as recovery from "../../src/operations/fabric/recovery/assess.js";
import * as prerequisites from "../../src/operations/recovery/prerequisites.js";
import { restoreInPlace as restoreOnServers } from "../../src/operations/servers/previous-data.js";
import * as localSettings from "../../src/operations/stack/local-settings.js";
import * as builds from "../../src/operations/stack/pending-builds.js";
import { ConnectionPool } from "../../src/runtime/connection-pool.js";
import { pendingHostKey } from "../../src/runtime/ssh/host-key.js";
import * as ssh from "../../src/runtime/ssh/index.js";
import { formatRecord } from "../../src/state/records.js";
import { fabricGenesisSettings } from "../../src/topology/fabric/changes/history/genesis-settings.js";
import { planNetwork } from "../../src/topology/plan/plan.js";
import { storedAction, storedJournal, storedRecord } from "../support/state/stored.js";
import { settingsOf } from "../support/topology/stack.js";
import { withTarget } from "./support/examples.js";
import { shareTrade, staleState } from "./support/refusals.js";
import { withKeys } from "./support/revocations.js";
import { FakeStack, type Situation, stackWithBackup } from "./support/stack.js";
import { stacks } from "./support/stacks.js";
import { at, type Command, loseLease, node, refused, stackFor, stops } from "./support/unsafe.js";

const restoreInPlace = "backup restore latest --discard-data";
const restorePeer = "backup restore latest peer0";
const rollBack = "backup restore latest --abandon";

/** Changes a setting in the stack file. */
function edit({ file }: FakeStack, key: string, change: object): void {
  const { config } = parse(readFileSync(file, "utf8"));
  const path = `consortium:${key}`.split(".");
  Object.assign(
    path.reduce((parent, name) => parent[name], config),
    change,
  );
  writeFileSync(file, stringify({ config }));
}

const pendingChange: Situation = [
  "the stack file has a pending change",
  "not deployed",
  () => vi.spyOn(localSettings, "pendingSettings").mockReturnValue(["tier: trial → economy"]),
];

const changedSource: Situation = [
  "a chaincode's source is not the deployed one",
  "chaincode/mycc",
  () => vi.spyOn(builds, "undeployedSources").mockResolvedValue(["chaincode/mycc"]),
];

const startedNewerVersion = (stack: FakeStack) =>
  stack.store("orderers-version-status", "pulumi:index:Stash", {
    input: { started: { version: "3.1", images: [] } },
  });

const withoutMachine = (server: string): Situation => [
  `the machine of ${server} does not exist`,
  `has not created the machines of ${server}`,
  (stack) => edit(stack, `servers.${server}`, { hostKey: pendingHostKey }),
];

const loseClaim = () =>
  withTarget({ requireDurableVolumes: () => Promise.reject(new Error("its claim is being deleted")) });

describe("the runner", () => {
  refused(
    ["service restart"],
    [
      "no journal can be read",
      "neither the state nor a majority",
      (stack) => Object.assign(stack, { isOnline: false }),
    ],
  );
  refused(
    ["network hibernate"],
    ["an update was killed", "recover update", ({ pendingOperations }) => pendingOperations.push({})],
    [
      "a later release has written the state",
      "has format 99",
      (stack) => stack.store(formatRecord.name, "pulumi:index:Stash", { input: { format: 99 } }),
    ],
  );
  refused(
    ["recover node"],
    [
      "the operator's clock is wrong",
      "clock is 3600 s behind",
      (stack) => Object.assign(stack, { clocksAheadSeconds: [3600, 3600] }),
    ],
  );
  stops(
    ["service start"],
    [
      "its plan changes after the confirmation",
      "the network has changed",
      (stack) => Object.assign(stack, { onLease: () => node("peer0", { status: "exited" })(stack) }),
      /^start/,
    ],
  );
  stops(
    ["network hibernate"],
    [
      "another command writes the journal",
      "another command has changed the journal",
      at("stop peer0", ({ resources }) =>
        Object.assign(resources.at(-1) ?? {}, {
          outputs: { json: JSON.stringify({ serial: 9, entries: [] }) },
        }),
      ),
      /^import hibernated/,
    ],
    ["the lease is lost", "the lease was lost", at("stop orderer0", loseLease), /^import hibernated/],
  );
  stops(
    ["recover update"],
    ["the lease is lost", "the lease was lost", at("pulumi cancel", loseLease), /^pulumi refresh/],
  );
});

refused(
  [
    "channel delete",
    "network migrate",
    "network purge",
    "recover node",
    "recover quorum",
    "recover server",
    ["recover server", "--accept unreachable-servers"],
    "recover update",
    "volumes delete",
  ],
  staleState,
);
refused(["channel delete", "recover node", "recover quorum", rollBack], pendingChange);
refused(["recover node", "recover quorum", restoreInPlace, rollBack], changedSource);
refused(
  ["network hibernate", "recover node", "service restart", "service stop"],
  ["a volume would not outlive its pod", "its claim is being deleted", loseClaim],
);

describe("stops and starts", () => {
  const starts: Command[] = [
    "network wake",
    "service start",
    "service restart",
    "channel delete",
    "channel unjoin",
  ];

  /** The guard rejects a start at this point. A restart of a stopped node is a start too. */
  const rejectStart = (point: "before" | "after") => (stack: FakeStack) => {
    const passes = async () => {};
    vi.spyOn(fabricCommandHooks.members ?? expect.unreachable(), "guardStart").mockResolvedValue({
      before: passes,
      after: passes,
      [point]: () => Promise.reject(new Error("a revoked key could commit")),
    });
    for (const name of ["orderer1", "peer1"]) stack.nodes.get(name).status = "exited";
  };

  stops(starts, ["a start would undo a revocation", "a revoked key", rejectStart("before"), /^(re)?start /]);

  test.each(["service start", "service restart"])(
    "%s stops a node again that turns out to accept a revoked key",
    async (command) => {
      const { stack, line } = await stackFor(command);
      rejectStart("after")(stack);
      await stack.expectFailure(line, "a revoked key");
      expect(stack.effects.matching(/orderer1/).at(-1)).toBe("stop orderer1");
    },
  );

  test.each(["start", "restart"])(
    "service %s fails if a service outside the quorums crashes",
    async (command) => {
      const trade = { organizations: ["Org1"], chaincodes: { cc: { image: "mycc", port: 9999 } } };
      const stack = new FakeStack({ ...stacks.raft, fabric: { ...stacks.raft.fabric, channels: { trade } } });
      node("cc-trade-peer0", { status: "exited", crashes: true })(stack);
      await stack.expectFailure(`service ${command} cc-trade-peer0.org1.example.com`, "exited");
      expect(stack.effects.matching(/start cc/)).toEqual([`${command} cc-trade-peer0`]);
    },
  );

  test("service restart restarts no sealer whose ledger is not fit to start", async () => {
    const stack = new FakeStack(stacks.fisco);
    vi.mocked(fiscoStart.prepareStart).mockRejectedValue(new Error("may have newer blocks"));
    await stack.expectRefusal("service restart node0", "may have newer blocks");
  });

  stops(
    ["service start"],
    ["a member does not become ready", "connection refused", node("peer1", { isBroken: true })],
  );

  test("service restart fails if its last member does not recover", async () => {
    const stack = new FakeStack();
    at("restart orderer1", node("orderer1", { isBroken: true }))(stack);
    await stack.expectFailure("service restart orderer1.example.com", "connection refused");
    expect(stack.effects.matching(/orderer/)).toEqual(["restart orderer1"]);
  });

  test("service restart stops no member if another one fails after the confirmation", async () => {
    const stack = new FakeStack();
    // The restart loads its guards after the last plan.
    vi.spyOn(fabricCommandHooks.members ?? expect.unreachable(), "guardStart").mockImplementation(
      async () => {
        stack.nodes.get("orderer0").status = "exited";
        return undefined;
      },
    );
    await stack.expectRefusal(
      "service restart orderer1.example.com",
      "the quorum check failed, so orderer1.example.com was not stopped",
    );
  });

  refused(
    ["network hibernate"],
    [
      "other owners need the orderers",
      "--accept partner-outage",
      () => vi.spyOn(fabricCommandHooks.partners, "sharedLedgers").mockReturnValue(["trade"]),
    ],
  );
  stops(
    ["network hibernate"],
    [
      "a volume is deleted after the checks",
      "its claim is being deleted",
      at("import stop", loseClaim),
      /^stop/,
    ],
  );
  refused(
    ["network wake"],
    [
      "a member has lost its data",
      "the data of peer0.org1.example.com is lost",
      (stack) => {
        const members = { "peer0.org1.example.com": { server: "p1", volumes: [] } };
        stack.quorumState = {
          volumes: { "dev-peer0.org1.example.com-ledger": "absent" },
          stamp: { network: "3f9a", since: "", members },
        };
      },
    ],
  );
});

describe("a start on ledgers that have lost a revocation", () => {
  const orderers = ["orderer0", "orderer1", "orderer2"];
  const peers = ["peer0", "peer1"];

  /** The revocation cannot be published, because the stack has no outputs, and so no admin key. */
  function withStopped(names: readonly string[]): FakeStack {
    const stack = new FakeStack();
    const eve = { identity: "Eve@org1.example.com", key: "sha256:1", serials: ["0a"] };
    stack.store("fabric-ca-database", "pulumi:index:Stash", { input: { certificates: [], revoked: [eve] } });
    const lost = new Map([["trade", [{ ...eve, wasEnforced: true }]]]);
    vi.spyOn(revocations, "acceptedAtStart").mockResolvedValue(lost as never);
    vi.spyOn(revocations, "recordExposure").mockResolvedValue();
    vi.spyOn(startChecks, "checkStart").mockResolvedValue();
    for (const name of names) stack.nodes.get(name).status = "exited";
    return stack;
  }

  test.each([
    { given: "peers run", stopped: orderers, reason: "running peers would endorse" },
    { given: "no node runs", stopped: [...orderers, ...peers], reason: "cannot be published" },
    { given: "the orderers run", stopped: peers, reason: "cannot be published" },
  ])("starts nothing while $given", async ({ stopped, reason }) => {
    await withStopped(stopped).expectRefusal("service start", reason);
  });

  test("stops the orderers again if the publication fails after their start", async () => {
    const stack = withStopped([...orderers, ...peers]);
    withKeys(stack).channels.rejecting.add("trade");
    await stack.expectFailure("service start", "cannot be published");
    expect(stack.effects.matching(/orderer0|peer/)).toEqual(["start orderer0", "stop orderer0"]);
  });
});

describe("backups", () => {
  /** Changes a JSON file of the latest backup. */
  function editSaved(
    { storage }: FakeStack,
    path: string,
    change: (content: ReturnType<typeof JSON.parse>) => unknown,
  ): void {
    const files = storage.snapshots.at(-1)?.files ?? expect.unreachable();
    const content = JSON.parse(files[path] ?? "");
    change(content);
    Object.assign(files, { [path]: JSON.stringify(content) });
  }

  stops(
    ["backup create"],
    [
      "the lease is lost",
      "the lease was lost",
      at("delete record backup-stopped on o3", loseLease),
      /manifest/,
    ],
  );
  stops(
    ["backup prune"],
    [
      "the latest backup is incomplete",
      "so nothing was deleted",
      ({ storage }) => storage.snapshots.splice(0, 4),
      /prune/,
    ],
  );
  refused([restoreInPlace, restorePeer], withoutMachine("o1"));
  refused(
    [restoreInPlace],
    [
      "a later release has created the backup",
      "has format 99",
      (stack) =>
        editSaved(stack, "/state.json", ({ deployment }) =>
          deployment.resources.push(storedRecord(formatRecord.name, { format: 99 })),
        ),
    ],
    [
      "the backup does not fit on a disk",
      "free, but",
      (stack) =>
        editSaved(stack, "/manifest.json", ({ snapshots }) => Object.assign(snapshots[0], { bytes: 1e15 })),
    ],
    [
      "the preflight fails",
      "the preflight fails",
      () =>
        vi.mocked(preflight.runPreflights).mockResolvedValue([
          {
            server: "p1",
            rows: [{ check: "image", verdict: "fail", found: "none", desired: "one", remedy: "pull" }],
          },
        ]),
    ],
  );
  refused(
    [rollBack],
    [
      "the previous data could not start",
      "would stop the restored network",
      ({ folder }) => {
        const directory = join(folder, ".consortium");
        const file = join(
          directory,
          readdirSync(directory).find((one) => one.includes("before-restore")) ?? "",
        );
        const state = JSON.parse(readFileSync(file, "utf8"));
        state.deployment.resources.push(
          storedRecord("orderers-version-status", { started: { version: "3.1", images: [] } }),
        );
        writeFileSync(file, JSON.stringify(state));
      },
    ],
    [
      "the previous state is on another machine",
      "is missing. Copy it from the machine of",
      ({ folder }) => rmSync(join(folder, ".consortium"), { recursive: true }),
    ],
  );
  stops(
    [restorePeer],
    [
      "the restored ledger has other blocks",
      "the restored ledgers are not verified",
      at("up --refresh", ({ nodes }) => Object.assign(nodes, { history: "fork" })),
    ],
  );
  stops(["backup restore latest --state"], staleState);

  test("no node of a chain is seeded from another one", async () => {
    const stack = await stackWithBackup(stacks.fisco);
    stack.storage.contents.delete("node1");
    await stack.expectRefusal(
      "backup restore latest node1 --from node0",
      "cannot start from another node's data",
    );
  });

  test("an interrupted restore onto new servers is neither resumed from a damaged backup nor rolled back", async () => {
    const stack = await stackWithBackup();
    stack.storage.contents.clear();
    stack.effects.fail("download peer1");
    await stack.expectFailure("backup restore latest", "cannot download");
    await stack.expectRefusal(rollBack, "there is no previous data");
    stack.storage.damage = "structure";
    await stack.expectRefusal("backup restore latest", "a pack is damaged");
  });
});

describe("recoveries", () => {
  const assessed = { heights: { trade: 10 }, rebuilt: ["orderer1.example.com"], refused: [], stale: false };
  const ahead = { ...assessed, refused: ["peer0 has later blocks"] };

  refused(
    ["recover node"],
    withoutMachine("o1"),
    ["its update would fail", "may have started Fabric 3.1", startedNewerVersion],
    [
      "another member's server is unreachable",
      "o1 is unreachable, and the repair needs",
      node("orderer0", { isUnreachable: true }),
    ],
    [
      "its image cannot be delivered",
      "the image is missing",
      () => vi.spyOn(prerequisites, "imageRefusals").mockResolvedValue(["the image is missing"]),
    ],
    [
      "a majority has lost its data",
      "too few to rebuild the others",
      ({ quorumState }) =>
        Object.assign(quorumState.volumes ?? {}, { "dev-orderer1.example.com-ledger": "absent" }),
    ],
    [
      "the quorum never ran",
      "was never bootstrapped",
      (stack) => Object.assign(stack, { quorumState: { volumes: {} } }),
    ],
    [
      "a new member has failed",
      "would wait for the new member orderer1",
      (stack) => {
        Reflect.deleteProperty(stack.quorumState.stamp?.members ?? {}, "orderer1.example.com");
        stack.nodes.get("orderer1").isBroken = true;
      },
    ],
  );
  refused(
    [["recover node", "--accept pending-changes"]],
    [
      "a genesis setting has changed",
      "fabric.ordering.type",
      ({ resources }) => {
        const plan = planNetwork(settingsOf(stacks.kafka), { stack: "dev" });
        const record = storedAction("fabric:GenesisRecord", {
          genesisSettings: fabricGenesisSettings.of(plan),
        });
        const urn = `urn:pulumi:dev::consortium::consortium:fabric:Genesis$${record.type}::fabric-genesis`;
        resources.push({ ...record, urn });
      },
    ],
  );
  stops(
    ["recover node"],
    [
      "the rebuilt member does not become ready",
      "orderer2.example.com is not ready",
      at("import rebuild", node("orderer2", { isBroken: true })),
      /^import release-voters/,
    ],
  );
  refused(
    ["recover quorum"],
    ["a peer is ahead", "peer0 has later blocks", () => vi.mocked(recovery.assess).mockResolvedValue(ahead)],
    ["partners may be ahead", "--partner-height trade=HEIGHT", shareTrade],
    [
      "the quorum works",
      "the orderers have a quorum",
      (stack) => ["orderer1", "orderer2"].map((name) => node(name, { status: "running" })(stack)),
    ],
  );
  stops(
    ["recover quorum"],
    [
      "a peer gets ahead before the orderers stop",
      "peer0 has later blocks",
      at("stop orderer0", () => vi.mocked(recovery.assess).mockResolvedValue(ahead)),
      /^(remove|up)/,
    ],
    [
      "the orderers do not form a quorum",
      "orderers is not healthy",
      at("import start", node("orderer1", { isBroken: true })),
    ],
  );
  test("recover quorum is refused on Kafka", async () => {
    const stack = new FakeStack(stacks.kafka);
    await stack.expectRefusal(
      "recover quorum --from orderer0.example.com",
      "only Fabric on Raft is supported",
    );
  });
  test("recover quorum is refused if the survivor is no orderer", async () => {
    const { stack } = await stackFor("recover quorum");
    await stack.expectRefusal("recover quorum --from peer0.org1.example.com", "use one of orderer0");
  });
  refused(
    ["recover server"],
    [
      "the server responds",
      "lost is reachable",
      () => vi.mocked(ssh.dial).mockResolvedValue({ close: async () => {} } as never),
    ],
  );
});

describe("deletions", () => {
  const expired = { faults: { expired: "2026-01-01T00:00:00.000Z" } };

  refused(
    ["channel delete", "channel unjoin"],
    ["a node would not start again", "its certificate expired", node("peer1", expired)],
  );
  refused(
    ["channel delete"],
    [
      "another deletion is unfinished",
      "finish the other deletion first",
      ({ resources }) =>
        resources.push(storedJournal("channel delete", "peers", { facts: { channel: "older", nodes: [] } })),
    ],
  );
  stops(
    ["channel delete"],
    [
      "a node keeps the ledger",
      "orderer1.example.com still has it",
      at("stop orderer1", () => {}),
      /^import forget/,
    ],
  );
  refused(
    ["channel unjoin"],
    [
      "the peer's ledgers cannot be read",
      "cannot be read: I/O error",
      () =>
        vi
          .mocked(storedNodes.readNodes)
          .mockResolvedValue([{ ledgers: new Map(), problem: "I/O error" }] as never),
    ],
  );
  refused(
    ["volumes delete"],
    [
      "the network is unhealthy",
      "An unused volume may hold data",
      ({ findings }) => findings.push({ level: "bad", subject: "peer0", message: "is behind" }),
    ],
    [
      "the volume has the last copy of private data",
      "may hold the last copy of prices",
      () =>
        vi
          .spyOn(fabricCommandHooks.members ?? expect.unreachable(), "unreplicated")
          .mockResolvedValue(["prices"]),
    ],
  );

  test("no volume is deleted while a server cannot say whether a container uses it", async () => {
    const stack = new FakeStack();
    vi.spyOn(ConnectionPool.prototype, "runOnEach").mockResolvedValue({ lines: [], errors: ["p1: timeout"] });
    await stack.expectRefusal("volumes delete old", "not every server could be queried");
  });

  test("a restore in place deletes no data after the lease is lost", async () => {
    const { plan, effects } = new FakeStack();
    const quorums = plan.quorums.map((one) => watchedQuorum(plan, one));
    const lease = createCommandLease("restore", { stack: "dev", quorums });
    const discard = () => {
      loseLease();
      return restoreOnServers(plan).discard("3f9a");
    };
    await expect(withLease(lease, new ConnectionPool(), "give back", discard)).rejects.toThrow(
      "lease was lost",
    );
    expect(effects.all).toEqual([]);
  });
});
