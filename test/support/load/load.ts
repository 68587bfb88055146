import { setTimeout as pause } from "node:timers/promises";
import { type Audit, audit, type LedgerReading } from "./audit.js";
import type { LoadRecord, Transaction } from "./record.js";

/** A simulated application that sends transactions until it is stopped. */
export interface Application {
  readonly name: string;
  /** Number of transactions committed so far. */
  readonly committed: number;
  stop(): void;
  /** Waits, after `stop`, until every transaction has an outcome or has timed out. */
  settled(): Promise<readonly Transaction[]>;
}

/** A network under load. Every method uses its current nodes and credentials. */
export interface LoadTarget {
  /** @param name account name prefix, unique to each call */
  startApplications(name: string): Promise<Application[]>;
  /** Looks up the transactions in every ledger. @throws Error if a node does not respond by the deadline */
  readLedgers(transactions: readonly Transaction[], deadline: number): Promise<LedgerReading[]>;
  close(): void;
}

/** Runs a network's applications in parallel, and audits their records against every ledger. */
export class Load {
  readonly #name: string;
  readonly #target: LoadTarget;
  #clients: readonly Application[];
  /** Clients that `interrupt` has stopped and replaced. */
  readonly #former: Application[] = [];
  readonly #begun = Date.now();

  private constructor(name: string, target: LoadTarget, clients: readonly Application[]) {
    this.#name = name;
    this.#target = target;
    this.#clients = clients;
  }

  /** @param name account name prefix, unique to each run */
  static async start(name: string, target: LoadTarget): Promise<Load> {
    return new Load(name, target, await target.startApplications(name));
  }

  /** Stops the applications during `work`, and starts them again with the current nodes and credentials. */
  async interrupt(work?: () => Promise<unknown>): Promise<void> {
    for (const client of this.#clients) client.stop();
    await work?.();
    const name = `${this.#name}-${this.#former.length + this.#clients.length}`;
    const started = await this.#target.startApplications(name);
    this.#former.push(...this.#clients);
    this.#clients = started;
  }

  /** Waits until every client has observed `count` more commits. @throws Error after `seconds` */
  async waitForCommits(count: number, seconds: number): Promise<void> {
    const desired = this.#clients.map((client) => ({ client, commits: client.committed + count }));
    const deadline = Date.now() + seconds * 1000;
    for (;;) {
      const behind = desired.filter(({ client, commits }) => client.committed < commits);
      if (behind.length === 0) return;
      if (Date.now() > deadline) {
        const names = behind.map(({ client }) => client.name).join(", ");
        throw new Error(`${names}: fewer than ${count} commits within ${seconds} s`);
      }
      await pause(100);
    }
  }

  /** Stops the load and waits until every transaction has an outcome or has timed out. */
  async stop(): Promise<LoadRecord> {
    for (const client of this.#clients) client.stop();
    const ended = Date.now();
    const transactions = await Promise.all(
      [...this.#former, ...this.#clients].map((client) => client.settled()),
    );
    return { begun: this.#begun, ended, transactions: transactions.flat() };
  }

  /**
   * Compares every account of a record with every ledger. Retries for up to `seconds`, because a node that was
   * down may still be catching up.
   */
  async audit({ transactions }: LoadRecord, seconds: number): Promise<Audit> {
    const deadline = Date.now() + seconds * 1000;
    for (;;) {
      const found = audit(transactions, await this.#target.readLedgers(transactions, deadline));
      if ((found.lost.length === 0 && found.differing.length === 0) || Date.now() > deadline) return found;
      await pause(2_000);
    }
  }

  close(): void {
    for (const client of this.#clients) client.stop();
    this.#target.close();
  }
}

/** Retries a query until it succeeds or the deadline passes. */
export async function retryUntil<T>(deadline: number, query: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await query();
    } catch (error) {
      if (Date.now() > deadline) throw error;
      await pause(1_000);
    }
  }
}
