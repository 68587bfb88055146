import { readConfigDrift } from "../../actions/fabric/channel/configure-channel.js";
import { readChannels } from "../../actions/fabric/channel/read-channels.js";
import type { Operations } from "../../actions/fabric/specs.js";
import { withRuntime } from "../../runtime/create-runtime.js";
import { Deadline } from "../../runtime/poll.js";
import type { Status } from "../../state/status.js";
import {
  channelDrift,
  type DesiredChannel,
  type ObservedChannel,
} from "../../topology/fabric/health/drift/channel.js";
import { channelsWithoutUpdate, desiredChannels } from "../../topology/fabric/health/drift/desired.js";
import type { ConfigureChannelSpec } from "../../topology/fabric/state/specs.js";
import { deployedFabric } from "../../topology/fabric/state/status.js";
import type { FailedQuery, NetworkDrift } from "../command-hooks.js";
import { firstLine } from "../text/lines.js";

/** Channel drift, and the organisations or channels that could not be queried. */
type ChainDrift = Omit<NetworkDrift, "skippedChecks"> & Partial<NetworkDrift>;

/** Compares the channels' configurations, members and chaincodes with the last applied ones. */
export async function detectChannelDrift(
  operations: Operations,
  status: Status,
  running: readonly string[],
): Promise<NetworkDrift> {
  const configs = deployedFabric(status).configs.map(({ spec }) => spec);
  const queries = [
    configurationDrift(operations, configs),
    chainDrift(operations, desiredChannels(status), running),
  ];
  const found = (await Promise.all(queries)).flat();
  const unjoined = operations.channels
    .filter(({ name, relays }) => relays && !configs.some(({ channel }) => channel === name))
    .map(({ name }) => ({
      what: `channel ${name}`,
      reason: "the stack has not finished joining it; run pulumi up",
    }));
  return {
    drift: found.flatMap((one) => one.drift),
    failedQueries: [...found.flatMap((one) => one.failedQueries), ...unjoined],
    skippedChecks: [
      ...found.flatMap((one) => one.skippedChecks ?? []),
      ...channelsWithoutUpdate(status).map(
        (name) => `channel ${name}, because the state lacks its last update; run pulumi up`,
      ),
    ],
  };
}

/**
 * Queries the channels of every organisation whose keys this stack holds, in parallel. Stopped peers are skipped,
 * because the report already lists them.
 */
async function chainDrift(
  operations: Operations,
  channels: readonly DesiredChannel[],
  running: readonly string[],
): Promise<ChainDrift> {
  const failedQueries: FailedQuery[] = [];
  const byOrganization: Record<string, Readonly<Record<string, ObservedChannel>>> = {};
  await Promise.all(
    operations.organizations.map(async (organization) => {
      const own = channels.filter(({ members }) => members[organization.name]);
      const peers = organization.peers.filter(({ name }) => running.includes(name));
      if (own.length === 0 || peers.length === 0) return;
      try {
        byOrganization[organization.name] = await readChannels(
          operations,
          { ...organization, peers },
          own.map(({ name, chaincodes }) => ({ name, chaincodes: chaincodes.map((one) => one.name) })),
        );
      } catch (error) {
        failedQueries.push({ what: `organisation ${organization.name}`, reason: firstLine(error) });
      }
    }),
  );
  const drift = channels.flatMap((channel) => {
    const observed = Object.entries(byOrganization).flatMap(([organization, { [channel.name]: one }]) =>
      one ? [[organization, one] as const] : [],
    );
    return channelDrift(channel, Object.fromEntries(observed));
  });
  const skipped = Object.entries(byOrganization).flatMap(([organization, observed]) =>
    Object.values(observed)
      .flatMap(({ peers }) => Object.values(peers))
      .flatMap(({ packages }) =>
        "unknown" in packages ? `chaincode packages of ${organization}, because ${packages.unknown}` : [],
      ),
  );
  return { drift, failedQueries, skippedChecks: [...new Set(skipped)] };
}

/** Compares the verified configuration of each channel, including the system channel, with the last applied one. */
function configurationDrift(
  { administrators }: Operations,
  configs: readonly ConfigureChannelSpec[],
): Promise<ChainDrift[]> {
  return withRuntime((runtime) =>
    Promise.all(
      configs.map(async (spec): Promise<ChainDrift> => {
        const { channel, kind, orderers, relays } = spec;
        try {
          const found = await readConfigDrift(spec, administrators, runtime, new Deadline(60));
          // A missing application channel is not reported here, because the peer queries report it.
          if (!found && kind === "system") throw new Error("not found on the orderers");
          return {
            drift: (found ?? []).map((one) => ({
              server: (relays?.peers ?? orderers)[0]?.server.name ?? "",
              ...one,
            })),
            failedQueries: [],
          };
        } catch (error) {
          return { drift: [], failedQueries: [{ what: `channel ${channel}`, reason: firstLine(error) }] };
        }
      }),
    ),
  );
}
