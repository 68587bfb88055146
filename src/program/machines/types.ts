import type * as pulumi from "@pulumi/pulumi";
import type { IngressRule } from "../../topology/plan/machines.js";
import type { PlannedServer } from "../../topology/plan/model/server.js";
import type { NetworkComponents } from "../network-type.js";

/** A server of the stack file that has no `hostKey`, and for which the program must create a machine. */
export interface MachineRequest extends Pick<PlannedServer, "name" | "arch"> {
  /** As in the stack file. */
  readonly zone: string | undefined;
  /** As in the stack file. If it is set, the machine must have this address. */
  readonly address: string | undefined;
  /** What its services need under the tier. The memory includes the system's. The disk excludes the system and images. */
  readonly needs: PlannedServer["needs"];
  /** The TCP ports to open, including SSH. */
  readonly ingress: readonly IngressRule[];
  /**
   * Pass these to the machine's resource, and to no other. They refuse its replacement, protect it with `data: keep`, and
   * update one machine at a time. Other options may be added, but not `transformations`, unless with `pulumi.mergeOptions`.
   */
  readonly options: pulumi.CustomResourceOptions;
}

/** A machine that the program has created. No value may be a secret, because plans and certificates contain them. */
export interface Machine {
  /** The resource that got the request's `options`. */
  readonly resource: pulumi.CustomResource;
  /** Must change with every replacement. A resource's own ID does not, if the cloud derives it from the name. */
  readonly id: pulumi.Input<string>;
  /** The address at which the other servers reach it. Required unless the stack file has it. */
  readonly address?: pulumi.Input<string>;
  /** The address at which applications reach it. Default: `address`. */
  readonly externalAddress?: pulumi.Input<string>;
  /** The address for SSH. A change restarts nothing. Default: `address`. */
  readonly sshHost?: pulumi.Input<string>;
  /** Its public SSH host key. Default: the key that it presents after its first boot, which then stays pinned. */
  readonly hostKey?: pulumi.Input<string>;
  /** Firewall rules, routes and disks that must exist before the first login, and until the services are removed. */
  readonly dependsOn?: readonly pulumi.Resource[];
}

/** Creates one machine for each request, and returns them by the server's name. It must not be asynchronous. */
export type CreateMachines = (servers: readonly MachineRequest[]) => Readonly<Record<string, Machine>>;

/** How a program creates machines. */
export interface MachineSource {
  readonly create: CreateMachines;
  /** The options of the actions that wait for them. */
  readonly opts: pulumi.CustomResourceOptions;
  /** They give the certificates with which the quorums are probed before a machine restarts. */
  readonly networkTypes: readonly NetworkComponents[];
}
