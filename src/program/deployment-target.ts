import type * as pulumi from "@pulumi/pulumi";
import type { TlsClient } from "../actions/tls-over.js";
import type { PodTemplate } from "../runtime/kubernetes/volume.js";
import type { HostOrPod } from "../runtime/pod.js";
import type { PartnerCheckSpec } from "../state/deployment.js";
import type { Status } from "../state/status.js";
import type { PlannedQuorum } from "../topology/plan/model/quorum.js";
import type { PlannedService } from "../topology/plan/model/service.js";
import type { TlsFiles } from "../topology/plan/monitoring/types.js";
import type { ActionCall, ActionResource } from "./action.js";
import type { Mode } from "./mode.js";
import type { NetworkIdentity } from "./network-identity.js";
import type { ChannelRollout } from "./quorum/channel-rollout.js";
import type { DescribeMember, Workload } from "./quorum/member.js";
import type { Material } from "./service/material.js";
import type { CheckedStack } from "./stack.js";
import type { WithTeardown } from "./teardown.js";

/** The inputs of a deployment target. */
export interface DeploymentTargetArgs {
  readonly stack: CheckedStack;
  /** The secret environment values. Any service may refer to them, in addition to its network's material. */
  readonly secretEnv: Material;
  /**
   * Returns the stack's network ID as an output that resolves only after every network's configuration has been
   * validated against its genesis record, and the last checks have passed. No server is changed before then.
   */
  readonly beforePreflight: (id: pulumi.Output<string>) => pulumi.Output<string>;
  /** Builds the images and records the update's revision. `checked` is the preflight's output. */
  readonly afterPreflight: (
    id: pulumi.Output<string>,
    checked: pulumi.OutputInstance<unknown>,
  ) => pulumi.Resource;
}

/** The parent of the deployment target's resources in the Pulumi state. */
export interface StateParent {
  /** Prefix of the names of resources that belong to the whole stack. */
  readonly name: string;
  /** The parent component: the Fabric network if the stack has one. Undefined means the root stack resource. */
  readonly parent?: pulumi.Resource;
  /** The previous parent, if the stack was first deployed without Fabric. An undefined `parent` is the root stack resource. */
  readonly before?: { readonly parent: pulumi.Resource | undefined };
}

/** The options of a service outside any quorum: its crypto material, parent, dependencies and hooks. */
export interface ServiceOptions {
  readonly material: Material;
  readonly parent: pulumi.Resource;
  /** Gates that must pass before the service starts. */
  readonly after: readonly pulumi.Resource[] | Promise<readonly pulumi.Input<pulumi.Resource>[]>;
  /** Hooks that run when the service's container is created. */
  readonly hooks?: pulumi.ResourceHookBinding;
  /** The same for its volumes. Docker only. */
  readonly volumeHooks?: pulumi.ResourceHookBinding;
}

/**
 * A sidecar of one quorum member, such as a peer's state database. Both are updated together: the member stops, the
 * sidecar is replaced, and the member restarts.
 */
export interface PlannedSidecar {
  readonly service: PlannedService;
  /** Creates the sidecar's readiness gate. The member is not ready until that gate passes. */
  readonly prove: (container: Workload) => pulumi.Resource;
}

/** A member's key that the other members of its quorum must accept. */
export interface NewKey {
  /** Whether the member got the key in an earlier run. */
  readonly isDeployed: boolean;
  /** Runs before the member restarts. @throws Error unless the other owners have signed its new key */
  requireConsent(): Promise<void>;
  /** Registers the resource that makes the key known after the member's in-sync gate. The next member waits for it. */
  announce(gate: Pick<pulumi.Resource, "urn">): pulumi.Resource;
}

