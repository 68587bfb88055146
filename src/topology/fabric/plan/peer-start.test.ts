import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { awaitedFile, progressFile, withAwaited } from "./peer-start.js";

/** Records where it listens. On the loopback address, it runs until it is stopped. */
const peer = `#!/bin/sh
cd "\${0%/*}"
case $2 in
  getinfo) echo "Blockchain info: {\\"height\\":$(cat height),\\"currentBlockHash\\":\\"x\\"}" ;;
  start) echo $CORE_PEER_LISTENADDRESS >>starts; case $CORE_PEER_LISTENADDRESS in 127.*) [ ! -e crash ] && exec sleep 30 ;; esac ;;
esac`;

function start(awaited: string, { paused = [] as string[], crashes = false } = {}) {
  const volume = mkdtempSync(join(tmpdir(), "peer-"));
  const at = (file: string) => join(volume, file);
  mkdirSync(at("ledgersData/chains/chains/trade"), { recursive: true });
  writeFileSync(at("peer"), peer, { mode: 0o755 });
  writeFileSync(at("height"), "3");
  writeFileSync(at(awaitedFile), awaited);
  if (crashes) writeFileSync(at("crash"), "");
  const env = { PATH: `${volume}:${process.env.PATH}`, CORE_PEER_LISTENADDRESS: "10.0.0.1:7051" };
  const child = spawn("env", withAwaited(["peer", "node", "start"], paused, volume), { env });
  onTestFinished(() => {
    child.kill();
    rmSync(volume, { recursive: true });
  });
  const read = (file: string) => readFileSync(at(file), "utf8");
  return { child, ended: once(child, "close"), at, read };
}

const waiting = (read: (file: string) => string) =>
  expect.poll(() => read(progressFile), { timeout: 30_000 }).toContain("trade: height 3 of 10");

test("a peer listens for clients only after it has the awaited height", async () => {
  const { ended, at, read } = start("trade 10\n");
  await waiting(read);
  expect(read("starts")).toBe("127.255.0.1:7051\n");
  writeFileSync(at("height"), "10");
  expect(await ended).toEqual([0, null]);
  expect(read("starts")).toBe("127.255.0.1:7051\n10.0.0.1:7051\n");
  expect([awaitedFile, progressFile].map(at).filter(existsSync)).toEqual([]);
});

test.each(["stopped", "crashed"])("a waiting peer that has %s waits again at its next start", async (how) => {
  const { child, ended, read } = start("trade 10\n", { crashes: how === "crashed" });
  if (how === "stopped") await waiting(read).then(() => child.kill());
  await ended;
  expect([read("starts"), read(awaitedFile)]).toEqual(["127.255.0.1:7051\n", "trade 10\n"]);
});

test("a peer does not wait for a channel that it has paused or not joined", async () => {
  const { ended, read } = start("trade 10\nother 10\n", { paused: ["trade"] });
  await ended;
  expect(read("starts")).toBe("10.0.0.1:7051\n");
});
