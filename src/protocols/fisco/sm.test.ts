import * as fc from "fast-check";
import { expect, test } from "vitest";
import { chainKey, keyPem } from "./keys.js";
import { derSignature, isSm2Key, sm2Point, sm2ScalarIn, sm2Sign, sm2Verify, sm3 } from "./sm.js";

const bytes = (hex: string) => Buffer.from(hex, "hex");

/** The example of GB/T 32918.5, annex A. */
const example = {
  scalar: bytes("3945208f7b2144b13f36e38ac6d39f95889393692860b51a42fb81ef4df7c5b8"),
  point: bytes(
    "0409f9df311e5421a150dd7d161e4bc5c672179fad1833fc076bb08ff356f35020ccea490ce26775a52dc6ea718cc1aa600aed05fbf35e084a6632f6072da9ad13",
  ),
  message: Buffer.from("message digest"),
  signature: bytes(
    "f5a03b0648d2c4630eeac513e1bb81a15944da3827d5b74143ac7eaceee720b3b1b6aa29df212fd8763182bc0d421ca1bb9038fd1f7f42d4840b69c485bbc1aa",
  ),
};

test("the standards' examples hold", () => {
  expect(sm3(Buffer.from("abc")).toString("hex")).toBe(
    "66c7f0f462eeedd9d1f2d46bdc10e4e24167c4875cf2f7a2297da02b8f4ba8e0",
  );
  expect(sm2Point(example.scalar)).toEqual(example.point);
  expect(sm2Verify(example.point, example.message, derSignature(example.signature))).toBe(true);
});

test("a signature never changes, because that would reissue every certificate", () => {
  expect(sm2Sign(example.scalar, example.message).toString("hex")).toMatchInlineSnapshot(
    `"05da32410d3ec9831a1000a54d0c172f7921fa3af994ecc8aadfe453f1a68d9e7c361d7541825cb12fc0999f85e6ec94bbe4335726cdc6e553e1be68c2c45bc6"`,
  );
});

test("a signature is valid only for its message, and a key survives its PEM", async () => {
  const random = fc.uint8Array({ minLength: 32, maxLength: 32 });
  const property = fc.property(random, fc.uint8Array(), (source, message) => {
    const key = chainKey(source, "sm2");
    const signature = derSignature(sm2Sign(key.scalar, message));
    expect(sm2Verify(key.point, message, signature)).toBe(true);
    expect(sm2Verify(key.point, Buffer.concat([message, Buffer.of(0)]), signature)).toBe(false);
    expect(sm2ScalarIn(keyPem(key))).toEqual(Buffer.from(key.scalar));
    expect(sm2ScalarIn(keyPem(chainKey(source, "secp256k1")))).toBeUndefined();
  });
  await fc.assert(property, { numRuns: 10 });
});

test.each([
  ["00".repeat(32), false],
  ["fffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54121", true],
  ["fffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54122", false],
])("%s is a key: %s", (scalar, isKey) => {
  expect(isSm2Key(bytes(scalar))).toBe(isKey);
});
