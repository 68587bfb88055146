import { describe, expect, test } from "vitest";
import { storedAction, storedCommand } from "../../test/support/state/stored.js";
import { forgetServer } from "./edits.js";
import { statusIn } from "./status.js";

const urn = (type: string, name: string) => `urn:pulumi:prod::consortium::${type}::${name}`;
const target = (host: string) => ({ host, port: 22, user: "root", hostKey: "ssh-ed25519 AAAA" });
const server = (name: string, host: string) => ({ name, address: host, ssh: target(host) });
const docker = (name: string) => urn("pulumi:providers:docker", `${name}-docker`);
const component = (name: string) => urn("consortium:server:Server", name);

/** A minimal state with two brokers on two servers and their references. */
const state = {
  version: 3,
  deployment: {
    secrets_providers: { type: "passphrase" },
    resources: [
      ...["k1", "k2"].flatMap((name) => [
        { urn: component(name), type: "consortium:server:Server" },
        {
          urn: urn("command:local:Command", `${name}-prepare`),
          type: "command:local:Command",
          parent: component(name),
        },
        {
          urn: docker(name),
          type: "pulumi:providers:docker",
          id: "p",
          parent: component(name),
          dependencies: [urn("command:local:Command", `${name}-prepare`)],
        },
      ]),
      {
        ...storedCommand(
          "teardown",
          {
            servers: [server("k1", "10.0.0.1"), server("k2", "10.0.0.2")],
            formerServers: [server("k0", "10.0.0.9")],
          },
          "fabric-teardown",
        ),
        dependencies: ["k1", "k2"].map((name) => urn("command:local:Command", `${name}-prepare`)),
      },
      ...["1", "2"].flatMap((n) => [
        {
          urn: urn("docker:index/volume:Volume", `prod-kafka${n}-data`),
          type: "docker:index/volume:Volume",
          provider: `${docker(`k${n}`)}::p`,
          protect: true,
          dependencies: [urn("command:local:Command", "fabric-teardown")],
        },
        {
          urn: urn("docker:index/container:Container", `prod-kafka${n}`),
          type: "docker:index/container:Container",
          provider: `${docker(`k${n}`)}::p`,
          dependencies: [urn("docker:index/volume:Volume", `prod-kafka${n}-data`)],
        },
        {
          ...storedAction("gate:InSync", { member: `kafka${n}` }, {}, `kafka${n}-in-sync`),
          dependencies: [urn("docker:index/container:Container", `prod-kafka${n}`)],
          propertyDependencies: { spec: [urn("docker:index/container:Container", `prod-kafka${n}`)] },
        },
      ]),
      {
        ...storedAction("gate:Healthy", {}, {}, "kafka-healthy"),
        dependencies: ["1", "2"].map((n) => urn("docker:index/container:Container", `prod-kafka${n}`)),
      },
      {
        ...storedAction("gate:Ready", {}, {}, "orderers-ready"),
        dependencies: [urn("consortium:gate:Healthy", "kafka-healthy")],
        propertyDependencies: { spec: [urn("consortium:gate:Healthy", "kafka-healthy")] },
      },
      {
        urn: urn("docker:index/container:Container", "prod-orderer0"),
        type: "docker:index/container:Container",
        provider: `${docker("k1")}::p`,
        dependencies: [urn("consortium:gate:Ready", "orderers-ready")],
        deletedWith: docker("k2"),
      },
      {
        ...storedAction("gate:InSync", {}, {}, "orderer0-in-sync"),
        dependencies: [urn("docker:index/container:Container", "prod-orderer0")],
      },
    ],
    pending_operations: [
      {
        type: "creating",
        resource: {
          urn: urn("docker:index/container:Container", "prod-kafka2"),
          type: "docker:index/container:Container",
        },
      },
    ],
  },
};

const names = (urns: readonly string[]) => urns.map((one) => one.split("::").at(-1));

describe("forgetting a server", () => {
  const { state: after, removed } = forgetServer(state, "k2");
  const left = after.deployment?.resources ?? [];

  test("removes its preparation, provider, volumes, containers and dependent steps", () => {
    expect(names(removed.map((one) => one.urn))).toEqual([
      "k2",
      "k2-prepare",
      "k2-docker",
      "prod-kafka2-data",
      "prod-kafka2",
      "kafka2-in-sync",
      "kafka-healthy",
      "orderers-ready",
    ]);
  });

  test("retains the other servers' resources and the gates of their services", () => {
    expect(names(left.map((one) => one.urn))).toEqual([
      ...["k1", "k1-prepare", "k1-docker", "fabric-teardown"],
      ...["prod-kafka1-data", "prod-kafka1", "kafka1-in-sync", "prod-orderer0", "orderer0-in-sync"],
      "forgotten",
    ]);
  });

  test("removes all references to it, so that Pulumi accepts the state", () => {
    const text = JSON.stringify(left);
    for (const { urn: missing } of removed) expect(text).not.toContain(`"${missing}"`);
  });

  test("removes it from the teardown's inputs and outputs", () => {
    expect(statusIn(after).teardown?.servers.map(({ name }) => name)).toEqual(["k1"]);
    const teardown = left.find((one) => one.urn.endsWith("fabric-teardown"));
    const stdin = JSON.stringify({
      spec: { servers: [server("k1", "10.0.0.1")], formerServers: [server("k0", "10.0.0.9")] },
    });
    expect(teardown).toMatchObject({ inputs: { stdin }, outputs: { stdin } });
  });

  test("removes its pending operations and preserves the rest of the export", () => {
    expect(after.deployment?.pending_operations).toEqual([]);
    expect(after).toMatchObject({ version: 3, deployment: { secrets_providers: { type: "passphrase" } } });
  });
});

test("forgetting an unknown server removes nothing", () => {
  const { removed, state: after } = forgetServer(state, "k9");
  expect(removed).toEqual([]);
  expect(after.deployment?.resources?.map((one) => one.urn)).toEqual(
    state.deployment.resources.map((one) => one.urn),
  );
  expect(statusIn(after).teardown?.servers.map(({ name }) => name)).toEqual(["k1", "k2"]);
});

test("forgetting a prefix of a server name removes nothing", () => {
  expect(forgetServer(state, "k").removed).toEqual([]);
});

test("a former server stays in the teardown until it is forgotten itself", () => {
  const former = (name: string) => statusIn(forgetServer(state, name).state).teardown?.formerServers;
  expect([former("k2"), former("k0")]).toEqual([[server("k0", "10.0.0.9")], []]);
});

test.each(["partner-check", "destroy-check"])(
  "forgetting a server keeps %s, which depends on all containers",
  (name) => {
    const check = {
      urn: urn("command:local:Command", name),
      type: "command:local:Command",
      outputs: { delete: `node -e "import('consortium/action')" ${name}` },
      dependencies: [urn("docker:index/container:Container", "prod-kafka2")],
    };
    const resources = [...state.deployment.resources, check];
    const { state: after } = forgetServer({ ...state, deployment: { ...state.deployment, resources } }, "k2");
    expect(after.deployment?.resources).toContainEqual({ ...check, dependencies: [] });
  },
);
