import type { Operations } from "../../steps/fabric/specs.js";
import type { Drift } from "../../topology/drift/types.js";
import {
  channelDrift,
  type DesiredChannel,
  type ObservedChannel,
} from "../../topology/fabric/drift/channel.js";
import { type FailedQuery, reasonOf } from "../operations/drift-read.js";

/** Channel drift, and the organisations that could not be queried. */
export interface ChainDrift {
  readonly drift: readonly Drift[];
  readonly notAsked: readonly FailedQuery[];
}

/**
 * Queries the channels of every organisation whose keys this stack holds, in parallel. Stopped peers are skipped,
 * because the report already lists them.
 */
export async function chainDrift(
  operations: Operations,
  channels: readonly DesiredChannel[],
  running: readonly string[],
): Promise<ChainDrift> {
  // Loaded on demand, so that a stack without channels does not load Fabric's protobuf modules.
  const { readChannels } = await import("../../steps/fabric/read-channels.js");
  const notAsked: FailedQuery[] = [];
  const byOrganization: Record<string, Readonly<Record<string, ObservedChannel>>> = {};
  await Promise.all(
    operations.organizations.map(async (organization) => {
      const own = channels.filter(({ members }) => members[organization.name]);
      const peers = organization.peers.filter(({ name }) => running.includes(name)).map(({ name }) => name);
      if (own.length === 0) return;
      try {
        byOrganization[organization.name] = await readChannels(
          operations,
          organization,
          own.map(({ name, chaincodes }) => ({ name, chaincodes: chaincodes.map((one) => one.name) })),
          peers,
        );
      } catch (error) {
        notAsked.push({ what: `organisation ${organization.name}`, reason: reasonOf(error) });
      }
    }),
  );
  const drift = channels.flatMap((channel) =>
    channelDrift(
      channel,
      Object.fromEntries(
        Object.entries(byOrganization).flatMap(([organization, reported]) => {
          const one = reported[channel.name];
          return one ? [[organization, one]] : [];
        }),
      ),
    ),
  );
  return { drift, notAsked };
}
