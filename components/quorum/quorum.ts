import type * as command from "@pulumi/command";
import type * as docker from "@pulumi/docker";
import * as pulumi from "@pulumi/pulumi";
import { deadlineSeconds, gateMember } from "../../steps/gates/member.js";
import type { TlsClient } from "../../steps/tls-over.js";
import type { PlannedQuorum } from "../../topology/model/quorum.js";
import type { PlannedService } from "../../topology/model/service.js";
import type { Refilled } from "../ground.js";
import type { NetworkIdentity } from "../network-identity.js";
import type { Server } from "../server/server.js";
import type { Material } from "../service/material.js";
import { createContainer, dataVolume, describeContainer } from "../service/service.js";
import { step } from "../step.js";
import { Births } from "./births.js";
import { boundTo, type Companion, memberStopsFirst } from "./companion.js";
import { CreationGuard } from "./creation-guard.js";
import { runStep } from "./run-step.js";
import { Turns } from "./turns.js";
import { Updates } from "./updates.js";

export interface QuorumArgs {
  readonly quorum: PlannedQuorum;
  readonly network: NetworkIdentity;
  /** Server of a service. */
  readonly serverOf: (service: PlannedService) => Server;
  /** Image id of a service on its server. */
  readonly imageId: (service: PlannedService) => pulumi.Input<string>;
  readonly material: Material;
  /** Protects the volumes. */
  readonly keep: boolean;
  /**
   * What must be good before a member runs. The volumes do not wait for it, because volumes that already hold data must
   * not wait for containers.
   */
  readonly after: readonly pulumi.Resource[];
  /** The volumes are created after these resources and deleted before them. */
  readonly volumesAfter: readonly pulumi.Resource[];
  /** Certificate and key that the gates present to members that require a client certificate. Secret. */
  readonly client?: pulumi.Input<TlsClient>;
  /** Default: none. */
  readonly companions?: readonly Companion[];
}

/**
 * The members of a quorum: ZooKeeper servers, brokers, orderers, the peers of an organisation. Members of a new quorum
 * start in parallel. Later they are replaced one at a time ({@link Turns}); each one must be in sync before the
 * next one goes:
 *
 * volumes → ready gate → member 1 → in-sync gate 1 → member 2 → … → formed gate
 *
 * The ready gate runs when a specification changes. A container may also be created for another reason: it or its
 * volume was lost. Then the same check runs before the container is created, so a volume that lost its data is refused
 * and not filled again. A container that was only started again is proved with the whole quorum at the end.
 *
 * No member takes a property of another member as input: the engine would then delete the dependants of a replaced
 * container first, that is the whole quorum at once. Order comes from `dependsOn` alone.
 *
 * Between a member and its companions this is wanted, and a label binds the member to them. A companion is created in its
 * member's turn, and its specification is part of the member's own, so the ready gate runs for it too.
 */
export class Quorum extends pulumi.ComponentResource {
  /** Proves that the whole quorum is good; later resources wait for it. */
  readonly formed: command.local.Command;
  /** When members lost their data and were filled again, by member. Undefined when none ever did. */
  readonly refilled: Refilled;
  /** Whether it is created in this run. */
  readonly isNew: Promise<boolean>;
  /** The members' containers by service name. */
  readonly containers: ReadonlyMap<string, docker.Container>;

