import type { AddressInfo } from "node:net";
import { connect, createServer, type SecureContextOptions } from "node:tls";
import { describe, expect, test } from "vitest";
import {
  fourNodes,
  generateFiscoMaterial,
  planOf,
  settingsOf,
  sourcesOf,
} from "../../../../../test/support/topology/fisco/chain.js";

// The certificates must be valid now: Node's TLS uses the system clock.
const notBefore = new Date(Date.now() - 60_000);

function materialFor(sdkCertificate: "rsa" | "ec"): ReadonlyMap<string, string> {
  const { fisco } = planOf(settingsOf({ ...fourNodes, sdkCertificate }));
  return generateFiscoMaterial(fisco, { ...sourcesOf(fisco), notBefore });
}

const rsa = materialFor("rsa");
const ec = materialFor("ec");

/** Returns a node's TLS options: mutual TLS 1.2 (FISCO-BCOS libinitializer/SecureInitializer.cpp). */
function tlsOptions(created: ReadonlyMap<string, string>, id: string, ca: string): SecureContextOptions {
  return {
    minVersion: "TLSv1.2",
    maxVersion: "TLSv1.2",
    ecdhCurve: "secp256k1:prime256v1",
    ca: created.get(`fisco/${ca}/certificate`),
    cert: created.get(`fisco/${id}/certificate`),
    key: created.get(`fisco/${id}/key`),
  };
}

/** Performs a handshake. Returns `ok` if both ends accept each other's certificate. */
async function handshake(server: SecureContextOptions, client: SecureContextOptions): Promise<string> {
  const listener = createServer({ ...server, requestCert: true, rejectUnauthorized: true });
  await new Promise<void>((ready) => listener.listen(0, "127.0.0.1", ready));
  const { port } = listener.address() as AddressInfo;
  try {
    return await new Promise<string>((settle) => {
      listener.once("secureConnection", (socket) => {
        socket.on("error", () => {});
        socket.end();
        settle("ok");
      });
      listener.once("tlsClientError", (error) => settle(error.message));
      // Neither nodes nor SDKs verify host names.
      const socket = connect({ ...client, port, host: "127.0.0.1", checkServerIdentity: () => undefined });
      socket.on("error", (error) => settle(error.message));
    });
  } finally {
    listener.close();
  }
}

describe("a handshake", () => {
  test.each([
    {
      between: "nodes of two agencies",
      server: tlsOptions(rsa, "node/node0", "chain"),
      client: tlsOptions(rsa, "node/node2", "chain"),
      accepted: true,
    },
    {
      between: "an SDK and its agency's node",
      server: tlsOptions(rsa, "channel-node/node0", "channel/union"),
      client: tlsOptions(rsa, "sdk/union", "channel/union"),
      accepted: true,
    },
    {
      between: "an SDK with a key on secp256k1 and a node",
      server: tlsOptions(ec, "node/node0", "chain"),
      client: tlsOptions(ec, "sdk/union", "chain"),
      accepted: true,
    },
    {
      between: "an SDK and another agency's node",
      server: tlsOptions(rsa, "channel-node/node0", "channel/union"),
      client: tlsOptions(rsa, "sdk/bank", "channel/bank"),
      accepted: false,
    },
    {
      between: "an SDK and a node's P2P port",
      server: tlsOptions(rsa, "node/node0", "chain"),
      client: tlsOptions(rsa, "sdk/union", "chain"),
      accepted: false,
    },
  ])("is attempted between $between (accepted: $accepted)", async ({ server, client, accepted }) => {
    expect((await handshake(server, client)) === "ok").toBe(accepted);
  });
});
