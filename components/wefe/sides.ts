import * as pulumi from "@pulumi/pulumi";
import { ActionResource } from "../../src/program/action.js";
import { defined } from "../../src/program/outputs.js";
import { asHost } from "../../src/runtime/pod.js";
import type { Plan } from "../../src/topology/plan/model/plan.js";
import { inStartOrder } from "../../src/topology/wefe/plan/start-order.js";
import type { WefeSidePlan } from "../../src/topology/wefe/plan/types.js";
import type { Services, StartedService } from "./services.js";

export const federationType = "consortium:wefe:Federation";

/** The union: its data services, then the services that use them and the chain, then the manager's website. */
export class Union extends pulumi.ComponentResource {
  constructor(planned: WefeSidePlan, services: Services, { parent }: { readonly parent: pulumi.Resource }) {
    super("consortium:wefe:Union", planned.name, {}, childOf(parent));
    const { plan } = services.deployment;
    for (const service of inStartOrder(planned, plan)) services.start(service, this);
    this.registerOutputs(outputsOf(planned, plan));
  }
}

/** A member: its data services, then the services that use them and the union, then its websites. */
export class Member extends pulumi.ComponentResource {
  readonly started: readonly StartedService[];

  /** @param opts.after the earlier members. A change reaches one member at a time, and stops at the first that fails */
  constructor(
    planned: WefeSidePlan,
    services: Services,
    opts: { readonly parent: pulumi.Resource; readonly after: readonly Member[] },
  ) {
    super("consortium:wefe:Member", planned.name, {}, childOf(opts.parent));
    const { plan, target, gates } = services.deployment;
    const earlier = opts.after.flatMap(({ started }) => started.map(({ gate }) => gate));
    this.started = inStartOrder(planned, plan).map((service) => services.start(service, this, earlier));

    // IAM's root organisation gets the member's name once IAM is ready (WeFe deployment manual, 7.5).
    const root = plan.networks.wefe?.rootOrganizations.find(({ member }) => member === planned.name);
    if (root) {
      const { service, container } = defined(
        this.started.find((one) => one.service.name === root.mysql),
        root.mysql,
      );
      const server = asHost(target.server(service.server).forActions);
      const spec = { server, container: service.container, name: root.name, id: container.id };
      new ActionResource(
        `${planned.name}-root-organization`,
        { action: "wefe:RootOrganization", spec },
        { parent: this, dependsOn: root.after.map((one) => gates.of(one)) },
      );
    }
    this.registerOutputs(outputsOf(planned, plan));
  }
}

/** In 0.2.0, the federation was the services' parent. The same update may move it from the root into a program's component. */
function childOf(federation: pulumi.Resource): pulumi.ComponentResourceOptions {
  const aliases = [{ parent: federation }, { parent: pulumi.createUrn("wefe", federationType) }];
  const adopt: pulumi.ResourceTransformation = ({ props, opts }) =>
    opts.parent instanceof Union || opts.parent instanceof Member
      ? { props, opts: pulumi.mergeOptions(opts, { aliases }) }
      : undefined;
  return { parent: federation, transformations: [adopt] };
}

function outputsOf({ server, tier, services }: WefeSidePlan, { servers }: Plan): pulumi.Inputs {
  const { zone, needs } = servers.find(({ name }) => name === server) ?? {};
  return { server, zone, tier, needs, services };
}
