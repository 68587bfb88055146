import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { Duplex } from "node:stream";
import { afterEach, describe, expect, test } from "vitest";
import { useLimits } from "../../test/support/runtime/limits.js";
import { exchange, http, httpGet, httpPost, persistentPost, shortReason } from "./exchange.js";

let server: Server | undefined;
afterEach(() => {
  server?.close();
});

/** Starts a server with this handler and connects to it. */
async function to(serve: (client: Socket) => void): Promise<Socket> {
  server = createServer(serve);
  await new Promise<void>((resolve) => server?.listen(0, "127.0.0.1", resolve));
  return connect((server.address() as AddressInfo).port, "127.0.0.1");
}

describe("an exchange", () => {
  test("collects chunks until the server closes the connection", async () => {
    const socket = await to((client) => {
      client.once("data", () => {
        client.write("one ");
        setTimeout(() => client.end("two"), 20);
      });
    });
    expect((await exchange(socket, "srvr")).toString()).toBe("one two");
  });

  test("ends as soon as the response is complete, even if the connection stays open", async () => {
    const socket = await to((client) => client.once("data", () => client.write("abcd")));
    expect((await exchange(socket, "x", () => 4)).toString()).toBe("abcd");
    expect(socket.destroyed).toBe(true);
  });
});

describe("an endless response", () => {
  useLimits({ outputBytes: 1024 * 1024 });
  test("is an error", async () => {
    const socket = await to((client) => {
      client.on("error", () => {});
      const more = () => {
        while (client.writable && client.write(Buffer.alloc(64 * 1024)));
      };
      client.on("drain", more);
      more();
    });
    await expect(exchange(socket, "x")).rejects.toThrow("the response is larger than 1 MiB");
  });
});

describe("HTTP", () => {
  test("a protocol upgrade is an error", async () => {
    const upgrade = "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\n";
    const socket = await to((client) => client.once("data", () => client.write(upgrade)));
    await expect(httpGet(socket, "x", "/")).rejects.toThrow("closed the connection without a response");
  });

  test("a request returns the status and body of the response", async () => {
    const socket = await to((client) =>
      client.once("data", (request) => {
        const [line] = request.toString().split("\r\n");
        client.end(`HTTP/1.0 503 Busy\r\nContent-Type: text/plain\r\n\r\nyou sent ${line}`);
      }),
    );
    expect(await httpGet(socket, "x", "/metrics")).toEqual({
      status: 503,
      body: "you sent GET /metrics HTTP/1.1",
    });
  });

  test("a request fails if the server closes the connection or responds in another protocol", async () => {
    await expect(
      httpGet(await to((client) => client.once("data", () => client.end())), "x", "/"),
    ).rejects.toThrow("closed the connection without a response");
    server?.close();
    await expect(
      httpGet(await to((client) => client.once("data", () => client.end("SSH-2.0-x\r\n"))), "x", "/"),
    ).rejects.toThrow("not an HTTP response");
  });
});

