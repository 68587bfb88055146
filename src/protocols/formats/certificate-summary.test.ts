import { generateKeyPairSync, sign } from "node:crypto";
import { expect, test } from "vitest";
import { isSameKey } from "./certificate-summary.js";

test("a comparison of two key types does not fail the next signature", () => {
  const ec = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const rsa = generateKeyPairSync("rsa", { modulusLength: 1024 });
  const pem = rsa.privateKey.export({ type: "pkcs1", format: "pem" });
  expect([rsa, ec].map(({ publicKey }) => isSameKey(publicKey, rsa.publicKey))).toEqual([true, false]);
  expect(() => sign("sha256", Buffer.of(), pem)).not.toThrow();
});
