import { generateKeyPairSync } from "node:crypto";
import { expect, test } from "vitest";
import { storedAction, storedResource, storedStatus } from "../../../test/support/state/stored.js";
import { fingerprintOf } from "../../protocols/formats/certificate-summary.js";
import type { FabricPlan } from "../../topology/fabric/plan/types.js";
import { keyCustody } from "./certs-inventory.js";

test("a key is in the state, in the signer, with the user who sent a CSR, or unknown", () => {
  const keys = [1, 2, 3, 4].map(() =>
    String(
      generateKeyPairSync("ec", { namedCurve: "P-256" }).publicKey.export({ type: "spki", format: "pem" }),
    ),
  );
  const status = storedStatus([
    storedResource("tls:index/privateKey:PrivateKey", "User1-key", { publicKeyPem: keys[0] }),
    storedAction("signer:Key", {}, { publicKeyPem: keys[1] }),
  ]);
  const fabric = { organizations: [{ enrollments: { Ann: { publicKey: keys[2] }, Bob: {} } }] };
  const custodyOf = keyCustody(fabric as unknown as FabricPlan, status);
  expect(keys.map((key) => custodyOf(fingerprintOf(key)))).toEqual(["state", "signer", "holder", "unknown"]);
});
