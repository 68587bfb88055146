import { totalmem } from "node:os";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import {
  startAgent,
  startServer,
  type TestAgent,
  type TestServer,
} from "../../../test/support/runtime/ssh-server.js";
import { collectAnswers } from "./init-answers.js";
import { hardwareIn, scanServers } from "./scan.js";

let agent: TestAgent;
let server: TestServer;
beforeAll(async () => {
  agent = await startAgent();
  server = await startServer({ authorized: agent.publicKey });
});
afterAll(async () => {
  vi.unstubAllEnvs();
  await server.close();
  await agent.close();
});

async function scan(addresses: readonly string[], keyFile?: string) {
  vi.stubEnv("SSH_AUTH_SOCK", agent.socket);
  const { answers } = await collectAnswers(
    { dryRun: true, servers: "2", ...(keyFile && { keyFile }) },
    undefined,
  );
  const servers = addresses.map((address) => ({ address }));
  return scanServers(
    { ...answers, user: server.target.user, servers: { kind: "listed", servers } },
    server.target.port,
  );
}

const hostKey = () => server.target.hostKey.split(" ").slice(0, 2).join(" ");

test("a scan returns the key and the sizes of each reachable server", async () => {
  const [reachable, silent] = await scan(["127.0.0.1", "127.0.0.99"]);
  expect(reachable).toEqual({ address: "127.0.0.1", hostKey: hostKey(), hardware: expect.anything() });
  expect(((reachable?.hardware?.memoryMiB ?? 0) * 1024 ** 2) / totalmem()).toBeCloseTo(1.03, 1);
  expect(silent).toEqual({ address: "127.0.0.99" });
});

test("without a login, a scan returns the key and the reason", async () => {
  expect(await scan(["127.0.0.1"], "/nowhere/key")).toEqual([
    {
      address: "127.0.0.1",
      hostKey: hostKey(),
      problem: expect.stringContaining("/nowhere/key cannot be read"),
    },
  ]);
});

const printed = (memoryMiB: number, diskMiB: number, cpus = "4") =>
  `arch aarch64\ncpus ${cpus}\nmemory-kib ${memoryMiB * 1024}\ndisk-kib ${diskMiB * 1024} 1 /\ncomplete\n`;

test.each([
  { memory: 1963, disk: 19_600, memoryMiB: 2048, diskMiB: 20_480 },
  { memory: 128_600, disk: 503_800, memoryMiB: 131_072, diskMiB: 512_000 },
  { memory: 1700, disk: 7300, memoryMiB: 1700, diskMiB: 7300 },
])(
  "$memory and $disk MiB are rounded up only as far as the preflight accepts",
  ({ memory, disk, ...nominal }) => {
    expect(hardwareIn(printed(memory, disk))).toEqual({ arch: "arm64", cpus: 4, ...nominal });
  },
);

test.each(["", "-1", "1e99", "4, ssh: { proxyCommand: id }"])("the CPU count %j is rejected", (cpus) => {
  expect(() => hardwareIn(printed(2048, 2048, cpus))).toThrow("did not report the sizes");
});
