import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { startAgent, startServer } from "../../runtime/ssh/test-server.js";
import { useLimits } from "../../runtime/testing.js";
import { planForget } from "./forget.js";

useLimits({ openSeconds: 1, dialSeconds: 3 });

beforeEach(() => {
  vi.spyOn(process.stderr, "write").mockReturnValue(true);
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

test("a refusal is reported as JSON with its reasons", async () => {
  const place = { stack: "acme/prod", label: "prod", file: "Pulumi.prod.yaml", folder: "." };
  const meant = { place, server: "k9", named: undefined };
  expect(await planForget({}, meant, {})).toEqual({
    status: 1,
    report: {
      stack: "acme/prod",
      server: "k9",
      done: false,
      refused: ["server k9 is not in the state"],
      removed: [],
    },
  });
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
  const inputs = { delete: "run teardown", environment: { CONSORTIUM_STEP: JSON.stringify({ servers }) } };
  const state = { deployment: { resources: [{ urn: "::teardown", type: "command:local:Command", inputs }] } };
  const place = { stack: "prod", label: "prod", file: "Pulumi.prod.yaml", folder: "." };
  const { report, ...rest } = await planForget(state, { place, server: "k1", named: undefined }, {});
  expect(rest).toEqual({ status: 1 });
  expect(JSON.stringify(report)).toContain("k2 still receives an SSH banner");
});
