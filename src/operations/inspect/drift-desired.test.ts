import { expect, test } from "vitest";
import { storedAction, storedCommand } from "../../../test/support/state/stored.js";
import type { StateExport } from "../../state/export.js";
import type { StateResource } from "../../state/resources.js";
import { statusIn } from "../../state/status.js";
import { desiredChannels } from "../../topology/fabric/health/drift/desired.js";
import { desiredFromState } from "./drift-desired.js";

const secretOf = (value: unknown) => ({
  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
  plaintext: JSON.stringify(value),
});
const encrypted = {
  "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
  ciphertext: "v1:abc",
};
const prefix = "urn:pulumi:prod::consortium::consortium:fabric:FabricNetwork$";
const provider = `${prefix}pulumi:providers:docker::k1-docker::0c0c`;
const hash = "a".repeat(64);

function container(uploads: unknown, role = "kafka"): StateResource {
  return {
    urn: `${prefix}docker:index/container:Container::prod-kafka1`,
    type: "docker:index/container:Container",
    id: "c1",
    provider,
    inputs: {
      name: "prod-kafka1",
      image: "sha256:aaa",
      envs: ["A=1", "B=x=y"],
      hosts: [{ host: "zookeeper1", ip: "10.0.0.11" }],
      volumes: [{ volumeName: "prod-kafka1-data", containerPath: "/data" }],
      networkMode: "host",
      memory: 1024,
      cpus: "1.5",
      restart: "unless-stopped",
      labels: [
        { label: "consortium.role", value: role },
        { label: "consortium.spec", value: "0123" },
      ],
      uploads,
    },
  };
}

const networkId: StateResource = {
  urn: `${prefix}random:index/randomId:RandomId::fabric-id`,
  type: "random:index/randomId:RandomId",
  outputs: { hex: "3f9a" },
};

function action(name: string, kind: string, spec: object): StateResource {
  return storedAction(kind, spec, {}, name);
}

const stateOf = (...resources: StateResource[]): StateExport => ({ deployment: { resources } });

test("a desired container's settings, server and file hashes are derived from the state", () => {
  const uploads = secretOf([
    { file: "/etc/key", content: "PEM" },
    { file: "/etc/block", contentBase64: "UEVN" },
  ]);
  expect(desiredFromState("prod", stateOf(networkId, container(uploads)))).toEqual({
    stack: "prod",
    network: "3f9a",
    containers: [
      {
        server: "k1",
        name: "prod-kafka1",
        id: "c1",
        settings: {
          image: "sha256:aaa",
          spec: "0123",
          rights: {
            privileged: "no",
            "capabilities added": "none",
            "capabilities dropped": "none",
            devices: "none",
            "security options": "none",
            processes: "its own",
          },
          env: { A: "1", B: "x=y" },
          hosts: { zookeeper1: "10.0.0.11" },
          volumes: { "/data": "prod-kafka1-data" },
          network: "host",
          memoryMiB: 1024,
          cpus: 1.5,
          restart: "unless-stopped",
        },
        // printf PEM | sha256sum
        files: {
          "/etc/key": "384fb9a44fabe158be2757b9b8d8f67029f2280fcc1776ab2a53103e6f0c582d",
          "/etc/block": "384fb9a44fabe158be2757b9b8d8f67029f2280fcc1776ab2a53103e6f0c582d",
        },
      },
    ],
    images: [],
    volumes: [],
    bridges: [],
    hosts: [],
  });
});

test.each([
  { title: "all variables", envs: secretOf(["A=1"]) },
  { title: "one variable", envs: [secretOf("A=1")] },
])("the environment is marked secret and keeps its values if Pulumi encrypts $title", ({ envs }) => {
  const one = container([]);
  const state = stateOf({ ...one, inputs: { ...one.inputs, envs, command: secretOf(["-p", "x"]) } });
  expect(desiredFromState("prod", state).containers[0]).toMatchObject({
    settings: { env: { A: "1" }, command: ["-p", "x"] },
    secret: ["command", "env"],
  });
});

test("a container's desired privileges come from its inputs", () => {
  const one = container([]);
  const free = {
    entrypoints: ["/bin/sh"],
    user: "1000:1000",
    privileged: true,
    capabilities: { adds: ["NET_ADMIN"], drops: ["ALL"] },
    devices: [{ hostPath: "/dev/fuse" }],
    securityOpts: ["no-new-privileges:true"],
    pidMode: "host",
  };
  const state = stateOf({ ...one, inputs: { ...one.inputs, ...free } });
  expect(desiredFromState("prod", state).containers[0]?.settings).toMatchObject({
    entrypoint: ["/bin/sh"],
    user: "1000:1000",
    rights: {
      privileged: "yes",
      "capabilities added": "CAP_NET_ADMIN",
      "capabilities dropped": "ALL",
      devices: "/dev/fuse:/dev/fuse:rwm",
      "security options": "no-new-privileges:true",
      processes: "host",
    },
  });
});

test("files whose contents stay encrypted are not compared", () =>
  expect(desiredFromState("prod", stateOf(container(encrypted))).containers[0]?.files).toEqual({}));

test("the file that CouchDB rewrites on startup is not compared", () => {
  const uploads = [
    { file: "/opt/couchdb/etc/local.d/10-consortium.ini", content: "PEM" },
    { file: "/opt/couchdb/etc/local.d/docker.ini", content: "PEM" },
  ];
  const files = desiredFromState("prod", stateOf(container(uploads, "couchdb"))).containers[0]?.files;
  expect(Object.keys(files ?? {})).toEqual(["/opt/couchdb/etc/local.d/10-consortium.ini"]);
});

