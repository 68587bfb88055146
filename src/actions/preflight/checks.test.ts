import { describe, expect, test } from "vitest";
import { facts, link, spec } from "../../../test/support/actions/preflight.js";
import { parseNetwork } from "../../protocols/formats/ipv4.js";
import type { PreflightSpec } from "../specs.js";
import { checkClaims } from "./check-claims.js";
import { checkDocker } from "./check-docker.js";
import { checkMachine } from "./check-machine.js";
import type { ConnectionFacts, Facts } from "./facts.js";

interface Case {
  readonly title: string;
  readonly facts?: Partial<Facts>;
  readonly link?: Partial<ConnectionFacts>;
  readonly spec?: Partial<PreflightSpec>;
  /** Returns the rows that did not pass, formatted as `verdict check: found`. */
  readonly message: readonly string[];
}

function openRows(one: Case): string[] {
  const f = { ...facts, ...one.facts };
  const l = { ...link, ...one.link };
  const s = { ...spec, ...one.spec };
  return [...checkMachine(s, f, l), ...checkDocker(s, f, l), ...checkClaims(s, f)]
    .filter(({ verdict }) => verdict !== "pass")
    .map(
      ({ verdict, check, subject, found }) =>
        `${verdict} ${subject ? `${check} ${subject}` : check}: ${found}`,
    );
}

/** Returns the facts without the given keys. */
function without(...keys: readonly (keyof Facts)[]): Facts {
  return Object.fromEntries(
    Object.entries(facts).filter(([key]) => !keys.includes(key as keyof Facts)),
  ) as never;
}

const clock = (aheadSeconds: number, uncertainSeconds = 0.01) => ({
  clock: { aheadSeconds, uncertainSeconds },
});

describe("machine", () => {
  test.each<Case>([
    { title: "a server that matches the plan", message: [] },
    { title: "Ubuntu", facts: { os: "ubuntu 24.04" }, message: [] },
    { title: "Rocky Linux", facts: { os: "rocky 9.4" }, message: [] },
    { title: "Kylin without systemd", facts: { os: "kylin V10", missing: ["systemd"] }, message: [] },
    {
      title: "Alpine",
      facts: { os: "alpine 3.20", missing: ["bash"] },
      message: ["fail system: alpine 3.20 without bash"],
    },
    {
      title: "a date command without a usable result",
      link: clock(Number.NaN),
      message: ["fail clock: unknown"],
    },
    { title: "another architecture", facts: { arch: "aarch64" }, message: ["fail architecture: aarch64"] },
    {
      title: "WeFe with its data in a real directory, on a disk of the required size",
      facts: { dataRoot: { named: "/data/docker", real: "/data/docker" } },
      spec: { vendorPackage: "wefe", needs: { cpus: 4, memoryMiB: 16_384, diskMiB: 307_200 } },
      message: [],
    },
    {
      title: "WeFe with a symbolic link in its data path",
      facts: { dataRoot: { named: "/data/docker", real: "/mnt/disk/docker" } },
      spec: { vendorPackage: "wefe" },
      message: ["fail data-root: /data/docker resolves to /mnt/disk/docker"],
    },
    ...[
      { os: "ubuntu 18.04", message: ["warn system for wefe-flow: ubuntu 18.04"] },
      { os: "ubuntu 20.04", message: ["warn system for wefe-flow: ubuntu 20.04"] },
      { os: "debian 12", message: ["warn system for wefe-flow: debian 12"] },
      { os: "ubuntu 22.04", message: [] },
      { os: "ubuntu 24.04", message: [] },
    ].map(
      ({ os, message }): Case => ({
        title: `wefe-flow on ARM with ${os}`,
        facts: { arch: "aarch64", os },
        spec: { arch: "arm64", vendorPackage: "wefe", wefeFlow: true },
        message,
      }),
    ),
    {
      title: "a WeFe union on ARM, which does not run wefe-flow",
      facts: { arch: "aarch64", os: "ubuntu 20.04" },
      spec: { arch: "arm64", vendorPackage: "wefe" },
      message: [],
    },
    {
      title: "wefe-flow on x86_64 with an old system",
      facts: { os: "ubuntu 18.04" },
      spec: { vendorPackage: "wefe", wefeFlow: true },
      message: [],
    },
    {
      title: "macOS, which has no os-release and reports a different architecture name",
      facts: { arch: "arm64", os: "", kernel: "Darwin" },
      spec: { arch: "arm64" },
      message: ["fail system: Darwin", "fail architecture: arm64"],
    },
    { title: "a planned arm64 server", facts: { arch: "aarch64" }, spec: { arch: "arm64" }, message: [] },
    { title: "fewer CPUs than declared", facts: { cpus: 2 }, message: ["fail cpus: 2"] },
    { title: "memory 7 % below nominal", facts: { memoryMiB: 15_238 }, message: [] },
    { title: "memory over 7 % too small", facts: { memoryMiB: 15_237 }, message: ["fail memory: 14.9 GiB"] },
    {
      title: "a read-only data-root",
      facts: { readOnly: ["/var/lib/docker"] },
      message: ["fail disk writable: /var/lib/docker is read-only"],
    },
    {
      title: "a disk smaller than declared, with too little free space",
      facts: { disk: { totalMiB: 102_400, freeMiB: 51_200, path: "/var/lib/docker" } },
      message: ["fail disk size: 100 GiB at /var/lib/docker", "fail disk free: 50 GiB"],
    },
    {
      title: "a disk with the stack's data and enough free space",
      facts: {
        disk: { totalMiB: 300_000, freeMiB: 60_000, path: "/" },
        volumes: [{ name: "prod-kafka1-data", labels: { "consortium.network": "3f9a" } }],
      },
      message: [],
    },
    {
      title: "a disk with the stack's data and less than 15 % free",
      facts: {
        disk: { totalMiB: 300_000, freeMiB: 30_000, path: "/" },
        volumes: [{ name: "prod-kafka1-data", labels: { "consortium.network": "3f9a" } }],
      },
      message: ["warn disk free: 29.3 GiB (10 %)"],
    },
    {
      title: "a disk with the stack's data and less than 5 % free",
      facts: {
        disk: { totalMiB: 300_000, freeMiB: 3000, path: "/" },
        volumes: [{ name: "prod-kafka1-data", labels: { "consortium.network": "3f9a" } }],
      },
      message: ["fail disk free: 2.9 GiB (1 %)"],
    },
    { title: "a clock 0.9 s ahead", link: clock(0.9), message: [] },
    { title: "a clock 1.5 s ahead", link: clock(1.5), message: ["warn clock: 1.5 s ahead"] },
    { title: "a clock 6 s behind", link: clock(-6), message: ["fail clock: 6.0 s behind"] },
    { title: "a clock skew that a slow response explains", link: clock(5.5, 5), message: [] },
  ])("the preflight reports $message for $title", (one) => expect(openRows(one)).toEqual(one.message));
});

