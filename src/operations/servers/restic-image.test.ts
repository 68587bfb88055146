import { afterEach, expect, test, vi } from "vitest";
import * as load from "../../actions/images/load.js";
import type { ConnectionPool } from "../../runtime/connection-pool.js";
import type { StateExport } from "../../state/export.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { StackRef } from "../stack/stack-ref.js";
import * as states from "../stack/state.js";
import { serverBackup } from "./backup.js";
import * as sandbox from "./sandbox.js";

const server = { name: "s1" };
const urn = (type: string, name: string) => `urn:pulumi:prod::net::${type}::${name}`;
const action = (type: string, spec: object) => ({
  urn: urn(`consortium:${type}`, "s1"),
  type: `consortium:${type}`,
  outputs: { applied: JSON.stringify(spec) },
});
const logins = [
  { address: "index.docker.io", username: "hub", password: "a" },
  { address: "10.0.0.1:5000", username: "own", password: "b" },
];

afterEach(() => void vi.restoreAllMocks());

/** Returns a server that lacks the image until a delivery, and the scripts that deliver it. */
function prunedServer(image: { name: string; repoDigest?: string }, ...more: ReturnType<typeof action>[]) {
  const provider = { urn: urn("pulumi:providers:docker", "s1-docker"), type: "pulumi:providers:docker" };
  const resources = [
    { ...provider, id: "1", inputs: { registryAuth: JSON.stringify(logins) } },
    {
      urn: urn("docker:index/remoteImage:RemoteImage", "restic-on-s1"),
      type: "docker:index/remoteImage:RemoteImage",
      provider: `${provider.urn}::1`,
      outputs: { ...image, imageId: "sha256:1" },
    },
    action("gate:ResticImage", { server, image: "sha256:1" }),
    ...more,
  ];
  const state: StateExport = { deployment: { resources } };
  vi.spyOn(states, "withSharedState").mockImplementation((one) => ({
    ...one,
    state: Promise.resolve(state),
  }));
  const loads = vi.spyOn(load, "loadImages").mockResolvedValue({ pushed: [], skipped: [], bytes: 0 });
  const pull = vi.fn((_script: string) => "");
  const connections = {
    to: async () => ({}),
    runAsRoot: async (_: unknown, __: string, script: string) =>
      script.includes(" pull ")
        ? pull(script)
        : "sha256:1".repeat(pull.mock.calls.length + loads.mock.calls.length),
  } as unknown as ConnectionPool;
  const site = { stackRef: { folder: "/project" } as StackRef, state, connections };
  const operations = serverBackup({ stack: "prod", servers: [], services: [] } as unknown as Plan);
  return { site, operations, pull, loads, deliver: () => operations.deliverImage?.("s1", site) };
}

test.each([
  {
    image: { name: "restic/restic:0.18.1", repoDigest: "restic/restic@sha256:2" },
    pulled: "restic/restic@sha256:2",
    auths: '{"https://index.docker.io/v1/":{"auth":"aHViOmE="}}',
  },
  {
    image: { name: `10.0.0.1:5000/restic@sha256:${"3".repeat(64)}` },
    pulled: `10.0.0.1:5000/restic@sha256:${"3".repeat(64)}`,
    auths: '{"10.0.0.1:5000":{"auth":"b3duOmI="}}',
  },
])(
  "$image.name is pulled once, by digest, with only its registry's login",
  async ({ image, pulled, auths }) => {
    const { deliver, pull } = prunedServer(image);
    await deliver();
    await deliver();
    expect(pull.mock.calls).toEqual([[expect.stringContaining(`printf %s '{"auths":${auths}}'`)]]);
    expect(pull.mock.lastCall?.[0].split(" ").at(-1)).toContain(pulled);
  },
);

test("an archived image is loaded alone, before a sandbox needs it", async () => {
  const images = ["peer", "restic"].map((name) => ({
    name,
    id: "x",
    reference: `${name}:1`,
    archive: `${name}.tar`,
  }));
  const { site, operations, loads } = prunedServer(
    { name: "restic:1" },
    action("images:Load", { server, images }),
  );
  vi.spyOn(sandbox, "withSandbox").mockResolvedValue(undefined);
  await operations.withSandbox?.({ services: [{ server: "s1" }] } as never, site, async () => {});
  expect(loads.mock.lastCall?.[1].images).toEqual([{ ...images[1], archive: "/project/restic.tar" }]);
});

test("a failed delivery has its cause and a remedy", async () => {
  const { deliver, pull } = prunedServer({ name: "restic/restic:0.18.1" });
  pull.mockImplementation(() => expect.fail("connection refused"));
  await expect(deliver()).rejects.toThrow(/delivered to s1: connection refused\nNext: make its archive or/);
});
