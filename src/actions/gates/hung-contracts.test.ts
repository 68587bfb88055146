import { once } from "node:events";
import { createServer as createHttp2Server } from "node:http2";
import { type AddressInfo, connect, createServer, type Server } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { useLimits } from "../../../test/support/runtime/limits.js";
import type { Runtime } from "../../runtime/runtime.js";
import type { Channel } from "../../topology/plan/model/channel.js";
import type { GateMember } from "../specs.js";
import { hungContracts } from "./hung-contracts.js";

useLimits({ answerSeconds: 2 });

const runtime = { to: async () => ({ dial: async (host: string, port: number) => connect(port, host) }) };

test.each([
  { given: "answers", server: () => createHttp2Server(), hung: [] },
  { given: "is silent", server: () => createServer((socket) => socket.resume()), hung: ["cc"] },
  { given: "closes the connection", server: () => createServer((socket) => socket.destroy()), hung: [] },
])("if a contract's server $given, the hung services are $hung", async ({ server, hung }) => {
  const listening: Server = server().listen(0, "127.0.0.1");
  onTestFinished(() => void listening.close());
  await once(listening, "listening");
  const address = { host: "127.0.0.1", port: (listening.address() as AddressInfo).port };
  const contract = { services: { peer: "cc" }, addresses: { peer: address } };
  const channel = { requirements: [{ contract }] } as unknown as Channel;
  const found = await hungContracts(
    [channel],
    [{ name: "peer" } as GateMember],
    runtime as unknown as Runtime,
  );
  expect([...found.keys()]).toEqual(hung);
});
