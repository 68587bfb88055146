import { mkdtempSync, rmSync } from "node:fs";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { SshPool } from "../../../src/runtime/ssh/pool.js";
import { Fields } from "../rpc/fields.js";
import { serveAndConnect } from "../rpc/harness.js";
import type { Operation, ProviderInstance } from "../rpc/kind.js";
import type { Props } from "../rpc/values.js";
import { dockerPackage } from "./package.js";

const hostKey = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl";

/** Scripted responses of a fake daemon, which records every request. */
let responses: Record<string, (request: IncomingMessage, response: ServerResponse) => void>;
let requests: { at: string; auth: string | undefined }[];
let apiVersion: string;
let daemon: Server;
let work: string;
let provider: ProviderInstance;

const operation: Operation = {
  urn: "urn",
  name: "thing",
  signal: new AbortController().signal,
  log: () => {},
};
const json = (status: number, body: unknown) => (_: IncomingMessage, response: ServerResponse) => {
  response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body));
};

beforeEach(async () => {
  work = mkdtempSync(join(tmpdir(), "consortium-daemon-"));
  responses = {};
  requests = [];
  apiVersion = "1.41";
  daemon = createServer((request, response) => {
    const at = `${request.method} ${request.url}`;
    if (request.url === "/_ping") {
      response.writeHead(200, { "api-version": apiVersion }).end("OK");
      return;
    }
    requests.push({ at, auth: request.headers["x-registry-auth"]?.toString() });
    const reply = responses[at.replace(/\/v[\d.]+/, "")];
    request.resume();
    if (reply === undefined) json(404, { message: `no answer for ${at}` })(request, response);
    else reply(request, response);
  });
  const host = `unix://${join(work, "docker.sock")}`;
  await new Promise<void>((resolve) => daemon.listen(join(work, "docker.sock"), resolve));
  provider = dockerPackage("5.2.0", new SshPool()).instance();
  provider.configure?.(
    new Fields({ host, registryAuth: [{ address: "10.0.0.1:5000", username: "u", password: "p" }] }),
  );
});
afterEach(async () => {
  provider.close?.();
  await new Promise((resolve) => daemon.close(resolve));
  rmSync(work, { recursive: true });
});

const kind = (token: string) => {
  const found = provider.kinds[token];
  if (found === undefined) throw new Error(token);
  return found;
};
const create = (token: string, inputs: Props) => kind(token).create(operation, new Fields(inputs));
const image = "docker:index/remoteImage:RemoteImage";
const container = "docker:index/container:Container";
const name = "10.0.0.1:5000/fabric-peer@sha256:abc";
const inspectPath = `GET /images/${encodeURIComponent(name)}/json`;
const pullPath = "POST /images/create?fromImage=10.0.0.1%3A5000%2Ffabric-peer&tag=sha256%3Aabc";

describe("RemoteImage", () => {
  test("an existing image is not pulled", async () => {
    responses[inspectPath] = json(200, { Id: "sha256:1", RepoDigests: [name] });
    expect(await create(image, { name })).toEqual({
      id: `sha256:1${name}`,
      outputs: { imageId: "sha256:1", repoDigest: name },
    });
    expect(requests).toHaveLength(1);
  });

  test("a missing image is pulled by digest with the registry's credentials", async () => {
    let pulled = false;
    responses[inspectPath] = (request, response) =>
      json(pulled ? 200 : 404, pulled ? { Id: "sha256:1", RepoDigests: null } : { message: "no such image" })(
        request,
        response,
      );
    responses[pullPath] = (_, response) => {
      pulled = true;
      response
        .writeHead(200, { "content-type": "application/json" })
        .end('{"status":"Pulling"}\n{"status":"Done"}\n');
    };
    expect((await create(image, { name })).outputs).toEqual({ imageId: "sha256:1", repoDigest: "" });
    const pull = requests.find(({ at }) => at.startsWith("POST"));
    expect(JSON.parse(Buffer.from(pull?.auth ?? "", "base64url").toString())).toEqual({
      username: "u",
      password: "p",
      serveraddress: "10.0.0.1:5000",
    });
  });

  test("a pull that fails after its first progress message gives no cause", async () => {
    responses[pullPath] = (_, response) => {
      response
        .writeHead(200, { "content-type": "application/json" })
        .end('{"status":"Pulling"}\n{"error":"manifest unknown"}\n');
    };
    await expect(create(image, { name })).rejects.toThrow(/^unable to find or pull image \S+$/);
  });

  test("an image is removed unless keepLocally is set, and an image in use fails", async () => {
    const recorded = { id: "x", outputs: {} };
    await kind(image).delete?.(operation, { ...recorded, inputs: { name, keepLocally: true } });
    expect(requests).toEqual([]);
    responses[`DELETE /images/${encodeURIComponent(name)}`] = json(409, { message: "image is in use" });
    await expect(kind(image).delete?.(operation, { ...recorded, inputs: { name } })).rejects.toThrow(
      "image is in use",
    );
  });
});