test.each([{ pendingReplacement: true }, { delete: true }])("a resource with %o is ignored", (half) =>
  expect(desiredFromState("prod", stateOf({ ...container([]), ...half })).containers).toEqual([]),
);

test("desired images, volumes and hosts come from the state", () => {
  const desired = desiredFromState(
    "prod",
    stateOf(
      {
        urn: `${prefix}docker:index/remoteImage:RemoteImage::kafka-on-k1`,
        type: "docker:index/remoteImage:RemoteImage",
        provider,
        inputs: { name: "kafka@sha256:d" },
        outputs: { imageId: "sha256:aaa" },
      },
      {
        urn: `${prefix}docker:index/volume:Volume::prod-kafka1-data`,
        type: "docker:index/volume:Volume",
        provider,
        inputs: { name: "prod-kafka1-data" },
      },
      storedCommand("release-server", {
        server: { name: "k1" },
        script: `set -eu\nprintf '%s\\n' 'script ${hash}' >/var/lib/consortium/prod/markers/prepare.$$\n`,
      }),
      action("kafka-healthy", "gate:Healthy", {
        quorum: {
          name: "kafka",
          members: ["k1", "k2"].map((name) => ({ name, server: { name }, volumes: [] })),
        },
      }),
    ),
  );
  expect(desired.images).toEqual([{ server: "k1", reference: "kafka@sha256:d", id: "sha256:aaa" }]);
  expect(desired.volumes).toEqual([{ server: "k1", name: "prod-kafka1-data" }]);
  expect(desired.hosts).toEqual([{ server: "k1", script: hash, bootstrapped: ["kafka"] }]);
});

test("a desired container includes its Docker network, published ports and bind mounts", () => {
  const mysql = container([]);
  const bridged = {
    ...mysql,
    inputs: {
      ...mysql.inputs,
      networkMode: "bridge",
      networksAdvanced: [{ name: "prod-wefe", aliases: ["mysql.service"] }],
      ports: [{ internal: 3306, external: 13306, ip: "10.0.0.21" }],
      volumes: [
        { volumeName: "prod-mysql-data", containerPath: "/data" },
        { hostPath: "/opt/wefe/my.cnf", containerPath: "/etc/my.cnf", readOnly: true },
      ],
    },
  };
  const network: StateResource = {
    urn: `${prefix}docker:index/network:Network::prod-wefe-on-k1`,
    type: "docker:index/network:Network",
    provider,
    inputs: { name: "prod-wefe", ipamConfigs: [{ subnet: "172.30.0.0/16", gateway: "172.30.0.1" }] },
  };
  const { containers, bridges } = desiredFromState("prod", stateOf(network, bridged));
  expect(containers[0]?.settings).toMatchObject({
    volumes: { "/data": "prod-mysql-data" },
    network: "bridge",
    bridges: ["prod-wefe"],
    ports: { "10.0.0.21:13306": "3306" },
    binds: { "/etc/my.cnf": "/opt/wefe/my.cnf (read)" },
  });
  expect(bridges).toEqual([{ server: "k1", name: "prod-wefe", subnet: "172.30.0.0/16" }]);
});

test.each([
  {
    ordering: "Kafka",
    made: "mychannel-channel",
    kind: "fabric:ChannelCreation",
    again: { madeBy: "mychannel-channel" },
  },
  { ordering: "Raft", made: "mychannel-config", kind: "configure-channel", again: {} },
])("with $ordering ordering, the desired channels come from the step specs", ({ made, kind, again }) => {
  const adminContext = { organization: { name: "Org1", mspId: "Org1MSP" }, server: { name: "p1" } };
  const chaincode = {
    name: "mycc",
    version: "1.0",
    sequence: 1,
    policy: "OR('Org1MSP.peer')",
    collections: [],
  };
  const channel = "mychannel";
  const state = stateOf(
    action("mychannel-genesis", "fabric:GenesisBlock", { genesis: { channel } }),
    action(made, kind, { channel }),
    action("mychannel-join-Org1", "fabric:ChannelMembership", {
      adminContext,
      channel,
      peers: [{ name: "peer0.org1.example.com" }],
    }),
    action("mychannel-anchors-Org1", "fabric:AnchorPeers", {
      adminContext,
      channel,
      anchors: [{ host: "10.0.0.21", port: 7051 }],
    }),
    action("mychannel-mycc-approve-Org1", "fabric:ChaincodeApproval", {
      adminContext,
      channel,
      chaincode,
      packageId: "mycc_1.0:abc",
    }),
    action("mychannel-mycc-commit", "fabric:ChaincodeDefinition", { adminContext, channel, chaincode }),
  );
  expect(desiredChannels(statusIn(state))).toEqual([
    {
      name: "mychannel",
      ...again,
      server: "p1",
      anchors: { Org1: { mspId: "Org1MSP", anchors: ["10.0.0.21:7051"] } },
      members: { Org1: { server: "p1", peers: ["peer0.org1.example.com"] } },
      chaincodes: [
        {
          name: "mycc",
          packageId: "mycc_1.0:abc",
          sequence: 1,
          content:
            '{"version":"1.0","initRequired":false,"policy":{"outOf":1,"of":["Org1MSP.peer"]},"collections":[]}',
        },
      ],
    },
  ]);
});
