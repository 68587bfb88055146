import { readChannelConfig } from "../../../protocols/fabric/blocks/index.js";
import type { ObservedChannel, ObservedPeer } from "../../../topology/fabric/health/drift/channel.js";
import { asSignerError } from "../../signer-error.js";
import { asUser } from "../as-user.js";
import { listInstalledPackages } from "../chaincode/install.js";
import { queryCommitted } from "../chaincode/lifecycle.js";
import { joinedChannels, queryEachPeer } from "../peers.js";
import type { OperatedOrganization, Operations } from "../specs.js";
import { targetsIn } from "../targets.js";

/** A channel and the chaincodes to query in it. */
export interface ChannelQuery {
  readonly name: string;
  readonly chaincodes: readonly string[];
}

/** The channel state observed by an organisation, by channel. */
export type ObservedByOrganization = Readonly<Record<string, ObservedChannel>>;

/**
 * Queries one organisation's peers and the orderers about its channels, as the organisation's admin. Read-only.
 * @param organization without its stopped peers, because the call would wait for them
 * @throws Error or SshError if the peers or orderers do not respond within a minute.
 */
export function readChannels(
  operations: Operations,
  organization: OperatedOrganization,
  channels: readonly ChannelQuery[],
): Promise<ObservedByOrganization> {
  const targets = targetsIn(organization);
  return asUser({ operations, deadlineSeconds: 60, user: "Admin" }, organization, async (client) => {
    const facts = await queryEachPeer(targets, async (target) => ({
      joined: await joinedChannels(client, target),
      packages: await listInstalledPackages(client, target).catch((error: unknown) => ({
        unknown: asSignerError(error).problem,
      })),
    }));
    const observed = channels.map(async ({ name, chaincodes }) => {
      const { genesisHash } = operations.channels.find((one) => one.name === name) ?? {};
      const block = await client.reader({ channel: name, genesisHash }).configBlock();
      const reported = await queryEachPeer(targets, async (target): Promise<ObservedPeer> => {
        const { joined = [], packages = [] } = facts[target.node.name] ?? {};
        const there = joined.includes(name);
        const definitions: Record<string, ObservedPeer["definitions"][string]> = {};
        for (const chaincode of there ? chaincodes : []) {
          const committed = await queryCommitted(client, target, name, chaincode);
          if (committed) definitions[chaincode] = committed;
        }
        return { joined: there, packages, definitions };
      });
      return [name, { ...(block ? { config: configOf(block) } : {}), peers: reported }] as const;
    });
    return Object.fromEntries(await Promise.all(observed));
  });
}

function configOf(block: Uint8Array): NonNullable<ObservedChannel["config"]> {
  return {
    organizations: readChannelConfig(block).organizations.map(({ mspId, anchors }) => ({
      mspId,
      anchors: anchors.map(({ host, port }) => `${host}:${port}`),
    })),
  };
}