const level = (armLevel: "v8.0" | "v8.2") => ({ arch: "arm64", armLevel }) as const;
const cortexA72 = { arch: "aarch64", features: [["fp", "asimd", "crc32"]] };
const neoverseN1 = { arch: "aarch64", features: [["fp", "asimd", "atomics", "fphp", "dcpop", "asimddp"]] };

describe("the Arm architecture version", () => {
  test.each<Case>([
    { title: "v8.0, as declared", facts: cortexA72, spec: level("v8.0"), message: [] },
    { title: "v8.2, as declared", facts: neoverseN1, spec: level("v8.2"), message: [] },
    { title: "later than declared", facts: neoverseN1, spec: level("v8.0"), message: [] },
    {
      title: "older than declared",
      facts: cortexA72,
      spec: level("v8.2"),
      message: ["fail processor level: ARMv8.0"],
    },
    { title: "not declared", facts: cortexA72, spec: { arch: "arm64" }, message: [] },
    { title: "declared for an x86 CPU", spec: level("v8.2"), message: ["fail architecture: x86_64"] },
  ])("causes the problems $message when it is $title", (one) => expect(openRows(one)).toEqual(one.message));

  test("has a remedy that names the version to set", () => {
    const { remedy } =
      checkMachine({ ...spec, ...level("v8.2") }, { ...facts, ...cortexA72 }, link).find(
        ({ check }) => check === "processor level",
      ) ?? {};
    expect(remedy).toBe("set servers.k1.arch to arm64-v8.0 to select matching images, or use a newer CPU");
  });
});

const deploy = { user: "deploy", groups: ["deploy", "docker"] };

