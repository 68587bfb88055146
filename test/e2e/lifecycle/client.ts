import type { Operations } from "../../../src/actions/fabric/specs.js";
import { type Destination, defaultTiming } from "../../support/load/client.js";
import { FabricTarget } from "../../support/load/fabric.js";
import { Load } from "../../support/load/load.js";
import type { LoadRecord, Transaction } from "../../support/load/record.js";

/** Every third call is committed. A block for each call would take a third of the machine's CPU time. */
const timing = { ...defaultTiming, lanes: 1, settleMs: 5_000, probes: { count: 2, pauseMs: 1_700 } };
/** Timeout for a commit, and for a peer to catch up. */
const timeoutSeconds = 180;

/** Org5's application on one channel. It prefers Org5's gateway, which chooses the endorsers by service discovery. */
export class ChannelClient {
  readonly channel: string;
  readonly #destination: Destination;
  #load: Load | undefined;
  #sessions = 0;
  /** The calls of all finished sessions. */
  #history: Transaction[] = [];

  constructor(destination: Destination) {
    this.channel = destination.channel;
    this.#destination = destination;
  }

  /**
   * Starts a session with these credentials before it ends the previous one, so that the calls never pause.
   * @returns the record of the previous session
   */
  async reload(operations: Operations): Promise<LoadRecord | undefined> {
    const workload = { destination: this.#destination, clients: ["Org5"], timing };
    const next = await Load.start(`s${++this.#sessions}`, new FabricTarget(async () => operations, workload));
    const record = await this.stop();
    this.#load = next;
    return record;
  }

  /** Ends the session. @returns its record */
  async stop(): Promise<LoadRecord | undefined> {
    const load = this.#load;
    this.#load = undefined;
    const record = await load?.stop();
    load?.close();
    this.#history.push(...(record?.transactions ?? []));
    return record;
  }

  async waitForCommits(): Promise<void> {
    await this.#load?.waitForCommits(2, timeoutSeconds);
  }

  /** Forgets the calls of a period that a restore has given up. Times are in milliseconds. */
  forget(from: number, to: number): void {
    this.#history = this.#history.filter(({ begun, ended }) => ended < from || begun > to);
  }

  /** Reads the accounts of the calls since a time from every peer. */
  async audit(since: number) {
    if (!this.#load) throw new Error(`the client of ${this.channel} is stopped`);
    const transactions = this.#history.filter(({ begun }) => begun >= since);
    const found = await this.#load.audit({ begun: since, ended: Date.now(), transactions }, timeoutSeconds);
    return { ...found, acknowledged: transactions.filter(({ outcome }) => outcome === "committed").length };
  }
}
