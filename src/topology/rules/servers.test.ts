import { describe, expect, test } from "vitest";
import { bigServer, pathsOf, settingsWith } from "../../../test/support/topology/rules/stack.js";
import { planNetwork } from "../plan/plan.js";
import { runRules } from "./rule.js";
import { jumpAndProxy, jumpHost, loginTwice, proxySecret, serverFits, unknownServer } from "./servers.js";

describe("jump host", () => {
  const bastion = { host: "bastion.example.com", hostKey: bigServer("198.51.100.1").hostKey };

  test.each([
    { change: {}, paths: [] },
    { change: { ssh: { jump: "bastion" } }, paths: ["ssh.jump"] },
    { change: { "servers.k1.ssh": { jump: "bastion" } }, paths: ["servers.k1.ssh.jump"] },
    { change: { "servers.k1.ssh": { jump: "bastion" }, "jumpHosts.bastion": bastion }, paths: [] },
    {
      change: { "servers.k1.ssh": { jump: "other" }, "jumpHosts.bastion": bastion },
      paths: ["servers.k1.ssh.jump"],
    },
  ])("a server's jump host must be defined: %j", ({ change, paths }) => {
    expect(pathsOf(jumpHost, settingsWith(change))).toEqual(paths);
  });

  test.each([jumpAndProxy, proxySecret])("$id applies to the stack's ssh", (rule) => {
    const ssh = { jump: "bastion", proxyCommand: "ncat --proxy-auth ann:secret %h %p" };
    expect(pathsOf(rule, settingsWith({ ssh }))).toEqual(["ssh.proxyCommand"]);
  });

  test.each([
    { ssh: { proxyCommand: "nc %h %p" }, paths: [] },
    { ssh: { proxyCommand: "nc %h %p", jump: "bastion" }, paths: ["servers.k1.ssh.proxyCommand"] },
  ])("a jump host excludes a proxy command: $ssh", ({ ssh, paths }) => {
    expect(pathsOf(jumpAndProxy, settingsWith({ "servers.k1.ssh": ssh }))).toEqual(paths);
  });
});

test.each([
  { command: "[secret]", refused: true },
  { command: "ncat --proxy p:3128 --proxy-auth ann:hunter2 %h %p", refused: true },
  { command: "socat - PROXY:p:%h:%p,proxyauth=ann:hunter2", refused: true },
  { command: "tunnel http://ann:hunter2@p:3128 %h:%p", refused: true },
  { command: 'tunnel "http://ann:$PASSWORD@p:3128" %h:%p', refused: false },
  { command: "ssh -W %h:%p ssh://ann@bastion:22", refused: false },
  { command: "corkscrew p 3128 %h %p ~/.proxy-auth", refused: false },
])("a proxy command holds no secret: $command", ({ command: proxyCommand, refused }) => {
  const bastion = { host: "bastion.example.com", hostKey: bigServer("198.51.100.1").hostKey, proxyCommand };
  const settings = settingsWith({ "servers.k1.ssh": { proxyCommand }, "jumpHosts.bastion": bastion });
  expect(pathsOf(proxySecret, settings)).toEqual(
    refused ? ["servers.k1.ssh.proxyCommand", "jumpHosts.bastion.proxyCommand"] : [],
  );
});

describe("login twice", () => {
  const at = (k1: Record<string, unknown>, k2: Record<string, unknown>) => ({
    "servers.k1.ssh": k1,
    "servers.k2.ssh": k2,
  });

  test.each([
    { change: {}, paths: [] },
    { change: at({ host: "203.0.113.7" }, { host: "203.0.113.8" }), paths: [] },
    { change: at({ host: "203.0.113.7" }, { host: "203.0.113.7" }), paths: ["servers.k2.ssh.host"] },
    { change: at({ host: "203.0.113.7" }, { host: "203.0.113.7", port: 2222 }), paths: [] },
    { change: at({ host: "10.0.0.7", jump: "a" }, { host: "10.0.0.7", jump: "b" }), paths: [] },
    // k1's address is 198.51.100.14.
    { change: at({}, { host: "198.51.100.14" }), paths: ["servers.k2.ssh.host"] },
    { change: { "servers.k2.address": "198.51.100.14" }, paths: [] },
  ])("each server has a unique SSH endpoint: %j", ({ change, paths }) => {
    expect(pathsOf(loginTwice, settingsWith(change))).toEqual(paths);
  });
});

