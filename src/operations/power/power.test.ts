import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { FakeServers } from "../../../test/support/cli/ensemble.js";
import { wavesOf } from "../../topology/health/waves.js";
import { queryContainerStates } from "../command-context.js";
import { selectServices } from "../selection.js";
import { type ServiceResult, startWaves, stopWaves } from "./power.js";

let servers: FakeServers;
/** The reported results. */
let done: ServiceResult[];
const reported = (one: ServiceResult) => void done.push(one);
beforeEach(() => {
  done = [];
  vi.spyOn(process.stderr, "write").mockReturnValue(true);
  servers = new FakeServers();
});
afterEach(() => {
  vi.restoreAllMocks();
});

const waves = (...patterns: string[]) =>
  wavesOf(servers.context.plan, selectServices(servers.context.plan, patterns));

/** Returns the distinct roles in the order in which they received Docker commands. */
const commandedRoles = () => [
  ...new Set(
    servers.told.map(
      (line) => servers.context.plan.services.find(({ name }) => line.endsWith(` ${name}`))?.role,
    ),
  ),
];

test("services stop in reverse order, from chaincode to ZooKeeper, and stopped ones are skipped", async () => {
  servers.containers.set("kafka2", { status: "exited" });
  await stopWaves(waves(), servers.context, reported);
  expect(commandedRoles()).toEqual(["chaincode", "peer", "orderer", "kafka", "zookeeper"]);
  expect(servers.told).toHaveLength(15);
  expect(servers.told).not.toContain("stop kafka2");
  expect(done.find(({ service }) => service === "kafka1")).toMatchObject({ server: "k1", exitCode: 143 });
});

test("if a service fails to stop, the command fails and does not stop the services of earlier phases", async () => {
  servers.refused.add("orderer0.example.com");
  await expect(stopWaves(waves(), servers.context, reported)).rejects.toThrow(
    "stop of orderer0.example.com failed with exit status 1\n  engine is busy",
  );
  expect(commandedRoles()).toEqual(["chaincode", "peer", "orderer"]);
  // Services that did stop are still reported.
  expect(done.map(({ service }) => service).sort()).toEqual([
    "bar.org5.example.com",
    "foo27.org5.example.com",
    "mycc-mychannel-bar.org5.example.com",
    "mycc-mychannel-foo27.org5.example.com",
    "mycc-mychannel-peer0.org1.example.com",
    "orderer1.example.com",
    "orderer2.example.com",
    "peer0.org1.example.com",
  ]);
});

test("a start waits until the started services are ready", async () => {
  servers.elect("LFF");
  servers.containers.set("zookeeper3", { status: "exited" });
  await startWaves(waves("role:zookeeper"), servers.context, reported, { again: "" });
  expect(servers.told).toEqual(["start zookeeper3"]);
  expect(done).toMatchObject([{ service: "zookeeper3", server: "zk3" }]);
});

test("an unreachable server aborts the command before any change", async () => {
  servers.context.connections.to = async () => {
    throw new Error("connection refused");
  };
  await expect(
    queryContainerStates(servers.context.plan.services.slice(0, 1), servers.context),
  ).rejects.toThrow("not every server could be queried, so nothing was changed\n  zk1: connection refused");
});
