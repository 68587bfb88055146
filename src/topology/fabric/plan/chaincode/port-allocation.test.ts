import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  storedAction,
  storedRecord,
  storedResource,
  storedStatus,
} from "../../../../../test/support/state/stored.js";
import { settingsWith } from "../../../../../test/support/topology/rules/stack.js";
import { recordName } from "../../../../state/records.js";
import { settingsOutput, settingsType } from "../../../../state/settings.js";
import { emptyStatus } from "../../../../state/status.js";
import { networkHistory } from "../../../changes/deployed.js";
import type { Plan } from "../../../plan/model/plan.js";
import { planNetwork } from "../../../plan/plan.js";
import { portOwn, portTwice } from "../../../rules/ports.js";
import { runRules } from "../../../rules/rule.js";
import { chaincodeRecord, chaincodeSubject } from "../../changes/history/records.js";

const cc0 = { image: "registry.bank.internal/cc:1" };

/** The port that `cc0` derives in both ch61 and ch167. */
const contested = 21_755;

/** Plans a stack with one chaincode `cc0` in each channel. */
function planOf(channels: Record<string, object>, status = emptyStatus, changes = {}) {
  const written = Object.entries(channels).map(([name, chaincode]) => [
    name,
    { organizations: ["Org1", "Org5"], chaincodes: { cc0: chaincode } },
  ]);
  const settings = settingsWith({
    tier: "trial",
    "fabric.channels": Object.fromEntries(written),
    ...changes,
  });
  return planNetwork(settings, { stack: "test", packages: networkHistory(status) });
}

const chaincodesOf = (plan: Plan) => plan.networks.fabric?.channels.flatMap((one) => one.chaincodes) ?? [];
const portsOf = (plan: Plan) => chaincodesOf(plan).map(({ port }) => port);

/** The three places in which a state has the ports of a plan. */
const stored = {
  plan: (plan: Plan) => [
    storedResource(settingsType, "settings", { gzip: settingsOutput({ settings: {}, written: {}, plan }) }),
  ],
  approvals: (plan: Plan) =>
    chaincodesOf(plan).map((one) => storedAction("fabric:ChaincodeApproval", { ...one, chaincode: one })),
  records: (plan: Plan) =>
    chaincodesOf(plan).map((approved) =>
      storedRecord(recordName(chaincodeRecord, chaincodeSubject(approved.channel, approved.name)), {
        approved,
      }),
    ),
};

test("of two builds that derive the same port, the second gets the next one", () => {
  expect(portsOf(planOf({ ch61: cc0 }))).toEqual([contested]);
  expect(portsOf(planOf({ ch167: cc0 }))).toEqual([contested]);
  const plan = planOf({ ch61: cc0, ch167: cc0 });
  expect(portsOf(plan)).toEqual([contested, contested + 1]);
  expect(runRules([portTwice], plan)).toEqual([]);
});

test.each(Object.entries(stored))("a build in the stored %s keeps its port", (_, resourcesOf) => {
  const after = (channels: Record<string, object>) => storedStatus(resourcesOf(planOf(channels)));
  const both = { ch61: cc0, ch167: cc0 };
  expect(portsOf(planOf(both, after({ ch167: cc0 })))).toEqual([contested + 1, contested]);
  expect(portsOf(planOf({ ch167: cc0 }, after(both)))).toEqual([contested + 1]);
});

test("a new build avoids the port of a chaincode that the same update removes", () => {
  const status = storedStatus(stored.approvals(planOf({ ch61: cc0 })));
  expect(portsOf(planOf({ ch167: cc0 }, status))).toEqual([contested + 1]);
});

test("a reverted build returns to its port after a failed update", () => {
  const deployed = planOf({ ch61: cc0, ch167: cc0 });
  const failed = planOf({ ch167: { ...cc0, version: "2" } }, storedStatus(stored.plan(deployed)));
  const status = storedStatus([...stored.plan(failed), ...stored.approvals(deployed).slice(1)]);
  expect(portsOf(planOf({ ch167: cc0 }, status))).toEqual([contested + 1]);
});

test("a change of a moved build's memory runs alongside it", () => {
  const status = storedStatus(stored.plan(planOf({ ch61: cc0, ch167: cc0 })));
  const [port] = portsOf(planOf({ ch167: { ...cc0, memory: "1GiB" } }, status));
  expect([contested, contested + 1]).not.toContain(port);
});

test("a next definition of the same build shares the moved port", () => {
  const plan = planOf({ ch61: cc0, ch167: { ...cc0, sequence: 1, next: { ...cc0, sequence: 2 } } });
  expect(portsOf(plan)).toEqual([contested, contested + 1, contested + 1]);
});

test.each([
  {
    by: "a peer",
    changes: { "fabric.organizations.Org1.peers.peer0": { server: "p1", port: contested - 1 } },
  },
  { by: "Fabric CA", changes: { "fabric.organizations.Org1.fabricCa": { server: "p1", port: contested } } },
  { by: "SSH", changes: { "servers.p1.ssh.port": contested } },
  {
    by: "another chaincode's next sequence",
    changes: { "fabric.channels.ch61.chaincodes.z": { ...cc0, port: contested - 1 } },
  },
])("a derived port avoids one that is used by $by", ({ changes }) => {
  const plan = planOf({ ch61: cc0 }, emptyStatus, changes);
  expect(portsOf(plan)[0]).toBe(contested + 1);
  expect(runRules([portTwice, portOwn], plan)).toEqual([]);
});

test("in any two updates, no running builds share a port, and none moves", () => {
  // 150 builds have a collision more often than not.
  const versions = fc.array(fc.nat(1000), { minLength: 150, maxLength: 150 });
  const channels = (all: number[]) =>
    Object.fromEntries(all.map((version, nth) => [`c${nth}`, { ...cc0, version: `v${version}` }]));
  fc.assert(
    fc.property(versions, versions, (first, other) => {
      const before = planOf(channels(first));
      const second = first.map((version, nth) => (nth % 2 === 0 ? version : (other[nth] ?? 0)));
      const after = planOf(channels(second), storedStatus(stored.plan(before)));
      const running = [before, after].flatMap(chaincodesOf);
      const builds = new Set(running.map(({ build }) => build));
      expect(new Set(running.map(({ port }) => port)).size).toBe(builds.size);
      expect(new Set(running.map(({ build, port }) => `${build} ${port}`)).size).toBe(builds.size);
    }),
    { numRuns: 4, seed: 1 },
  );
});
