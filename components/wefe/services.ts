import type * as pulumi from "@pulumi/pulumi";
import type { ActionResource } from "../../src/program/action.js";
import type { DeploymentTarget } from "../../src/program/deployment-target.js";
import type { Gates } from "../../src/program/gates.js";
import type { Workload } from "../../src/program/quorum/member.js";
import { dataGuard, guardedData } from "../../src/program/service/data-guard.js";
import type { Material } from "../../src/program/service/material.js";
import { serviceReady } from "../../src/program/service/ready.js";
import type { Status } from "../../src/state/status.js";
import type { Plan } from "../../src/topology/plan/model/plan.js";
import type { PlannedService } from "../../src/topology/plan/model/service.js";
import { sidesOf } from "../../src/topology/wefe/plan/start-order.js";

/** What the union and the members are deployed with. */
interface WefeDeployment {
  readonly plan: Plan;
  /** The status before this run. */
  readonly previous: Status;
  readonly target: DeploymentTarget;
  readonly material: Material;
  /** The uploaded files, by server. */
  readonly files: ReadonlyMap<string, pulumi.Resource>;
  /** Receives the gate of each service. */
  readonly gates: Gates;
}

/** A service with its readiness gate. */
export interface StartedService {
  readonly service: PlannedService;
  readonly container: Workload;
  readonly gate: ActionResource;
}

/** Creates the services of the union and the members, which may share a server with its files and its check for lost data. */
export class Services {
  readonly deployment: WefeDeployment;
  readonly #guards = new Map<string, ReturnType<typeof dataGuard>>();

  constructor(deployment: WefeDeployment) {
    const { plan, previous, target } = deployment;
    this.deployment = deployment;
    const all = sidesOf(plan).flatMap((side) =>
      side.services.flatMap((name) => plan.services.find((one) => one.name === name) ?? []),
    );
    for (const [server, own] of Map.groupBy(all, (service) => service.server))
      this.#guards.set(
        server,
        dataGuard(`${server}-wefe-data-kept`, target.server(server), own, {
          network: target.network,
          previous,
        }),
      );
  }

  /** Creates a service after those that it needs. @param earlier gates that must pass before it is replaced */
  start(
    service: PlannedService,
    parent: pulumi.Resource,
    earlier: readonly ActionResource[] = [],
  ): StartedService {
    const { target, material, files, gates } = this.deployment;
    const data = guardedData([service], target.network);
    const needed = [files.get(service.server) ?? [], gates.before(service)].flat();
    const after = target
      .isReplaced?.(service, material)
      .then(async (isReplaced) => [...needed, ...(await target.mode.failedAmong(isReplaced ? earlier : []))]);
    const guard = data && this.#guards.get(service.server);
    const container = target.service(service, { ...guard, material, parent, after: after ?? needed });
    const gate = serviceReady(service, target.server(service.server), container, { parent }, data);
    gates.set(service.name, gate);
    return { service, container, gate };
  }
}
