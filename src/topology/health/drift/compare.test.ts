import { describe, expect, test } from "vitest";
import { serverDrift } from "./compare.js";
import type { ActualContainer, ActualServer, ActualServers, ContainerSettings, Desired } from "./types.js";

const settings: ContainerSettings = {
  image: "sha256:aaa",
  spec: "0123",
  command: [],
  env: { KAFKA_BROKER_ID: "1" },
  hosts: { kafka2: "10.0.0.15" },
  volumes: { "/data": "prod-kafka1-data" },
  network: "host",
  memoryMiB: 1024,
  cpus: 1.5,
  restart: "unless-stopped",
};

const desired: Desired = {
  stack: "prod",
  network: "3f9a",
  containers: [
    { server: "k1", name: "prod-kafka1", id: "c1c1c1c1c1c1c1", settings, files: { "/etc/key": "aa11" } },
  ],
  images: [{ server: "k1", reference: "10.0.0.1:5000/kafka@sha256:aaa", id: "sha256:aaa" }],
  volumes: [{ server: "k1", name: "prod-kafka1-data" }],
  bridges: [{ server: "k1", name: "prod-wefe", subnet: "172.30.0.0/16" }],
  hosts: [{ server: "k1", script: "5c5c", bootstrapped: ["kafka"] }],
};

const kafka: ActualContainer = {
  id: "c1c1c1c1c1c1c1",
  status: "running",
  name: "prod-kafka1",
  image: "sha256:aaa",
  restarts: 0,
  role: "kafka",
  // Additional variables from the image are not drift.
  settings: { ...settings, env: { ...settings.env, PATH: "/bin" } },
};

const valid: ActualServer = {
  containers: { "prod-kafka1": kafka },
  files: { "prod-kafka1": { "/etc/key": "aa11" } },
  images: { "10.0.0.1:5000/kafka@sha256:aaa": "sha256:aaa" },
  volumes: { "prod-kafka1-data": "3f9a" },
  bridges: { "prod-wefe": { network: "3f9a", subnet: "172.30.0.0/16" } },
  owner: "3f9a",
  scripts: { prepare: "5c5c" },
  stamped: [{ path: "/etc/docker/certs.d/r/ca.crt", stamp: "prepare", stamped: "ca01", now: "ca01" }],
  holds: { "docker.io": true },
  bootstrapped: { kafka: "3f9a" },
};

const found = (changed: Partial<ActualServer>, wanted = desired) => {
  const observed: ActualServers = { k1: { ...valid, ...changed } };
  return serverDrift(wanted, observed).map(({ kind, name, expected, found: is }) => [
    kind,
    name,
    expected,
    is,
  ]);
};
const container = (changed: Partial<ActualContainer>) => ({
  containers: { "prod-kafka1": { ...kafka, ...changed } },
});
const set = (changed: Partial<ContainerSettings>) =>
  container({ settings: { ...kafka.settings, ...changed } });

test("unchanged servers have no drift", () => expect(found({})).toEqual([]));

test("a server that was not inspected has no drift", () => expect(serverDrift(desired, {})).toEqual([]));

