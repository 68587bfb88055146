import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { useLimits } from "../../../test/support/runtime/limits.js";
import { startAgent, startServer } from "../../../test/support/runtime/ssh-server.js";
import { storedAction, storedCommand } from "../../../test/support/state/stored.js";
import { observeLostServer, recoverServerRefusals } from "./recover-server.js";

useLimits({ openSeconds: 1, dialSeconds: 3 });

beforeEach(() => {
  vi.spyOn(process.stderr, "write").mockReturnValue(true);
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

test("forget fails if the server is unreachable through the jump host but reachable from another server", async () => {
  const agent = await startAgent();
  const authorized = agent.publicKey;
  const [lost, other, jump] = await Promise.all([
    startServer({ authorized }),
    startServer({ authorized }),
    startServer({ authorized, fault: "no-channel" }),
  ]);
  onTestFinished(async () => void (await Promise.all([agent, lost, other, jump].map((one) => one.close()))));
  vi.stubEnv("SSH_AUTH_SOCK", agent.socket);
  const servers = [
    { name: "k1", ssh: { ...lost.target, jump: jump.target } },
    { name: "k2", ssh: other.target },
  ];
  const state = { deployment: { resources: [storedCommand("teardown", { servers })] } };
  const refusals = recoverServerRefusals(await observeLostServer(state, "k1", []));
  expect(JSON.stringify(refusals)).toContain("k2 still receives an SSH banner");
});

test.each([
  { k2: "up", service: "open", retained: ["k2", "k3"], refused: "k2 can still connect to 127.0.0.1:" },
  { k2: "down", service: "open", retained: ["k2", "k3"], refused: "connected to it (k2) do not respond" },
  { k2: "up", service: "closed", retained: ["k2", "k3"], refused: undefined },
  { k2: "down", service: "closed", retained: ["k3"], refused: undefined },
])(
  "with SSH to k1 blocked, its service port $service, and its only caller k2 $k2, the refusal is: $refused",
  async ({ k2, service, retained, refused }) => {
    const agent = await startAgent();
    const start = () => startServer({ authorized: agent.publicKey });
    const [k1, listener, caller, bystander] = await Promise.all([start(), start(), start(), start()]);
    const all = [agent, listener, caller, bystander];
    onTestFinished(async () => void (await Promise.all(all.map((one) => one.close()))));
    await k1.close();
    if (k2 === "down") await caller.close();
    if (service === "closed") await listener.close();
    vi.stubEnv("SSH_AUTH_SOCK", agent.socket);
    const servers = [k1, caller, bystander].map(({ target }, index) => ({
      name: `k${index + 1}`,
      address: target.host,
      ssh: target,
    }));
    const dials = [{ name: "k1", address: "127.0.0.1", ports: [] }];
    const services = [{ name: "kafka0", ports: [{ address: "0.0.0.0", port: listener.target.port }] }];
    const resources = [
      storedCommand("teardown", { servers }),
      storedAction("gate:Preflight", {
        servers: [
          { server: servers[0], services, dials: [] },
          { server: servers[1], services: [], dials },
        ],
      }),
    ];
    const planned = servers.filter(({ name }) => retained.includes(name));
    const refusals = recoverServerRefusals(
      await observeLostServer({ deployment: { resources } }, "k1", planned),
    );
    expect(refusals).toEqual(refused ? [expect.stringContaining(refused)] : []);
  },
);
