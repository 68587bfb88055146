// @module-tag full
/** The daemon settings of the CIS Docker benchmark, with Docker 20.10 on s1 and Docker 28 on s2. The tests run in order. */

import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { beforeAll, expect, test } from "vitest";
import { healFaults, injectFault } from "../../dev/lab/faults/index.js";
import { up as labUp } from "../../dev/lab/hosts.js";
import { currentLab } from "../../dev/lab/lab.js";
import type { PreflightReport } from "../../src/actions/preflight/report.js";
import { quote } from "../../src/runtime/ssh/quote.js";
import type { StatusReport } from "../../src/topology/health/status/report.js";
import { containers, findLeftovers, onHost, onHosts } from "./support/hosts.js";
import { balances, type Configuration, LabStack } from "./support/stack.js";

const hosts = ["s1", "s2"];
let stack: LabStack;
let pluginDeniesHostNetwork = false;

/** By the number of the recommendation in version 1.6. The lab sets 2.10, `cgroup-parent`, with a flag. */
const hardened = {
  /* 2.2 */ icc: false,
  /* 2.3 */ "log-level": "info",
  /* 2.4 */ iptables: true,
  /* 2.5 */ "insecure-registries": [],
  /* 2.7 */ hosts: ["unix:///var/run/docker.sock", "tcp://127.0.0.1:2376"],
  tlsverify: true,
  tlscacert: "/etc/docker/tls.crt",
  tlscert: "/etc/docker/tls.crt",
  tlskey: "/etc/docker/tls.key",
  /* 2.8 */ "default-ulimits": {
    nofile: { Name: "nofile", Soft: 100, Hard: 200 },
    nproc: { Name: "nproc", Soft: 1024, Hard: 2048 },
  },
  /* 2.12 */ "authorization-plugins": ["policy"],
  /* 2.13 */ "log-driver": "syslog",
  "log-opts": { "syslog-address": "udp://127.0.0.1:514" },
  /* 2.14 */ "no-new-privileges": true,
  /* 2.15 */ "live-restore": true,
  /* 2.16 */ "userland-proxy": false,
  /* 2.17 */ "seccomp-profile": "/etc/docker/seccomp.json",
  /* 2.18 */ experimental: false,
};
const seccomp = {
  defaultAction: "SCMP_ACT_ALLOW",
  syscalls: [{ names: ["ptrace", "mount", "unshare", "setns", "keyctl", "bpf"], action: "SCMP_ACT_ERRNO" }],
};

const plugin = createServer(async (request, response) => {
  const body = Object(await json(request).catch(() => ({})));
  const isDenied = pluginDeniesHostNetwork && /"NetworkMode":"host"/.test(atob(body.RequestBody ?? ""));
  response.end(JSON.stringify({ Implements: ["authz"], Allow: !isDenied, Msg: "no host network" }));
});

/** Writes daemon.json, and restarts dockerd, or with `reboot` the servers. */
async function setDaemon(settings: object, how: "restart" | "reboot" = "restart"): Promise<void> {
  for (const host of hosts) {
    const features =
      host === "s2" ? { features: { "containerd-snapshotter": !("userns-remap" in settings) } } : {};
    await onHost(
      host,
      `echo ${quote(JSON.stringify({ ...settings, ...features }))} >/etc/docker/daemon.json`,
    );
  }
  if (how === "reboot") return void (await injectFault(currentLab(), "reboot", hosts, {}));
  const restart = `old=$(cat /run/docker.pid); : >/var/log/dockerd.log; kill $old
timeout 90 sh -c 'until grep -q "API listen" /var/log/dockerd.log; do sleep 0.5; done' || { tail /var/log/dockerd.log; exit 1; }`;
  await onHosts(restart, hosts);
}

/** Returns the rows of `check` about the engine that have not passed. */
async function openRows(): Promise<string[]> {
  const { servers } = JSON.parse((await stack.tryConsortium("check")).stdout) as {
    servers: PreflightReport[];
  };
  return servers.flatMap(({ server, rows }) =>
    rows
      .filter(({ check, verdict }) => verdict !== "pass" && /^(engine|image|port|docker)/.test(check))
      .map(({ verdict, check, found }) => `${server} ${verdict} ${check}: ${found}`),
  );
}

const onBoth = (text: string) => hosts.map((host) => expect.stringContaining(`${host} ${text}`));

function settings(config: Configuration, percent = "100"): void {
  const { ordering, organizations } = config["consortium:fabric"];
  Object.assign(ordering, { orderers: { orderer0: "s1", orderer1: "s2", orderer2: "s2" } });
  Object.assign(organizations.Org1 ?? {}, { peers: { peer0: "s1" } });
  Object.assign(organizations.Org5 ?? {}, { peers: { bar: "s2", foo27: "s2" } });
  const env = { GOGC: percent };
  config["consortium:overrides"] = { peer: { env }, chaincode: { env } };
}

beforeAll(async () => {
  const options = { names: hosts, disk: undefined, promise: undefined, logProgress: console.log };
  const inventory = await labUp(currentLab(), {
    ...options,
    settings: { s2: { engine: "current", user: "deploy" } },
  });
  const gateway = inventory.s1?.address.replace(/\d+$/, "1");
  await once(plugin.listen(0, gateway), "listening");
  await onHosts(
    `mkdir -p /etc/docker/plugins; cd /etc/docker
echo tcp://${gateway}:${(plugin.address() as AddressInfo).port} >plugins/policy.spec
echo ${quote(JSON.stringify(seccomp))} >seccomp.json
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout tls.key -out tls.crt 2>/dev/null`,
    hosts,
  );
  stack = await LabStack.create("hardened", "Pulumi.dev.yaml");
  await stack.configure(settings);
  return () => void plugin.close();
});

