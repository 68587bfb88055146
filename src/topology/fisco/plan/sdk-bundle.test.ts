import { expect, test } from "vitest";
import { sdkBundle } from "./sdk-bundle.js";

const credentials = {
  peers: ["10.0.0.1:20200", "[fd00::2]:20200"],
  ca: "CA",
  certificate: "CRT",
  key: "SDK KEY",
};
const air = { version: "3.7.3", groupId: "trade", sdkCertificate: "rsa" } as const;

test("the 3.x configuration names the group and selects the admin account", () => {
  const bundle = sdkBundle(air, "bank", credentials, { address: "0xab", key: "ADMIN KEY" });
  expect(bundle["config.toml"]).toBe(`[cryptoMaterial]
certPath = "conf"
useSMCrypto = "false"

[network]
messageTimeout = "10000"
defaultGroup = "trade"
peers = ["10.0.0.1:20200", "[fd00::2]:20200"]

[account]
keyStoreDir = "account"
accountFileFormat = "pem"
accountFilePath = "conf/admin.pem"

[threadPool]
`);
  expect(Object.entries(bundle).filter(([, text]) => text.includes(" KEY"))).toEqual([
    ["conf/sdk.key", "SDK KEY"],
    ["conf/admin.pem", "ADMIN KEY"],
  ]);
});

test.each([
  { chain: air, imports: "org.fisco.bcos.sdk.v3.BcosSDK;", call: ".getClient();" },
  {
    chain: { ...air, version: "2.9.1", groupId: 7 },
    imports: "org.fisco.bcos.sdk.BcosSDK;",
    call: ".getClient(7);",
  },
])("the sample program for $chain.version imports $imports", ({ chain, imports, call }) => {
  const bundle = sdkBundle(chain, "bank", credentials, undefined);
  expect(bundle["README.md"]).toContain(imports);
  expect(bundle["README.md"]).toContain(call);
  expect(bundle["config.toml"]).not.toContain("accountFilePath");
});
