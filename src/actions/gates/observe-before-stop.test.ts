import { afterEach, expect, test, vi } from "vitest";
import { quorum } from "../../../test/support/actions/gate-quorum.js";
import { ensemble, quorumOf } from "../../../test/support/topology/quorums.js";
import { obstaclesToStopping } from "../../topology/health/quorum/may-restart.js";
import { observeBeforeStop, observeProgress } from "./observe.js";
import { waitForHealth } from "./wait-for-health.js";

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

test.each([
  { title: "the quorum needs is probed again", answers: ["xsL", "xFL"], probes: 2, stops: false },
  { title: "the quorum does not need is not reprobed", answers: ["FsL", "FFL"], probes: 1, stops: true },
])("after one failed probe, a member that $title", async ({ answers, probes, stops }) => {
  let count = 0;
  const health = await observeBeforeStop(quorumOf(3), ["2"], async () => ensemble(answers[count++] ?? ""));
  expect([count, obstaclesToStopping(quorumOf(3), health, "2").length === 0]).toEqual([probes, stops]);
});

test("a member that fails every probe for 20 s counts as broken, and may be stopped", async () => {
  vi.useFakeTimers({ toFake: ["Date"], now: 0 });
  const health = await observeBeforeStop(quorumOf(3), ["2"], async () => {
    vi.setSystemTime(Date.now() + 11_000);
    return ensemble("xsL");
  });
  expect([Date.now(), obstaclesToStopping(quorumOf(3), health, "2")]).toEqual([22_000, []]);
});

test.each([
  { status: "absent", stopping: ["2"], seconds: 60 },
  { status: "exited", stopping: ["2"], seconds: 20 },
  { status: "absent", stopping: undefined, seconds: 300 },
] as const)(
  "the wait times out after $seconds s when member 1 is $status and the members to stop are $stopping",
  async ({ status, stopping, seconds }) => {
    vi.useFakeTimers();
    vi.spyOn(process.stderr, "write").mockReturnValue(true);
    const health = ensemble("xFL");
    const members = { ...health.members, 1: { ...health.members[1], container: { status, restarts: 0 } } };
    const failure = waitForHealth(
      {
        title: "the quorum check failed",
        goal: "2 can stop",
        quorum: { ...quorum, deadlineSeconds: 300 },
        evaluate: () => [{ member: "1", condition: status }],
        ...(stopping && { stopping }),
      },
      async () => ({ ...health, members }) as typeof health,
      { to: () => Promise.reject(new Error("unreachable")) },
    ).catch(String);
    await vi.runAllTimersAsync();
    expect(await failure).toContain(`for ${seconds} s`);
  },
);

test.each([
  { neededMs: 0, probes: 1 },
  { neededMs: 4000, probes: 3 },
])(
  "with probes of 5 s, progress within $neededMs ms is evaluated after $probes",
  async ({ neededMs, probes }) => {
    vi.useFakeTimers({ toFake: ["Date"], now: 0 });
    let count = 0;
    const probe = async () => {
      vi.setSystemTime(Date.now() + 5000);
      return ++count;
    };
    expect(await observeProgress(probe, () => neededMs)).toBe(probes);
  },
);
