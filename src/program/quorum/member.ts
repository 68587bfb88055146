import type * as pulumi from "@pulumi/pulumi";
import type { GateSecrets } from "../../actions/gates/client-port.js";
import type { GateQuorum } from "../../actions/specs.js";
import type { HostOrPod } from "../../runtime/pod.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import type { Inputs } from "../action.js";
import type { CreationGuard } from "./creation-guard.js";
import type { InPlaceUpdates } from "./updates.js";

/** The resource that runs a service. Its id changes with every update, which reruns the gates that use it. */
export interface Workload {
  readonly resource: pulumi.Resource;
  readonly id: pulumi.Output<string>;
}

/** The context for creating or updating one member. */
export interface MemberUpdate {
  /** Whether the quorum is created in this run. */
  readonly isNew: Promise<boolean>;
  /** Gates that must pass before the member is updated. */
  readonly after: Promise<pulumi.Input<pulumi.Resource>[]>;
  /** Whether the member's pending changes are deferred to the next update. */
  readonly held: boolean;
  readonly guard: CreationGuard;
  readonly updates: InPlaceUpdates;
  /** The input of an action that queries the quorum. */
  readonly probe: { readonly quorum: Inputs<GateQuorum>; readonly secrets?: Inputs<GateSecrets> };
}

/** A quorum member whose volumes are registered, but whose container or pod is not yet. */
export interface DescribedMember {
  readonly server: HostOrPod;
  /** Hash of the specifications of the member and its sidecars. */
  readonly spec: pulumi.Output<string>;
  readonly volumes: readonly pulumi.Resource[];
  /** Creates the member and its sidecars. */
  create(update: MemberUpdate): Workload;
}

export interface Member extends DescribedMember {
  readonly service: PlannedService;
}

/** Describes a member on a deployment target. @param hooks hooks for its volumes */
export type DescribeMember = (
  service: PlannedService,
  parent: pulumi.Resource,
  hooks: pulumi.ResourceHookBinding,
) => DescribedMember;
