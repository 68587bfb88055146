import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { afterEach, describe, expect, test } from "vitest";
import { exchange, httpGet, shortReason } from "./exchange.js";
import { useLimits } from "./testing.js";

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

  test("ends as soon as the response is complete, although the connection stays open", async () => {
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
  test("returns the status and body", async () => {
    const socket = await to((client) =>
      client.once("data", (request) => {
        const [line] = request.toString().split("\r\n");
        client.end(`HTTP/1.0 503 Busy\r\nContent-Type: text/plain\r\n\r\nyou sent ${line}`);
      }),
    );
    expect(await httpGet(socket, "x", "/metrics")).toEqual({
      status: 503,
      body: "you sent GET /metrics HTTP/1.0",
    });
  });

  test("a closed connection and another protocol are errors", async () => {
    await expect(
      httpGet(await to((client) => client.once("data", () => client.end())), "x", "/"),
    ).rejects.toThrow("closed the connection without a response");
    server?.close();
    await expect(
      httpGet(await to((client) => client.once("data", () => client.end("SSH-2.0-x\r\n"))), "x", "/"),
    ).rejects.toThrow("not an HTTP response");
  });
});

test("a refused port forward is shortened, and other failures are reported in full", () => {
  const refused = new Error(
    "root@10.0.1.11:22: cannot open a TCP connection to 10.0.1.11:2181 ((SSH) Channel open failure: Connection refused); check that the service listens there",
  );
  expect(shortReason(refused)).toBe("connection refused");
  expect(shortReason(new Error("no response within 5 s"))).toBe("no response within 5 s");
});
