import type * as command from "@pulumi/command";
import type * as pulumi from "@pulumi/pulumi";
import type { PlannedQuorum } from "../../src/topology/model/quorum.js";
import { inRolloutOrder } from "../../src/topology/quorum/rollout.js";
import { Gates } from "../gates.js";
import { resolvedValue } from "./run-step.js";

/**
 * The order of a quorum's rolling update. The ready gate chooses the order and stores it in the state, so a resumed
 * update uses the same order, except for members that have stopped since.
 */
export class RolloutOrder {
  /** The order that the ready gate chose. Undefined means the planned order. */
  readonly order: pulumi.Output<readonly string[] | undefined>;
  /** The members' in-sync gates. Set them all synchronously. */
  readonly inSync: Gates = new Gates();
  readonly #names: pulumi.Output<string[]>;
  readonly #ready: pulumi.Resource;
  readonly #advance = new Map<string, () => void>();

  constructor({ members }: PlannedQuorum, ready: command.local.Command) {
    this.#ready = ready;
    this.order = ready.stdout.apply(orderIn);
    this.#names = this.order.apply((order) => inRolloutOrder(members, order));
  }

  /** Returns the gate that must pass before this member is updated. */
  before(member: string): pulumi.Output<pulumi.Resource> {
    const advanced = new Promise<pulumi.Resource>((resolve) => {
      this.#advance.set(member, () => resolve(this.#ready));
    });
    return this.#names.apply((names) =>
      Promise.race([advanced, this.#lastOf(names.slice(0, names.indexOf(member)))]),
    );
  }

  /** Moves a stopped member to the front, because no other member can be stopped until it has recovered. */
  advance(member: string): void {
    this.#advance.get(member)?.();
  }

  /** Returns the gate that passes last. */
  last(): pulumi.Output<pulumi.Resource> {
    return this.#names.apply((names) => this.#lastOf(names));
  }

  /** Waits for the gates of all these members, because a member that was moved to the front may finish out of order. */
  async #lastOf(members: readonly string[]): Promise<pulumi.Resource> {
    const gates = members.map((member) => this.inSync.of(member));
    await Promise.all(gates.map(({ urn }) => resolvedValue(urn)));
    return gates.at(-1) ?? this.#ready;
  }
}

function orderIn(result: string | undefined): readonly string[] | undefined {
  return (JSON.parse(result || "{}") as { readonly order?: readonly string[] }).order;
}
