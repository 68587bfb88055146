import { setTimeout } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { startAgent, startServer } from "../../../test/support/runtime/ssh-server.js";
import { CommandPool } from "./command-pool.js";
import * as connecting from "./connect.js";
import { SshError, type SshFailure } from "./errors.js";

/** Starts a server whose logins fail after 2.1 s while `fault.failure` is set. */
async function faultyServer() {
  const agent = await startAgent();
  const server = await startServer({ authorized: agent.publicKey });
  const pool = new CommandPool();
  const fault = { failure: undefined as SshFailure | undefined };
  const { connect } = connecting;
  const attempts = vi.spyOn(connecting, "connect").mockImplementation(async (...args) => {
    const { failure } = fault;
    if (!failure) return connect(...args);
    await setTimeout(2100);
    throw new SshError(failure, failure);
  });
  vi.stubEnv("SSH_AUTH_SOCK", agent.socket);
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    attempts.mockRestore();
    await pool.close();
    await Promise.all([server.close(), agent.close()]);
  });
  return { server, pool, fault, attempts };
}

test("a server that is off is waited for once, and is used again when it returns", async () => {
  const { server, pool, fault, attempts } = await faultyServer();
  fault.failure = "unreachable";
  await expect(pool.connection(server.target)).rejects.toThrow(/^unreachable$/);
  expect(attempts.mock.calls.map(([, options]) => options?.connectSeconds)).toEqual([5]);
  fault.failure = undefined;
  await expect(pool.connection(server.target)).rejects.toThrow("unreachable");
  await vi.waitFor(() => pool.connection(server.target), 10_000);
  expect(server.logins()).toBe(1);
});

test.each([
  { reason: "rejects concurrent logins", failure: "handshake", options: {}, wasReached: false },
  { reason: "has answered before", failure: "unreachable", options: {}, wasReached: true },
  { reason: "would count as lost", failure: "unreachable", options: { isDecisive: true }, wasReached: false },
] as const)("a server that $reason is tried again", async ({ failure, options, wasReached }) => {
  const { server, pool, fault } = await faultyServer();
  if (wasReached) await (await pool.connection(server.target)).close();
  fault.failure = failure;
  const connection = pool.connection(server.target, options);
  await setTimeout(100);
  fault.failure = undefined;
  expect((await connection).open).toBe(true);
});

test("a rejected login is not repeated for 10 s, for any server behind that jump host", async () => {
  const { server, pool, attempts } = await faultyServer();
  attempts.mockRejectedValueOnce(new SshError("authentication", "rejected"));
  vi.useFakeTimers({ toFake: ["setTimeout"], shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
  for (const user of ["a", "b", "c"])
    await expect(pool.connection({ ...server.target, user, jump: server.target })).rejects.toThrow(
      "rejected",
    );
  expect(attempts).toHaveBeenCalledTimes(1);
  vi.advanceTimersByTime(10_000);
  expect((await pool.connection(server.target)).open).toBe(true);
});

test("a command gets another login while long ones occupy all sessions", { timeout: 30_000 }, async () => {
  const { server, pool } = await faultyServer();
  const link = pool.link(server.target);
  const end = new AbortController();
  const jobs = Promise.allSettled(
    Array.from({ length: 8 }, () => link.exec("sleep 60", { signal: end.signal })),
  );
  await vi.waitFor(async () => {
    await pool.connection(server.target);
    expect(server.logins()).toBe(2);
  }, 15_000);
  expect((await link.exec("echo renewed")).stdout).toBe("renewed\n");
  end.abort();
  await jobs;
});
