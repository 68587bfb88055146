/** The checks of an update whose program creates the servers' machines. */

// biome-ignore assist/source/organizeImports: it mocks the SDK for the other modules.
import { type Situation, update } from "./engine.js";
import * as pulumi from "@pulumi/pulumi";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import type { Machine, MachineRequest } from "../../src/program/machines/types.js";
import { machinesOnlyVariable } from "../../src/state/component.js";
import { formatRecord } from "../../src/state/records.js";
import { settingsOutput, settingsType } from "../../src/state/settings.js";
import { fabricGenesisSettings } from "../../src/topology/fabric/changes/history/genesis-settings.js";
import { planNetwork } from "../../src/topology/plan/plan.js";
import { stacks } from "../operations/support/stacks.js";
import { storedAction, storedRecord, storedResource, storedStatus } from "../support/state/stored.js";
import { settingsOf } from "../support/topology/stack.js";
import { referencedStack } from "./stack.js";

class CloudMachine extends pulumi.CustomResource {
  constructor(name: string, opts: pulumi.CustomResourceOptions) {
    super("cloud:index:Machine", name, {}, opts);
  }
}

describe("the machines of deployed servers", () => {
  const plan = planNetwork(settingsOf(referencedStack()), { stack: "test" });
  const previous = storedStatus([
    storedResource("random:index/randomId:RandomId", "fabric-id", { hex: "3f9a" }),
    storedResource(settingsType, "settings", {
      gzip: settingsOutput({ plan, written: {}, settings: undefined }),
    }),
    storedAction("gate:Preflight", { servers: [{ server: { name: "o1" }, services: [] }] }),
    ...["o1", "o2"].map((name) => storedResource("consortium:server:Server", name)),
  ]);

  /** Returns a program with the machines of o1 and o2. @param addresses those that have changed */
  const programWith = (addresses: Readonly<Record<string, string>>) => async () => {
    const { runCheck, setStateCheck } = await import("../../src/program/action.js");
    const { MachineGuard } = await import("../../src/program/machines/guard.js");
    const { Mode } = await import("../../src/program/mode.js");
    setStateCheck(() => runCheck({ action: "check-revision", spec: {} as never }));
    const access = { clients: {}, addressesOf: async (name: string) => ({ address: addresses[name] }) };
    const guard = new MachineGuard(
      { plan, previous, mode: new Mode() } as never,
      Promise.resolve(),
      access as never,
    );
    for (const name of ["o1", "o2"]) new CloudMachine(name, guard.optionsOf(name));
    await guard.recovered;
  };
  const results = { "machine-may-restart": ["orderer0.example.com"] };

  test("are never replaced, and restart only between the checks of their services", async () => {
    expect(await update({}, { program: programWith({}), updated: ["o1"], created: ["o2"], results })).toEqual(
      [
        "check-revision",
        "check-lease",
        "machine-may-restart",
        "change o1",
        "machine-recovered",
        "gate:Preflight",
        expect.stringContaining("refuse o2: this update would give server o2 a new machine"),
      ],
    );
  });

  test("do not restart while the services of another one need its new address", async () => {
    const program = programWith({ o1: "10.0.9.1" });
    expect(await update({}, { program, updated: ["o1", "o2"], results })).toContainEqual(
      expect.stringContaining("refuse o2: the machine of o2 was not updated, because the services on o1"),
    );
  });
});

const { o1, o2 } = stacks.raft.servers;
const config = {
  ...stacks.raft,
  images: referencedStack().images,
  servers: { ...stacks.raft.servers, o1: { ...o1, address: undefined, hostKey: undefined } },
};
const kafkaGenesis = storedAction("fabric:GenesisRecord", {
  genesisSettings: fabricGenesisSettings.of(planNetwork(settingsOf(stacks.kafka), { stack: "test" })),
});

test.each<{
  readonly given: string;
  readonly reason: string;
  readonly forbidden: string;
  readonly machine?: () => Partial<Machine>;
  readonly situation?: Situation;
}>([
  {
    given: "nothing guards a machine",
    reason: "so nothing would stop its replacement",
    forbidden: "keep o1-machine",
    machine: () => ({ resource: new CloudMachine("unguarded", {}) }),
  },
  {
    given: "a server's data is on another machine",
    reason: "its data is on machine i-0, and would be lost",
    forbidden: "keep o1-machine",
    situation: {
      state: [
        storedAction("server:Machine", { name: "o1", id: "i-0", resource: "vm", addresses: {} }),
        storedResource("consortium:server:Server", "o1"),
      ],
    },
  },
  {
    given: "a machine has another server's address",
    reason: String(o2?.address),
    forbidden: "keep o1-machine",
    machine: () => ({ address: String(o2?.address) }),
  },
  {
    given: "a genesis setting has changed",
    reason: "fabric.ordering.type",
    forbidden: "keep vm",
    situation: {
      state: [
        {
          ...kafkaGenesis,
          urn: `urn:pulumi:test::consortium::consortium:fabric:Genesis$${kafkaGenesis.type}::fabric-genesis`,
        },
      ],
    },
  },
  {
    given: "it would end after the machines, and so delete the network",
    reason: "this update ends after the machines",
    forbidden: "keep fabric-id",
    situation: {
      state: [storedRecord(formatRecord.name, formatRecord.input)],
      arrange: async () => vi.stubEnv(machinesOnlyVariable, "test"),
    },
  },
])("an update stops if $given", async ({ reason, forbidden, machine, situation }) => {
  onTestFinished(() => void vi.unstubAllEnvs());
  async function program(): Promise<void> {
    const values = Object.entries(config).map(([key, value]) => [
      `consortium:${key}`,
      typeof value === "string" ? value : JSON.stringify(value),
    ]);
    pulumi.runtime.setAllConfig(Object.fromEntries(values));
    const { Consortium } = await import("../../components/consortium.js");
    function create({ options }: MachineRequest): Machine {
      const resource = new CloudMachine("vm", options);
      return { resource, id: resource.id.apply(() => "i-1"), address: "10.0.9.1", ...machine?.() };
    }
    await Consortium.fromStackFile("network", {
      machines: (requests) => Object.fromEntries(requests.map((one) => [one.name, create(one)])),
    });
  }
  const events: string[] = [];
  const outputs = { "o1-machine": { result: { id: "i-1", hostKey: o1?.hostKey } } };
  await expect(update({}, { ...situation, program, outputs }, events)).rejects.toThrow(reason);
  expect(events).not.toContain(forbidden);
});
