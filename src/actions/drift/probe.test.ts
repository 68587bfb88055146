import { spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import type { Desired } from "../../topology/health/drift/types.js";
import { parseProbe, probeScript } from "./probe.js";

const desired: Desired = {
  stack: "prod",
  network: "3f9a",
  containers: [
    {
      server: "k1",
      name: "prod-kafka1",
      settings: { env: {}, hosts: {}, volumes: {}, network: "host", memoryMiB: 0, cpus: 0, restart: "no" },
      files: { "/etc/key": "x", "/etc/gone": "x" },
    },
  ],
  images: [
    { server: "k1", reference: "kafka:1" },
    { server: "k2", reference: "other:1" },
  ],
  volumes: [
    { server: "k1", name: "prod-kafka1-data" },
    { server: "k1", name: "prod-lost" },
  ],
  bridges: [{ server: "k1", name: "prod-wefe", subnet: "172.30.0.0/16" }],
  hosts: [{ server: "k1", bootstrapped: ["kafka"] }],
};

const inspected = {
  Id: "c1",
  Name: "/prod-kafka1",
  Image: "sha256:aaa",
  RestartCount: 0,
  State: { Status: "exited", Running: false, ExitCode: 143 },
  Config: {
    Env: ["KAFKA_BROKER_ID=1", "JVMFLAGS=-Da=b"],
    Cmd: null,
    Labels: { "consortium.role": "kafka", "consortium.spec": "0123" },
  },
  HostConfig: {
    Memory: 1073741824,
    NanoCpus: 1500000000,
    NetworkMode: "host",
    RestartPolicy: { Name: "unless-stopped" },
    ExtraHosts: ["zookeeper1:10.0.0.11"],
  },
  Mounts: [{ Type: "volume", Name: "prod-kafka1-data", Destination: "/data" }],
};

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "probe-"));
});
afterEach(() => {
  rmSync(root, { recursive: true });
});

/** Installs a Docker stub with fixed responses. */
function withDocker(): void {
  mkdirSync(join(root, "bin"));
  mkdirSync(join(root, "up/etc"), { recursive: true });
  writeFileSync(join(root, "up/etc/key"), "PEM\n");
  writeFileSync(join(root, "inspected"), `container ${JSON.stringify(inspected)}\n`);
  const docker = [
    "#!/bin/sh",
    'case "$1 $2" in',
    '"version --format") echo 20.10.24 ;;',
    '"ps -a") echo prod-kafka1; echo prod-gone ;;',
    // Docker prints the containers that exist, and then fails because of the missing one.
    `"container inspect") [ "$5 $6" = "prod-gone prod-kafka1" ] && cat ${root}/inspected; echo "Error: No such container: prod-gone" >&2; exit 1 ;;`,
    // docker cp writes a tar archive that contains the requested file.
    `"cp prod-kafka1:/etc/key") tar -C ${root}/up/etc -cf - key ;;`,
    '"network ls") echo prod-old ;;',
    '"network inspect") [ "$5" = prod-old ] && echo "bridge prod-old 172.31.0.0/16 3f9a" ;;',
    '"image inspect") [ "$5" = kafka:1 ] && echo sha256:aaa ;;',
    '"volume inspect") [ "$5" = prod-kafka1-data ] && echo 3f9a ;;',
    "*) exit 1 ;;",
    "esac",
  ].join("\n");
  for (const [name, text] of [
    ["docker", docker],
    ["apt-mark", "#!/bin/sh\necho docker.io\n"],
  ] as const) {
    writeFileSync(join(root, "bin", name), text);
    chmodSync(join(root, "bin", name), 0o755);
  }
}

function run(expected = desired): { code: number | null; out: string; error: string } {
  const { status, stdout, stderr } = spawnSync("/bin/sh", ["-s"], {
    input: probeScript(expected, "k1", root),
    encoding: "utf8",
    env: { PATH: `${join(root, "bin")}:/usr/bin:/bin` },
  });
  return { code: status, out: stdout, error: stderr };
}

