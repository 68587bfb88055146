// @module-tag full
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { FiscoSdk } from "./support/fisco-sdk.js";
import { LoopbackChain } from "./support/loopback-chain.js";

/** SDK versions, each with the reason why it is tested. */
const versions = [
  ["2.7.2", "WeFe's blockchain-data-sync"],
  ["2.8.0", "WeFe's union-service and manager"],
  ["2.10.1", "the latest 2.x release"],
] as const;

const contract = { name: "MemberContract", version: "1.0", address: `0x${"ab".repeat(20)}`, abi: "[]" };
const sdks = new Map<string, FiscoSdk>();

/** The node's log message for an SDK from another agency. */
const rejectionLog = {
  // The node requests a certificate from its own agency's CA, and the SDK has none.
  rsa: /peer did not return a certificate/,
  // All agencies share one root CA, so the node rejects the SDK by comparing the certificate's issuer.
  ec: /the SDK certificate was issued by another agency,.*issuer=bank,wanted=union\. check_cert_issuer=true$/,
} as const;

beforeAll(async () => {
  for (const [version] of versions) sdks.set(version, await FiscoSdk.build(version));
});

describe.each(["rsa", "ec"] as const)("with sdkCertificate: %s", (kind) => {
  let chain: LoopbackChain;
  beforeAll(async () => {
    chain = await LoopbackChain.start(kind);
    await chain.register(contract);
  });
  afterAll(() => chain?.stop());

  const query = (version: string, location: string) => {
    const sdk = sdks.get(version);
    if (!sdk) throw new Error(`no SDK ${version}`);
    return sdk.query(location, kind, contract.name);
  };

  test.concurrent.each(versions)(
    "SDK %s (%s) reads the console's files and queries the chain",
    async (version) => {
      const { code, stdout, stderr } = await query(version, chain.console());
      expect(code, stderr).toBe(0);
      const { view, ...answers } = JSON.parse(stdout) as { readonly view: number };
      expect(view).toBeGreaterThan(1);
      expect(answers).toEqual({
        config: {
          authority: "conf/ca.crt",
          certificate: "conf/sdk.crt",
          key: "conf/sdk.key",
          peers: chain.peers,
          keyStoreDir: "account",
          accountFileFormat: "pem",
          maxBlockingQueueSize: 102400,
        },
        connected: [...chain.peers].sort(),
        version: "2.9.1-stand-in",
        supportedVersion: "2.9.1",
        chainId: "1",
        groups: ["1"],
        blockNumber: 1,
        sealers: chain.nodeIds,
        observers: [],
        nodeIds: chain.nodeIds,
        groupPeers: chain.nodeIds,
        peers: 3,
        synchronising: "false",
        tolerated: "1",
        transactions: "0x1",
        pending: 0,
        names: [contract],
      });
    },
  );

  // With RSA, some SDK versions use OpenSSL and others use Java's TLS. With secp256k1, all use OpenSSL.
  const refused = kind === "rsa" ? (["2.8.0", "2.10.1"] as const) : (["2.8.0"] as const);

  test.concurrent.each(refused)("the nodes reject SDK %s from another agency", async (version) => {
    const files = { ...chain.sdkFiles("bank"), "ca.crt": chain.sdkFiles("union")["ca.crt"] };
    const { code, stderr } = await query(version, chain.console(files));
    expect([code, stderr]).toEqual([1, expect.stringContaining("ssl handshake failed")]);
  });

  test.concurrent.each(refused)("SDK %s rejects nodes signed by another chain's CA", async (version) => {
    const files = { "ca.crt": chain.otherChainSdkFiles("union")["ca.crt"] };
    const { code, stderr } = await query(version, chain.console(files));
    expect([code, stderr]).toEqual([1, expect.stringContaining("CertPathValidatorException")]);
  });

  test("both nodes of the agency rejected the SDKs from another agency, and no other SDK", () => {
    const lines = chain.channelLog().filter((line) => rejectionLog[kind].test(line));
    expect(lines).toHaveLength(2 * refused.length);
  });
});