describe("Container", () => {
  test("a name conflict changes nothing, and gives only Docker's message", async () => {
    responses["POST /containers/create?name=k1"] = json(409, { message: "Conflict" });
    await expect(create(container, { name: "k1", image: "sha256:1" })).rejects.toThrow(
      /create container k1: Conflict \(Docker returned 409\)$/,
    );
    expect(requests).toHaveLength(1);
  });

  test("a container that fails to start stays in the state, and an update starts it only after a refresh", async () => {
    const desired = { name: "k1", image: "sha256:1" };
    responses["POST /containers/create?name=k1"] = json(201, { Id: "c1" });
    responses["POST /containers/c1/start"] = json(500, { message: "port is already allocated" });
    await expect(create(container, desired)).rejects.toMatchObject({ created: { id: "c1" } });
    responses["GET /containers/c1/json"] = json(200, { ...living, State: { Status: "created" } });
    const update = async (inputs: Props) =>
      kind(container).update?.(operation, { id: "c1", inputs, outputs: {} }, new Fields(desired));
    await update(desired);
    await expect(update({ ...desired, mustRun: false })).rejects.toThrow("port is already allocated");
  });

  test("deleting a missing container succeeds", async () => {
    await kind(container).delete?.(operation, {
      id: "c1",
      inputs: { name: "k1", destroyGraceSeconds: 3 },
      outputs: {},
    });
    expect(requests.map(({ at }) => at)).toEqual([
      "POST /v1.41/containers/c1/stop?t=3",
      "DELETE /v1.41/containers/c1?v=true&force=true",
      "GET /v1.41/containers/c1/json",
    ]);
  });

  test("a missing container is read as deleted", async () => {
    expect(await kind(container).read?.(operation, { id: "c1", inputs: {}, outputs: {} })).toBeUndefined();
  });

  const inputs = {
    name: "k1",
    image: "sha256:aaa",
    restart: "unless-stopped",
    memory: 512,
    memorySwap: 512,
    cpus: "1.5",
    envs: ["B=2", "A=1"],
    labels: [
      { label: "consortium.spec", value: "0123" },
      { label: "consortium.role", value: "kafka" },
    ],
  };
  const living = {
    Id: "c1",
    Name: "/k1",
    Image: "sha256:aaa",
    Config: {
      Image: "sha256:aaa",
      Env: ["PATH=/bin", "A=1", "B=2"],
      Labels: { "consortium.role": "kafka", "consortium.spec": "0123", maintainer: "someone" },
    },
    HostConfig: {
      Memory: 536870912,
      MemorySwap: 536870912,
      NanoCpus: 1500000000,
      RestartPolicy: { Name: "unless-stopped" },
      LogConfig: { Type: "json-file", Config: { "max-file": "5", compress: "true" } },
      Ulimits: [
        { Name: "nofile", Soft: 9, Hard: 9 },
        { Name: "core", Soft: 0, Hard: 0 },
      ],
    },
    State: { Status: "running", Running: true, ExitCode: 0, Error: "" },
    NetworkSettings: { Networks: null },
  };
  /** Returns the drifted inputs that a refresh reports. */
  const readInputs = async (observed: object, desired: Props = inputs) => {
    responses["GET /containers/c1/json"] = json(200, observed);
    return (await kind(container).read?.(operation, { id: "c1", inputs: desired, outputs: {} }))?.inputs;
  };

  test.each<{ type: string; desired: Props; replaces: string[] }>([
    { type: container, desired: inputs, replaces: [] },
    { type: container, desired: { ...inputs, logOpts: { "max-file": "5" } }, replaces: ["logOpts"] },
    {
      type: container,
      desired: { ...inputs, ulimits: [{ name: "nofile", soft: 9, hard: 9 }] },
      replaces: ["ulimits"],
    },
    { type: "docker:index/network:Network", desired: { options: { icc: "false" } }, replaces: ["options"] },
  ])(
    "daemon defaults that Docker merges into an explicit input force a replacement for the keys $replaces",
    async ({ type, desired: wanted, replaces }) => {
      responses["GET /containers/c1/json"] = json(200, living);
      responses["GET /networks/c1"] = json(200, {
        Driver: "bridge",
        Scope: "local",
        Internal: false,
        IPAM: {},
        Options: { icc: "false", mtu: "1450" },
      });
      const found = await kind(type).read?.(operation, { id: "c1", inputs: wanted, outputs: {} });
      const engine = await serveAndConnect(dockerPackage("5.2.0", new SshPool()));
      const diff = await engine.diff(type, wanted, wanted, found?.outputs).finally(() => engine.close());
      expect(diff.replaces).toEqual(replaces);
    },
  );

  test("an unchanged container shows no drift, regardless of values inherited from its image", async () => {
    expect(await readInputs(living)).toEqual({});
  });

  test.each([
    {
      title: "stopped",
      seen: { State: { ...living.State, Status: "exited", Running: false, ExitCode: 143 } },
      found: { mustRun: false },
    },
    {
      title: "restarting, which counts as running",
      seen: { State: { ...living.State, Status: "restarting", Running: false } },
      found: {},
    },
    { title: "running a different image", seen: { Image: "sha256:bbb" }, found: { image: "sha256:bbb" } },
    {
      title: "using a different restart policy",
      seen: { HostConfig: { ...living.HostConfig, RestartPolicy: { Name: "" } } },
      found: { restart: "no" },
    },
    {
      title: "using different resource limits",
      seen: {
        HostConfig: { ...living.HostConfig, Memory: 1073741824, MemorySwap: 2147483648, NanoCpus: 500000000 },
      },
      found: { memory: 1024, memorySwap: 2048, cpus: "0.5" },
    },
    {
      title: "running on a kernel without swap accounting",
      seen: { HostConfig: { ...living.HostConfig, MemorySwap: -1 } },
      found: {},
    },
    {
      title: "using different environment variables",
      seen: { Config: { ...living.Config, Env: ["A=7", "B=2"] } },
      found: { envs: ["B=2", "A=7"] },
    },
    {
      title: "missing a label",
      seen: { Config: { ...living.Config, Labels: { "consortium.role": "kafka" } } },
      found: { labels: [{ label: "consortium.role", value: "kafka" }] },
    },
  ])(
    "a refresh returns the drifted inputs, if any, of a container that is $title",
    async ({ seen, found }) => {
      expect(await readInputs({ ...living, ...seen })).toEqual(found);
    },
  );

  test("unset inputs are not compared", async () => {
    expect(
      await readInputs(
        { ...living, HostConfig: { ...living.HostConfig, RestartPolicy: { Name: "" } } },
        { name: "k1", image: "kafka:1" },
      ),
    ).toEqual({});
  });

  test("a stopped container shows no drift if mustRun is false", async () => {
    const observed = { ...living, State: { ...living.State, Status: "exited", Running: false } };
    expect(await readInputs(observed, { ...inputs, mustRun: false })).toEqual({});
  });
});