describe("the server probe", () => {
  test("reads containers, upload hashes, images and volumes, and omits missing ones", () => {
    withDocker();
    const { code, out, error } = run();
    expect({ code, error }).toEqual({ code: 0, error: "" });
    expect(parseProbe(out)).toEqual({
      containers: {
        "prod-kafka1": {
          id: "c1",
          name: "prod-kafka1",
          image: "sha256:aaa",
          spec: "0123",
          restarts: 0,
          status: "exited",
          exitCode: 143,
          role: "kafka",
          settings: {
            image: "sha256:aaa",
            spec: "0123",
            entrypoint: [],
            command: [],
            user: "",
            rights: {
              privileged: "no",
              "capabilities added": "none",
              "capabilities dropped": "none",
              devices: "none",
              "security options": "none",
              processes: "its own",
            },
            env: { KAFKA_BROKER_ID: "1", JVMFLAGS: "-Da=b" },
            hosts: { zookeeper1: "10.0.0.11" },
            volumes: { "/data": "prod-kafka1-data" },
            network: "host",
            memoryMiB: 1024,
            cpus: 1.5,
            restart: "unless-stopped",
          },
        },
      },
      // printf 'PEM\n' | sha256sum
      files: {
        "prod-kafka1": { "/etc/key": "a0278171ab77da84cdf84cc11c10e4d8923a3aadc855775d8aae2b6a9333415e" },
      },
      images: { "kafka:1": "sha256:aaa" },
      volumes: { "prod-kafka1-data": "3f9a" },
      bridges: { "prod-old": { subnet: "172.31.0.0/16", network: "3f9a" } },
      scripts: {},
      stamped: [],
      holds: {},
      bootstrapped: {},
    });
  });

  test("never prints an uploaded file's content", () => {
    withDocker();
    expect(run().out).not.toContain("PEM");
  });

  test("reads the markers written by host scripts and the current state of their files", () => {
    withDocker();
    const state = join(root, "var/lib/consortium/prod");
    mkdirSync(join(state, "markers"), { recursive: true });
    mkdirSync(join(state, "bootstrapped"));
    writeFileSync(join(state, "owner"), "3f9a\nchecked by ops\n");
    writeFileSync(
      join(state, "markers/prepare"),
      `script 5c5c\nfile aaaa ${root}/up/etc/key\nfile bbbb ${root}/up/etc/no such\n`,
    );
    writeFileSync(
      join(state, "markers/placed-wefe"),
      `script 7e7e\nrun 0123\nfile cccc ${root}/opt/wefe/gone\n`,
    );
    writeFileSync(join(state, "markers/engine"), "script 4b4b\nheld docker.io\nheld other\n");
    writeFileSync(
      join(state, "bootstrapped/kafka.json"),
      '{"network":"3f9a","since":"2026-01-02T03:04:05.000Z","members":{}}\n',
    );
    expect(parseProbe(run().out)).toMatchObject({
      owner: "3f9a",
      scripts: { prepare: "5c5c", engine: "4b4b", "placed-wefe": "7e7e" },
      stamped: [
        { path: `${root}/opt/wefe/gone`, stamp: "placed-wefe", stamped: "cccc" },
        {
          path: `${root}/up/etc/key`,
          stamp: "prepare",
          stamped: "aaaa",
          now: "a0278171ab77da84cdf84cc11c10e4d8923a3aadc855775d8aae2b6a9333415e",
        },
        { path: `${root}/up/etc/no such`, stamp: "prepare", stamped: "bbbb" },
      ],
      holds: { "docker.io": true, other: false },
      bootstrapped: { kafka: "3f9a" },
    });
  });

  test("fails when Docker does not respond, instead of reporting an empty server", () => {
    mkdirSync(join(root, "bin"));
    writeFileSync(join(root, "bin/docker"), "#!/bin/sh\nexit 1\n", { mode: 0o755 });
    expect(run()).toEqual({ code: 1, out: "", error: "Docker Engine does not respond\n" });
  });
});

test("fails on an unrecognised output line, instead of reporting no drift", () =>
  expect(() => parseProbe("Welcome to k1\n")).toThrow("unexpected probe output: Welcome to k1"));

test("reports the networks, published ports and bind mounts of a container in a Docker network", () => {
  const bridged = {
    ...inspected,
    HostConfig: {
      ...inspected.HostConfig,
      NetworkMode: "bridge",
      PortBindings: { "3306/tcp": [{ HostIp: "10.0.0.21", HostPort: "13306" }], "33060/tcp": null },
    },
    NetworkSettings: { Networks: { "prod-wefe": {} } },
    Mounts: [
      ...inspected.Mounts,
      { Type: "bind", Source: "/opt/wefe/my.cnf", Destination: "/etc/my.cnf", RW: false },
      { Type: "bind", Source: "/opt/wefe/log", Destination: "/var/log/mysql", RW: true },
    ],
  };
  const { containers } = parseProbe(`container ${JSON.stringify(bridged)}\n`);
  expect(containers["prod-kafka1"]?.settings).toMatchObject({
    network: "bridge",
    bridges: ["prod-wefe"],
    ports: { "10.0.0.21:13306": "3306" },
    volumes: { "/data": "prod-kafka1-data" },
    binds: { "/etc/my.cnf": "/opt/wefe/my.cnf (read)", "/var/log/mysql": "/opt/wefe/log" },
  });
});

test("reports a container's user, entrypoint and privileges", () => {
  const free = {
    ...inspected,
    Config: { ...inspected.Config, Entrypoint: ["/bin/sh"], User: "root" },
    HostConfig: {
      ...inspected.HostConfig,
      Privileged: true,
      CapAdd: ["SYS_ADMIN", "CAP_NET_ADMIN"],
      CapDrop: null,
      Devices: [{ PathOnHost: "/dev/sda", PathInContainer: "/dev/sda", CgroupPermissions: "rwm" }],
      // Docker adds the label itself.
      SecurityOpt: ["seccomp=unconfined", "label=disable"],
      PidMode: "host",
    },
  };
  const { containers } = parseProbe(`container ${JSON.stringify(free)}\n`);
  expect(containers["prod-kafka1"]?.settings).toMatchObject({
    entrypoint: ["/bin/sh"],
    user: "root",
    rights: {
      privileged: "yes",
      "capabilities added": "CAP_NET_ADMIN CAP_SYS_ADMIN",
      "capabilities dropped": "none",
      devices: "/dev/sda:/dev/sda:rwm",
      "security options": "seccomp=unconfined",
      processes: "host",
    },
  });
});
