import { PassThrough } from "node:stream";
import { expect, onTestFinished, test, vi } from "vitest";
import { quorum } from "../../../test/support/actions/gate-quorum.js";
import { running } from "../../../test/support/topology/quorums.js";
import { exchange } from "../../runtime/exchange.js";
import { ClusterError } from "../../runtime/kubernetes/errors.js";
import type { Runtime, ServiceHandle } from "../../runtime/runtime.js";
import { SshError } from "../../runtime/ssh/errors.js";
import { isUnconfirmed } from "../../topology/health/quorum/health.js";
import { observe, observeWithDisks } from "./observe.js";
import { observeMembers, type QuorumProbe } from "./observe-members.js";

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

test.each([
  { given: "never answers", dial: async () => new PassThrough({ transform() {} }), hangs: true },
  { given: "refuses at once", dial: () => Promise.reject(refused), hangs: undefined },
  {
    given: "gets no packet",
    dial: () => new Promise((_, no) => setTimeout(no, 9000, refused)),
    hangs: undefined,
  },
])("a member that $given hangs: $hangs", async ({ dial, hangs }) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const service = { state: async () => running, dial } as unknown as ServiceHandle;
  const query = (given: ServiceHandle) =>
    given
      .dial("node", 1)
      .then((socket) => exchange(socket, "probe"))
      .then(
        () => ({}),
        (error) => ({ problem: String(error) }),
      );
  const probe = { query, silent: {} } as unknown as QuorumProbe;
  const observed = observeMembers(probe, quorum.members, { to: async () => service });
  await vi.runAllTimersAsync();
  expect((await observed).members.kafka1?.hangs).toBe(hangs);
});

test.each([
  { disk: "accepts writes", probe: async () => undefined, failure: undefined },
  { disk: "is frozen", probe: async () => "hangs", failure: "hangs" },
  { disk: "cannot be probed", probe: () => Promise.reject(refused), failure: undefined },
])("if a running member's disk $disk, its write failure is $failure", async ({ probe, failure }) => {
  const service = { state: async () => running, dial: () => Promise.reject(refused), writeFailure: probe };
  const { members } = await observeWithDisks(quorum, { to: async () => service } as unknown as Runtime);
  expect(members.kafka1?.writeFailure).toBe(failure);
});
