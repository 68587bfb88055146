import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer, type Server, type Socket } from "node:net";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { afterEach, expect, test, vi } from "vitest";

const script = fileURLToPath(new URL("dial.sh", import.meta.url));
let server: Server | undefined;
afterEach(() => server?.close());

/** Starts a server that uses one handler per connection, in order. The last handler serves all further connections. */
async function listen(...ways: ((socket: Socket) => void)[]): Promise<string> {
  let count = 0;
  server = createServer((socket) => {
    socket.on("error", () => {});
    ways[Math.min(count++, ways.length - 1)]?.(socket);
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const at = server.address();
  if (at === null || typeof at === "string") throw new Error("no port");
  return String(at.port);
}

/** Returns the number of open connections. */
function connections(): Promise<number> {
  return new Promise((resolve, reject) => {
    server?.getConnections((error, count) => (error ? reject(error) : resolve(count)));
  });
}

const closeImmediately = (socket: Socket) => socket.end();
const refuse = (socket: Socket) => socket.end("Exceeded MaxStartups\r\n");
/** Sends the SSH banner and echoes all input. */
const serve = (socket: Socket) => {
  socket.write("SSH-2.0-OpenSSH_9.2\r\n");
  socket.pipe(socket);
};

/** Runs the script and returns its stdout, stderr and exit code. Like ssh, it closes stdin only after stdout ends. */
async function dial(words: readonly string[]) {
  const child = spawn("bash", [script, ...words]);
  child.stdin.on("error", () => {});
  const closed = once(child, "close");
  // Node.js discards unread output when the script exits, which in bash 3.2 precedes the error message.
  const output = text(child.stderr);
  const read = await text(child.stdout);
  child.stdin.end();
  const [code] = (await closed) as [number];
  return { read, reported: await output, code };
}

test("arbitrary bytes are relayed in both directions", async () => {
  const port = await listen((socket) => {
    serve(socket);
    socket.on("end", () => socket.end());
  });
  const bytes = "\u0000\u0001\r\n\\x\n no line end";
  const child = spawn("bash", [script, "tcp", "127.0.0.1", port]);
  let read = "";
  child.stdout.on("data", (chunk) => {
    read += String(chunk);
    // Like ssh, close stdin after the expected data has arrived.
    if (read.endsWith("no line end")) child.stdin.end();
  });
  child.stdin.write(bytes);
  const [code] = (await once(child, "close")) as [number];
  expect({ read, code }).toEqual({ read: `SSH-2.0-OpenSSH_9.2\r\n${bytes}`, code: 0 });
});

test("the connection is retried when the server closes it before the banner", async () => {
  const last = (socket: Socket) => socket.end("SSH-2.0-x\r\nbye");
  const port = await listen(closeImmediately, refuse, closeImmediately, last);
  expect(await dial(["tcp", "127.0.0.1", port])).toEqual({ read: "SSH-2.0-x\r\nbye", reported: "", code: 0 });
});

test("a disconnect by the server is passed on to ssh even while standard input is still open", async () => {
  const port = await listen((socket) => socket.end("SSH-2.0-x\r\n"));
  const child = spawn("bash", [script, "tcp", "127.0.0.1", port]);
  // Standard input stays open and idle, so only the server can end the output.
  expect(await text(child.stdout)).toBe("SSH-2.0-x\r\n");
  child.stdin.end();
  await once(child, "close");
});

test("no process or connection remains after ssh exits on a rejected login", async () => {
  const port = await listen(serve);
  const child = spawn("bash", [script, "tcp", "127.0.0.1", port], { detached: true });
  // This event fires after every process that could write to ssh has exited.
  const closed = once(child, "close", { signal: AbortSignal.timeout(5000) });
  await once(child.stdout, "data");
  child.kill("SIGHUP");
  child.stdin.end();
  try {
    await closed;
  } catch (error) {
    process.kill(-(child.pid ?? 0), "SIGKILL");
    throw error;
  }
  await vi.waitFor(async () => expect(await connections()).toBe(0));
});

test("a refused connection is reported immediately and not retried", async () => {
  const port = await listen(serve);
  server?.close();
  expect(await dial(["tcp", "127.0.0.1", port])).toEqual({
    read: "",
    reported: `no connection to 127.0.0.1 port ${port}: Connection refused\n`,
    code: 255,
  });
});

test("a name resolution failure is reported", async () => {
  // An invalid name fails without a DNS query. The resolver's message differs between machines.
  const { reported, code } = await dial(["tcp", "no..name", "22"]);
  expect(reported).toMatch(/^no connection to no\.\.name port 22: .*[Nn]ame.*\n$/);
  expect(code).toBe(255);
});

test("a proxy command is retried while it exits with 0, as ssh -W does when the server disconnects", async () => {
  const last = (socket: Socket) => socket.end("SSH-2.0-x\r\nbye");
  const port = await listen(closeImmediately, closeImmediately, last);
  const command = ["bash", "-c", 'exec 5<>"/dev/tcp/127.0.0.1/$0"; cat <&5', port];
  expect(await dial(["through", ...command])).toEqual({ read: "SSH-2.0-x\r\nbye", reported: "", code: 0 });
});

test("a rejected login at the jump host is reported once and not retried", async () => {
  const command = ["sh", "-c", "echo 'ops@jump: Permission denied (publickey).' >&2; exit 255"];
  expect(await dial(["through", ...command])).toEqual({
    read: "",
    reported: "ops@jump: Permission denied (publickey).\n",
    code: 255,
  });
});

// The other tests run the `bash` on the PATH, which is 3.2 only on macOS.
test.each([
  {
    feature: "a builtin of bash 4",
    pattern: /\b(coproc|mapfile|readarray|wait -n|(declare|local) -[Agn])\b/,
  },
  { feature: "a variable of bash 4 or 5", pattern: /BASHPID|EPOCH(SECONDS|REALTIME)|SRANDOM/ },
  { feature: "an operator of bash 4", pattern: /&>>|\|&|;;?&|\{\w+\}[<>]|\$\{\w+(\^|,|@)/ },
])("the script does not use $feature", ({ pattern }) => {
  expect(readFileSync(script, "utf8")).not.toMatch(pattern);
});
