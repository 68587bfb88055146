import type * as pulumi from "@pulumi/pulumi";
import type { ResourceType, SpecOf } from "../../actions/registry.js";
import type { PlannedOrganization } from "../../topology/fabric/plan/types.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import type { ActionArgs, Inputs } from "../action.js";
import { ActionResource } from "../action.js";
import type { RebuildDates } from "../deployment-target.js";
import { detached } from "../outputs.js";
import type { AdminLocationInput } from "./locations.js";
import type { OrganizationPki } from "./organization.js";
import type { PublicBundle } from "./public-bundle.js";

/** The public data of a channel's organisation. */
export interface ChannelMember {
  readonly pki: PublicBundle;
  /** The organisation's planned peers. */
  readonly peers: readonly PlannedService[];
}

/** A channel's organisation, with the keys and connection details for its admin operations. */
export interface ChannelOrganization extends ChannelMember {
  readonly organization: PlannedOrganization;
  readonly pki: OrganizationPki;
  readonly adminContext: AdminLocationInput;
  /** The readiness gate of the organisation's peers, and the peers that were rebuilt after data loss. */
  readonly running: { readonly healthGate: ActionResource; readonly rebuiltAt: RebuildDates };
  /** Present if the organisation's admission may be waiting for other owners. Its actions then do nothing. */
  readonly isAbsent?: pulumi.Output<true | undefined>;
}

/** An operation on a channel by one organisation's admin. */
export type ChannelOperation = <Type extends ResourceType>(
  name: string,
  action: Type,
  by: ChannelOrganization,
  spec: Inputs<Omit<SpecOf<Type>, "adminContext" | "channel">>,
  dependsOn: readonly pulumi.Resource[] | Promise<pulumi.Resource[]>,
  beforeCreate?: pulumi.ResourceHook[],
) => ActionResource<Type>;

/**
 * Returns a function that registers channel operations. Each operation is idempotent and uses the keys of one
 * organisation.
 */
export function channelOperations(channel: string, parent: pulumi.Resource): ChannelOperation {
  return (name, action, { pki, adminContext, isAbsent }, spec, dependsOn, beforeCreate = []) =>
    new ActionResource(
      name,
      {
        action,
        spec: { adminContext: detached(adminContext), channel, ...spec, isAbsent },
        secrets: detached(adminOf(pki)),
      } as unknown as ActionArgs<typeof action>,
      {
        parent,
        dependsOn: dependsOn instanceof Promise ? dependsOn : [...dependsOn],
        hooks: { beforeCreate },
      },
    );
}

/** Returns the secrets for an action that runs as an organisation's admin. */
export function adminOf(pki: OrganizationPki) {
  const admin = pki.people.get("Admin");
  if (!admin) throw new Error("a managed organisation must have an admin");
  return { adminCert: admin.certificate, adminKey: admin.key };
}
