import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { describe, expect, onTestFinished, test } from "vitest";
import {
  acceptedLine,
  awaitedFile,
  lacksCrlsCommand,
  progressFile,
  storeCommand,
  withAwaited,
} from "./peer-start.js";

/**
 * A stub that records where it listens, and on the loopback address runs until it is stopped. An orderer at `HOST:7050`
 * responds if the file `HOST` exists, which has a configuration block that starts with its number.
 */
const peer = `#!/bin/sh
cd "\${0%/*}"
case $2 in
  getinfo) [ -s starts ] || exit 1
    [ -e height ] || { echo "Error: access denied for [GetChainInfo][trade]"; exit 1; }
    echo "Blockchain info: {\\"height\\":$(cat height),\\"currentBlockHash\\":\\"x\\"}" ;;
  fetch) echo $9 >>dialled; cp \${9%:*} $4 && echo "Retrieving last config block: $(head -n 1 $4)" >&2 ;;
  list) [ -e starts ] ;;
  join) [ ! -e refuses ] && mkdir -p ledgersData/chains/chains/trade && cp $4 ledgersData/chains/chains/trade/blockfile_000000 ;;
  start) ls $CORE_PEER_MSPCONFIGPATH/* >>msps; echo $CORE_PEER_LISTENADDRESS >>starts
    case $CORE_PEER_LISTENADDRESS in 127.*) [ ! -e crash ] && exec sleep 60 ;; esac ;;
esac`;

const ledger = "ledgersData/chains/chains/trade";
const channel = ".consortium-channels/trade";
const closed = "127.255.0.1:7051\n";
const open = "10.0.0.1:7051\n";

const crl = (signature: string) =>
  `\x12\xff-----BEGIN X509 CRL-----\nMIIB\n${signature}\nAg==\n-----END X509 CRL-----\n\0`;
const earlier = crl("first+signature");
const latest = crl("second/signature");

/** A peer at height 3 that has the earlier CRL. */
const joined = { [`${ledger}/blockfile_000000`]: earlier, height: "3" };
const orderers = { [`${channel}/orderers`]: "o0:7050 o0\no1:7050 o1\no2:7050 o2\n" };
const revoked = { ...orderers, o0: `9\n${latest}`, o1: `9\n${latest}`, o2: `9\n${latest}` };

function volumeWith(files: Readonly<Record<string, string>>) {
  const volume = mkdtempSync(join(tmpdir(), "peer-"));
  onTestFinished(() => rmSync(volume, { recursive: true }));
  const at = (file: string) => join(volume, file);
  const write = (file: string, content: string) => {
    mkdirSync(dirname(at(file)), { recursive: true });
    writeFileSync(at(file), content, { mode: 0o755 });
  };
  const all = { peer, "msp/config.yaml": "", "msp/signcerts/cert.pem": "", ...files };
  for (const [file, content] of Object.entries(all)) write(file, content);
  const run = (command: string[], input = "") => {
    const env = {
      PATH: `${volume}:${process.env.PATH}`,
      CORE_PEER_LISTENADDRESS: open.trim(),
      CORE_PEER_MSPCONFIGPATH: at("msp"),
    };
    const child = spawn("env", command, { env });
    onTestFinished(() => void child.kill());
    child.stdin.end(input);
    return { child, ended: once(child, "close"), stdout: text(child.stdout), stderr: text(child.stderr) };
  };
  const read = (file: string) => readFileSync(at(file), "utf8");
  return {
    volume,
    at,
    write,
    read,
    run,
    start: (paused: string[] = []) => run(withAwaited(["peer", "node", "start"], paused, volume)),
    waitsWith: (progress: string) =>
      expect.poll(() => read(progressFile), { timeout: 30_000 }).toContain(`trade: ${progress}`),
  };
}

test.each([
  { source: "a command", files: { [awaitedFile]: "trade 10\n" } },
  { source: "its orderers", files: revoked },
  { source: "the only orderer that responds", files: { ...orderers, o2: revoked.o2 } },
  { source: "two orderers, although one has older data", files: { ...revoked, o0: `1\n${earlier}` } },
  { source: "two orderers, although one claims more", files: { ...revoked, o0: `999\n${latest}` } },
])("a peer listens for clients only after it has the height from $source", async ({ files }) => {
  const { start, waitsWith, at, read, write } = volumeWith({ ...joined, ...files });
  const { ended } = start();
  await waitsWith("height 3 of 10");
  expect(read("starts")).toBe(closed);
  write("height", "10");
  expect(await ended).toEqual([0, null]);
  expect(read("starts")).toBe(closed + open);
  expect([awaitedFile, progressFile].map(at).filter(existsSync)).toEqual([]);
});

test.each(["stopped", "crashed"])(
  "a waiting peer that has %s waits again, even without orderers",
  async (how) => {
    const { start, waitsWith, read } = volumeWith({
      ...joined,
      ...revoked,
      ...(how === "crashed" && { crash: "" }),
    });
    const { child, ended } = start();
    if (how === "stopped") await waitsWith("height 3 of 10").then(() => child.kill());
    await ended;
    expect([read("starts"), read(awaitedFile)]).toEqual([closed, "trade 10\n"]);
  },
);