/** The options of a quorum. */
export interface QuorumOptions extends Omit<ServiceOptions, "after" | "hooks"> {
  /**
   * Gates that must pass before a member starts. Volumes do not depend on them, because volumes that hold data must not
   * depend on containers.
   */
  readonly after: readonly pulumi.Input<pulumi.Resource>[];
  /** Certificate and key that the gates present to members that require a client certificate. Secret. */
  readonly client?: pulumi.Input<TlsClient> | undefined;
  /** An action that must pass before any member starts. It runs in a hook, so it is not recorded in the state. */
  readonly startCheck?: ActionCall | undefined;
  /** Prepares the members' volumes. It runs in the same hook, before `startCheck`. */
  readonly beforeStart?: () => Promise<void>;
  /** Returns an action that runs in a hook before a member's quorum check. */
  readonly beforeStop?: ((member: string) => ActionCall) | undefined;
  /** Registers a status record that is stored after the ready gate, and before any member is updated. */
  readonly record?: ((ready: ActionResource) => pulumi.Resource) | undefined;
  /** Set if the members serve channels together with those of other quorums. */
  readonly channels?: ChannelRollout;
  /** The members whose new key the others do not know yet, by name. */
  readonly newKeys?: ReadonlyMap<string, NewKey> | undefined;
  /** The previous server of each member that gets new volumes in this run. The old ones are retained. Docker only. */
  readonly movedFrom?: Readonly<Record<string, string | undefined>>;
  /** Sidecars, which the quorum creates and updates together with their members. Default: none. */
  readonly sidecars?: readonly PlannedSidecar[];
}

/**
 * The date on which each member was rebuilt after data loss, or undefined if no member was rebuilt. An action that takes
 * this value as an input reruns after each data loss.
 */
export type RebuildDates = pulumi.Output<Readonly<Record<string, string>> | undefined>;

/** A server or pod that is ready for services. */
export interface PreparedServer {
  /** The server, with the addresses and login that actions use. */
  readonly forActions: HostOrPod;
  /** The resource that prepares the server. Operations that bypass Docker must depend on this resource. */
  readonly prepared: pulumi.Resource;
}

/**
 * The infrastructure that all networks of a stack share: the network ID, the prepared servers, their images and the
 * teardown resource. Network types create their services through this interface, on both Docker and Kubernetes.
 */
export interface DeploymentTarget {
  readonly mode: Mode;
  readonly network: NetworkIdentity;
  /** The teardown resource. All services and volumes depend on it, so it is deleted last. */
  readonly end: pulumi.Resource;
  readonly withTeardown: WithTeardown;
  /** Returns a server by name. @throws Error if it is not in the plan */
  server(name: string): PreparedServer;
  /** Returns the id of a service's image on its server. @throws Error if the image is not delivered to that server */
  imageOf(service: PlannedService): pulumi.Output<string>;
  /** Returns a service's pod template. Kubernetes only. */
  templateOf?(service: PlannedService): PodTemplate;
  /** Creates a service that belongs to no quorum, with its data volumes. */
  service(service: PlannedService, options: ServiceOptions): Workload;
  /** Checks whether an update stops a service before its successor runs. Docker only: a Deployment does the reverse. */
  isReplaced?(service: PlannedService, material: Material): Promise<boolean>;
  /** Records a service's readiness gate, so that a subnet change can proceed one server at a time. Docker only. */
  recordGate?(service: PlannedService, gate: ActionResource): void;
  /** Creates the objects that make the cluster's Prometheus scrape the exporter with this client. Kubernetes only. */
  monitor?(client: pulumi.Output<TlsFiles>, opts: pulumi.CustomResourceOptions): void;
  /** External `host:port` by service name. Undefined if clients use the services' own addresses. */
  readonly outside?: pulumi.Output<Readonly<Record<string, string>>> | undefined;
  /** Returns what a `Quorum` needs to run its members here. */
  quorumHost(options: QuorumOptions): QuorumHost;
}

/** The part of a quorum that depends on the deployment target. */
export interface QuorumHost {
  readonly mode: Mode;
  readonly network: NetworkIdentity;
  /** The status before this run. */
  readonly previous: Status;
  readonly partnerCheck: PartnerCheckSpec | undefined;
  readonly withTeardown: WithTeardown;
  readonly describe: DescribeMember;
  /** Adds the target's own resources to a quorum whose members are registered. */
  complete?(quorum: PlannedQuorum, component: pulumi.Resource, healthGate: ActionResource): void;
}
