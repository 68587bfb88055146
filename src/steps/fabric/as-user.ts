import { OrganizationClient } from "./organization-client.js";
import type { OperatedOrganization, Operations, Secrets } from "./specs.js";

/** Runs `work` as one of an organisation's users, connecting through that organisation's server. */
export function asUser<T>(
  { operations, deadlineSeconds }: { readonly operations: Operations; readonly deadlineSeconds: number },
  organization: OperatedOrganization,
  work: (client: OrganizationClient) => Promise<T>,
): Promise<T> {
  const { stack, image, orderers } = operations;
  const place = { stack, organization, server: organization.server, image, orderers, deadlineSeconds };
  return OrganizationClient.use(place, userOf(organization), work);
}

/** Returns the organisation's first user other than Admin, or Admin if there is no other user. */
function userOf({ name, identities }: OperatedOrganization): Secrets {
  const user = Object.keys(identities)
    .filter((identity) => identity !== "Admin")
    .sort()[0];
  const identity = identities[user ?? "Admin"];
  if (!identity) throw new Error(`the stack has no identity for ${name}`);
  return { adminCert: identity.certificate, adminKey: identity.key };
}