describe("server fits", () => {
  // production/peer: 3 CPUs, 6 GiB, 200 GiB; production/chaincode: 0.5, 512 MiB, 1 GiB; system reserve: 512 MiB.
  test.each([
    { cpus: 4, memory: "7GiB", disk: "201GiB", paths: [] },
    { cpus: 3, memory: "7GiB", disk: "201GiB", paths: ["servers.p1.cpus"] },
    { cpus: 4, memory: "7167MiB", disk: "201GiB", paths: ["servers.p1.memory"] },
    { cpus: 4, memory: "7GiB", disk: "200GiB", paths: ["servers.p1.disk"] },
    {
      cpus: 1,
      memory: "1GiB",
      disk: "1GiB",
      paths: ["servers.p1.cpus", "servers.p1.memory", "servers.p1.disk"],
    },
  ])(
    "the rule reports $paths for a production peer and its chaincode on $cpus CPUs, $memory of memory and $disk of disk",
    ({ cpus, memory, disk, paths }) => {
      const settings = settingsWith({
        "servers.p1.cpus": cpus,
        "servers.p1.memory": memory,
        "servers.p1.disk": disk,
      });
      expect(pathsOf(serverFits, planNetwork(settings, { stack: "test" }))).toEqual(paths);
    },
  );

  test("the finding lists the size and instance count of each role", () => {
    const settings = settingsWith({
      "servers.k1.memory": "8GiB",
      "fabric.ordering.kafka.kafka2": { server: "k1", id: 2 },
    });
    const [finding] = runRules([serverFits], planNetwork(settings, { stack: "test" }));
    expect(finding).toMatchObject({
      path: "servers.k1.memory",
      found: "8GiB",
      allowed: "12800MiB or more: 2 x production/kafka 6GiB, 512MiB for the system",
    });
  });

  test("a server that runs nothing may be of any size", () => {
    const settings = settingsWith({
      "servers.k1.memory": "1MiB",
      "fabric.ordering.kafka.kafka1": { server: "k2", id: 1 },
    });
    expect(pathsOf(serverFits, planNetwork(settings, { stack: "test" }))).toEqual([]);
  });

  test.each([
    { tier: "production", remedy: "choose a lower tier than production" },
    { tier: "trial", remedy: "use a larger server" },
  ])("in tier $tier, the remedy includes $remedy", ({ tier, remedy }) => {
    const settings = settingsWith({ tier, "servers.p1.memory": "600MiB" });
    const [finding] = runRules([serverFits], planNetwork(settings, { stack: "test" }));
    expect(finding?.remedy).toContain(
      `${remedy}, or set a lower \`memory\` for its services in consortium:overrides`,
    );
  });
});

describe("unknown server", () => {
  test.each([
    { change: {}, paths: [] },
    {
      change: { "fabric.ordering.zookeeper.zookeeper1": { server: "zk9", id: 1 } },
      paths: ["fabric.ordering.zookeeper.zookeeper1.server"],
    },
    {
      change: { "fabric.ordering.kafka.kafka4": { server: "K4", id: 4 } },
      paths: ["fabric.ordering.kafka.kafka4.server"],
    },
    {
      change: { "fabric.ordering.orderers.orderer0": "nowhere" },
      paths: ["fabric.ordering.orderers.orderer0.server"],
    },
    {
      change: { "fabric.organizations.Org5.peers.bar": "p9" },
      paths: ["fabric.organizations.Org5.peers.bar.server"],
    },
    { change: { "images.registry": { server: "reg" } }, paths: ["images.registry.server"] },
    {
      change: { "images.registry": { server: "reg" }, fabric: undefined },
      paths: ["images.registry.server"],
    },
  ])("a service must reference a defined server: %j", ({ change, paths }) => {
    expect(pathsOf(unknownServer, settingsWith(change))).toEqual(paths);
  });
});
