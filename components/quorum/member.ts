import type * as pulumi from "@pulumi/pulumi";
import type { HostOrPod } from "../../hosts/pod.js";
import type { PlannedService } from "../../topology/model/service.js";
import type { StepArgs } from "../step.js";
import type { CreationGuard } from "./creation-guard.js";
import type { Updates } from "./updates.js";

/** What runs a service. Its id is another one after each change, which binds gates to it. */
export interface Running {
  readonly resource: pulumi.Resource;
  readonly id: pulumi.Output<string>;
}

/** A member's turn to be created or changed. */
export interface Turn {
  /** Whether the quorum is created in this run. */
  readonly isNew: Promise<boolean>;
  /** The gates after which the member may change. */
  readonly after: Promise<pulumi.Input<pulumi.Resource>[]>;
  /** Its pending changes wait for the next update. */
  readonly held: boolean;
  readonly guard: CreationGuard;
  readonly updates: Updates;
  /** The input of a step that asks the quorum: this spec with the quorum, and the secrets. */
  asking(step: string, spec: object): StepArgs;
}

/** A member of a quorum whose volumes are registered, and nothing else yet. */
export interface DescribedMember {
  readonly server: HostOrPod;
  /** Hash of everything that defines it and its companions. */
  readonly spec: pulumi.Output<string>;
  readonly volumes: readonly pulumi.Resource[];
  /** Creates it with its companions. */
  create(turn: Turn): Running;
}

/** Describes a member on some ground. @param hooks of its volumes */
export type DescribeMember = (
  service: PlannedService,
  parent: pulumi.Resource,
  hooks: pulumi.ResourceHookBinding,
) => DescribedMember;
