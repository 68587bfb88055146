import type * as command from "@pulumi/command";
import type * as pulumi from "@pulumi/pulumi";
import type { PodTemplate } from "../hosts/kubernetes/volume.js";
import type { HostOrPod } from "../hosts/pod.js";
import type { TlsClient } from "../steps/tls-over.js";
import type { PlannedQuorum } from "../topology/model/quorum.js";
import type { PlannedService } from "../topology/model/service.js";
import type { NetworkIdentity } from "./network-identity.js";
import type { Running } from "./quorum/member.js";
import type { Material } from "./service/material.js";
import type { CheckedStack } from "./stack.js";
import type { StepArgs } from "./step.js";

/** What a ground is made from. */
export interface GroundArgs {
  readonly stack: CheckedStack;
  /**
   * Returns the stack's random id only when the configuration of every network agrees with its founding record. No
   * server is changed before that.
   */
  readonly founded: (id: pulumi.Output<string>) => pulumi.Output<string>;
  /** Records the update once the preflight has printed `checked`. */
  readonly revision: (id: pulumi.Output<string>, checked: pulumi.Output<string>) => pulumi.Resource;
}

/** The parent of the ground's resources in the Pulumi state. */
export interface StateParent {
  /** Prefix of the names of resources that belong to the whole stack. */
  readonly name: string;
  /** The parent component: the Fabric network if the stack has one. Undefined: the top of the stack. */
  readonly parent?: pulumi.Resource;
  /**
   * The earlier parent, if the stack began without a Fabric network. `undefined` inside it means the top of the stack.
   */
  readonly before?: { readonly parent: pulumi.Resource | undefined };
}

/** The options of a service that belongs to no quorum: its material, parent, dependencies and hooks. */
export interface ServiceSurroundings {
  readonly material: Material;
  readonly parent: pulumi.Resource;
  /** What must be good before it runs. */
  readonly after: readonly pulumi.Resource[] | Promise<readonly pulumi.Input<pulumi.Resource>[]>;
  /** Its earlier parent in the state, if that was another one. Needed as an alias. */
  readonly movedFrom?: pulumi.Resource;
  /** Hooks that run when its container is created. */
  readonly hooks?: pulumi.ResourceHookBinding;
}

/**
 * A service that works for one member of a quorum alone, such as the state database of a peer. Both change as one: the
 * member stops, its companion is replaced, the member starts again.
 */
export interface PlannedCompanion {
  readonly service: PlannedService;
  /** Creates the gate that proves that it serves. Its member is not back before that. */
  readonly prove: (container: Running) => pulumi.Resource;
}

/** The options of a quorum. */
export interface QuorumSurroundings extends Omit<ServiceSurroundings, "after" | "hooks"> {
  /** What must be good before its members run. */
  readonly after: readonly pulumi.Resource[];
  /** Certificate and key that the gates present to members that require a client certificate. Secret. */
  readonly client?: pulumi.Input<TlsClient>;
  /** A step that must pass before a run starts any member. It is no resource, so it leaves no state. */
  readonly startCheck?: StepArgs | undefined;
  /** Services that change together with the member they belong to. The quorum creates them. Default: none. */
  readonly companions?: readonly PlannedCompanion[];
}

/**
 * When members of a quorum lost their data and were filled again: the date by member. Undefined when none ever did. As
 * an input of a step, it makes the step look again after such a loss, and only then.
 */
export type Refilled = pulumi.Output<Readonly<Record<string, string>> | undefined>;

/** A server or pod that is ready for services. */
export interface PreparedServer {
  /** The server, with the addresses and login that steps use. */
  readonly forSteps: HostOrPod;
  /** The resource that prepares it. Work on the server that does not go through Docker must wait for it. */
  readonly prepared: pulumi.Resource;
}

/**
 * The base that all networks of a stack share: the stack's identity, servers that were checked and prepared, the images
 * on them, and the teardown. A kind of network creates its services through this interface and does not know what is
 * behind it.
 */
export interface Ground {
  readonly network: NetworkIdentity;
  /** The teardown. Everything that runs or keeps data depends on it, so it is deleted last. */
  readonly end: pulumi.Resource;
  /** A server by name. @throws Error for one that is not in the plan */
  server(name: string): PreparedServer;
  /** Id of a service's image on its server. @throws Error when the image is not delivered there */
  imageOf(service: PlannedService): pulumi.Output<string>;
  /** The pod template of a service. Absent on servers. */
  templateOf?(service: PlannedService): PodTemplate;
  /** Creates a service that belongs to no quorum, with its data volumes. */
  service(service: PlannedService, place: ServiceSurroundings): Running;
  /** Records a deployed service's ready gate, so that its Docker network is replaced one server at a time. Absent on a cluster. */
  recordGate?(service: PlannedService, gate: command.local.Command): void;
  /** `host:port` at which applications dial services, by name, where that is not their own address. */
  readonly outside: pulumi.Output<Readonly<Record<string, string>>>;
  /**
   * Creates the members of a quorum. They depend on each other and are replaced one at a time.
   * @param type the component's type as users of Pulumi see it, e.g. `consortium:fabric:Kafka`
   * @returns the gate that proves that the whole quorum is good, which members had to be filled again, and whether
   *   the quorum is created in this run
   */
  quorum(
    type: string,
    quorum: PlannedQuorum,
    place: QuorumSurroundings,
  ): { readonly formed: pulumi.Resource; readonly refilled: Refilled; readonly isNew: Promise<boolean> };
}
