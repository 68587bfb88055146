import * as pulumi from "@pulumi/pulumi";
import { ActionResource } from "../../src/program/action.js";
import type { DeploymentTarget } from "../../src/program/deployment-target.js";
import type { DeployedNetwork, NetworkComponent, NetworkComponents } from "../../src/program/network-type.js";
import type { Plan } from "../../src/topology/plan/model/plan.js";
import { Quorum } from "../quorum.js";

class ToyNetwork extends pulumi.ComponentResource implements NetworkComponent {
  readonly #plan: Plan;

  constructor(plan: Plan, parent: pulumi.Resource | undefined) {
    super("consortium:toy:Network", "toy", {}, parent && { parent });
    this.#plan = plan;
  }

  deployTo(target: DeploymentTarget): DeployedNetwork {
    for (const quorum of this.#plan.quorums.filter(({ kind }) => kind === "toy")) {
      const { healthGate } = new Quorum("consortium:toy:Members", quorum, target, {
        material: new Map(),
        parent: this,
        after: [],
      });
      new ActionResource(
        "toy-greeting",
        { action: "toy:Greeting", spec: { name: quorum.name } },
        { parent: this, dependsOn: [healthGate] },
      );
    }
    return { version: "1", endpoints: { toys: "10.0.0.1:7000" }, own: {} };
  }
}

/** A toy network. */
export const toyComponents: NetworkComponents = {
  key: "toy",
  create: (plan, parent) => (plan.networks.toy ? new ToyNetwork(plan, parent) : undefined),
};
