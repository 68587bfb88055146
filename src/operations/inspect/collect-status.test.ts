import { afterEach, expect, test, vi } from "vitest";
import { referenceStack, settingsOf } from "../../../test/support/topology/stack.js";
import { exitStatusOf } from "../../cli/commands/status.js";
import { statusText } from "../../cli/output/status-text.js";
import { planNetwork } from "../../topology/plan/plan.js";
import { collectStatus } from "./collect-status.js";

afterEach(() => void vi.unstubAllEnvs());

const { servers: written = {}, fabric, ...rest } = referenceStack();
const ssh = { host: "127.0.0.1", port: 1, keyFile: "/nonexistent/key" };
const servers = Object.fromEntries(Object.entries(written).map(([name, one]) => [name, { ...one, ssh }]));
const fisco = { version: "2.9.1", agencies: { bank: { nodes: { node0: "k1", node1: "k2", node2: "p1" } } } };

test.each([
  { given: "Fabric without the key file", stack: { servers, fabric } },
  { given: "FISCO BCOS without the key file", stack: { servers, fisco } },
  { given: "Fabric without the kubeconfig", stack: { cluster: { context: "c", namespace: "n" }, fabric } },
])(
  "the status of $given is unknown, without a destructive remedy",
  async ({ stack }) => {
    vi.stubEnv("KUBECONFIG", "/nonexistent/kubeconfig");
    const plan = planNetwork(settingsOf({ ...rest, ...stack }), { stack: "dev" });
    const state = Promise.resolve({ deployment: { resources: [] } });
    const report = await collectStatus(
      { stack: "dev", label: "dev", file: "", folder: "", state },
      plan,
      plan.services,
    );
    expect(statusText(report)).not.toMatch(/unhealthy|lost|recover|replace/);
    expect(report.alarms).toHaveProperty("quorum-unknown");
    expect(exitStatusOf(report)).toBe(2);
  },
  60_000,
);
