import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from "vitest";
import { useLimits } from "../../../test/support/runtime/limits.js";
import {
  type Fault,
  startAgent,
  startServer,
  type TestAgent,
  type TestServer,
} from "../../../test/support/runtime/ssh-server.js";
import { SshPool } from "./pool.js";

useLimits({ killSeconds: 0.5, outputBytes: 1024 * 1024 });

let agent: TestAgent;
beforeAll(async () => {
  agent = await startAgent();
  vi.stubEnv("SSH_AUTH_SOCK", agent.socket);
});
afterAll(async () => {
  vi.unstubAllEnvs();
  await agent.close();
});

const ends: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});

async function serverWith(fault?: Fault): Promise<TestServer> {
  const server = await startServer({
    authorized: agent.publicKey,
    ...(fault === undefined ? {} : { fault }),
  });
  ends.push(() => server.close());
  return server;
}

function newPool(): SshPool {
  const pool = new SshPool();
  ends.push(() => pool.close());
  return pool;
}

describe.each<{ fault: Fault }>([{ fault: "frozen" }, { fault: "no-channel" }, { fault: "stuck" }])(
  "on a server with the fault $fault",
  ({ fault }) => {
    test("a command fails at its timeout, even though the remote process cannot be killed", async () => {
      const connection = newPool().link((await serverWith(fault)).target);
      await expect(connection.exec("true", { timeoutSeconds: 0.2 })).rejects.toMatchObject({
        failure: "timeout",
      });
    });

    test("commands that are queued behind stuck commands also fail", async () => {
      const connection = newPool().link((await serverWith(fault)).target);
      const all = Array.from({ length: 20 }, () => connection.exec("true", { timeoutSeconds: 0.2 }));
      const failures = (await Promise.allSettled(all)).map((end) => end.status);
      expect(new Set(failures)).toEqual(new Set(["rejected"]));
    });

    test("the connection is dropped, and the next command reconnects", async () => {
      const server = await serverWith(fault);
      const pool = newPool();
      const connection = await pool.connection(server.target);
      await expect(connection.exec("true", { timeoutSeconds: 0.2 })).rejects.toThrow();
      await expect.poll(() => connection.open, { timeout: 20_000 }).toBe(false);
      await expect(pool.link(server.target).exec("true", { timeoutSeconds: 0.2 })).rejects.toThrow();
      expect(server.logins()).toBe(2);
    });

    test("a cancelled command fails immediately", async () => {
      const connection = newPool().link((await serverWith(fault)).target);
      const stop = new AbortController();
      const running = connection.exec("true", { signal: stop.signal, timeoutSeconds: 3600 });
      stop.abort();
      await expect(running).rejects.toMatchObject({ failure: "aborted" });
    });
  },
);

describe("forwarded connections", () => {
  useLimits({ openSeconds: 0.5 });

  test.each<{ fault: Fault }>([{ fault: "frozen" }, { fault: "no-channel" }])(
    "fail if the server has the fault $fault",
    async ({ fault }) => {
      const connection = newPool().link((await serverWith(fault)).target);
      await expect(connection.connectTcp("127.0.0.1", 2181)).rejects.toMatchObject({ failure: "timeout" });
      await expect(connection.connectUnix("/var/run/docker.sock")).rejects.toThrow(
        /cannot open the socket \/var\/run\/docker\.sock: no response within/,
      );
    },
  );
});

test("close as soon as they are destroyed, even if the remote socket is unresponsive", async () => {
  const connection = newPool().link((await serverWith("stuck")).target);
  const socket = await connection.connectUnix("/var/run/docker.sock");
  const reading = socket.toArray();
  socket.destroy();
  await expect(reading).rejects.toThrow();
  expect(socket.closed).toBe(true);
});

describe("when a server sends endless output", () => {
  test("a command that buffers the output fails", async () => {
    const connection = newPool().link((await serverWith("flood")).target);
    await expect(connection.exec("true")).rejects.toMatchObject({
      failure: "output",
      message: expect.stringContaining("wrote more than 1 MiB and was stopped"),
    });
  });

  test("a busy reader applies backpressure", async () => {
    const { target } = await serverWith("flood");
    const stop = new AbortController();
    let taken = 0;
    const running = newPool()
      .link(target)
      .exec("true", {
        signal: stop.signal,
        onStdout: (chunk) => {
          taken += chunk.length;
          return new Promise(() => {});
        },
      });
    await expect.poll(() => taken, { timeout: 20_000 }).toBeGreaterThan(0);
    stop.abort();
    await expect(running).rejects.toMatchObject({ failure: "aborted" });
    // Only one frame was received, so no data arrived while the reader was busy.
    expect(taken).toBeLessThanOrEqual(64 * 1024);
  });
});

test("a connection through a stuck jump host times out", async () => {
  const jump = await serverWith("stuck");
  const connection = newPool().link(
    { ...(await serverWith()).target, jump: jump.target },
    { attempts: 1, perDialSeconds: 0.5 },
  );
  await expect(connection.exec("true")).rejects.toMatchObject({ failure: "unreachable" });
});
