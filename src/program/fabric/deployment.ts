import type * as pulumi from "@pulumi/pulumi";
import type { Status } from "../../state/status.js";
import type { PlanWithFabric } from "../../topology/fabric/plan/types.js";
import type { DeploymentTarget } from "../deployment-target.js";
import type { Material } from "../service/material.js";
import type { FabricRecords } from "./records.js";
import type { Revocations } from "./revocations.js";

/** What all parts of a Fabric network are deployed with. */
export interface FabricDeployment {
  readonly plan: PlanWithFabric;
  /** The status before this run. */
  readonly previous: Status;
  readonly target: DeploymentTarget;
  /** The keys, certificates and passwords that the services' files refer to. */
  readonly material: Material;
  readonly records: FabricRecords;
  readonly revocations: Revocations;
}

/** The parent of a part, and the gates that must pass before it starts. */
export interface PartOptions {
  readonly parent: pulumi.Resource;
  readonly after: readonly pulumi.Resource[];
}