describe("a container", () => {
  test.each<{ title: string; changed: Partial<ActualServer>; drift: unknown }>([
    {
      title: "is missing",
      changed: { containers: {} },
      drift: ["container", "prod-kafka1", "running", "missing"],
    },
    {
      title: "was stopped",
      changed: container({ status: "exited", exitCode: 143 }),
      drift: ["container", "prod-kafka1", "running", "exited, status 143"],
    },
    {
      title: "is paused",
      changed: container({ status: "paused" }),
      drift: ["container", "prod-kafka1", "running", "paused"],
    },
    {
      title: "was recreated manually under the same name",
      changed: container({ id: "ffffffffffffffff" }),
      drift: [
        "container",
        "prod-kafka1",
        "container c1c1c1c1c1c1",
        "a different container with this name, ffffffffffff",
      ],
    },
    {
      title: "has a different memory limit",
      changed: set({ memoryMiB: 512 }),
      drift: ["container", "prod-kafka1 memory", "1024 MiB", "512 MiB"],
    },
    {
      title: "has a different CPU limit",
      changed: set({ cpus: 2 }),
      drift: ["container", "prod-kafka1 cpus", "1.5", "2"],
    },
    {
      title: "has a different restart policy",
      changed: set({ restart: "no" }),
      drift: ["container", "prod-kafka1 restart", "unless-stopped", "no"],
    },
    {
      title: "has a modified file",
      changed: { files: { "prod-kafka1": { "/etc/key": "bb22" } } },
      drift: ["file", "prod-kafka1:/etc/key", "the applied content", "different content"],
    },
    {
      title: "has lost a file",
      changed: { files: {} },
      drift: ["file", "prod-kafka1:/etc/key", "the applied content", "missing"],
    },
    {
      title: "has the stack's label but is not in the state",
      changed: { containers: { "prod-kafka1": kafka, "prod-kafka9": kafka } },
      drift: ["container", "prod-kafka9", "none", "running"],
    },
  ])("is reported as drift when it $title", ({ changed, drift }) => expect(found(changed)).toEqual([drift]));

  test("with secrets in its environment or command is compared without showing them", () => {
    const [first] = desired.containers;
    if (!first) throw new Error("no container");
    const env = { PASSWORD: "old", GONE: "old" };
    const expected = {
      ...desired,
      containers: [
        {
          ...first,
          settings: { ...settings, env, command: ["-p", "old"] },
          secret: ["env", "command"] as const,
        },
      ],
    };
    const changed = set({ env: { PASSWORD: "new" }, command: ["-p", "new"], restart: "no" });
    expect(found(changed, expected)).toEqual([
      ["container", "prod-kafka1 command", "[secret]", "[secret] differs"],
      ["container", "prod-kafka1 env GONE", "[secret]", "none"],
      ["container", "prod-kafka1 env PASSWORD", "[secret]", "[secret] differs"],
      ["container", "prod-kafka1 restart", "unless-stopped", "no"],
    ]);
    expect(found(set({ env, command: ["-p", "old"] }), expected)).toEqual([]);
  });

  test("with extra privileges is reported with one line for each privilege", () => {
    const rights = { privileged: "no", processes: "its own" };
    const expected = {
      ...desired,
      containers: desired.containers.map((one) => ({ ...one, settings: { ...settings, rights } })),
    };
    const has = { entrypoint: ["/bin/sh"], user: "root" };
    expect(found(set({ ...has, rights }), expected)).toEqual([]);
    expect(found(set({ ...has, rights: { privileged: "yes", processes: "host" } }), expected)).toEqual([
      ["container", "prod-kafka1 privileged", "no", "yes"],
      ["container", "prod-kafka1 processes", "its own", "host"],
    ]);
  });

  test("that is stopped during hibernation is not drift, but a missing one is", () => {
    expect(found({ ...container({ status: "exited" }), isInOperation: true })).toEqual([]);
    expect(found({ containers: {}, isInOperation: true })).toHaveLength(1);
  });

  test("that is stopped has the remedy that status gives", () => {
    const [drift] = serverDrift(desired, { k1: { ...valid, ...container({ status: "exited" }) } });
    expect(drift?.remedy).toBe("run npx consortium service start kafka1 --stack prod");
  });

  test("that was never started is recreated, because it may lack files", () => {
    const [drift] = serverDrift(desired, { k1: { ...valid, ...container({ status: "created" }) } });
    expect(drift?.remedy).toContain("run on k1: docker rm prod-kafka1; then run pulumi up --refresh");
  });

  test("with the stack's label but no role is reported, as by status", () => {
    const { role: _, ...foreign } = kafka;
    expect(
      serverDrift(desired, { k1: { ...valid, containers: { "prod-kafka1": kafka, foreign } } }),
    ).toMatchObject([
      { name: "foreign", expected: "none", remedy: expect.stringContaining("docker rm -f foreign") },
    ]);
  });

  test("that runs a temporary admin operation is not drift", () => {
    const admin = { ...kafka, role: "admin" };
    expect(found({ containers: { "prod-kafka1": kafka, "prod-admin-Org1": admin } })).toEqual([]);
  });

  test("is compared setting by setting if the state lacks its id", () => {
    const [first] = desired.containers;
    if (!first) throw new Error("no container");
    const { id: _, ...withoutId } = first;
    const expected = { ...desired, containers: [withoutId] };
    const changed = set({ env: { KAFKA_BROKER_ID: "7" }, hosts: {}, image: "sha256:bbb" });
    expect(found({ ...changed, containers: changed.containers }, expected)).toEqual([
      ["container", "prod-kafka1 env KAFKA_BROKER_ID", "1", "7"],
      ["container", "prod-kafka1 host kafka2", "10.0.0.15", "none"],
      ["container", "prod-kafka1 image", "sha256:aaa", "sha256:bbb"],
    ]);
  });
});

