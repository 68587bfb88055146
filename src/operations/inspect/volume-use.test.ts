import { expect, test } from "vitest";
import { healthyObservation, plan, withServer } from "../../../test/support/topology/observations.js";
import { type PeerResponse, peerRules } from "../../topology/fabric/health/quorums/ledgers.js";
import { statusOf } from "../../topology/health/status/evaluate.js";
import type { ObservedServer } from "../../topology/health/status/observed.js";
import { qualifiedName, reasonsToKeepVolumes, type StackVolume, selectUnused } from "./volume-use.js";

const unused: StackVolume = {
  server: "s2",
  name: "old",
  network: "3f9a",
  role: "peer",
  assigned: false,
  mounted: false,
};

test.each<{ title: string; name?: string; volumes: Partial<StackVolume>[]; gives: string }>([
  { title: "an unused volume is selected", volumes: [{}], gives: "s2/old" },
  { title: "a volume of a service is refused", volumes: [{ assigned: true }], gives: "belongs to a service" },
  { title: "a mounted volume is refused", volumes: [{ mounted: true }], gives: "is mounted" },
  {
    title: "another network's volume is refused",
    volumes: [{ network: "beef" }],
    gives: "this Pulumi state",
  },
  { title: "an unlabelled volume is refused", volumes: [{ network: undefined }], gives: "this Pulumi state" },
  { title: "an unknown name is refused", volumes: [], gives: "was not found" },
  {
    title: "a name on two servers is refused",
    volumes: [{}, { server: "s3", assigned: true }],
    gives: "Name one of s2/old, s3/old",
  },
  {
    title: "the server selects the volume that a moved node has left",
    name: "s2/old",
    volumes: [{ server: "s3", assigned: true }, {}],
    gives: "s2/old",
  },
])("$title", ({ name = "old", volumes, gives }) => {
  const all = volumes.map((one) => ({ ...unused, ...one }));
  const { selected, refused } = selectUnused([name], all, "3f9a");
  expect({ selected: selected.map(qualifiedName), refused }).toEqual(
    gives === "s2/old"
      ? { selected: [gives], refused: [] }
      : { selected: [], refused: [expect.stringContaining(gives)] },
  );
});

test("a state without a network ID owns no volume", () => {
  expect(selectUnused(["old"], [{ ...unused, network: undefined }], undefined).selected).toEqual([]);
});

const server = (status: string): ObservedServer => ({
  containers: [{ name: "prod-peer0", status, image: "", restarts: 0 }],
  disks: [],
  certificates: [],
});

test.each([
  { title: "every service runs", servers: { s1: server("running") }, reason: undefined },
  { title: "a service is stopped", servers: { s1: server("exited") }, reason: "not running: peer0" },
  { title: "a service crashes", servers: { s1: server("restarting") }, reason: "not running: peer0" },
  { title: "a server is unreachable", servers: {}, reason: "not running: peer0" },
])("the reason to keep unused volumes when $title is: $reason", ({ servers, reason }) => {
  const services = [{ name: "peer0", server: "s1", container: "prod-peer0" }];
  expect(reasonsToKeepVolumes(services, { servers }, { findings: [] })).toEqual(
    reason ? [expect.stringContaining(reason)] : [],
  );
});

const fullDisk = { path: "/", sizeKiB: 100, freeKiB: 1, usedPercent: 99, volumes: [] };

test.each<{ title: string; bar: Partial<PeerResponse>; reason?: string }>([
  { title: "is in sync", bar: {} },
  { title: "lags", bar: { heights: { mychannel: 3 } }, reason: "channel mychannel: height 3 of 9" },
  { title: "has not joined", bar: { heights: {} }, reason: "has not joined channel mychannel" },
  { title: "runs but does not respond", bar: { serves: false, heights: {} }, reason: "bar.org5.example.com" },
])("with a full disk and a peer that $title, the reason to keep volumes is: $reason", ({ bar, reason }) => {
  const healthy = { container: { status: "running", restarts: 0 }, serves: true, heights: { mychannel: 9 } };
  const members = { "foo27.org5.example.com": healthy, "bar.org5.example.com": { ...healthy, ...bar } };
  const quorum = { members: Object.keys(members).map((name) => ({ name })) };
  const observed = healthyObservation({
    servers: withServer("k1", { disks: [fullDisk] }),
    quorums: [{ name: "peers-Org5", quorum, health: { rules: peerRules, members } }],
    heights: { mychannel: 9 },
  });
  expect(reasonsToKeepVolumes(plan.services, observed, statusOf(plan, plan.services, observed))).toEqual(
    reason ? [expect.stringContaining(reason)] : [],
  );
});

test.each([
  { subject: "node4", reasons: 1 },
  { subject: "certificate node4 tls", reasons: 0 },
])("a warning about $subject gives $reasons reasons to keep volumes", ({ subject, reasons }) => {
  const services = [{ name: "node4", server: "s1", container: "prod-peer0" }];
  const findings = [{ level: "warn", subject, message: "is catching up" } as const];
  expect(reasonsToKeepVolumes(services, { servers: { s1: server("running") } }, { findings })).toHaveLength(
    reasons,
  );
});
