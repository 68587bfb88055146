import { mkdtemp, rm } from "node:fs/promises";
import { createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Duplex } from "node:stream";
import { Readable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import {
  newKey,
  startAgent,
  startServer,
  type TestAgent,
  type TestServer,
} from "../../../test/support/runtime/ssh-server.js";
import { haveSshd, startSshd } from "../../../test/support/runtime/sshd.js";
import { inScope } from "../scope.js";
import { dial } from "./dial.js";
import { SshPool } from "./pool.js";
import type { SshTarget } from "./target.js";
import type { Connection } from "./types.js";

let agent: TestAgent;
const savedAgent = process.env.SSH_AUTH_SOCK;
beforeAll(async () => {
  agent = await startAgent();
});
afterAll(async () => {
  await agent.close();
});
afterEach(() => {
  if (savedAgent === undefined) delete process.env.SSH_AUTH_SOCK;
  else process.env.SSH_AUTH_SOCK = savedAgent;
});

const servers = [
  { server: "ssh2's server", start: startServer },
  ...(haveSshd ? [{ server: "OpenSSH", start: startSshd }] : []),
];

describe.each(servers)("on $server", ({ start }) => {
  let server: TestServer;
  let pool: SshPool;
  beforeAll(async () => {
    server = await start({ authorized: agent.publicKey });
    process.env.SSH_AUTH_SOCK = agent.socket;
    pool = new SshPool();
  });
  afterAll(async () => {
    await pool.close();
    await server.close();
  });

  const connections: { strategy: string; open: () => Promise<Connection> }[] = [
    {
      strategy: "direct",
      open: async () => pool.link(server.target, { credentials: { agentSocket: agent.socket } }),
    },
    {
      strategy: "shared",
      open: () =>
        new Promise((resolve) => {
          // The scope never ends, so that the connection stays usable.
          void inScope(
            { signal: new AbortController().signal, ssh: pool, log() {} },
            () => new Promise(() => resolve(dial(server.target))),
          );
        }),
    },
  ];

  describe.each(connections)("through a $strategy connection", ({ open }) => {
    let connection: Connection;
    beforeAll(async () => {
      process.env.SSH_AUTH_SOCK = agent.socket;
      connection = await open();
    });

    test("standard output, standard error and exit status are returned separately", async () => {
      expect(await connection.exec("echo out; echo err >&2; exit 7")).toEqual({
        code: 7,
        stdout: "out\n",
        stderr: "err\n",
      });
    });

    test("stdin is forwarded to the command, followed by EOF", async () => {
      expect((await connection.exec("cat; echo END", { stdin: "grüße\n" })).stdout).toBe("grüße\nEND\n");
      expect((await connection.exec("wc -c", { stdin: new Uint8Array(3) })).stdout.trim()).toBe("3");
      expect((await connection.exec("cat", { stdin: Readable.from(["a", "b"]) })).stdout).toBe("ab");
      expect((await connection.exec("cat")).stdout).toBe("");
    });

    test("4 MiB sent to stdin come back unchanged on stdout", async () => {
      const { code, stdout } = await connection.exec("cat", { stdin: "0123456789abcdef".repeat(256 * 1024) });
      expect(code).toBe(0);
      expect(stdout.length).toBe(4 * 1024 * 1024);
      expect(stdout.slice(-16)).toBe("0123456789abcdef");
    });

    test("a command killed by a signal has status 128 + signal", async () => {
      expect((await connection.exec("kill -9 $$")).code).toBe(137);
    });

    test("a command that times out is stopped on the server, and the error names the server and timeout", async () => {
      const pids = (await connection.exec("echo $$")).stdout;
      expect(pids.trim()).toMatch(/^\d+$/);
      await expect(connection.exec("sleep 61", { timeoutSeconds: 0.3 })).rejects.toThrow(
        `${server.target.user}@127.0.0.1:${server.target.port}: the command did not finish within 0.3 s and was stopped`,
      );
      await nothingRuns(connection, "slee[p] 61");
    });

    test("an aborted command is stopped, whether it was only requested, is starting or is running", async () => {
      const ends = [0, 1, 2, 4, 8, 16, 200].map(async (milliseconds) => {
        const abort = new AbortController();
        setTimeout(() => abort.abort(), milliseconds);
        await expect(connection.exec("sleep 62", { signal: abort.signal })).rejects.toThrow(
          /the command was cancelled/,
        );
      });
      await Promise.all(ends);
      await nothingRuns(connection, "slee[p] 62");
    });

    test("a TCP port on the server can be reached", async () => {
      const echo = createServer((socket) => socket.pipe(socket));
      const port = await listening(echo, { host: "127.0.0.1", port: 0 });
      const stream = await connection.connectTcp("127.0.0.1", port);
      expect(await roundTrip(stream, "hello")).toBe("hello");
      echo.close();
    });

    test("the error for a refused TCP connection includes the port", async () => {
      const removed = createServer();
      const port = await listening(removed, { host: "127.0.0.1", port: 0 });
      await new Promise((resolve) => removed.close(resolve));
      await expect(connection.connectTcp("127.0.0.1", port)).rejects.toThrow(
        `cannot open a TCP connection to 127.0.0.1:${port}`,
      );
    });

    test("a Unix socket of the server can be reached", async () => {
      const directory = await mkdtemp(join(tmpdir(), "consortium-echo-"));
      const echo = createServer((socket) => socket.pipe(socket));
      await listening(echo, join(directory, "s"));
      const stream = await connection.connectUnix(join(directory, "s"));
      expect(await roundTrip(stream, "docker")).toBe("docker");
      echo.close();
      await rm(directory, { recursive: true });
    });

    test("30 concurrent commands all run, although the server allows 10 sessions", async () => {
      const all = await Promise.all(
        Array.from({ length: 30 }, (_, i) => connection.exec(`sleep 0.05; echo ${i}`)),
      );
      expect(all.map((result) => Number(result.stdout))).toEqual(Array.from({ length: 30 }, (_, i) => i));
    });
  });

  test("the preceding tests reused one SSH connection per mode (direct, shared)", () => {
    expect(server.logins()).toBe(2);
  });

  test("a lost connection fails the running command and is reopened on the next use", async () => {
    const connection = pool.link(server.target, { credentials: { agentSocket: agent.socket } });
    const running = connection.exec("sleep 3");
    await connection.exec("true");
    const failed = expect(running).rejects.toThrow(/the connection was lost/);
    server.breakConnections();
    await failed;
    expect((await connection.exec("echo again")).stdout).toBe("again\n");
  });

  test("as a jump host, it lets a connection be reopened after the server behind it has rebooted", async () => {
    const behind = await startServer({ authorized: agent.publicKey });
    const connection = pool.link(
      { ...behind.target, jump: server.target },
      { credentials: { agentSocket: agent.socket } },
    );
    await connection.exec("true");
    // Any data in flight would cause a reset, after which the jump host closes the channel itself.
    await sleep(500);
    behind.breakConnections();
    await sleep(1000);
    await expect
      .poll(() => connection.exec("echo again").then(({ stdout }) => stdout, String), { timeout: 10_000 })
      .toBe("again\n");
    await behind.close();
  });

  test("through a jump host, both host keys are verified", async () => {
    const jump = await startServer({ authorized: agent.publicKey });
    const connection = pool.link(
      { ...server.target, jump: jump.target },
      { credentials: { agentSocket: agent.socket } },
    );
    expect((await connection.exec("echo behind")).stdout).toBe("behind\n");
    expect(jump.logins()).toBe(1);
    await expect(
      pool
        .link(
          { ...server.target, jump: { ...jump.target, hostKey: newKey().public } },
          { credentials: { agentSocket: agent.socket } },
        )
        .exec("true"),
    ).rejects.toThrow(`${jump.target.user}@127.0.0.1:${jump.target.port}: host key mismatch`);
    await jump.close();
  });

  test("a different host key of the same type is rejected before login, and the error shows both fingerprints", async () => {
    const before = server.logins();
    const wrong = {
      ...server.target,
      hostKey: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl",
    };
    process.env.SSH_AUTH_SOCK = agent.socket;
    await expect(dial(wrong)).rejects.toThrow(
      /host key mismatch: expected ssh-ed25519 SHA256:\+DiY3wvvV6TuJJhbpZisF\/zLDA0zPMSvHdkr4UvCOqU, received ssh-ed25519 SHA256:[A-Za-z0-9+/]{43}\. /,
    );
    expect(server.logins()).toBe(before);
  });

  test("a host key mismatch is reported if the server has no key of the pinned type", async () => {
    const ecdsa =
      "ecdsa-sha2-nistp256 AAAAE2VjZHNhLXNoYTItbmlzdHAyNTYAAAAIbmlzdHAyNTYAAABBBEmKSENjQEezOmxkZMy7opKgwFB9nkt5YRrYMjNuG5N87uRgg6CLrbo5wAdT/y6v0mKV0U2w0WZ2YB/++Tpockg=";
    process.env.SSH_AUTH_SOCK = agent.socket;
    await expect(dial({ ...server.target, hostKey: ecdsa })).rejects.toThrow(
      /host key mismatch: expected ecdsa-sha2-nistp256 SHA256:p2QAMXNIC1TJYWeIOttrVc98\/R1BUFWu3\/LiyKgUfQM, received no key of that type/,
    );
  });

  test("the error for an unauthorised key identifies the key", async () => {
    const otherAgent = await startAgent();
    process.env.SSH_AUTH_SOCK = otherAgent.socket;
    await expect(dial(server.target)).rejects.toThrow(
      /the server rejected all credentials \(tried agent key SHA256:[A-Za-z0-9+/]{43}\)/,
    );
    await otherAgent.close();
  });
});

describe("a server that allows only 3 sessions", () => {
  test("runs all commands, because the client retries refused sessions", async () => {
    const server = await startServer({ authorized: agent.publicKey, maxSessions: 3 });
    const pool = new SshPool();
    const connection = pool.link(server.target, { credentials: { agentSocket: agent.socket } });
    const all = await Promise.all(Array.from({ length: 12 }, (_, i) => connection.exec(`echo ${i}`)));
    expect(all.map((result) => Number(result.stdout))).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]);
    await pool.close();
    await server.close();
  });
});

