import { expect, test } from "vitest";
import { quorum } from "../../../test/support/actions/gate-quorum.js";
import { platformOf } from "../../runtime/create-runtime.js";
import type { Runtime, ServiceHandle } from "../../runtime/runtime.js";
import { failureText, type Watched } from "./wait-or-explain.js";

const logCommand = ({ server, container }: Watched) => platformOf(server).logCommand(container);

test("the suggested command uses the stack's login, including the jump host", () => {
  const [member] = quorum.members;
  if (!member) throw new Error("no member");
  expect(logCommand(member)).toBe("ssh -p 22 root@10.0.1.21 docker logs --tail 200 prod-kafka1");
  const jump = { host: "203.0.113.7", port: 2222, user: "jump", hostKey: "" };
  const server = { ...member.server, ssh: { ...member.server.ssh, user: "deploy", jump } };
  expect(logCommand({ ...member, server })).toBe(
    "ssh -J jump@203.0.113.7:2222 -p 22 deploy@10.0.1.21 docker logs --tail 200 prod-kafka1",
  );
  const overIpv6 = {
    ...server.ssh,
    user: "CORP\\ann",
    host: "2001:db8::21",
    jump: { ...jump, host: "2001:db8::1" },
  };
  expect(logCommand({ ...member, server: { ...server, ssh: overIpv6 } })).toBe(
    "ssh -J 'jump@[2001:db8::1]:2222' -p 22 'CORP\\ann@2001:db8::21' docker logs --tail 200 prod-kafka1",
  );
});

test("a failure reports its reason, member, server and unmet condition, even without logs", async () => {
  const runtime: Runtime = { to: () => Promise.reject(new Error("does not respond")) };
  const failure = {
    title: "kafka is not healthy",
    reason: "timed out: no progress for 60 s",
    unmet: [{ member: "kafka2", condition: "its container is restarting" }],
    watched: quorum.members,
  };
  const text = await failureText(failure, runtime);
  expect(text.split("\n")).toEqual([
    "kafka is not healthy: timed out: no progress for 60 s",
    "  kafka2 on k2: its container is restarting",
    "last log lines of prod-kafka2 on k2:",
    "    (cannot be read: does not respond)",
    "Next: ssh -p 22 root@10.0.1.22 docker logs --tail 200 prod-kafka2   then run pulumi up again to resume.",
  ]);
  const stopped = await failureText({ ...failure, again: "restart the rest" }, runtime);
  expect(stopped.split("\n").at(-1)).toBe(
    "Next: ssh -p 22 root@10.0.1.22 docker logs --tail 200 prod-kafka2   then restart the rest.",
  );
});

test("the explanation of a known error is printed above the log lines", async () => {
  const log = "panic: unexpected format. db info = [CouchDB for state database], data format = []";
  const service = { lastLines: async () => log, failedCheck: async () => undefined };
  const text = await failureText(
    {
      title: "peers are not healthy",
      reason: "timed out",
      unmet: [{ member: "kafka2", condition: "its container is restarting" }],
      watched: quorum.members,
    },
    { to: async () => service as unknown as ServiceHandle },
  );
  expect(text.split("\n").slice(2, 5)).toEqual([
    expect.stringMatching(
      /^ {2}kafka2: the peer's CouchDB contains databases that the peer did not create\./,
    ),
    "last log lines of prod-kafka2 on k2:",
    `    ${log}`,
  ]);
});

test("a container that was never started is to be recreated, because it may lack files", async () => {
  const service = {
    lastLines: async () => "",
    failedCheck: async () => undefined,
    state: async () => ({ status: "created", restarts: 0 }),
  };
  const unmet = [{ member: "kafka2", condition: "its container is created" }];
  const text = await failureText(
    { title: "not ready", reason: "timed out", unmet, watched: quorum.members },
    { to: async () => service as unknown as ServiceHandle },
  );
  expect(text).toContain("run on k2: docker rm prod-kafka2; then run pulumi up --refresh");
});

const exit = ["registerUnionNode to blockchain failed", "StatusCodeWithException: data already exists"];
const filler = (count: number) => Array.from({ length: count }, () => "another line");
const restarted = { status: "running", restarts: 1, startedAt: "2025-06-01T10:00:01.5Z" };

test.each([
  {
    when: "the new process has logged a lot",
    state: restarted,
    old: [...exit, ...filler(50)],
    now: filler(900),
    explained: true,
  },
  {
    when: "Docker is restarting it",
    state: { status: "restarting", restarts: 1 },
    old: [],
    now: [...exit, ...filler(50)],
    explained: true,
  },
  {
    when: "the reason is that of an earlier exit",
    state: restarted,
    old: [...exit, ...filler(300)],
    now: [],
    explained: false,
  },
  { when: "the running process logged the reason", state: restarted, old: [], now: exit, explained: false },
  {
    when: "it was not restarted",
    state: { ...restarted, restarts: 0 },
    old: exit,
    now: [],
    explained: false,
  },
])(
  "the last exit of a container is explained when $when: $explained",
  async ({ state, old, now, explained }) => {
    const service: Partial<ServiceHandle> = {
      state: async () => state,
      lastLines: async () => "another line",
      failedCheck: async () => undefined,
      async *logs() {
        for (const text of old) yield { time: "2025-06-01T10:00:01.000000000Z", stream: "stdout", text };
        for (const text of now) yield { time: "2025-06-01T10:00:02.000000000Z", stream: "stdout", text };
      },
    };
    const unmet = [{ member: "kafka2", condition: "port 8086: connection reset" }];
    const text = await failureText(
      { title: "not ready", reason: "timed out", unmet, watched: quorum.members },
      { to: async () => service as ServiceHandle },
    );
    expect(text.includes("  kafka2: the chain has the union service's registration")).toBe(explained);
  },
);
