import { expect, test } from "vitest";
import { type ClientPeer, LoadClient } from "./client.js";
import type { Transaction } from "./record.js";

const destination = { channel: "mychannel", chaincode: "mycc" };
/** Client settings that send one transaction at a time and use short timeouts. */
const timing = { lanes: 1, restMs: 2, laneWaitMs: 1_000, statusMs: 40, settleMs: 10_000 };

interface FakeResponses {
  readonly endorse?: Error | undefined;
  readonly submit?: Error;
  readonly status: number | Error;
}

/** A fake peer that returns scripted responses and records its calls. */
class FakePeer implements ClientPeer {
  readonly asked: string[] = [];
  readonly name: string;
  readonly #does: FakeResponses;

  constructor(name: string, does: FakeResponses) {
    this.name = name;
    this.#does = does;
  }

  async endorse(_channel: string, _chaincode: string, call: readonly [string, ...string[]]) {
    this.asked.push(`endorse ${call.join(" ")}`);
    // Simulate latency: with instant responses the client's loop would never yield.
    await new Promise((resolve) => setTimeout(resolve, 3));
    const { endorse } = this.#does;
    if (endorse) throw endorse;
    return {
      getTransactionId: () => `id of ${call[1]}`,
      submit: async () => {
        this.asked.push(`submit ${call[1]}`);
        if (this.#does.submit) throw this.#does.submit;
      },
    };
  }

  async commitStatus(_channel: string, id: string) {
    this.asked.push(`status ${id}`);
    const { status } = this.#does;
    if (status instanceof Error) throw status;
    return status;
  }
}

/** Runs a client briefly and returns its first transaction. */
async function firstTransaction(...peers: FakePeer[]): Promise<Transaction | undefined> {
  const client = new LoadClient("Org1", "a", peers, destination, timing);
  await new Promise((resolve) => setTimeout(resolve, 1));
  client.stop();
  return (await client.settled()).find(({ account }) => account === "a-1");
}

test("a transaction is committed when its status is VALID", async () => {
  const peer = new FakePeer("own", { status: 0 });
  expect(await firstTransaction(peer)).toMatchObject({
    client: "Org1",
    account: "a-1",
    amount: 1,
    outcome: "committed",
  });
  expect(peer.asked.slice(0, 3)).toEqual(["endorse init a-1 1", "submit a-1", "status id of a-1"]);
});

test.each([
  { code: 11, why: "whose chaincode was redefined before ordering" },
  { code: 10, why: "that was endorsed under the previous policy" },
])("a transaction $why is resent", async ({ code }) => {
  const codes = [code];
  const peer = new FakePeer("own", {
    get status() {
      return codes.shift() ?? 0;
    },
  });
  expect(await firstTransaction(peer)).toMatchObject({ account: "a-1", outcome: "committed", resends: 1 });
});

test("a transaction whose chaincode was redefined during endorsement is resent", async () => {
  const errors = [new Error("definition for chaincode 'mycc' changed during invoke")];
  const peer = new FakePeer("own", {
    get endorse() {
      return errors.shift();
    },
    status: 0,
  });
  expect(await firstTransaction(peer)).toMatchObject({ account: "a-1", outcome: "committed", resends: 1 });
});

test("a transaction that fails validation is not committed", async () => {
  expect(await firstTransaction(new FakePeer("own", { status: 10 }))).toMatchObject({
    outcome: "invalid",
    reason: "validation code 10",
  });
});

test("an unreachable peer causes no failure if another peer endorses", async () => {
  const own = new FakePeer("own", { endorse: new Error("14 UNAVAILABLE: ECONNREFUSED"), status: 0 });
  const other = new FakePeer("other", { status: 0 });
  expect(await firstTransaction(own, other)).toMatchObject({ account: "a-1", outcome: "committed" });
  expect(own.asked).toHaveLength(1);
});

test("an unendorsed transaction is refused and never submitted", async () => {
  const peer = new FakePeer("own", { endorse: new Error("no chaincode"), status: 0 });
  expect(await firstTransaction(peer)).toMatchObject({ outcome: "refused", reason: "own: no chaincode" });
  expect(peer.asked.some((requested) => requested.startsWith("submit"))).toBe(false);
});

test("an unacknowledged submission is not resent; its status is read through another peer", async () => {
  const own = new FakePeer("own", { submit: new Error("no orderer"), status: new Error("away") });
  const other = new FakePeer("other", { status: 0 });
  expect(await firstTransaction(own, other)).toMatchObject({ account: "a-1", outcome: "committed" });
  const sent = [...own.asked, ...other.asked].filter((requested) => requested === "submit a-1");
  expect(sent).toEqual(["submit a-1"]);
  expect(other.asked).toContain("status id of a-1");
});

test("a transaction whose status cannot be read is recorded as unknown, never as committed", async () => {
  const peer = new FakePeer("own", { status: new Error("deadline exceeded") });
  expect(await firstTransaction(peer)).toMatchObject({
    outcome: "unknown",
    reason: "own: deadline exceeded",
  });
});

test.each([
  { refusals: 2, outcome: "committed", resends: 2 },
  { refusals: 99, outcome: "refused", resends: 16 },
])(
  "a transaction that is rejected $refusals times while a new chaincode definition propagates has the outcome $outcome",
  async ({ refusals, ...end }) => {
    const errors = Array<Error>(refusals).fill(
      new Error("required chaincodes are not installed on sufficient peers"),
    );
    const peer = new FakePeer("own", {
      get endorse() {
        return errors.shift();
      },
      status: 0,
    });
    expect(await firstTransaction(peer)).toMatchObject(end);
  },
);

test.each([
  { status: 0, submitted: [1, 4, 7] },
  { status: new Error("no leader"), submitted: [1, 2, 3] },
])("probes follow only a commit (status: $status)", async ({ status, submitted }) => {
  const peer = new FakePeer("own", { status });
  const client = new LoadClient("Org1", "a", [peer], destination, {
    ...timing,
    probes: { count: 2, pauseMs: 1 },
  });
  await expect
    .poll(() => peer.asked.filter((call) => call.startsWith("submit")).slice(0, 3), { timeout: 30_000 })
    .toEqual(submitted.map((number) => `submit a-${number}`));
  client.stop();
  await client.settled();
});