describe("the error explains the cause", () => {
  const nowhere: SshTarget = { host: "127.0.0.1", port: 1, user: "root", hostKey: newKey().public };

  test("when there is no agent", async () => {
    delete process.env.SSH_AUTH_SOCK;
    await expect(dial(nowhere)).rejects.toThrow(
      /^root@127\.0\.0\.1:1: there is no ssh agent \(SSH_AUTH_SOCK is not set\)\. Start one/,
    );
  });

  test("when the agent's socket is missing", async () => {
    process.env.SSH_AUTH_SOCK = "/nonexistent/agent";
    await expect(dial(nowhere)).rejects.toThrow(/the ssh agent at \/nonexistent\/agent does not respond/);
  });

  test("when the port is still closed after the configured number of attempts", async () => {
    const pool = new SshPool();
    await expect(
      pool.connection(nowhere, { attempts: 3, credentials: { agentSocket: agent.socket } }),
    ).rejects.toThrow(/^root@127\.0\.0\.1:1: cannot be reached \(ECONNREFUSED\)\. .* \(tried 3 times\)$/);
  });

  test("when the host key is invalid", async () => {
    await expect(new SshPool().connection({ ...nowhere, hostKey: "ssh-ed25519" })).rejects.toThrow(
      /^root@127\.0\.0\.1:1: the host key is not a public key of the form/,
    );
    await expect(new SshPool().connection({ ...nowhere, hostKey: "ssh-dss AAAA" })).rejects.toThrow(
      /has type ssh-dss/,
    );
  });

  test("when the server sends nothing until the attempt times out", async () => {
    const silent = createServer(() => {});
    const port = await listening(silent, { host: "127.0.0.1", port: 0 });
    await expect(
      new SshPool().connection(
        { ...nowhere, port },
        { attempts: 1, perDialSeconds: 0.3, credentials: { agentSocket: agent.socket } },
      ),
    ).rejects.toThrow(/no SSH session was established within 0\.3 s/);
    silent.close();
  });
});

