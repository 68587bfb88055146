import { expect, onTestFinished, test, vi } from "vitest";
import { startAgent, startServer, type TestServerOptions } from "../../../test/support/runtime/ssh-server.js";
import { sleep } from "../poll.js";
import { inScope, logProgress } from "../scope.js";
import { dial } from "./dial.js";
import { SshPool } from "./pool.js";
import type { Connection } from "./types.js";

async function sharedLogin(options: Partial<TestServerOptions> = {}) {
  const agent = await startAgent();
  const server = await startServer({ authorized: agent.publicKey, ...options });
  const ssh = new SshPool();
  vi.stubEnv("SSH_AUTH_SOCK", agent.socket);
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await ssh.close();
    await Promise.all([server.close(), agent.close()]);
  });
  const act = <T>(
    work: (connection: Connection) => Promise<T>,
    log: (level: string, text: string) => void = () => {},
  ) =>
    inScope({ signal: new AbortController().signal, ssh, log }, async () =>
      work(await dial({ ...server.target, user: "ops" })),
    );
  return { server, act };
}

test("the end of an action stops its commands, streams and waits, and no other action's", async () => {
  const { server, act } = await sharedLogin();
  await act(async (other) => {
    const { connection, stream, left } = await act(async (connection) => ({
      connection,
      left: Promise.allSettled([connection.exec("sleep 600"), sleep(600_000)]),
      stream: await connection.connectTcp("127.0.0.1", server.target.port),
    }));
    expect((await left).map(({ status }) => status)).toEqual(["rejected", "rejected"]);
    expect(stream.destroyed).toBe(true);
    await expect(connection.exec("true")).rejects.toMatchObject({ failure: "aborted" });
    expect((await other.exec("echo 42")).stdout).toBe("42\n");
  });
  expect(server.logins()).toBe(1);
});

test("a command's output is logged for its own action, not for the one that logged in", async () => {
  const { act } = await sharedLogin();
  await act(async () => {});
  const log = vi.fn();
  await act(
    (connection) => connection.exec("printf 42", { onStdout: (chunk) => logProgress(`${chunk}`) }),
    log,
  );
  expect(log).toHaveBeenCalledWith("progress", "42");
});

test("a login is repeated once after the user was added to the docker group", async () => {
  let stdout = "";
  const fake = { exec: async () => ({ code: 0, stdout, stderr: "" }) } as unknown as Connection;
  const { server, act } = await sharedLogin({ fake });
  const logins = [];
  for (stdout of ["ops\nops\n", "ops\nops\n", "ops\nops docker\n", "ops docker\nops docker\n"]) {
    await act((connection) => connection.exec("true"));
    logins.push(server.logins());
  }
  expect(logins).toEqual([1, 1, 2, 2]);
});
