import { spawn } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build } from "esbuild";
import { afterAll, beforeAll, expect, test } from "vitest";
import { root } from "../../../../src/runtime/checkout.js";
import { tryRun } from "../../../../src/runtime/process.js";
import { nodeBundle } from "../../../tools/bundle.js";
import { type TestChain, writeChain } from "../testing/chain.js";
import { namesText } from "./commands.js";
import { consoleSettings } from "./settings.js";

const toml = (peer: string) => `[cryptoMaterial]
certPath = "conf"                           # The certification path
[network]
peers=["${peer}"]    # The peer list to connect
[account]
keyStoreDir = "account"
accountFileFormat = "pem"
[threadPool]
maxBlockingQueueSize = "102400"
`;

test("config.toml in upstream's format is parsed", () => {
  expect(consoleSettings(toml("10.0.0.1:20200"))).toEqual({
    peers: ["10.0.0.1:20200"],
    authority: "conf/ca.crt",
    certificate: "conf/sdk.crt",
    key: "conf/sdk.key",
  });
});

test.each([
  ["an unknown key", "keyStoreDir", "keyDir", "account.keyDir is unknown"],
  ["no peers", "peers", "# peers", "network.peers is empty"],
  ["a peer without port", "10.0.0.1:20200", "10.0.0.1", "network.peers: 10.0.0.1 is not host:port"],
  ["an unquoted string", '"conf"', "conf", "conf/config.toml:2: conf is not a double-quoted string"],
])("config.toml with %s is rejected", (_, from, to, message) => {
  expect(() => consoleSettings(toml("10.0.0.1:20200").replace(from, to))).toThrow(message);
});

test("queryCNS prints the same format as the real console", () => {
  expect(namesText([{ version: "1.0", address: "0xf485b9ccfffa668f4d7fac37c81c0cd63408188c" }])).toBe(
    `---------------------------------------------------------------------------------------------
* contract address: 0xf485b9ccfffa668f4d7fac37c81c0cd63408188c
* contract version: 1.0
---------------------------------------------------------------------------------------------
`,
  );
});

const location = mkdtempSync(join(tmpdir(), "stub-console-"));
const children: ReturnType<typeof spawn>[] = [];
let chain: TestChain;

beforeAll(async () => {
  await build({
    ...nodeBundle,
    absWorkingDir: root,
    entryPoints: { node: "dev/lab/stubs/fisco/main.ts", console: "dev/lab/stubs/fisco-console/main.ts" },
    outdir: location,
    outExtension: { ".js": ".mjs" },
  });
  chain = await writeChain(location, [[], [0]]);
  for (const { folder } of chain.nodes)
    children.push(
      spawn(process.execPath, [join(location, "node.mjs"), "-c", "config.ini"], {
        cwd: folder,
        stdio: "inherit",
      }),
    );
  cpSync(chain.sdk, join(location, "console", "conf"), { recursive: true });
  writeFileSync(
    join(location, "console", "conf", "config.toml"),
    toml(`127.0.0.1:${chain.nodes[1]?.ports.channel}`),
  );
  mkdirSync(join(location, "console", "contracts", "solidity"), { recursive: true });
  writeFileSync(
    join(location, "console", "contracts", "solidity", "HelloWorld.sol"),
    "contract HelloWorld {}\n",
  );
}, 60_000);
afterAll(() => {
  for (const child of children) child.kill("SIGTERM");
});

function runConsole(args: [string, ...string[]], stdin?: string) {
  return tryRun([process.execPath, join(location, "console.mjs"), ...args], {
    cwd: join(location, "console"),
    timeoutSeconds: 60,
    ...(stdin === undefined ? {} : { stdin }),
  });
}

test("the console reads commands from standard input, deploys a contract to a two-node chain and queries it", async () => {
  let response = "";
  for (let tries = 0; tries < 40 && !response.includes("contract address"); tries++) {
    ({ stdout: response } = await runConsole(["interactive", "1"], "deployByCNS HelloWorld 1.0\n"));
    if (!response.includes("contract address")) await new Promise((resolve) => setTimeout(resolve, 500));
  }
  expect(response).toMatch(
    /\[group:1\]> transaction hash: 0x[0-9a-f]{64}\ncontract address: 0x[0-9a-f]{40}\n\{\n {4}"code":1,/,
  );
  const address = /contract address: (0x[0-9a-f]{40})/.exec(response)?.[1];
  const found = await runConsole(["once", "1", "queryCNS", "HelloWorld"]);
  expect(found.stdout).toContain(`* contract address: ${address}`);
  const again = await runConsole(["once", "deployByCNS", "HelloWorld", "1.0"]);
  expect(again.stdout).toContain('The version "1.0" of contract "HelloWorld" already exists!');
  const sealers = await runConsole(["once", "getSealerList"]);
  expect(sealers.stdout).toContain(chain.nodes[0]?.id);
  const missing = await runConsole(["once", "deployByCNS", "Other", "1.0"]);
  expect(missing.stdout).toContain("There is no Other.sol in the directory of contracts/solidity");
  expect((await runConsole(["once", "queryCNS", "Other"])).stdout).toContain("-\nEmpty set.\n-");
}, 90_000);

test("a node exits with 0 on SIGTERM and fails to restart after a genesis change", async () => {
  const [, node] = chain.nodes;
  const child = children[1];
  if (!node || !child) throw new Error("no such node");
  const ended = new Promise((resolve) => child.on("exit", resolve));
  child.kill("SIGTERM");
  expect(await ended).toBe(0);
  const file = join(node.folder, "conf", "group.1.genesis");
  writeFileSync(file, readFileSync(file, "utf8").replace("max_trans_num=1000", "max_trans_num=2000"));
  const again = await tryRun([process.execPath, join(location, "node.mjs"), "-c", "config.ini"], {
    cwd: node.folder,
    timeoutSeconds: 30,
  });
  expect(again.code).toBe(1);
  expect(again.stderr).toContain("The Genesis Data is inconsistent with the initial Genesis Data");
}, 60_000);