describe("a refresh reads missing resources as deleted", () => {
  test.each([
    { token: image, inputs: { name } },
    { token: "docker:index/volume:Volume", inputs: { name: "data" } },
    { token: "docker:index/network:Network", inputs: { name: "net" } },
  ])("a missing $token is read as deleted", async ({ token, inputs }) => {
    expect(await kind(token).read?.(operation, { id: "x", inputs, outputs: {} })).toBeUndefined();
  });

  test("a new image id under the same name appears in the outputs", async () => {
    responses[inspectPath] = json(200, { Id: "sha256:2", RepoDigests: [name] });
    const found = await kind(image).read?.(operation, {
      id: "x",
      inputs: { name },
      outputs: { imageId: "sha256:1" },
    });
    expect(found).toEqual({ inputs: {}, outputs: { imageId: "sha256:2", repoDigest: name } });
  });
});

test("the API version is capped at 1.47", async () => {
  apiVersion = "1.52";
  provider.configure?.(new Fields({ host: `unix://${join(work, "docker.sock")}` }));
  responses[inspectPath] = json(200, { Id: "sha256:1", RepoDigests: null });
  await create(image, { name });
  expect(requests[0]?.at).toMatch(/^GET \/v1\.47\//);
});

test("a connection that the daemon closed is reopened", async () => {
  responses[inspectPath] = (request, response) => {
    json(200, { Id: "sha256:1", RepoDigests: null })(request, response);
    response.once("finish", () => request.socket.destroySoon());
  };
  for (let i = 0; i < 5; i += 1) expect((await create(image, { name })).outputs.imageId).toBe("sha256:1");
});

test("an unreachable daemon is reported with a remedy", async () => {
  provider.configure?.(new Fields({ host: "unix:///nonexistent.sock" }));
  await expect(create(image, { name })).rejects.toThrow(
    "unix:///nonexistent.sock: the Docker daemon cannot be reached (connect ENOENT /nonexistent.sock). Check that dockerd runs",
  );
});

test.each([
  { config: { host: "ssh://root@h" }, message: /no host key is pinned/ },
  { config: { host: "npipe:////./pipe/docker" }, message: /use ssh:\/\/user@host:port, unix:/ },
  {
    config: { host: "unix:///x", certPath: "/c" },
    message: /certPath is not supported by the fallback provider/,
  },
])("the invalid provider inputs $config are rejected before any operation", ({ config, message }) => {
  expect(provider.checkConfig?.(new Fields(config)).map(({ reason }) => reason)[0]).toMatch(message);
});

test.each([
  { what: "adding an ssh tuning option", sshOpts: ["ServerAliveInterval=5"], differs: [] },
  { what: "dialling through dial.sh", sshOpts: ["ProxyCommand=bash a/dial.sh tcp %h %p"], differs: [] },
  {
    what: "dialling through the package export",
    sshOpts: [`ProxyCommand=bash -c '. "$(resolve "$0")"' consortium/dial tcp %h %p`],
    differs: [],
  },
  { what: "changing the user", sshOpts: ["User=ops"], differs: ["sshOpts"] },
  {
    what: "adding a jump host",
    sshOpts: [`ProxyCommand=ssh -W %h:%p -o 'KnownHostsCommand=/bin/echo %%H ${hostKey}' hop@j`],
    differs: ["sshOpts"],
  },
  { what: "removing the pinned host key", sshOpts: ["KnownHostsCommand=/bin/true"], differs: ["sshOpts"] },
])("after $what, the provider diff lists the keys $differs", async ({ sshOpts, differs }) => {
  const engine = await serveAndConnect(dockerPackage("5.2.0", new SshPool()));
  const config = (words: readonly string[]) => ({
    host: "ssh://h",
    sshOpts: JSON.stringify(words.flatMap((word) => ["-o", word])),
  });
  const pin = `KnownHostsCommand=/bin/echo %H ${hostKey}`;
  expect(await engine.diffConfig(config([pin]), config([pin, ...sshOpts]))).toEqual(differs);
  engine.close();
});

describe("Ctrl-C during a create request", () => {
  /** Cancels the operation when this request has reached the daemon. */
  function cancelledDuring(request: string): Operation {
    const cancel = new AbortController();
    responses[request] = (...exchange) => {
      cancel.abort();
      json(201, { Id: "made" })(...exchange);
    };
    return { ...operation, signal: cancel.signal };
  }

  test("a network is still created and recorded in the state", async () => {
    responses[`GET /networks?filters=${encodeURIComponent('{"name":["net"]}')}`] = json(200, []);
    const created = kind("docker:index/network:Network").create(
      cancelledDuring("POST /networks/create"),
      new Fields({ name: "net" }),
    );
    expect(await created).toMatchObject({ id: "made" });
  });

  test("a container that was already created is removed", async () => {
    const created = kind(container).create(
      cancelledDuring("POST /containers/create?name=one"),
      new Fields({ name: "one", image: "sha256:abc" }),
    );
    await expect(created).rejects.toThrow();
    expect(requests.at(-1)?.at).toBe("DELETE /v1.41/containers/made?force=1&v=1");
  });
});