describe("Docker and privileges", () => {
  test.each<Case>([
    { title: "a user with sudo and the docker group", facts: deploy, message: [] },
    {
      title: "a user without sudo or the docker group",
      facts: { user: "deploy", groups: ["deploy"], root: false },
      link: { dockerApi: "permission denied" },
      message: ["fail sudo: denied for deploy"],
    },
    {
      title: "a user with sudo, who will be added to the docker group",
      facts: { user: "deploy", groups: ["deploy"] },
      link: { dockerApi: "permission denied" },
      message: [],
    },
    {
      title: "a socket that belongs to root, so that the docker group would not help",
      facts: { ...deploy, socketGroup: "root" },
      link: { dockerApi: "permission denied" },
      message: ["fail docker group: the socket belongs to the group root"],
    },
    {
      title: "a login shell that prints a greeting",
      link: { preamble: "Welcome\n" },
      message: ['fail login shell: prints "Welcome\\n"'],
    },
    {
      title: "disabled TCP forwarding",
      link: { tcpForwarding: "administratively prohibited" },
      message: ["fail ssh TCP forwarding: administratively prohibited"],
    },
    {
      title: "disabled socket forwarding",
      facts: { sshd: { allowstreamlocalforwarding: "no" } },
      link: { dockerApi: "open failed" },
      message: ["fail ssh socket forwarding: no", "fail docker API: open failed"],
    },
    {
      title: "an engine that is too old",
      facts: { engine: "19.03.15", running: "19.03.15" },
      message: ["fail engine: 19.03.15, running"],
    },
  ])("the preflight reports $message for $title", (one) => expect(openRows(one)).toEqual(one.message));
});

const ours = { id: "c1", name: "prod-kafka1", state: "running", stack: "prod", network: "3f9a" };
const broker = { address: "10.0.1.21", port: 9092, process: "java", container: "c1" };

describe("ports, names, data and reachability", () => {
  test.each<Case>([
    {
      title: "a port held by the service's own container",
      facts: { listeners: [broker], containers: [ours] },
      message: [],
    },
    {
      title: "a port held by a process",
      facts: { listeners: [{ address: "*", port: 9092, process: "java" }] },
      message: ["fail port 9092: taken by java"],
    },
    {
      title: "a port held by an unmanaged container",
      facts: { listeners: [broker], containers: [{ ...ours, name: "other", stack: "", network: "" }] },
      message: ["fail port 9092: taken by java in container other"],
    },
    {
      title: "the same port on another address",
      facts: { listeners: [{ address: "127.0.0.1", port: 9092, process: "java" }] },
      message: [],
    },
    { title: "this stack's ownership record", facts: { owner: "3f9a" }, message: [] },
    {
      title: "an ownership record from another Pulumi state",
      facts: { owner: "beef" },
      message: ["fail claim: stack prod belongs to another state (network beef)"],
    },
    {
      title: "an unmanaged container with a planned name",
      facts: { containers: [{ ...ours, stack: "", network: "" }] },
      message: ["fail container prod-kafka1: exists and is not managed by this stack"],
    },
    {
      title: "a container of another network",
      facts: { containers: [{ ...ours, network: "beef" }] },
      message: ["fail container prod-kafka1: belongs to network beef"],
    },
    {
      title: "a volume of another network",
      facts: { volumes: [{ name: "prod-kafka1-data", labels: { "consortium.network": "beef" } }] },
      message: ["fail volume prod-kafka1-data: holds data of network beef"],
    },
    {
      title: "an unlabelled volume with a planned name",
      facts: { volumes: [{ name: "prod-kafka1-data", labels: {} }] },
      message: ["fail volume prod-kafka1-data: exists and is not managed by this stack"],
    },
    {
      title: "a volume created with another broker ID",
      facts: {
        volumes: [
          {
            name: "prod-kafka1-data",
            labels: { "consortium.network": "3f9a", "consortium.frozen.broker.id": "7" },
          },
        ],
      },
      message: ["fail volume prod-kafka1-data: the data was created with broker.id 7"],
    },
    {
      title: "a server that is reachable but refuses the connection",
      facts: { reachability: { "zk1:2181": "refused" } },
      message: [],
    },
    {
      title: "a server that does not respond",
      facts: { reachability: { "zk1:2181": "timeout" } },
      message: ["fail reach zk1: 2181: timeout"],
    },
    {
      title: "a path with a wrong MTU",
      facts: { reachability: { "zk1:2181": "loses large packets" } },
      message: ["fail reach zk1: 2181: loses large packets"],
    },
    {
      title: "a server that was not tried",
      facts: { reachability: {} },
      message: ["fail reach zk1: 2181: not tried"],
    },
    {
      title: "a port that firewalld rejects, beside an open one",
      spec: { dials: [{ name: "zk1", address: "10.0.1.11", ports: [{ port: 2181 }, { port: 2888 }] }] },
      facts: { reachability: { "zk1:2181": "open", "zk1:2888": "No route to host" } },
      message: ["fail reach zk1: 2888: No route to host"],
    },
    {
      title: "a blocked port that Docker will publish",
      spec: { dials: [{ name: "m1", address: "10.0.1.11", ports: [{ port: 8080, published: true }] }] },
      facts: { reachability: { "m1:8080": "timeout" } },
      message: ["warn reach m1: 8080: timeout"],
    },
  ])("the preflight reports $message for $title", (one) => expect(openRows(one)).toEqual(one.message));

  test("the port check warns when ss is not installed", () => {
    const ports = checkClaims(spec, without("listeners")).find(({ check }) => check === "port");
    expect(`${ports?.verdict} ${ports?.found}`).toBe("warn unknown");
  });
});

