import type * as pulumi from "@pulumi/pulumi";
import { deadlineSeconds } from "../../actions/gates/member.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { ActionResource } from "../action.js";
import type { PreparedServer } from "../deployment-target.js";
import type { Workload } from "../quorum/member.js";
import type { GuardedData } from "./data-guard.js";

/**
 * Creates the readiness gate of a service outside any quorum. It runs again when the container is replaced.
 * @param opts `suffix` ends the resource's name
 * @param data the service's data volumes, if any. Once the service is ready, a marker records that they contain data.
 */
export function serviceReady(
  { name, container: physical, ready = [] }: PlannedService,
  server: PreparedServer,
  container: Workload,
  { suffix = "ready", ...opts }: pulumi.CustomResourceOptions & { readonly suffix?: string },
  data?: GuardedData,
): ActionResource {
  return new ActionResource(
    `${name}-${suffix}`,
    {
      action: "gate:Service",
      spec: {
        name,
        server: server.forActions,
        container: physical,
        checks: ready,
        ...(data ? { data } : {}),
        deadlineSeconds,
        id: container.id,
      },
    },
    { ...opts, dependsOn: [container.resource] },
  );
}