describe("an image or a volume", () => {
  test.each<{ title: string; changed: Partial<ActualServer>; drift: unknown }>([
    {
      title: "is missing",
      changed: { images: {} },
      drift: ["image", "10.0.0.1:5000/kafka@sha256:aaa", "aaa", "missing"],
    },
    {
      title: "resolves to a different image",
      changed: { images: { "10.0.0.1:5000/kafka@sha256:aaa": "sha256:bbb" } },
      drift: ["image", "10.0.0.1:5000/kafka@sha256:aaa", "aaa", "bbb"],
    },
    {
      title: "is deleted",
      changed: { volumes: {} },
      drift: ["volume", "prod-kafka1-data", "present", "missing"],
    },
    {
      title: "belongs to another network",
      changed: { volumes: { "prod-kafka1-data": "beef" } },
      drift: ["volume", "prod-kafka1-data", "network 3f9a", "network beef"],
    },
    {
      title: "was created manually",
      changed: { volumes: { "prod-kafka1-data": "" } },
      drift: ["volume", "prod-kafka1-data", "network 3f9a", "no network label"],
    },
  ])("is reported as drift when it $title", ({ changed, drift }) => expect(found(changed)).toEqual([drift]));
});

describe("a Docker network", () => {
  const wefe = { network: "3f9a", subnet: "172.30.0.0/16" };
  test.each<{ title: string; changed: Partial<ActualServer>; drift: unknown }>([
    {
      title: "is missing",
      changed: { bridges: {} },
      drift: ["bridge", "prod-wefe", "present", "missing"],
    },
    {
      title: "has a different subnet",
      changed: { bridges: { "prod-wefe": { ...wefe, subnet: "172.31.0.0/16" } } },
      drift: ["bridge", "prod-wefe", "subnet 172.30.0.0/16", "subnet 172.31.0.0/16"],
    },
    {
      title: "was created externally",
      changed: { bridges: { "prod-wefe": { ...wefe, network: "" } } },
      drift: ["bridge", "prod-wefe", "network 3f9a", "no network label"],
    },
    {
      title: "belongs to another network",
      changed: { bridges: { "prod-wefe": { ...wefe, network: "beef" } } },
      drift: ["bridge", "prod-wefe", "network 3f9a", "network beef"],
    },
    {
      title: "has the stack's label but is not in the state",
      changed: { bridges: { "prod-wefe": wefe, "prod-old": wefe } },
      drift: ["bridge", "prod-old", "none", "a Docker network with the stack's label"],
    },
  ])("is reported as drift when it $title", ({ changed, drift }) => expect(found(changed)).toEqual([drift]));
});

