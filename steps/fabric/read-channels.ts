import { readChannelConfig } from "../../topology/fabric/blocks/index.js";
import type { SeenChannel, SeenPeer } from "../../topology/fabric/drift/channel.js";
import { packagesOf } from "./install.js";
import { committedOn } from "./lifecycle.js";
import { OrganizationClient } from "./organization-client.js";
import { atEach, joinedChannels } from "./peers.js";
import type { OperatedOrganization, Operations } from "./specs.js";
import { targetsIn } from "./targets.js";

/** A channel and the chaincodes to query in it. */
export interface ChannelQuestion {
  readonly name: string;
  readonly chaincodes: readonly string[];
}

/** The channel state observed by an organisation, by channel. */
export type SeenByOrganization = Readonly<Record<string, SeenChannel>>;

/**
 * Queries one organisation's peers and the orderers about its channels, as the organisation's admin. Read-only.
 * @param peers names of the peers to query. Omit stopped peers, or the call waits for them.
 * @throws AdminError, SshError when they do not respond within a minute.
 */
export function readChannels(
  operations: Operations,
  organization: OperatedOrganization,
  channels: readonly ChannelQuestion[],
  peers: readonly string[],
): Promise<SeenByOrganization> {
  const admin = organization.identities.Admin;
  if (!admin) throw new Error(`the stack has no admin for ${organization.name}`);
  const { stack, image, orderers } = operations;
  const place = { stack, organization, server: organization.server, image, orderers, deadlineSeconds: 60 };
  const secrets = { adminCert: admin.certificate, adminKey: admin.key };
  const targets = targetsIn(organization).filter(({ node }) => peers.includes(node.name));
  return OrganizationClient.use(place, secrets, async (client) => {
    const facts = await atEach(targets, async (target) => ({
      joined: await joinedChannels(client, target),
      packages: await packagesOf(client, target),
    }));
    const seen = channels.map(async ({ name, chaincodes }) => {
      const { genesisHash } = operations.channels.find((one) => one.name === name) ?? {};
      const block = await client.reader({ channel: name, genesisHash }).configBlock();
      const told = await atEach(targets, async (target): Promise<SeenPeer> => {
        const { joined = [], packages = [] } = facts[target.node.name] ?? {};
        const there = joined.includes(name);
        const definitions: Record<string, SeenPeer["definitions"][string]> = {};
        for (const chaincode of there ? chaincodes : []) {
          const committed = await committedOn(client, target, name, chaincode);
          if (committed) definitions[chaincode] = committed;
        }
        return { joined: there, packages, definitions };
      });
      return [name, { ...(block ? { config: configOf(block) } : {}), peers: told }] as const;
    });
    return Object.fromEntries(await Promise.all(seen));
  });
}

function configOf(block: Uint8Array): NonNullable<SeenChannel["config"]> {
  return {
    organizations: readChannelConfig(block).organizations.map(({ mspId, anchors }) => ({
      mspId,
      anchors: anchors.map(({ host, port }) => `${host}:${port}`),
    })),
  };
}