const bridged = { bridges: [{ name: "prod-wefe", subnet: "172.30.0.0/16" }] };
const docker0 = { name: "bridge", stack: "", network: "", device: "docker0", subnets: ["172.17.0.0/16"] };
const ownBridge = {
  name: "prod-wefe",
  stack: "prod",
  network: "3f9a",
  device: "br-9c1f5a77d0b2",
  subnets: ["172.30.0.0/16"],
};
const route = (device: string, text: string) => ({ device, to: parseNetwork(text) ?? { first: 0, bits: 0 } });

describe("bridge networks", () => {
  test.each<Case>([
    {
      title: "a free subnet",
      facts: { networks: [docker0], routes: [route("eth0", "0.0.0.0/0"), route("eth0", "10.0.1.0/24")] },
      message: [],
    },
    {
      title: "the stack's own network from an earlier run, and its route",
      facts: {
        networks: [docker0, ownBridge],
        routes: [route("br-9c1f5a77d0b2", "172.30.0.0/16"), route("docker0", "172.17.0.0/16")],
      },
      message: [],
    },
    {
      title: "the stack's own network with its previous subnet",
      facts: {
        networks: [{ ...ownBridge, subnets: ["172.30.0.0/15"] }],
        routes: [route("br-9c1f5a77d0b2", "172.30.0.0/15")],
      },
      message: [],
    },
    {
      title: "an overlapping Docker network and its route",
      facts: {
        networks: [{ ...docker0, name: "other", device: "br-1", subnets: ["172.16.0.0/12"] }],
        routes: [route("br-1", "172.16.0.0/12")],
      },
      message: ["fail docker network 172.30.0.0/16: overlaps Docker network other (172.16.0.0/12)"],
    },
    {
      title: "a route into the subnet",
      facts: { routes: [route("tun0", "172.30.4.0/24")] },
      message: ["fail docker network 172.30.0.0/16: overlaps the route to 172.30.4.0/24 via tun0"],
    },
    {
      title: "an unmanaged network with a planned name",
      facts: { networks: [{ ...ownBridge, stack: "", network: "", subnets: ["10.9.0.0/16"] }] },
      message: ["fail docker network prod-wefe: exists and is not managed by this stack"],
    },
    {
      title: "another state's network with a planned name",
      facts: { networks: [{ ...ownBridge, network: "beef", subnets: ["10.9.0.0/16"] }] },
      message: ["fail docker network prod-wefe: belongs to network beef"],
    },
  ])("the preflight reports $message for $title", (one) =>
    expect(openRows({ ...one, spec: bridged })).toEqual(one.message),
  );

  test("subnets are not checked for a stack without a bridge network", () => {
    expect(openRows({ title: "", facts: { routes: [route("tun0", "172.30.4.0/24")] }, message: [] })).toEqual(
      [],
    );
  });

  const proxy = { address: "10.0.1.21", port: 9092, process: "docker-proxy" };
  test.each<Case>([
    {
      title: "a port published by the service's own container",
      facts: {
        listeners: [proxy],
        containers: [ours],
        published: [{ container: "c1", address: "10.0.1.21", port: 9092 }],
      },
      message: [],
    },
    {
      title: "a port published by an unmanaged container",
      facts: {
        listeners: [proxy],
        containers: [{ ...ours, name: "other", stack: "", network: "" }],
        published: [{ container: "c1", address: "10.0.1.21", port: 9092 }],
      },
      message: ["fail port 9092: taken by docker-proxy"],
    },
  ])("the preflight reports $message for $title", (one) =>
    expect(openRows({ ...one, spec: bridged })).toEqual(one.message),
  );
});

