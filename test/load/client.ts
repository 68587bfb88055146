import { setTimeout as pause } from "node:timers/promises";
import { peer } from "@hyperledger/fabric-protos";
import type { GatewayPeer } from "./gateway-peer.js";
import { PeerChoice } from "./peer-choice.js";
import type { Transaction } from "./record.js";

/** What a client sends its transactions to. */
export interface Destination {
  readonly channel: string;
  /** A chaincode with the function `init ACCOUNT AMOUNT`, which writes an account of any name. */
  readonly chaincode: string;
}

/** How much a client does at the same time, and how long it waits. */
export interface Patience {
  /** Transactions under way at the same time. */
  readonly lanes: number;
  /** Rest after a transaction that was not taken: an application does not hammer a network that is down. */
  readonly restMs: number;
  /** A lane goes on with its next transaction when a commit takes longer; the status is still waited for. */
  readonly laneWaitMs: number;
  /** How long a transaction's status is asked for, over all peers, before it counts as unknown. */
  readonly statusMs: number;
  /** How long it is still asked for after the end: the network has committed later ones by then. */
  readonly settleMs: number;
}

const usual: Patience = { lanes: 4, restMs: 500, laneWaitMs: 5_000, statusMs: 180_000, settleMs: 30_000 };

/** What a client needs of a peer. */
export type Through = Pick<GatewayPeer, "name" | "endorse" | "commitStatus">;

const {
  VALID: valid,
  MVCC_READ_CONFLICT: conflict,
  ENDORSEMENT_POLICY_FAILURE: unmet,
} = peer.TxValidationCode;

/** A peer's words for a call that it ended because the chaincode got a new definition. */
const redefined = /definition for chaincode .* changed during invoke/;

/**
 * The gateway's words while it has not heard that other peers have a new definition. They tell it only after the commit, every 4 s
 * (Fabric, `peer.gossip.publishStateInfoInterval`), so no order of an upgrade avoids this.
 */
const notHeardYet = /required chaincodes are not installed on sufficient peers/;
/** How often such a call is made again, each time after a rest: for two rounds of gossip. */
const rests = 16;

/** The gateway's words for a peer that is away, or one whose chaincode is. */
const away = /^14 UNAVAILABLE/;

/** Peers that are asked to endorse a transaction before it is given up. */
const tries = 3;

/** A transaction that is under way. */
type Sent = Omit<Transaction, "ended" | "outcome">;

/**
 * An application of one organisation: sends one transaction after the other on a few lanes, each writing an account of
 * its own, through the first peer that answers. What no peer endorses is given up, and what was sent to the orderers is
 * only asked about. One thing is sent again, as applications do: what Fabric refused because the chaincode got a new
 * definition meanwhile. Nobody else writes its account, so no other conflict is possible.
 */
export class LoadClient {
  readonly name: string;
  readonly #prefix: string;
  readonly #destination: Destination;
  readonly #peers: PeerChoice<Through>;
  readonly #patience: Patience;
  readonly #transactions: Transaction[] = [];
  readonly #waiting = new Set<Promise<void>>();
  readonly #lanes: readonly Promise<void>[];
  #stoppedAt = Number.POSITIVE_INFINITY;
  #number = 0;

  /**
   * @param prefix what the names of its accounts begin with; no other client's may
   * @param peers the peers it may use, its own organisation's first
   */
  constructor(
    name: string,
    prefix: string,
    peers: readonly Through[],
    destination: Destination,
    patience: Patience = usual,
  ) {
    this.name = name;
    this.#prefix = prefix;
    this.#destination = destination;
    this.#peers = new PeerChoice(peers);
    this.#patience = patience;
    this.#lanes = Array.from({ length: patience.lanes }, () => this.#lane());
  }

  /** Commits so far. */
  get committed(): number {
    return this.#transactions.filter(({ outcome }) => outcome === "committed").length;
  }

  /** Sends nothing more. */
  stop(): void {
    this.#stoppedAt = Date.now();
  }