test.each([
  { when: "has no record of its orderers", files: {} },
  { when: "reaches no orderer", files: orderers },
  { when: "is in a channel without CRLs", files: { ...orderers, o0: "9\n" } },
  {
    when: "has the CRL in its newest block file",
    files: { ...revoked, [`${ledger}/blockfile_000001`]: latest },
  },
  { when: "may serve revoked keys", files: { ...revoked, [awaitedFile]: `${acceptedLine}\n` } },
  {
    when: "has paused the channel",
    files: { ...revoked, [awaitedFile]: "trade 10\nother 10\n" },
    paused: ["trade"],
  },
])("a peer starts only once if it $when", async ({ files, paused }) => {
  const { start, read } = volumeWith({ ...joined, ...files });
  expect(await start(paused).ended).toEqual([0, null]);
  expect(read("starts")).toBe(open);
});

test("a CRL in an older block file costs only one additional start", async () => {
  const { start, read } = volumeWith({ ...joined, ...revoked, height: "10" });
  await start().ended;
  await start().ended;
  expect(read("starts")).toBe(closed + open + open);
});

test("an acceptance that no start has used expires", async () => {
  const { start, waitsWith, at } = volumeWith({ ...joined, ...revoked, [awaitedFile]: `${acceptedLine}\n` });
  utimesSync(at(awaitedFile), 1e9, 1e9);
  const { child, ended } = start();
  await waitsWith("height 3 of 10");
  child.kill();
  await ended;
});

test("an orderer that does not respond is dialled once for all channels, and the log says so", async () => {
  const other = {
    "ledgersData/chains/chains/other/blockfile_000000": "",
    ".consortium-channels/other/orderers": "o1:7050 o1\n",
  };
  const { start, read } = volumeWith({ ...joined, ...orderers, ...other });
  expect(await start().stderr).toContain("no orderer of trade has delivered its revocations");
  expect(read("dialled")).toBe("o1:7050\no0:7050\no2:7050\n");
});

test("a peer that is denied its height waits until its block files have the CRLs", async () => {
  const { start, waitsWith, write, read } = volumeWith({
    [`${ledger}/blockfile_000000`]: earlier,
    ...revoked,
  });
  const { ended } = start();
  await waitsWith("has read");
  write(`${ledger}/blockfile_000001`, latest);
  write(`${ledger}/blockfile_000002`, "");
  expect(await ended).toEqual([0, null]);
  expect(read("starts")).toBe(closed + open);
});

describe("a peer that has block 0 of another channel", () => {
  const block = { [`${channel}/block`]: "block 0", height: "1" };

  test("joins it as its own admin, and serves with its own MSP after the replay", async () => {
    const { start, waitsWith, write, read, at } = volumeWith({ ...revoked, ...block });
    const { ended } = start();
    await waitsWith("height 1 of 10");
    expect([read("starts"), read(`${ledger}/blockfile_000000`)]).toEqual([closed, "block 0"]);
    expect(read("msps")).toMatch(/^\S+admincerts:\ncert.pem\n\n\S+signcerts:\ncert.pem\n$/);
    write("msps", "");
    write("height", "10");
    expect(await ended).toEqual([0, null]);
    expect(read("msps")).toMatch(/^\S+config.yaml\n\n\S+signcerts:\ncert.pem\n$/);
    expect(existsSync(at(`${channel}/block`))).toBe(false);
  });

  test.each([
    { when: "no orderer responds", files: orderers },
    { when: "the join is refused", files: { ...revoked, refuses: "" } },
  ])("serves without it if $when", async ({ files }) => {
    const { start, read, at } = volumeWith({ ...files, ...block });
    expect(await start().ended).toEqual([0, null]);
    expect(read("starts").endsWith(open)).toBe(true);
    expect([ledger, `${channel}/block`].map(at).filter(existsSync)).toEqual([]);
  });
});

test.each([
  { has: "an earlier CRL", block: earlier, files: revoked, code: 0, output: "lacks\n" },
  { has: "the latest CRL", block: latest, files: revoked, code: 0, output: "" },
  { has: "no orderer that responds", block: latest, files: orderers, code: 1, output: "" },
])("the comparison for a channel whose block 0 has $has", async ({ block, files, code, output }) => {
  const { run, volume } = volumeWith(files);
  const { ended, stdout } = run(lacksCrlsCommand("trade", volume), block);
  expect([(await ended)[0], await stdout]).toEqual([code, output]);
});

test("a stored file is where the start script reads it", async () => {
  const { run, volume, read } = volumeWith({});
  await run(storeCommand("trade", "orderers", volume), "o0:7050 o0\n").ended;
  expect(read(`${channel}/orderers`)).toBe("o0:7050 o0\n");
});
