import { type AddressInfo, connect } from "node:net";
import { Duplex } from "node:stream";
import { createServer } from "node:tls";
import { afterEach, expect, test, vi } from "vitest";
import { Fields } from "../../../../dev/providers/rpc/fields.js";
import { createSelfSigned, distinguishedName } from "../../../../dev/providers/tls/certificate.js";
import { keyTexts, newPrivateKey } from "../../../../dev/providers/tls/keys.js";
import { quorum } from "../../../../test/support/actions/gate-quorum.js";
import { textOf } from "../../../runtime/condition.js";
import type { ServiceHandle } from "../../../runtime/runtime.js";
import type { GateMember } from "../../specs.js";
import { describeReplay, queryPeer, readValidations } from "./ledger.js";

afterEach(() => {
  vi.useRealTimers();
});

const [first] = quorum.members;
if (!first) throw new Error("the test quorum has no members");
const member: GateMember = { ...first, port: 7051, operations: { host: "127.0.0.1", port: 9443 } };

/** Returns a connection that replies to a request with `answer`, or never replies. */
function connection(response?: string): Duplex {
  return new Duplex({
    read() {},
    write(_chunk, _encoding, done) {
      if (response !== undefined) this.push(response);
      if (response !== undefined) this.push(null);
      done();
    },
  });
}

/** Returns a fake peer that reports height 310 and serves the `client` connection on its client port. */
function peer(client: () => Promise<Duplex>): ServiceHandle {
  const metrics = 'HTTP/1.0 200 OK\r\n\r\nledger_blockchain_height{channel="mychannel"} 310\n';
  const dial = (_host: string, port: number) =>
    port === 7051 ? client() : Promise.resolve(connection(metrics));
  return { dial } as unknown as ServiceHandle;
}

test("a peer that is still rebuilding its state database listens but is not ready", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  const requested = queryPeer(
    peer(() => Promise.resolve(connection())),
    member,
  );
  await vi.advanceTimersByTimeAsync(5_000);
  expect(await requested).toEqual({ serves: false, heights: {}, problem: "no TLS handshake within 5 s" });
});

test("a peer counts as serving and reports its heights once it completes the TLS handshake", async () => {
  const key = newPrivateKey("ECDSA", "P256", 0);
  const certificate = await createSelfSigned(
    key,
    distinguishedName(new Fields({ commonName: "peer0" })),
    { dnsNames: ["peer0"], ipAddresses: [], uris: [] },
    {
      validityPeriodHours: 1,
      maxPathLength: undefined,
      setSubjectKeyId: false,
      isCa: false,
      allowedUses: ["digital_signature", "server_auth"],
    },
    false,
  );
  const server = createServer({
    cert: certificate.pem,
    key: keyTexts(key).privateKeyPemPkcs8,
    ALPNProtocols: ["h2"],
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo;
  const response = await queryPeer(
    peer(() => Promise.resolve(connect(port, "127.0.0.1"))),
    member,
  );
  server.close();
  expect(response).toEqual({ serves: true, heights: { mychannel: 310 }, peersKnown: {} });
});

const replayStart = "Recommitting lost blocks - firstBlockNum=20, lastBlockNum=4999, recoverables=[]\n";

test.each([
  { log: "", readMiB: 1, text: undefined },
  { log: "", readMiB: 20, text: "is opening its ledgers, and has read 16 MiB" },
  {
    log: replayStart,
    readMiB: 1,
    text: "is replaying its blocks (pass 1): height 20 of 5000, and has read 0 MiB",
  },
  { log: `${replayStart}Recommitted lost blocks`, readMiB: 1, text: undefined },
  {
    log: `${replayStart}Recommitting block [4000]\n${replayStart}Recommitting block [1000]`,
    readMiB: 8,
    text: "is replaying its blocks (pass 2): height 1000 of 5000, and has read 8 MiB",
  },
])("a starting peer $text", ({ log, readMiB, text }) =>
  expect(textOf(describeReplay(log, readMiB * 1024 ** 2) ?? "")).toBe(text ?? ""),
);

test("a peer's transactions are counted by channel and validation code, whatever the chaincode is called", () => {
  const count = (chaincode: string, code: string, value: number) =>
    `ledger_transaction_count{chaincode="${chaincode}",channel="one",transaction_type="ENDORSER_TRANSACTION",validation_code="${code}"} ${value}`;
  const metrics = [
    'ledger_block_processing_time_count{channel="one"} 6',
    'ledger_blockchain_height{channel="one"} 70',
    'ledger_blockstorage_commit_time_count{channel="one"} 7',
    count("_lifecycle:syscc", "VALID", 3),
    count("mycc:1.0", "VALID", 381),
    count('x\\",channel=\\"two\\"}', "INVALID_CHAINCODE", 1),
  ].join("\n");
  expect(readValidations(`${metrics}\nprocess_start_time_seconds 1.79940818892e+09\n`)).toMatchObject({
    process: 1799408188.92,
    channels: { one: { height: 70, stored: 7, applied: 6, codes: { VALID: 384, INVALID_CHAINCODE: 1 } } },
  });
  expect(readValidations(metrics).channels).toEqual({});
});
