import { interactiveDialPolicy } from "../../runtime/connection-pool.js";
import { OrganizationClient } from "./organization-client.js";
import { readerOf } from "./reader.js";
import type { OperatedOrganization, Operations } from "./specs.js";

/** How to act for an organisation. */
export interface Session {
  readonly operations: Operations;
  readonly deadlineSeconds: number;
  /** A key of the organisation's `identities`. Default, only for reads: {@link readerOf}. */
  readonly user?: string | undefined;
}

/** Runs `work` as one of an organisation's users, connecting through the server of the first peer that it lists. */
export function asUser<T>(
  { operations, deadlineSeconds, user }: Session,
  organization: OperatedOrganization,
  work: (client: OrganizationClient) => Promise<T>,
): Promise<T> {
  const { stack, orderers, channels } = operations;
  const { name, identities, peers } = organization;
  const server = operations.servers?.[peers[0]?.server ?? ""] ?? organization.server;
  const relays = Object.fromEntries(
    channels
      .filter((channel) => channel.relays)
      .map((channel) => [channel.name, peers.filter((peer) => channel.peers?.includes(peer.name))]),
  );
  const adminContext = {
    stack,
    organization,
    server,
    orderers,
    relays,
    deadlineSeconds,
    trustedBlocks: operations.administrators.trustedBlocks,
  };
  const identity = identities[user ?? readerOf(organization)];
  if (!identity) throw new Error(`the stack has no identity for ${name}`);
  return OrganizationClient.use(
    adminContext,
    { adminCert: identity.certificate, adminKey: identity.key },
    work,
    interactiveDialPolicy,
  );
}
