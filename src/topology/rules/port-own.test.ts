import { expect, test } from "vitest";
import { planNetwork } from "../plan.js";
import { portOwn } from "./port-own.js";
import { pathsOf, settingsWith } from "./testing/stack.js";

const peerAt = (port: number) => ({ "fabric.organizations.Org1.peers.peer0": { server: "p1", port } });

test.each([
  { change: {}, paths: [] },
  { change: peerAt(22), paths: ["servers.p1"] },
  { change: peerAt(2376), paths: ["servers.p1"] },
  { change: { ...peerAt(2222), "servers.p1.ssh": { port: 2222 } }, paths: ["servers.p1"] },
  { change: { ...peerAt(2222), "servers.p1.ssh": { host: "203.0.113.7", port: 2222 } }, paths: [] },
])("services cannot use the SSH or Docker ports: %j", ({ change, paths }) => {
  const plan = planNetwork(settingsWith(change), { stack: "test" });
  expect(pathsOf(portOwn, plan)).toEqual(paths);
});
