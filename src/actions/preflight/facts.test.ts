import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { spec } from "../../../test/support/actions/preflight.js";
import { parseFacts } from "./facts.js";
import { factsScript } from "./facts-script.js";

const printed = `user deploy
root yes
groups deploy docker
os debian 12
kernel Linux
missing iptables
engine-state running
socket-group docker
proxy http://proxy:3128 localhost, .corp
arch x86_64
cpus 2
features fp asimd crc32
memory-kib 24646212
engine 20.10.24+dfsg1
running 20.10.24+dfsg1
disk-kib 264042996 200000000 /var/lib/docker
listeners known
listen 0.0.0.0:22 sshd -
listen [::]:22 sshd -
listen [::ffff:10.0.1.21]:9092 java 8e5f
listen 127.0.0.53%lo:53 systemd-resolve -
container 8e5f|prod-kafka1|running|prod|3f9a
container 77aa|other|exited||
volume prod-kafka1-data {"consortium.network":"3f9a","consortium.frozen.broker.id":"1"}
volume plain null
network 3ea6b1|bridge|<no value>|<no value>|docker0|172.17.0.0/16 
network 9c1f5a77d0b2e4aa|prod-wefe|prod|3f9a||172.30.0.0/16 
network 77bb|host||||
published 8e5f 10.0.1.21 8080
published 8e5f 0.0.0.0 8081
route eth0 00000000 00000000
route eth0 0001000A 00FFFFFF
route br-9c1f5a77d0b2 00001EAC 0000FFFF
owner 3f9a
sshd allowtcpforwarding yes
sshd allowstreamlocalforwarding no
reach zk1 open
reach zk2 No route to host
complete
`;

describe("the script's output", () => {
  test("is parsed into a Facts object", () => {
    expect(parseFacts(printed)).toEqual({
      user: "deploy",
      root: true,
      groups: ["deploy", "docker"],
      os: "debian 12",
      kernel: "Linux",
      missing: ["iptables"],
      engineState: "running",
      socketGroup: "docker",
      proxy: { url: "http://proxy:3128", noProxy: "localhost, .corp" },
      arch: "x86_64",
      cpus: 2,
      memoryMiB: 24068,
      features: [["fp", "asimd", "crc32"]],
      disk: { totalMiB: 257854, freeMiB: 195312, path: "/var/lib/docker" },
      engine: "20.10.24+dfsg1",
      running: "20.10.24+dfsg1",
      listeners: [
        { address: "*", port: 22, process: "sshd" },
        { address: "*", port: 22, process: "sshd" },
        { address: "10.0.1.21", port: 9092, process: "java", container: "8e5f" },
        { address: "127.0.0.53", port: 53, process: "systemd-resolve" },
      ],
      containers: [
        { id: "8e5f", name: "prod-kafka1", state: "running", stack: "prod", network: "3f9a" },
        { id: "77aa", name: "other", state: "exited", stack: "", network: "" },
      ],
      volumes: [
        {
          name: "prod-kafka1-data",
          labels: { "consortium.network": "3f9a", "consortium.frozen.broker.id": "1" },
        },
        { name: "plain", labels: {} },
      ],
      networks: [
        { name: "bridge", stack: "", network: "", device: "docker0", subnets: ["172.17.0.0/16"] },
        {
          name: "prod-wefe",
          stack: "prod",
          network: "3f9a",
          device: "br-9c1f5a77d0b2",
          subnets: ["172.30.0.0/16"],
        },
        { name: "host", stack: "", network: "", device: "br-77bb", subnets: [] },
      ],
      published: [
        { container: "8e5f", address: "10.0.1.21", port: 8080 },
        { container: "8e5f", address: "*", port: 8081 },
      ],
      // 0.0.0.0/0, 10.0.1.0/24 and 172.30.0.0/16.
      routes: [
        { device: "eth0", to: { first: 0, bits: 0 } },
        { device: "eth0", to: { first: 167_772_416, bits: 24 } },
        { device: "br-9c1f5a77d0b2", to: { first: 2_887_647_232, bits: 16 } },
      ],
      owner: "3f9a",
      sshd: { allowtcpforwarding: "yes", allowstreamlocalforwarding: "no" },
      reachability: { zk1: "open", zk2: "No route to host" },
    });
  });

  test("is rejected when truncated, and the error quotes the last line", () => {
    expect(() => parseFacts("user deploy\nos debian 12\n")).toThrow("ended early after: os debian 12");
  });
});

test("the script runs to completion in a POSIX shell", () => {
  const { status, stdout } = spawnSync("/bin/sh", ["-s"], {
    // No servers to dial: the test must not use the network.
    input: factsScript({
      ...spec,
      dials: [],
      armLevel: "v8.0",
      bridges: [{ name: "prod-wefe", subnet: "172.30.0.0/16" }],
    }),
    encoding: "utf8",
  });
  expect(status).toBe(0);
  const { arch, reachability, routes } = parseFacts(stdout);
  expect({ arch, reachability }).toEqual({ arch: expect.stringMatching(/x86_64|aarch64/), reachability: {} });
  for (const { to } of routes) expect(to.bits).toBeLessThanOrEqual(32);
});

test.each([
  { driver: "io.containerd.snapshotter.v1", root: "/dev/shm", measured: "/dev/shm" },
  { driver: "io.containerd.snapshotter.v1", root: "/usr/bin", measured: undefined },
  { driver: "extfs", root: "/dev/shm", measured: undefined },
])("with $driver and containerd in $root, the image disk is $measured", ({ driver, root, measured }) => {
  const stubs = `docker() { case "$*" in *DriverStatus*) echo ${driver} ;; *RootDir*) echo /usr ;; esac; }
containerd() { printf '%s\\n' "root = '${root}'" "  root = ''"; }\n`;
  const input = stubs + factsScript({ ...spec, dials: [] });
  const { stdout } = spawnSync("/bin/sh", ["-s"], { input, encoding: "utf8" });
  expect(parseFacts(stdout).imageDisk?.path).toBe(measured);
});

test.each([
  { engine: "false", modprobe: "false", reported: "6.12.0" },
  { engine: "false", modprobe: "true", reported: undefined },
  { engine: "true", modprobe: "false", reported: undefined },
])("if docker is $engine and modprobe $modprobe, the kernel without the module is $reported", (row) => {
  const root = mkdtempSync(join(tmpdir(), "modules-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(join(root, "lib/modules/6.12.0"), { recursive: true });
  const stubs = `docker() { ${row.engine}; }; modprobe() { ${row.modprobe}; }; uname() { echo 6.12.0; }\n`;
  const input = stubs + factsScript({ ...spec, dials: [] }).replaceAll(/\/(lib|sys)\/module/g, `${root}$&`);
  const { stdout } = spawnSync("/bin/sh", ["-s"], { input, encoding: "utf8" });
  expect(parseFacts(stdout).kernelWithoutAddrtype).toBe(row.reported);
});

test.each(["allowtcpforwarding no", "AllowTcpForwarding no"])("sshd's line %s is read", (line) => {
  const input = `docker() { false; }; sshd() { echo ${line}; }\n${factsScript({ ...spec, dials: [] })}`;
  const { stdout } = spawnSync("/bin/sh", ["-s"], { input, encoding: "utf8" });
  expect(parseFacts(stdout).sshd).toEqual({ allowtcpforwarding: "no" });
});