  /** After `stop`: waits until the outcome of everything sent is known or given up. */
  async settled(): Promise<readonly Transaction[]> {
    await Promise.all(this.#lanes);
    while (this.#waiting.size > 0) await Promise.all(this.#waiting);
    return this.#transactions;
  }

  async #lane(): Promise<void> {
    while (this.#stoppedAt > Date.now()) {
      const status = await this.#send();
      if (status === "not taken") await pause(this.#patience.restMs);
      else await Promise.race([status.known, pause(this.#patience.laneWaitMs, undefined, { ref: false })]);
    }
  }

  /** Sends one transaction. `not taken`: nothing waits for a commit. */
  #send(): Promise<"not taken" | { readonly known: Promise<void> }> {
    const amount = ++this.#number;
    return this.#submit({
      client: this.name,
      account: `${this.#prefix}-${amount}`,
      amount,
      begun: Date.now(),
    });
  }

  async #submit(sent: Sent, asked = 1): Promise<"not taken" | { readonly known: Promise<void> }> {
    const { account, amount } = sent;
    const { channel, chaincode } = this.#destination;
    const through = this.#peers.at(Date.now());
    let id: string | undefined;
    try {
      const transaction = await through.endorse(channel, chaincode, ["init", account, String(amount)]);
      id = transaction.getTransactionId();
      await transaction.submit();
      return { known: this.#follow({ ...sent, id }) };
    } catch (error) {
      const said = reasonOf(error);
      const reason = `${through.name}: ${said}`;
      if (id === undefined && redefined.test(reason)) return this.#submit(again(sent));
      if (id === undefined && notHeardYet.test(reason) && (sent.overtaken ?? 0) < rests) {
        await pause(this.#patience.restMs);
        return this.#submit(again(sent));
      }
      this.#peers.failed(through, Date.now());
      if (id === undefined && asked < tries && away.test(said)) return this.#submit(sent, asked + 1);
      if (id === undefined) {
        this.#transactions.push({ ...sent, ended: Date.now(), outcome: "refused", reason });
      } else {
        // The orderers may have taken it all the same. The lane does not wait for what nobody promised.
        void this.#follow({ ...sent, id, reason });
      }
      return "not taken";
    }
  }

  #follow(sent: Sent & { readonly id: string }): Promise<void> {
    const known = this.#outcomeOf(sent);
    this.#waiting.add(known);
    return known.finally(() => this.#waiting.delete(known));
  }

  async #outcomeOf(sent: Sent & { readonly id: string }): Promise<void> {
    const deadline = Date.now() + this.#patience.statusMs;
    let reason: string | undefined;
    while (Date.now() < Math.min(deadline, this.#stoppedAt + this.#patience.settleMs)) {
      const through = this.#peers.at(Date.now());
      try {
        const code = await through.commitStatus(this.#destination.channel, sent.id);
        // Endorsed by the old policy, it is judged by the new one. Endorsed by the new one, it has no excuse.
        if (code === conflict || (code === unmet && !sent.overtaken)) {
          const next = await this.#submit(again(sent));
          if (next !== "not taken") await next.known;
          return;
        }
        const ended = Date.now();
        const outcome = code === valid ? "committed" : "invalid";
        const why = code === valid ? {} : { reason: `validation code ${code}` };
        this.#transactions.push({ ...sent, ended, outcome, ...why });
        return;
      } catch (error) {
        this.#peers.failed(through, Date.now());
        reason = `${through.name}: ${reasonOf(error)}`;
        await pause(this.#patience.restMs);
      }
    }
    // Why it was not sent says more than that its status never came.
    const gaveUp = sent.reason ?? reason;
    this.#transactions.push({
      ...sent,
      ended: Date.now(),
      outcome: "unknown",
      ...(gaveUp === undefined ? {} : { reason: gaveUp }),
    });
  }
}

/** The same transaction, to be endorsed anew. */
function again({ client, account, amount, begun, overtaken = 0 }: Sent): Sent {
  return { client, account, amount, begun, overtaken: overtaken + 1 };
}

/** A gateway error with what the nodes behind it said. */
function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const details = "details" in error && Array.isArray(error.details) ? (error.details as unknown[]) : [];
  const nodes = details.map((detail) => {
    const { address, message } = detail as { readonly address?: string; readonly message?: string };
    return `${address ?? ""} ${message ?? ""}`.trim();
  });
  return [error.message, ...nodes].join(" | ").slice(0, 300);
}
