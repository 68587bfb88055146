import { type AddressInfo, connect, createServer as createPlain, type Server } from "node:net";
import type { Duplex } from "node:stream";
import { createServer } from "node:tls";
import { afterEach, beforeAll, describe, expect, test } from "vitest";
import { Fields } from "../../../dev/providers/rpc/fields.js";
import {
  createRequest,
  createSelfSigned,
  createSigned,
  distinguishedName,
} from "../../../dev/providers/tls/certificate.js";
import { keyTexts, newPrivateKey } from "../../../dev/providers/tls/keys.js";
import { quorum } from "../../../test/support/actions/gate-quorum.js";
import { exchange, shortReason } from "../../runtime/exchange.js";
import type { ServiceHandle } from "../../runtime/runtime.js";
import { queryZooKeeper } from "../fabric/probes/zookeeper.js";
import type { GateMember } from "../specs.js";
import type { TlsClient } from "../tls-over.js";
import { openClientPort, withClient } from "./client-port.js";

/** Key usages, as in the stack's certificate profiles. */
const member = ["digital_signature", "key_encipherment", "server_auth", "client_auth"];
const client = ["digital_signature", "client_auth"];

type Issue = (
  holder: string,
  uses: readonly string[],
  names: readonly string[],
) => Promise<Required<TlsClient>>;

/** Creates a test CA. */
async function createTestCa(name: string): Promise<Issue> {
  const subject = (commonName: string) => distinguishedName(new Fields({ commonName }));
  const terms = { validityPeriodHours: 1, maxPathLength: undefined, setSubjectKeyId: false };
  const names = (dnsNames: readonly string[]) => ({ dnsNames, ipAddresses: [], uris: [] });
  const caKey = newPrivateKey("ECDSA", "P256", 0);
  const ca = await createSelfSigned(
    caKey,
    subject(name),
    names([]),
    { ...terms, isCa: true, allowedUses: ["cert_signing", "digital_signature"] },
    false,
  );
  return async (holder, uses, dnsNames) => {
    const key = newPrivateKey("ECDSA", "P256", 0);
    const request = await createRequest(key, subject(holder), names(dnsNames));
    const created = await createSigned(request, ca.pem, caKey, { ...terms, isCa: false, allowedUses: uses });
    return { ca: ca.pem, certificate: created.pem, key: keyTexts(key).privateKeyPemPkcs8 };
  };
}

let kafka: Issue;
let zookeeper: Issue;
beforeAll(async () => {
  kafka = await createTestCa("kafka-ca");
  zookeeper = await createTestCa("zookeeper-ca");
});

let server: Server | undefined;
afterEach(() => {
  server?.close();
});

/** Starts a server and returns a handle that connects to it, regardless of the address that is dialled. */
async function serviceAt(started: Server): Promise<ServiceHandle> {
  server = started;
  await new Promise<void>((resolve) => started.listen(0, "127.0.0.1", resolve));
  const { port } = started.address() as AddressInfo;
  const dial = (): Promise<Duplex> =>
    new Promise((resolve, reject) => {
      const socket = connect(port, "127.0.0.1", () => resolve(socket));
      socket.once("error", reject);
    });
  return { dial } as unknown as ServiceHandle;
}

/** Starts an echo service that requires client certificates. */
const secured = (own: Required<TlsClient>) =>
  serviceAt(
    createServer(
      { ca: own.ca, cert: own.certificate, key: own.key, requestCert: true, rejectUnauthorized: true },
      (socket) => {
        socket.on("error", () => {});
        socket.once("data", (text) => socket.end(`you sent ${text}`));
      },
    ),
  );

/** Returns the first broker of the test quorum, configured for mutual TLS. */
function kafka1(shown?: TlsClient): GateMember {
  const [first] = withClient(quorum, shown ? { client: shown } : {}).members;
  if (!first) throw new Error("the test quorum has no members");
  return { ...first, authority: "kafka" };
}

const query = async (service: ServiceHandle, requested: GateMember) =>
  exchange(await openClientPort(service, requested), "srvr").then(String, (error: unknown) =>
    shortReason(error),
  );
const refusal = (service: ServiceHandle, requested: GateMember) =>
  query(service, requested).catch((error: unknown) => shortReason(error));

describe("a port that requires client certificates", () => {
  test("responds to a client with a certificate from its CA", async () => {
    const service = await secured(await kafka("kafka1", member, ["kafka1"]));
    expect(await query(service, kafka1(await kafka("operator", client, [])))).toBe("you sent srvr");
  });

  test.each<{ who: string; shown: () => Promise<TlsClient>; message: RegExp }>([
    {
      who: "presents no certificate",
      shown: async () => ({ ca: (await kafka("operator", client, [])).ca }),
      message: /^TLS: .*certificate/,
    },
    {
      who: "presents a certificate from another CA",
      shown: async () => ({
        ...(await zookeeper("operator", client, [])),
        ca: (await kafka("operator", client, [])).ca,
      }),
      // Node's server closes the connection without an alert; a JVM server sends one.
      message: /^$|^TLS: |ECONNRESET/,
    },
  ])("rejects a client that $who", async ({ shown, message }) => {
    const service = await secured(await kafka("kafka1", member, ["kafka1"]));
    expect(await refusal(service, kafka1(await shown()))).toMatch(message);
  });

  test("is never contacted in plain text, even if no client certificate was provided", async () => {
    let dialled = 0;
    const service = await serviceAt(createPlain(() => (dialled += 1)));
    expect(await refusal(service, kafka1())).toBe(
      "requires a certificate from the stack's kafka CA, and none was provided",
    );
    expect(dialled).toBe(0);
  });
});

describe("the client", () => {
  test.each([
    {
      what: "another broker's certificate",
      own: () => kafka("kafka2", member, ["kafka2"]),
      message: /not in the cert's altnames: DNS:kafka2/,
    },
    { what: "an orderer's certificate", own: () => kafka("kafka1", client, ["kafka1"]), message: /purpose/ },
    {
      what: "a certificate from another CA",
      own: () => zookeeper("kafka1", member, ["kafka1"]),
      message: /unable to verify|self-signed/,
    },
  ])("rejects $what from kafka1", async ({ own, message }) => {
    const service = await secured(await own());
    expect(await refusal(service, kafka1(await kafka("operator", client, [])))).toMatch(message);
  });

  test("reports a port that closes the connection without a TLS handshake", async () => {
    const service = await serviceAt(createPlain((socket) => socket.destroy()));
    expect(await refusal(service, kafka1(await kafka("operator", client, [])))).toMatch(
      /closed during the TLS handshake|ECONNRESET|disconnected before/,
    );
  });
});

test("a member without TLS is contacted in plain text, even if a certificate was provided", async () => {
  const service = await serviceAt(
    createPlain((socket) => socket.once("data", () => socket.end("Mode: leader\n"))),
  );
  const { authority: _none, ...plain } = kafka1(await kafka("operator", client, []));
  expect(await queryZooKeeper(service, plain)).toEqual({ mode: "leader" });
});
