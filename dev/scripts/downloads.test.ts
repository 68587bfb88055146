import { expect, test } from "vitest";
import defaultImages from "../../src/config/default-images.json" with { type: "json" };
import { defaultDownloads } from "./downloads.js";

test("the weekly check covers every default image, the orderers, the lab's base and the release archives", async () => {
  expect((await defaultDownloads()).map(({ name }) => name)).toEqual(
    expect.arrayContaining([
      ...Object.values(defaultImages),
      expect.stringMatching(/^hyperledger\/fabric-orderer:2\.4\./),
      expect.stringMatching(/^library\/debian:12\./),
      expect.stringMatching(/FISCO-BCOS\/releases\/download\/v3.*aarch64/),
      expect.stringMatching(/pulumi-resource-docker-v[\d.]+-linux-arm64\.tar\.gz$/),
    ]),
  );
});