  /**
   * @param type the component's type as users of Pulumi see it, e.g. `consortium:fabric:Kafka`
   * @param movedFrom its earlier parent in the state, if that was another one
   */
  constructor(
    type: string,
    name: string,
    args: QuorumArgs,
    { movedFrom, ...opts }: pulumi.ComponentResourceOptions & { readonly movedFrom?: pulumi.Resource },
  ) {
    const before = { type: "consortium:quorum:Quorum", ...(movedFrom ? { parent: movedFrom } : {}) };
    super(type, name, {}, { ...opts, aliases: [before] });
    const { quorum, network } = args;

    const births = new Births(name);
    const members = quorum.members.map((service) => {
      const companions = (args.companions ?? []).filter((one) => one.service.belongsTo === service.name);
      return {
        service,
        companions,
        server: args.serverOf(service),
        described: describeContainer({
          service,
          network,
          imageId: args.imageId(service),
          material: args.material,
          companions: companions.map(({ spec }) => spec),
        }),
        volumes: service.volumes.map((volume) =>
          dataVolume(service, volume, network, {
            parent: this,
            provider: args.serverOf(service).provider,
            keep: args.keep,
            hooks: births.hooks,
            dependsOn: [...args.volumesAfter],
          }),
        ),
      };
    });
    const isNew = births.allBorn(members.flatMap((member) => member.volumes));
    this.isNew = isNew;

    const quorumWith = (withSpecs: "specs" | "no specs") => ({
      stack: network.stack,
      network: network.id,
      name: quorum.name,
      kind: quorum.kind,
      members: members.map(({ service, server, described }) => ({
        ...gateMember(service, server.forSteps),
        ...(withSpecs === "specs" ? { spec: described.spec } : {}),
      })),
      deadlineSeconds,
      ...(quorum.minInSync === undefined ? {} : { minInSync: quorum.minInSync }),
    });
    const secrets = args.client === undefined ? {} : { secrets: { client: args.client } };
    const gate = { step: "ready", spec: { step: "ready", quorum: quorumWith("specs") }, ...secrets };
    const guard = new CreationGuard(name, () => runStep(gate));
    const ready = step(`${name}-ready`, gate, {
      parent: this,
      hooks: guard.gateHooks,
      dependsOn: [...args.after, ...members.flatMap((member) => member.volumes)],
    });

    const updates = new Updates(name);
    const containers = new Map<string, docker.Container>();
    const turns = new Turns(quorum, ready);
    for (const { service, server, described, volumes, companions } of members) {
      const turn = [ready, turns.before(service.name)];
      const beside = companions.map((one) =>
        one.create({
          after: isNew.then((born) => (born ? [] : turn)),
          hooks: {
            ...updates.hooks,
            ...memberStopsFirst(one, service, server, () => guard.mayBeMade(), isNew),
          },
        }),
      );
      const waitsFor: Promise<pulumi.Input<pulumi.Resource>[]> = isNew.then((born) => [
        ...volumes,
        ...(born ? [ready] : turn),
        ...beside.map(({ proof }) => proof),
      ]);
      const container = createContainer(service, boundTo(beside, described), server, {
        parent: this,
        hooks: { ...updates.hooks, ...guard.memberHooks },
        dependsOn: waitsFor,
      });
      containers.set(service.name, container);
      const inSync = step(
        `${service.name}-in-sync`,
        {
          step: "in-sync",
          // The container's id binds the gate to it: the gate waits again for every new container, whatever the reason.
          // In the planned order the other members' specs are left out, so that a change of one of them does not run this
          // gate. With a chosen order it runs anyway, and the specs tell it who is still to go.
          spec: {
            step: "in-sync",
            quorum: turns.order.apply((order) => quorumWith(order ? "specs" : "no specs")),
            member: service.name,
            container: container.id,
            order: turns.order,
          },
          ...secrets,
          previousResult: "in PULUMI_COMMAND_STDOUT",
        },
        { parent: this, dependsOn: [container] },
      );
      turns.inSync.set(service.name, inSync);
    }
    const ids = [...containers.values()].map((container) => container.id);
    this.containers = containers;
    const proved = updates.proved([...containers.values()], () =>
      runStep({ step: "whole", spec: { step: "whole", quorum: quorumWith("no specs") }, ...secrets }),
    );
    const all: Promise<pulumi.Input<pulumi.Resource>[]> = proved.then(() => [
      turns.last(),
      ...containers.values(),
    ]);
    this.formed = step(
      `${name}-formed`,
      { step: "formed", spec: { step: "formed", quorum: quorumWith("specs"), containers: ids }, ...secrets },
      { parent: this, dependsOn: all },
    );
    this.refilled = this.formed.stdout.apply((result) => refilledOf(result));
    this.registerOutputs({});
  }
}

/** From the result of the formed gate. Mocks give none. */
function refilledOf(result: string | undefined): Readonly<Record<string, string>> | undefined {
  const { refilled } = JSON.parse(result || "{}") as { readonly refilled?: Readonly<Record<string, string>> };
  return refilled;
}
