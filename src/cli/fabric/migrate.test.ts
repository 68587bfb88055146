import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { unprotectKafka } from "../../operations/fabric/migration/migrate.js";
import type { StateExport } from "../../state/export.js";
import {
  type MigrationDirection,
  type Phase,
  type Progress,
  remainingPhases,
} from "../../topology/fabric/migration/phases.js";

describe("run phases", () => {
  /** State that persists across runs: the record on the servers and the completed phases, in order. */
  interface World {
    kept: Progress | undefined;
    readonly finished: Phase[];
  }

  /** Runs the command once and kills it after `steps` steps. @returns whether it completed */
  async function call(world: World, direction: MigrationDirection, steps: number): Promise<boolean> {
    const left = remainingPhases(direction, world.kept);
    if ("refused" in left) throw new Error(left.refused);
    let budget = steps;
    const step = () => {
      budget -= 1;
      if (budget < 0) throw new Error("killed");
    };
    return runPhases(left.phases, direction, {
      async record(phase) {
        step();
        world.kept = { direction, phase };
      },
      async forget() {
        step();
        world.kept = undefined;
      },
      async run(phase) {
        step();
        world.finished.push(phase);
      },
    }).then(
      () => true,
      () => false,
    );
  }

  const kills = fc.array(fc.nat({ max: 12 }), { maxLength: 10 });
  const without = (finished: readonly Phase[]) => finished.filter((phase, i) => phase !== finished[i - 1]);

  test("a migration runs every phase in order, however often it is killed", async () => {
    await fc.assert(
      fc.asyncProperty(kills, async (killed) => {
        const world: World = { kept: undefined, finished: [] };
        for (const steps of [...killed, 100]) await call(world, "to raft", steps);
        expect(world.kept).toEqual({ direction: "to raft", phase: "done" });
        const all = ["maintenance", "copy", "start", "type", "switch", "try", "open", "deliver"];
        expect(without(world.finished)).toEqual(all);
      }),
    );
  });

  test("a rollback restores backups if a channel may have switched to Raft, but never after maintenance mode", async () => {
    await fc.assert(
      fc.asyncProperty(fc.nat({ max: 16 }), kills, async (steps, killed) => {
        const world: World = { kept: undefined, finished: [] };
        await call(world, "to raft", steps);
        const begun = world.kept?.phase;
        const left = remainingPhases("back", world.kept);
        if ("refused" in left) {
          expect([undefined, "open", "deliver", "done"]).toContain(begun);
          return;
        }
        world.finished.length = 0;
        for (const next of [...killed, 100]) if (world.kept) await call(world, "back", next);
        expect(world.kept).toBeUndefined();
        const changed = begun === "type" || begun === "switch" || begun === "try";
        expect(without(world.finished)).toEqual([...(changed ? ["restore"] : []), "start", "reopen"]);
      }),
    );
  });
});

describe("unprotect kafka", () => {
  const urn = (types: string, name: string) =>
    `urn:pulumi:prod::consortium::consortium:fabric:FabricNetwork$${types}::${name}`;
  const resource = (types: string, name: string, protect = true) => ({
    urn: urn(types, name),
    type: types.split("$").at(-1) ?? "",
    protect,
  });
  const zookeeper = resource("consortium:fabric:ZooKeeper$docker:index/volume:Volume", "zookeeper1-data");
  const broker = resource("consortium:fabric:Kafka$docker:index/volume:Volume", "kafka1-data");
  const key = resource(
    "consortium:pki:MessagingPki$consortium:pki:Authority$tls:index/privateKey:PrivateKey",
    "messaging-kafka-ca-key",
  );
  const ledger = resource("consortium:fabric:Orderers$docker:index/volume:Volume", "orderer0-ledger");
  const genesis = resource("consortium:fabric:Genesis$command:local:Command", "fabric-genesis");

  test("ZooKeeper, Kafka and their keys are unprotected; ledgers and genesis settings stay protected", () => {
    const state: StateExport = { deployment: { resources: [zookeeper, broker, key, ledger, genesis] } };
    const after = unprotectKafka(state)?.deployment?.resources ?? [];
    expect(after.map(({ protect }) => protect)).toEqual([false, false, false, true, true]);
    expect(unprotectKafka({ deployment: { resources: after } })).toBeUndefined();
  });
});
