import { expect, test } from "vitest";
import type { ObservedServer } from "../../topology/status/observed.js";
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

const server = (status: string, phase?: string): ObservedServer => ({
  containers: [{ name: "prod-peer0", status, image: "", restarts: 0 }],
  disks: [],
  certificates: [],
  ...(phase ? { migration: { phase, way: "to raft", since: "", by: "" } } : {}),
});

test.each([
  { title: "every service runs", servers: { s1: server("running") }, reason: undefined },
  { title: "a migration is done", servers: { s1: server("running", "done") }, reason: undefined },
  { title: "a migration is unfinished", servers: { s1: server("running", "type") }, reason: "a migration" },
  { title: "a service is stopped", servers: { s1: server("exited") }, reason: "not running: peer0" },
  { title: "a service crashes", servers: { s1: server("restarting") }, reason: "not running: peer0" },
  { title: "a server is unreachable", servers: {}, reason: "not running: peer0" },
  {
    title: "a node lags",
    servers: { s1: server("running") },
    lagging: ["peer0"],
    reason: "catching up: peer0",
  },
])("the reason to keep unused volumes when $title is: $reason", ({ servers, lagging = [], reason }) => {
  const services = [{ name: "peer0", server: "s1", container: "prod-peer0" }];
  expect(reasonsToKeepVolumes(services, { servers }, lagging)).toEqual(
    reason ? [expect.stringContaining(reason)] : [],
  );
});