describe("before the first up, when the stack has no network yet", () => {
  const { network: _none, ...first } = spec;
  const openRowsBefore = (known: Partial<Facts>) =>
    checkClaims(first, { ...facts, ...known })
      .filter(({ verdict }) => verdict !== "pass")
      .map(({ check, subject, found }) => `${subject ? `${check} ${subject}` : check}: ${found}`);

  test.each<{ title: string; known: Partial<Facts>; message: readonly string[] }>([
    { title: "a server without an ownership record", known: {}, message: [] },
    {
      title: "a server with an ownership record",
      known: { owner: "beef" },
      message: ["claim: stack prod belongs to another state (network beef)"],
    },
    {
      title: "a container of an existing network",
      known: { containers: [{ ...ours, network: "beef" }] },
      message: ["container prod-kafka1: belongs to network beef"],
    },
    {
      title: "an unlabelled volume with a planned name",
      known: { volumes: [{ name: "prod-kafka1-data", labels: {} }] },
      message: ["volume prod-kafka1-data: exists and is not managed by this stack"],
    },
    {
      title: "a volume of an existing network",
      known: { volumes: [{ name: "prod-kafka1-data", labels: { "consortium.network": "beef" } }] },
      message: ["volume prod-kafka1-data: holds data of network beef"],
    },
    {
      title: "a port held by a container of the same name",
      known: { listeners: [broker], containers: [ours] },
      message: [
        "port 9092: taken by java in container prod-kafka1",
        "container prod-kafka1: belongs to network 3f9a",
      ],
    },
  ])("the preflight reports $message for $title", ({ known, message }) =>
    expect(openRowsBefore(known)).toEqual(message),
  );

  test("an unlabelled volume does not count as the stack's data in the disk check", () => {
    const volumes = [{ name: "else", labels: {} }];
    const disk = { totalMiB: 300_000, freeMiB: 60_000, path: "/" };
    const free = checkMachine(first, { ...facts, volumes, disk }, link).find(
      ({ check }) => check === "disk free",
    );
    expect(`${free?.verdict} ${free?.found}`).toBe("fail 58.6 GiB");
  });
});

test("every passing check reports its found and wanted values", () => {
  const rows = [
    ...checkMachine(spec, facts, link),
    ...checkDocker(spec, facts, link),
    ...checkClaims(spec, facts),
  ];
  expect(rows.map(({ check, verdict }) => `${verdict} ${check}`)).toEqual([
    "pass system",
    "pass architecture",
    "pass cpus",
    "pass memory",
    "pass disk size",
    "pass disk free",
    "pass clock",
    "pass login shell",
    "pass login",
    "pass ssh TCP forwarding",
    "pass engine",
    "pass ssh socket forwarding",
    "pass docker API",
    "pass claim",
    "pass port",
    "pass container",
    "pass volume",
    "pass reach",
  ]);
  expect(rows.filter(({ found, desired }) => found === "" || desired === "")).toEqual([]);
});

test.each([
  { freeMiB: 5120, message: [] },
  { freeMiB: 1024, message: ["warn image disk: /var/lib/containerd: 1 GiB (10 %) free"] },
  { freeMiB: 102, message: ["fail image disk: /var/lib/containerd: 0.1 GiB (1 %) free"] },
])("a separate image disk with $freeMiB MiB free causes $message", ({ freeMiB, message }) => {
  const imageDisk = { path: "/var/lib/containerd", totalMiB: 10_240, freeMiB };
  expect(openRows({ title: "", facts: { imageDisk }, message })).toEqual(message);
});

test.each([
  { usedPercent: 80, message: [] },
  { usedPercent: 90, message: ["warn disk inodes: 10 % free at /data"] },
  { usedPercent: 100, message: ["fail disk inodes: 0 % free at /data"] },
])("a disk that has used $usedPercent % of its inodes causes $message", ({ usedPercent, message }) => {
  expect(openRows({ title: "", facts: { inodes: [{ usedPercent, path: "/data" }] }, message })).toEqual(
    message,
  );
});
