import type * as pulumi from "@pulumi/pulumi";
import type { PlannedService } from "../../src/topology/model/service.js";
import type { NetworkIdentity } from "../network-identity.js";
import type { DescribeMember } from "../quorum/member.js";
import { type Sidecar, stopMemberHooks, withSidecarLabels } from "../quorum/sidecar.js";
import type { Server } from "../server/server.js";
import type { Material } from "../service/material.js";
import { createContainer, dataVolume, describeContainer } from "../service/service.js";

/** Inputs for quorum members that run as containers. */
export interface ContainerMembersArgs {
  readonly network: NetworkIdentity;
  readonly serverOf: (service: PlannedService) => Server;
  /** Image id of a service on its server. */
  readonly imageId: (service: PlannedService) => pulumi.Input<string>;
  readonly material: Material;
  /** Whether the volumes are protected from deletion. */
  readonly keep: boolean;
  /** The volumes are created after these resources and deleted before them. */
  readonly volumesAfter: readonly pulumi.Resource[];
  /** The members' sidecars. Default: none. */
  readonly sidecars?: readonly Sidecar[];
}

/** Describes quorum members as containers on servers. */
export function containerMembers(args: ContainerMembersArgs): DescribeMember {
  const { network, material, keep } = args;
  return (service, parent, hooks) => {
    const server = args.serverOf(service);
    const own = (args.sidecars ?? []).filter((one) => one.service.belongsTo === service.name);
    const described = describeContainer({
      service,
      network,
      imageId: args.imageId(service),
      material,
      sidecars: own.map(({ spec }) => spec),
    });
    const volumes = service.volumes.map((volume) =>
      dataVolume(service, volume, network, {
        parent,
        provider: server.provider,
        keep,
        hooks,
        dependsOn: [...args.volumesAfter],
      }),
    );
    return {
      server: server.forSteps,
      spec: described.spec,
      volumes,
      create({ isNew, after, held, guard, updates }) {
        const createdSidecars = own.map((one) =>
          one.create({
            after: isNew.then((created) => (created ? [] : after)),
            hooks: {
              ...updates.hooks,
              ...stopMemberHooks(one, service, server, () => guard.checkCreation(), isNew),
            },
          }),
        );
        const dependsOn: Promise<pulumi.Input<pulumi.Resource>[]> = after.then((gates) => [
          ...volumes,
          ...gates,
          ...createdSidecars.map(({ proof }) => proof),
        ]);
        const resource = createContainer(service, withSidecarLabels(createdSidecars, described), server, {
          parent,
          hooks: { ...updates.hooks, ...guard.memberHooks },
          dependsOn,
          ...(held ? { ignoreChanges: Object.keys(described.args) } : {}),
        });
        return { resource, id: resource.id };
      },
    };
  };
}
