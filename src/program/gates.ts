import type * as pulumi from "@pulumi/pulumi";
import type { PlannedService } from "../topology/plan/model/service.js";

/** A network's gates, indexed by their names in the plan. A gate is a health check of a quorum, service or action. */
export class Gates {
  readonly #gates = new Map<string, pulumi.Resource>();

  set(name: string, gate: pulumi.Resource): void {
    this.#gates.set(name, gate);
  }

  /** Returns the gates that must pass before these services start. @throws Error if a gate was not created yet */
  before(...services: readonly PlannedService[]): pulumi.Resource[] {
    return [...new Set(services.flatMap(({ after = [] }) => after))].map((name) => this.of(name));
  }

  /** Returns the gate with this name. @throws Error if it was not created yet */
  of(name: string): pulumi.Resource {
    const gate = this.#gates.get(name);
    if (!gate) throw new Error(`the gate for ${name} was not created yet`);
    return gate;
  }
}