/** Waits until no process matches. A stopped command fails immediately, but its remote process exits later. */
async function nothingRuns(connection: Connection, pattern: string): Promise<void> {
  const count = async () => (await connection.exec(`ps ax -o args= | grep -c '^${pattern}$'`)).stdout.trim();
  await expect.poll(count, { timeout: 20_000 }).toBe("0");
}

async function listening(server: Server, at: string | { host: string; port: number }): Promise<number> {
  await new Promise<void>((resolve) => server.listen(at, () => resolve()));
  const address = server.address();
  return address !== null && typeof address === "object" ? address.port : 0;
}

async function roundTrip(stream: Duplex, text: string): Promise<string> {
  const response = new Promise<string>((resolve) =>
    stream.once("data", (chunk: Buffer) => resolve(chunk.toString())),
  );
  stream.resume();
  stream.write(text);
  const observed = await response;
  stream.destroy();
  return observed;
}

test.runIf(haveSshd).each([
  { option: "KexAlgorithms", theirs: "sntrup761x25519-sha512@openssh.com", more: [] },
  { option: "Ciphers", theirs: "3des-cbc", more: [] },
  { option: "MACs", theirs: "umac-128@openssh.com", more: ["Ciphers aes256-ctr"] },
])(
  "a failed negotiation of $option is permanent, and each listed algorithm ends it",
  async ({ option, theirs, more }) => {
    process.env.SSH_AUTH_SOCK = agent.socket;
    const logIn = async (algorithms: string) => {
      const sshd = await startSshd({
        authorized: agent.publicKey,
        settings: [`${option} ${algorithms}`, ...more],
      });
      return dial(sshd.target)
        .then(
          (connection) => connection.close(),
          (error: unknown) => error,
        )
        .finally(() => sshd.close());
    };
    const error = await logIn(theirs);
    expect(error).toMatchObject({ failure: "negotiation" });
    const [, listed = ""] = new RegExp(`to ${option} .*sshd: (.*)`).exec(String(error)) ?? [];
    for (const ours of listed.split(", ")) expect(await logIn(`${theirs},${ours}`), ours).toBeUndefined();
  },
  120_000,
);