test.each([
  { daemon: { "userns-remap": "default" }, row: "fail engine settings: containers run in a user namespace" },
  {
    daemon: { "authorization-plugins": ["policy"] },
    row: "fail engine settings: authorization denied by plugin",
  },
  { daemon: { iptables: false }, row: "fail engine settings: the engine sets no firewall rules" },
  {
    daemon: { iptables: false },
    how: "reboot" as const,
    row: "fail engine settings: the engine sets no firewall rules",
  },
  {
    daemon: { hosts: ["tcp://127.0.0.1:2375"], tls: false },
    row: "fail engine: running, but not on /var/run/docker.sock",
  },
])("$daemon is refused before any change", async ({ daemon, how, row }) => {
  pluginDeniesHostNetwork = true;
  await setDaemon(daemon, how);
  const rows = await openRows();
  console.log(rows.join("\n"));
  expect(rows.filter((one) => one.includes(" fail "))).toEqual(onBoth(row));
  await expect(stack.up()).rejects.toThrow("Nothing was changed on any server");
  pluginDeniesHostNetwork = false;
  await setDaemon({});
  expect(await openRows()).toEqual([]);
  expect(await findLeftovers(hosts)).toEqual({ s1: "", s2: "" });
});

test("an image that could not be checked is reported, and checked before the first container", async () => {
  await onHost("s2", "gpasswd -d deploy docker");
  await stack.configure((config) => {
    settings(config);
    const { Org1 = {}, Org5 = {} } = config["consortium:fabric"].organizations;
    Object.assign(Org1, { stateDatabase: "couchdb", peers: { peer0: "s2" } });
    Object.assign(Org5, { stateDatabase: "couchdb", peers: { bar: "s2" } });
    Object.assign(config["consortium:images"] ?? {}, {
      references: { couchdb: "127.0.0.1:9/couchdb:3.4.3" },
    });
  });
  expect(await openRows()).toEqual(["s2 not checked image: the SSH user cannot reach the engine yet"]);
  for (const _attempt of [1, 2])
    await expect(stack.up("--suppress-outputs")).rejects.toThrow(
      /s2 +fail +image .*no container was started there/s,
    );
  expect(await containers(stack.name, ["s2"])).toEqual({});
  await stack.pulumi("destroy", "--yes", "--skip-preview", "--stack", stack.name);
  await stack.configure(settings);
});

test("with all compatible settings, a first update, a second one and a rebuild work", async () => {
  await setDaemon(hardened, "reboot");
  await stack.up();
  await stack.configure((config) => settings(config, "150"));
  expect((await stack.up()).summary).toHaveProperty("replaced");
  await stack.up("--refresh", "--expect-no-changes");
  for (const node of ["orderer0.example.com", "orderer1.example.com"])
    await stack.consortium("recover", "node", node, "--with-data", "--yes");
  expect((await balances(stack, "write")).map(({ A }) => A)).toEqual([9, 9, 9]);
  expect(await openRows()).toEqual([]);
  expect(await isolation()).toEqual({ reported: [], reached: [] });
});

/** Returns the servers that `status` names, and those on which another container of the network reaches a chaincode. */
async function isolation() {
  const { findings } = JSON.parse((await stack.tryConsortium("status")).stdout) as StatusReport;
  const probe = `set -- $(docker inspect -f '{{range .NetworkSettings.Networks}}{{.NetworkID}} {{.IPAddress}}{{end}}' $(docker ps -q -f label=consortium.role=chaincode))
ip netns add probe; ip link add probe type veth peer name eth0 netns probe
ip link set probe master br-$(printf %.12s $1) up
ip -n probe address add \${2%.*}.$((\${2##*.} + 5))/24 dev eth0; ip -n probe link set eth0 up
ip netns exec probe timeout 3 bash -c "exec 3<>/dev/tcp/$2/9" 2>&1 | grep -q refused && echo reached
ip link del probe; ip netns del probe`;
  return {
    reported: findings.filter(({ alarm }) => alarm === "not-isolated").map(({ subject }) => subject),
    reached: Object.entries(await onHosts(probe, hosts)).flatMap(([host, text]) =>
      text.includes("reached") ? host : [],
    ),
  };
}

test("a rule that accepts packets before Docker drops them is reported", async () => {
  await onHost("s2", "iptables -I DOCKER-USER -j ACCEPT");
  expect(await isolation()).toEqual({ reported: ["s2"], reached: ["s2"] });
  await onHost("s2", "iptables -D DOCKER-USER -j ACCEPT");
});

test("a stopped engine on a server that runs the stack fails no check", async () => {
  await setDaemon({}, "reboot");
  await injectFault(currentLab(), "engine-stop", ["s1"], {});
  const { stdout } = await stack.tryConsortium("check");
  await healFaults(currentLab(), ["s1"]);
  expect(stdout).toContain('"not checked"');
  expect(stdout).not.toContain('"fail"');
});

test("on servers that run the stack, iptables: false is reported, and blocks no update", async () => {
  await setDaemon({ iptables: false }, "reboot");
  await expect
    .poll(async () => (await stack.tryConsortium("status")).code, { timeout: 180_000, interval: 3000 })
    .toBe(0);
  expect(await isolation()).toEqual({ reported: hosts, reached: hosts });
  expect(await openRows()).toEqual(onBoth("warn engine settings: the engine sets no firewall rules"));
  await stack.configure(settings);
  await stack.up();
  await setDaemon(hardened);
  await expect.poll(isolation, { timeout: 120_000, interval: 3000 }).toEqual({ reported: [], reached: [] });
});

test("a destroy leaves nothing", async () => {
  await stack.destroy();
  expect(await findLeftovers(hosts)).toEqual({ s1: "", s2: "" });
});