test("a service in a Docker network is compared by network, published ports and binds too", () => {
  const bridged: ContainerSettings = {
    ...settings,
    network: "bridge",
    bridges: ["prod-wefe"],
    ports: { "10.0.0.21:13306": "3306" },
    binds: { "/etc/my.cnf": "/opt/wefe/my.cnf (read)" },
  };
  const expected = {
    ...desired,
    containers: desired.containers.map((one) => ({ ...one, settings: bridged })),
  };
  const seenWith = (changed: Partial<ContainerSettings>) =>
    found(container({ settings: { ...bridged, ...changed } }), expected);
  expect(seenWith({})).toEqual([]);
  expect(seenWith({ bridges: ["bridge"], ports: {}, binds: { "/etc/my.cnf": "/opt/wefe/my.cnf" } })).toEqual([
    ["container", "prod-kafka1 bind at /etc/my.cnf", "/opt/wefe/my.cnf (read)", "/opt/wefe/my.cnf"],
    ["container", "prod-kafka1 Docker networks", "prod-wefe", "bridge"],
    ["container", "prod-kafka1 port 10.0.0.21:13306", "3306", "none"],
  ]);
});

describe("on the host itself", () => {
  test.each<{ title: string; changed: Partial<ActualServer>; drift: unknown }>([
    {
      title: "the server preparation script never ran, or its marker file was lost",
      changed: { scripts: {} },
      drift: ["host", "preparation script", "marker 5c5c", "no marker"],
    },
    {
      title: "a different server preparation script ran last",
      changed: { scripts: { prepare: "6d6d" } },
      drift: ["host", "preparation script", "marker 5c5c", "marker 6d6d"],
    },
    {
      title: "a file that the script wrote was changed",
      changed: {
        stamped: [{ path: "/etc/docker/daemon.json", stamp: "prepare", stamped: "ca01", now: "dead" }],
      },
      drift: ["host", "/etc/docker/daemon.json", "the applied content", "different content"],
    },
    {
      title: "a file that the script wrote is missing",
      changed: { stamped: [{ path: "/etc/docker/daemon.json", stamp: "prepare", stamped: "ca01" }] },
      drift: ["host", "/etc/docker/daemon.json", "the applied content", "missing"],
    },
    {
      title: "the Docker package is no longer held",
      changed: { holds: { "docker.io": false } },
      drift: ["host", "package docker.io", "held at its version", "not held"],
    },
    {
      title: "the bootstrap marker is lost",
      changed: { bootstrapped: {} },
      drift: ["host", "bootstrap marker of kafka", "network 3f9a", "missing"],
    },
    {
      title: "another state has claimed the server",
      changed: { owner: "beef" },
      drift: ["host", "claim", "network 3f9a", "network beef"],
    },
  ])("drift is reported when $title", ({ changed, drift }) => expect(found(changed)).toEqual([drift]));
});

test("the remedy for a changed limit updates the running container", () => {
  const [drift] = serverDrift(desired, { k1: { ...valid, ...set({ memoryMiB: 512 }) } });
  expect(drift?.remedy).toBe(
    "run on k1: docker update --memory 1024m --memory-swap 1024m --cpus 1.5 --restart unless-stopped prod-kafka1",
  );
});

test("an unwanted CPU limit requires a new container, because docker update ignores 0", () => {
  const [one] = desired.containers;
  if (!one) throw new Error("there is a container");
  const unlimited = { ...desired, containers: [{ ...one, settings: { ...settings, cpus: 0 } }] };
  const remedies = serverDrift(unlimited, { k1: { ...valid, ...set({ cpus: 2, memoryMiB: 512 }) } }).map(
    ({ remedy }) => remedy,
  );
  expect(remedies).toEqual([
    "pulumi up --replace '**::prod-kafka1'",
    "run on k1: docker update --memory 1024m --memory-swap 1024m --restart unless-stopped prod-kafka1",
  ]);
});

test.each([
  ["prepare", "run npx consortium recover update --stack prod to rerun the server preparation script"],
  [
    "placed-wefe",
    "run pulumi up --replace '**::k1-wefe-files' to upload the file again; then run npx consortium service restart --stack prod 'server:k1', because services read the file at startup",
  ],
])("the remedy for a file listed in marker %s reruns the step that wrote the file", (stamp, remedy) => {
  const stamped = [{ path: "/opt/wefe/board/config", stamp, stamped: "ca01" }];
  expect(serverDrift(desired, { k1: { ...valid, stamped } })).toMatchObject([{ remedy }]);
});