describe("HTTP over a stream that is not a socket", () => {
  useLimits({ answerSeconds: 0.2, outputBytes: 1024 * 1024 });
  const ok = "HTTP/1.1 200 OK\r\n";

  /** Returns a stream that records the request, sends `response`, and then ends, fails or stays open. */
  function peer(response: string, next: "ends" | "fails" | "stays open") {
    const written: Buffer[] = [];
    const stream = new Duplex({
      read() {},
      write(chunk: Buffer, _encoding, done) {
        written.push(chunk);
        done();
      },
    });
    setImmediate(() => {
      stream.push(response);
      if (next === "ends") stream.push(null);
      if (next === "fails") setImmediate(() => stream.destroy(new Error("connection reset")));
    });
    return Object.assign(stream, { request: () => Buffer.concat(written).toString() });
  }

  test.each([
    { sends: `${ok}Content-Length: 12\r\n\r\nheight 12345`, next: "stays open" },
    { sends: `${ok}Content-Length: 12\r\nConnection: keep-alive\r\n\r\nheight 12345`, next: "stays open" },
    { sends: `${ok}Content-Length: 12\r\nConnection: close\r\n\r\nheight 12345 and more`, next: "ends" },
    { sends: `${ok}Transfer-Encoding: chunked\r\n\r\nc\r\nheight 12345\r\n0\r\n\r\n`, next: "stays open" },
    { sends: `${ok}\r\nheight 12345`, next: "ends" },
  ] as const)("the response $sends is read from a server that then $next", async ({ sends, next }) => {
    const stream = peer(sends, next);
    expect(await httpGet(stream, "x", "/")).toEqual({ status: 200, body: "height 12345" });
    expect(stream.destroyed).toBe(true);
  });

  test.each([
    {
      sends: `${ok}Content-Length: 12\r\n\r\nheight 12`,
      next: "ends",
      error: "before the end of the response",
    },
    {
      sends: `${ok}Transfer-Encoding: chunked\r\n\r\n9\r\nheight 12\r\n`,
      next: "ends",
      error: "before the end of the response",
    },
    { sends: `${ok}\r\nheight 12`, next: "fails", error: "connection reset" },
    { sends: `${ok}\r\nheight 12`, next: "stays open", error: "no response within 0.2 s" },
  ] as const)(
    "the truncated response $sends is an error if the stream then $next",
    async ({ sends, next, error }) => {
      const stream = peer(sends, next);
      await expect(httpGet(stream, "x", "/")).rejects.toThrow(error);
      expect(stream.destroyed).toBe(true);
    },
  );

  test("a body above the size limit is an error", async () => {
    const stream = peer(`${ok}\r\n${"x".repeat(1024 * 1024 + 1)}`, "stays open");
    await expect(httpGet(stream, "x", "/")).rejects.toThrow("the response is larger than 1 MiB");
  });

  test("a request can have a lower size limit", async () => {
    const stream = peer(`${ok}\r\n${"x".repeat(512 * 1024 + 1)}`, "stays open");
    await expect(http(stream, { maxBytes: 512 * 1024 })).rejects.toThrow("larger than 0.5 MiB");
  });

  test("a request includes its credentials and the body's length in bytes", async () => {
    const get = peer(`${ok}\r\n`, "ends");
    const post = peer(`${ok}\r\n`, "ends");
    await Promise.all([
      httpGet(get, "x", "/", { user: "a", password: "b" }),
      httpPost(post, "x", "/", '"é"'),
    ]);
    expect(get.request()).toContain("\r\nAuthorization: Basic YTpi\r\n");
    expect(post.request()).toBe(
      'POST / HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: 4\r\nConnection: close\r\n\r\n"é"',
    );
  });
});

test("the error for a refused port forward is shortened, and other errors are reported in full", () => {
  const refused = new Error(
    "root@10.0.1.11:22: cannot open a TCP connection to 10.0.1.11:2181 ((SSH) Channel open failure: Connection refused); check that the service is listening on that address",
  );
  expect(shortReason(refused)).toBe("connection refused");
  expect(shortReason(new Error("no response within 5 s"))).toBe("no response within 5 s");
});

describe("a persistent connection", () => {
  useLimits({ answerSeconds: 1 });
  const ok = (header = "") => `HTTP/1.1 200 OK\r\n${header}Content-Length: 2\r\n\r\nok`;

  /** Returns the client, and the connections that it has opened. @param respond gets the number of the connection */
  function posting(respond: (socket: Duplex, nth: number) => void) {
    const sockets: Duplex[] = [];
    const post = persistentPost("node", async () => {
      const nth = sockets.length;
      const socket: Duplex = new Duplex({
        read() {},
        write(chunk: Buffer, _encoding, done) {
          if (chunk.includes("{}")) setImmediate(respond, socket, nth);
          done();
        },
      });
      sockets.push(socket);
      return socket;
    });
    return { sockets, post: async () => (await post("{}")).body };
  }

  test("serves consecutive and overlapping calls, and is closed once idle", async () => {
    const { sockets, post } = posting((socket) => socket.push(ok()));
    expect([await post(), ...(await Promise.all([post(), post()]))]).toEqual(["ok", "ok", "ok"]);
    expect(sockets).toHaveLength(1);
    await once(sockets[0] ?? expect.unreachable(), "close");
    expect(await post()).toBe("ok");
  });

  test("is opened again if the server closes it after each response", async () => {
    const { sockets, post } = posting((socket) => socket.push(ok("Connection: close\r\n")));
    expect(await Promise.all([post(), post()])).toEqual(["ok", "ok"]);
    expect(sockets).toHaveLength(2);
  });

  test("costs one timeout on a frozen server, and the next call starts again", async () => {
    const { sockets, post } = posting((socket, nth) => nth > 0 && socket.push(ok()));
    const errors = await Promise.all([post().catch(String), post().catch(String)]);
    expect(errors).toEqual(Array(2).fill("Error: no response within 1 s"));
    expect(sockets.map(({ destroyed }) => destroyed)).toEqual([true]);
    expect(await post()).toBe("ok");
  });
});
