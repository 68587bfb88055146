// @module-tag full
import { expect, onTestFinished, test } from "vitest";
import { AirChain, stubCommand } from "../../dev/lab/stubs/fisco-air/testing/chain.js";
import { airSdkVersion, FiscoSdk } from "./support/fisco-sdk.js";

test("the Java SDK deploys and calls a contract on the stub, whose state survives a crash of all nodes", async () => {
  const sdk = await FiscoSdk.build(airSdkVersion);
  const chain = await AirChain.create(await stubCommand(), {
    nodes: 2,
    sealers: 2,
    permissions: "on",
  });
  onTestFinished(() => chain.remove());
  await chain.start(0, 1);
  const { address, ...results } = await sdk.useContract(chain.sdk, "consortium");
  expect(results).toEqual({ before: "Hello, World!", after: "consortium", blockNumber: 2 });

  await chain.kill(0, 1);
  await chain.start(1);
  const selectorOfGet = "0x6d4ce63c";
  expect((await chain.rpc(1, "call", address, selectorOfGet)).result).toMatchObject({
    status: 0,
    output: expect.stringContaining(Buffer.from("consortium").toString("hex")),
  });
});
