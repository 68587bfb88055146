import { appendFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { encodeCall, precompiled } from "./abi.js";
import type { Message } from "./group.js";
import { Ledger, type Transaction } from "./ledger.js";
import { Contracts } from "./state.js";
import { RotatingGroup } from "./views.js";

const idOf = (index: number) => String(index).repeat(128);
const all = [0, 1, 2, 3, 4];
const open = (folder: string, mark = "mark") =>
  new Ledger(folder, { mark, hash: "0x0" }, new Contracts([0, 1, 2, 3].map(idOf)));

/** Five nodes, of which the first four are sealers in block 0, on a network that the test controls. */
class Network {
  readonly folder = mkdtempSync(join(tmpdir(), "stub-group-"));
  mail: { readonly from: number; readonly to: number; readonly message: Message }[] = [];
  /** Nodes whose messages are lost, while their sessions stay open. */
  readonly cut = new Set<number>();
  readonly #nodes = all.map((index) => this.#start(index));
  #now = 0;
  #nonce = 0;

  constructor() {
    this.run(1);
  }

  at(index: number) {
    const node = this.#nodes[index];
    if (!node) throw new Error("no such node");
    return node;
  }

  get heights(): number[] {
    return this.#nodes.map(({ ledger }) => ledger.tip.number);
  }

  /** Kills a node and starts it from its files. */
  restart(index: number): void {
    this.#nodes[index] = this.#start(index);
    for (const other of all) this.at(other).group.disconnected(idOf(index));
  }

  /** Submits a call of the consensus contract, or without a method a transaction that changes nothing. */
  submit(index: number, method?: string, node = 0): void {
    const nonce = String(++this.#nonce);
    const data = method === undefined ? "0x" : encodeCall(`${method}(string)`, idOf(node));
    const content: Transaction = {
      hash: nonce,
      from: "",
      nonce,
      blockLimit: 900,
      to: precompiled(0x1003),
      data,
    };
    this.at(index).group.submit(content);
  }

  /** Lets a second pass and runs the timers of some nodes. */
  tick(nodes: readonly number[]): void {
    this.#now += 1000;
    for (const index of nodes) {
      this.at(index).group.tick();
      this.at(index).group.seal();
    }
  }

  deliver(most = Number.POSITIVE_INFINITY): void {
    for (let count = 0; count < most; count++) {
      const next = this.mail.shift();
      if (!next) return;
      if (!this.cut.has(next.from) && !this.cut.has(next.to))
        this.at(next.to).group.receive(idOf(next.from), next.message);
    }
  }

  run(seconds: number): void {
    for (let second = 0; second < seconds; second++) {
      this.tick(all);
      this.deliver();
    }
  }

  #start(from: number) {
    const ledger = open(join(this.folder, String(from)));
    const group = new RotatingGroup(ledger, {
      nodeId: idOf(from),
      alike: "",
      maxTransactions: 10,
      sealMs: 0,
      send: (to, message) => void this.mail.push({ from, to: Number(to[0]), message }),
      log: () => undefined,
      now: () => this.#now,
    });
    return { ledger, group };
  }
}

test("an idle chain increments its view once per second on all sealers and keeps its height", () => {
  const network = new Network();
  network.run(2);
  const { view } = network.at(0).group;
  network.run(5);
  expect([0, 1, 2, 3].map((index) => network.at(index).group.view - view)).toEqual([5, 5, 5, 5]);
  expect(network.heights).toEqual([0, 0, 0, 0, 0]);
});

test("four sealers commit blocks with one down, stall with two down, and catch up after recovery", () => {
  const network = new Network();
  network.cut.add(0);
  network.submit(2);
  network.run(6);
  expect(network.heights).toEqual([0, 1, 1, 1, 0]);
  network.cut.add(1);
  const { view } = network.at(2).group;
  network.submit(2);
  network.run(9);
  expect([network.heights, network.at(2).group.view]).toEqual([[0, 1, 1, 1, 0], view]);
  network.cut.clear();
  network.run(6);
  expect(network.heights).toEqual([2, 2, 2, 2, 0]);
});

test("a node receives blocks while it is registered, and a sealer also the block that removes it", () => {
  const network = new Network();
  const heights = [undefined, "addObserver", "addSealer", "remove", undefined].map((method) => {
    network.submit(0, method, 4);
    network.run(3);
    return network.heights[4];
  });
  expect([heights, network.heights[0]]).toEqual([[0, 2, 3, 4, 4], 5]);
});

test("a block that only its proposer stored is committed again after all other nodes restart without it", () => {
  const network = new Network();
  network.run(2);
  network.submit(0);
  network.tick([0]);
  while (network.mail.length > 0 && network.heights[0] === 0) network.deliver(1);
  expect(network.heights).toEqual([1, 0, 0, 0, 0]);
  network.cut.add(0);
  for (const index of [1, 2, 3]) network.restart(index);
  network.run(6);
  expect(network.at(3).ledger.tip).toEqual(network.at(0).ledger.tip);
});

test("a delayed proposal is not signed after the sealers have answered a later proposer", () => {
  const network = new Network();
  const holdProposal = (running: readonly number[]) => {
    const proposed = () => network.mail.some(({ message }) => message.type === "propose");
    for (let second = 0; second < 9 && !proposed(); second++) {
      network.tick(running);
      while (network.mail.length > 0 && !proposed()) network.deliver(1);
    }
    expect(proposed()).toBe(true);
    return network.mail.splice(0);
  };
  network.run(2);
  network.submit(0);
  const delayed = holdProposal(all);
  network.cut.add(0);
  holdProposal([1, 2, 3]);
  network.cut.clear();
  network.mail = delayed;
  network.deliver();
  expect(network.heights).toEqual([0, 0, 0, 0, 0]);
});

const node = fc.constantFrom(...all);
const methods = fc.constantFrom(undefined, undefined, "addObserver", "addSealer", "remove");
const step = fc.oneof(
  { weight: 3, arbitrary: fc.tuple(fc.constant("submit"), node, methods, node) },
  {
    weight: 6,
    arbitrary: fc.tuple(
      fc.constant("tick"),
      fc.subarray(all, { minLength: 3 }),
      fc.integer({ min: 0, max: 60 }),
    ),
  },
  { weight: 2, arbitrary: fc.tuple(fc.constant("restart"), fc.subarray(all)) },
  { weight: 2, arbitrary: fc.tuple(fc.constant("cut"), fc.subarray(all, { maxLength: 2 })) },
  { weight: 1, arbitrary: fc.tuple(fc.constant("reorder")) },
);

test("no crashes, partitions, delays and membership changes cause a fork, and the chain then continues", async () => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 40, maxLength: 80 }), (steps) => {
      const network = new Network();
      for (const one of steps) {
        if (one[0] === "submit") network.submit(one[1], one[2], one[3]);
        if (one[0] === "restart") for (const index of one[1]) network.restart(index);
        if (one[0] === "reorder") network.mail.reverse();
        if (one[0] === "cut") network.cut.clear();
        if (one[0] === "cut") for (const index of one[1]) network.cut.add(index);
        if (one[0] === "tick") network.tick(one[1]);
        if (one[0] === "tick") network.deliver(one[2]);
      }
      network.cut.clear();
      network.run(15);
      const longest = network.heights.indexOf(Math.max(...network.heights));
      const { ledger } = network.at(longest);
      for (const index of all) {
        const { tip } = network.at(index).ledger;
        expect(tip.hash).toBe(ledger.hashAt(tip.number));
      }
      const members = all.filter((index) => ledger.members.has(idOf(index)));
      // Only registered nodes announce their height, so one member must know that it is registered.
      fc.pre(members.some((index) => network.at(index).ledger.members.has(idOf(index))));
      const next = ledger.tip.number + 1;
      network.submit(members[0] ?? 0);
      network.run(4);
      expect(members.map((index) => network.heights[index])).toEqual(members.map(() => next));
      rmSync(network.folder, { recursive: true });
    }),
    { numRuns: 30 },
  );
});

test("a reopened ledger drops a truncated last line and rejects a different genesis", () => {
  const network = new Network();
  network.submit(0);
  network.run(3);
  const { ledger } = network.at(0);
  appendFileSync(join(ledger.folder, "blocks"), '{"number":2,');
  expect(open(ledger.folder).tip).toMatchObject({ number: 1, hash: ledger.tip.hash });
  expect(() => open(ledger.folder, "other")).toThrow(
    "The Genesis Data is inconsistent with the initial Genesis Data",
  );
});
