import { describe, expect, test } from "vitest";
import { configtxOf, mspFolders } from "../../../../test/support/protocols/blocks/configtx.js";
import { configtxgen, decode } from "../../../../test/support/protocols/blocks/fabric-tools.js";
import { genesis, origin } from "../../../../test/support/protocols/blocks/network.js";
import { channelCreation, signedUpdate } from "./index.js";

const creation = { version: "2.5", channel: "mychannel", mspIds: ["Org1MSP", "Org5MSP"] } as const;

test("the encoded creation request does not depend on the order of the organisations", () => {
  const turned = { ...creation, mspIds: ["Org5MSP", "Org1MSP"] };
  expect(Buffer.from(channelCreation(turned).serializeBinary())).toEqual(
    Buffer.from(channelCreation(creation).serializeBinary()),
  );
});

/** Strips the timestamp. */
function withoutTimestamp(envelope: unknown) {
  const { payload, signature } = envelope as {
    payload: {
      data: unknown;
      header: { channel_header: Record<string, unknown>; signature_header: unknown };
    };
    signature: unknown;
  };
  const { timestamp: _moment, ...header } = payload.header.channel_header;
  return { data: payload.data, header, signature, by: payload.header.signature_header };
}

describe("compared with Fabric's tools", () => {
  test.each(["2.4", "2.5"] as const)("configtxgen generates the same request for Fabric %s", (version) => {
    const network = { ...genesis, version };
    const theirs = configtxgen(configtxOf(network), mspFolders(network), (output) => [
      ...["-profile", "Channel", "-channelID", "mychannel", "-outputCreateChannelTx", output],
    ]);
    const ours = signedUpdate(channelCreation({ ...creation, version }), [], origin);
    expect(withoutTimestamp(decode("common.Envelope", ours))).toEqual(
      withoutTimestamp(decode("common.Envelope", theirs)),
    );
  });
});
