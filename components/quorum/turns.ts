import type * as command from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import type { PlannedQuorum } from "../../topology/model/quorum.js";
import { quorumRulesOf } from "../../topology/networks.js";
import { inTurn } from "../../topology/quorum/rollout.js";
import { Gates } from "../gates.js";

/**
 * Which gate each member of a quorum waits for. Where the leader goes last, the ready gate chooses the order. Its result stays in
 * the state, so an interrupted run goes on in the same order: in another one, a second member could go while the first is away.
 */
export class Turns {
  /** The order that the ready gate chose. Undefined: the planned one. */
  readonly order: pulumi.Output<readonly string[] | undefined>;
  /** The members' in-sync gates. Set them all before the program goes on. */
  readonly inSync: Gates = new Gates();
  readonly #names: pulumi.Output<string[]>;
  readonly #ready: pulumi.Resource;

  constructor({ kind, members }: PlannedQuorum, ready: command.local.Command) {
    this.#ready = ready;
    this.order = quorumRulesOf(kind).leaderLast ? ready.stdout.apply(orderIn) : pulumi.output(undefined);
    this.#names = this.order.apply((order) => inTurn(members, order));
  }

  /** The gate after which this member may change. */
  before(member: string): pulumi.Output<pulumi.Resource> {
    return this.#names.apply((names) => this.#gateOf(names[names.indexOf(member) - 1]));
  }

  /** The gate that passes last. */
  last(): pulumi.Output<pulumi.Resource> {
    return this.#names.apply((names) => this.#gateOf(names.at(-1)));
  }

  #gateOf(member: string | undefined): pulumi.Resource {
    return member === undefined ? this.#ready : this.inSync.of(member);
  }
}

function orderIn(result: string | undefined): readonly string[] | undefined {
  return (JSON.parse(result || "{}") as { readonly order?: readonly string[] }).order;
}
