import { expect, test } from "vitest";
import { LoadClient, type Through } from "./client.js";
import type { Transaction } from "./record.js";

const destination = { channel: "mychannel", chaincode: "mycc" };
/** One transaction at a time, and little waiting. */
const patience = { lanes: 1, restMs: 2, laneWaitMs: 1_000, statusMs: 40, settleMs: 40 };

interface Does {
  readonly endorse?: Error | undefined;
  readonly submit?: Error;
  readonly status: number | Error;
}

/** A peer that does as told and notes what it was asked. */
class ToldPeer implements Through {
  readonly asked: string[] = [];
  readonly name: string;
  readonly #does: Does;

  constructor(name: string, does: Does) {
    this.name = name;
    this.#does = does;
  }

  async endorse(_channel: string, _chaincode: string, call: readonly [string, ...string[]]) {
    this.asked.push(`endorse ${call.join(" ")}`);
    // As long as a network takes: a client of peers that answer at once would never come to an end.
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

/** Lets a client send until it has sent something, and gives its first transaction. */
async function first(...peers: ToldPeer[]): Promise<Transaction | undefined> {
  const client = new LoadClient("Org1", "a", peers, destination, patience);
  await new Promise((resolve) => setTimeout(resolve, 1));
  client.stop();
  return (await client.settled()).find(({ account }) => account === "a-1");
}

test("a transaction is committed when its status was read as VALID", async () => {
  const peer = new ToldPeer("own", { status: 0 });
  expect(await first(peer)).toMatchObject({
    client: "Org1",
    account: "a-1",
    amount: 1,
    outcome: "committed",
  });
  expect(peer.asked.slice(0, 3)).toEqual(["endorse init a-1 1", "submit a-1", "status id of a-1"]);
});

test.each([
  { code: 11, why: "whose chaincode got a new definition before it was ordered" },
  { code: 10, why: "that was endorsed by the policy before" },
])("one $why is sent again", async ({ code }) => {
  const codes = [code];
  const peer = new ToldPeer("own", {
    get status() {
      return codes.shift() ?? 0;
    },
  });
  expect(await first(peer)).toMatchObject({ account: "a-1", outcome: "committed", overtaken: 1 });
});

test("one whose chaincode got a new definition while it was endorsed is sent again", async () => {
  const errors = [new Error("definition for chaincode 'mycc' changed during invoke")];
  const peer = new ToldPeer("own", {
    get endorse() {
      return errors.shift();
    },
    status: 0,
  });
  expect(await first(peer)).toMatchObject({ account: "a-1", outcome: "committed", overtaken: 1 });
});

test("one that the ledger calls invalid is not committed", async () => {
  expect(await first(new ToldPeer("own", { status: 10 }))).toMatchObject({
    outcome: "invalid",
    reason: "validation code 10",
  });
});

test("a peer that is away costs nothing while another one endorses", async () => {
  const own = new ToldPeer("own", { endorse: new Error("14 UNAVAILABLE: ECONNREFUSED"), status: 0 });
  const other = new ToldPeer("other", { status: 0 });
  expect(await first(own, other)).toMatchObject({ account: "a-1", outcome: "committed" });
  expect(own.asked).toHaveLength(1);
});

test("one that was not endorsed was refused, and no orderer has seen it", async () => {
  const peer = new ToldPeer("own", { endorse: new Error("no chaincode"), status: 0 });
  expect(await first(peer)).toMatchObject({ outcome: "refused", reason: "own: no chaincode" });
  expect(peer.asked.some((asked) => asked.startsWith("submit"))).toBe(false);
});

test("one that no orderer promised is not sent again; the ledger is asked, here through another peer", async () => {
  const own = new ToldPeer("own", { submit: new Error("no orderer"), status: new Error("away") });
  const other = new ToldPeer("other", { status: 0 });
  expect(await first(own, other)).toMatchObject({ account: "a-1", outcome: "committed" });
  const sent = [...own.asked, ...other.asked].filter((asked) => asked === "submit a-1");
  expect(sent).toEqual(["submit a-1"]);
  expect(other.asked).toContain("status id of a-1");
});

test("one whose status cannot be read is unknown, never committed", async () => {
  const peer = new ToldPeer("own", { status: new Error("deadline exceeded") });
  expect(await first(peer)).toMatchObject({ outcome: "unknown", reason: "own: deadline exceeded" });
});

test.each([
  { refusals: 2, outcome: "committed", overtaken: 2 },
  { refusals: 99, outcome: "refused", overtaken: 16 },
])(
  "peers have not heard of each other's chaincode, $refusals times: $outcome",
  async ({ refusals, ...end }) => {
    const errors = Array<Error>(refusals).fill(
      new Error("required chaincodes are not installed on sufficient peers"),
    );
    const peer = new ToldPeer("own", {
      get endorse() {
        return errors.shift();
      },
      status: 0,
    });
    expect(await first(peer)).toMatchObject(end);
  },
);
