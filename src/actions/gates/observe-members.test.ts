import { expect, test } from "vitest";
import { ClusterError } from "../../runtime/kubernetes/errors.js";
import type { Runtime } from "../../runtime/runtime.js";
import { SshError } from "../../runtime/ssh/errors.js";
import { isUnconfirmed } from "../../topology/health/quorum/health.js";
import { running } from "../../topology/health/quorum/testing.js";
import { observe } from "./observe.js";
import { quorum } from "./testing.js";

const refused = new SshError("channel", "connection refused");

test.each([
  { given: "the members refuse connections", error: refused, unknown: false },
  { given: "the client certificate is missing", error: refused, port: { authority: "kafka" }, unknown: true },
  { given: "sshd prohibits forwarding", error: new SshError("prohibited", ""), unknown: true },
  { given: "the API server forbids forwarding", error: new ClusterError("", 403), unknown: true },
])("if $given, the quorum is unknown: $unknown", async ({ error, port, unknown }) => {
  const service = { state: async () => running, dial: () => Promise.reject(error) };
  const members = quorum.members.map((member) => ({ ...member, ...port }));
  const health = await observe({ ...quorum, members }, { to: async () => service } as unknown as Runtime);
  expect(isUnconfirmed(quorum, health)).toBe(unknown);
});
