import * as pulumi from "@pulumi/pulumi";
import { ActionResource } from "../../src/program/action.js";
import type { DeploymentTarget } from "../../src/program/deployment-target.js";
import { Gates } from "../../src/program/gates.js";
import type { DeployedNetwork, NetworkComponent, NetworkInputs } from "../../src/program/network-type.js";
import type { Material } from "../../src/program/service/material.js";
import { asHost } from "../../src/runtime/pod.js";
import type { Status } from "../../src/state/status.js";
import { consoleProgram } from "../../src/topology/fisco/plan/plan.js";
import type { Networks, Plan } from "../../src/topology/plan/model/plan.js";
import { externalEndpoint } from "../../src/topology/plan/placement/addresses.js";
import { contractsAction, contractVersion, unionContracts } from "../../src/topology/wefe/plan/contracts.js";
import type { WefePlan } from "../../src/topology/wefe/plan/types.js";
import { uploadedFiles } from "./files.js";
import { Services } from "./services.js";
import { federationType, Member, Union } from "./sides.js";

/** The plan of a stack that has a federation. */
export type PlanWithWefe = Plan & { readonly networks: Networks & { readonly wefe: WefePlan } };

/** Whether a stack has a federation. */
export function hasWefe(plan: Plan): plan is PlanWithWefe {
  return plan.networks.wefe !== undefined;
}

declare module "../../src/program/network-type.js" {
  interface NetworkTypeOutputs {
    /** The remaining manual tasks in the federation's web UI, in order. */
    readonly byHand: WefePlan["byHand"];
  }
}

type Shared = NonNullable<DeployedNetwork["shared"]>;

/**
 * A WeFe federation from the vendor package: a WeFe union, WeFe members, or both.
 *
 * files → contracts → union → members
 */
export class WefeFederation extends pulumi.ComponentResource implements NetworkComponent {
  readonly #plan: PlanWithWefe;
  readonly #previous: Status;

  constructor(name: string, plan: PlanWithWefe, previous: Status, opts?: pulumi.ComponentResourceOptions) {
    super(federationType, name, {}, opts);
    this.#plan = plan;
    this.#previous = previous;
  }

  /** Creates the federation's services and returns its outputs. Call it once. */
  deployTo(target: DeploymentTarget, { secrets, deployed }: NetworkInputs): DeployedNetwork {
    const plan = this.#plan;
    // The FISCO BCOS chain that the union writes to, if this stack deploys one.
    const chain = deployed.get("fisco")?.shared;
    const { wefe } = plan.networks;
    const material: Material = new Map([
      ...(chain?.material ?? []),
      ...[...secrets].map(([name, content]) => [name, pulumi.secret(content)] as const),
    ]);
    // The files stay with the federation, because a member may share the union's server.
    const files = new Map(
      wefe.placements.map((placement) => {
        const { server } = placement;
        const args = {
          placement,
          package: wefe.package,
          network: target.network,
          server: target.server(server),
          material,
        };
        const opts = { parent: this, dependsOn: [target.end], ...target.withTeardown };
        return [server, uploadedFiles(`${server}-wefe-files`, args, opts)];
      }),
    );
    const gates = new Gates();
    const services = new Services({ plan, previous: this.#previous, target, material, files, gates });
    if (chain && plan.services.some(({ after }) => after?.includes(contractsAction)))
      gates.set(contractsAction, this.#contracts(target, chain));

    if (wefe.union.kind === "placed") new Union(wefe.union, services, { parent: this });
    const members: Member[] = [];
    for (const member of wefe.members)
      members.push(new Member(member, services, { parent: this, after: [...members] }));
    this.registerOutputs({});
    return {
      endpoints: {
        // The URL that other owners' members use.
        union: wefe.union.url.replace(/(?<=\/\/)[^/]+/, (endpoint) => externalEndpoint(this.#plan, endpoint)),
        ...Object.fromEntries(
          wefe.members.map(({ name, server }) => [
            name,
            `http://${target.server(server).forActions.address}/portal/login`,
          ]),
        ),
      },
      own: { byHand: wefe.byHand },
    };
  }

  /** Uses the chain's console to deploy any missing contracts that the union and manager services need. */
  #contracts(target: DeploymentTarget, { ready }: Shared): ActionResource {
    const plan = this.#plan;
    const console = plan.services.find(({ role }) => role === "fisco-console");
    if (!console) throw new Error("the union's contracts need the chain's console");
    return new ActionResource(
      contractsAction,
      {
        action: "fisco:Contracts",
        spec: {
          server: asHost(target.server(console.server).forActions),
          container: console.container,
          program: consoleProgram(plan.networks.fisco?.groupId),
          contracts: unionContracts,
          version: contractVersion,
        },
      },
      { parent: this, dependsOn: [...ready] },
    );
  }
}
