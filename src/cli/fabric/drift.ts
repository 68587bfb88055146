import { withRuntime } from "../../runtime/create-runtime.js";
import { Deadline } from "../../runtime/poll.js";
import { ChannelReader } from "../../steps/fabric/channel-reader.js";
import { OrdererClient } from "../../steps/fabric/orderer-client.js";
import { readChannels } from "../../steps/fabric/read-channels.js";
import type { ConfigureChannelSpec, Operations } from "../../steps/fabric/specs.js";
import { channelRoot, configOf, settingsOf } from "../../topology/fabric/blocks/index.js";
import {
  channelDrift,
  type DesiredChannel,
  type ObservedChannel,
} from "../../topology/fabric/drift/channel.js";
import { configDrift } from "../../topology/fabric/drift/configuration.js";
import { unrecordedRevocations } from "../../topology/fabric/drift/revocations.js";
import { issuedIn } from "../../topology/fabric/pki/issued.js";
import type { PlanWithFabric } from "../../topology/fabric/types.js";
import type { FailedQuery, NetworkDrift, RevocationCheck } from "../command-hooks.js";
import { nameIn, resourcesOf, type StateExport, stepsOf } from "../operations/state.js";
import { firstLine } from "../output/output.js";

/** Channel drift, and the organisations or channels that could not be queried. */
type ChainDrift = Omit<NetworkDrift, "notShown">;

/** Compares the channels' configurations, members and chaincodes with the last applied ones. */
export async function detectChannelDrift(
  operations: Operations,
  state: StateExport,
  channels: readonly DesiredChannel[],
  running: readonly string[],
): Promise<NetworkDrift> {
  const queries = [configurationDrift(operations, state), chainDrift(operations, channels, running)];
  const found = (await Promise.all(queries)).flat();
  return {
    drift: found.flatMap((one) => one.drift),
    notAsked: found.flatMap((one) => one.notAsked),
    notShown: [],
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
        notAsked.push({ what: `organisation ${organization.name}`, reason: firstLine(error) });
      }
    }),
  );
  const drift = channels.flatMap((channel) => {
    const observed = Object.entries(byOrganization).flatMap(([organization, { [channel.name]: one }]) =>
      one ? [[organization, one] as const] : [],
    );
    return channelDrift(channel, Object.fromEntries(observed));
  });
  return { drift, notAsked };
}

function configSpecs(state: StateExport): ConfigureChannelSpec[] {
  return stepsOf(state).flatMap(({ step, spec }) =>
    step === "configure-channel" ? [spec as unknown as ConfigureChannelSpec] : [],
  );
}

/** Compares the CRLs on every orderer that responds with the plan. One is enough, because it can only add refusals. */
export async function checkRevocations(
  plan: PlanWithFabric,
  { administrators }: Pick<Operations, "administrators">,
  state: StateExport,
): Promise<RevocationCheck> {
  const channels = await withRuntime((runtime) =>
    Promise.all(
      configSpecs(state).map(async ({ channel, orderers }) => {
        const responses = await Promise.allSettled(
          orderers.map(async (one) => {
            const client = administrators && new OrdererClient(one, administrators.sender, runtime);
            const block = await client?.configBlock(channel);
            return block instanceof Uint8Array ? Object.keys(settingsOf(configOf(block).root)) : [];
          }),
        );
        return {
          channel,
          settings: responses.flatMap((one) => (one.status === "fulfilled" ? one.value : [])),
        };
      }),
    ),
  );
  const stored = resourcesOf(state).map((one) => ({ outputs: {}, ...one, name: nameIn(one.urn) }));
  const settings = channels.flatMap((one) => one.settings);
  return {
    refused: unrecordedRevocations(plan.networks.fabric, issuedIn(stored), settings),
    unread: channels.filter((one) => one.settings.length === 0).map(({ channel }) => channel),
  };
}

/** Compares the verified configuration of each channel, including the system channel, with the last applied one. */
function configurationDrift({ administrators }: Operations, state: StateExport): Promise<ChainDrift[]> {
  return withRuntime((runtime) =>
    Promise.all(
      configSpecs(state).map(async (spec): Promise<ChainDrift> => {
        const { channel, kind, wanted, managed, orderers } = spec;
        try {
          if (!administrators) throw new Error("the stack outputs contain no orderer admin; run pulumi up");
          const clients = orderers.map((one) => new OrdererClient(one, administrators.sender, runtime));
          const block = await new ChannelReader(spec, clients, new Deadline(60)).configBlock();
          // A missing application channel is not reported here, because the peer queries report it.
          if (!block && kind === "system") throw new Error("not found on the orderers");
          const found = block
            ? configDrift(channel, configOf(block).root, channelRoot(wanted, kind), managed)
            : [];
          return {
            drift: found.map((one) => ({ server: orderers[0]?.server.name ?? "", ...one })),
            notAsked: [],
          };
        } catch (error) {
          return { drift: [], notAsked: [{ what: `channel ${channel}`, reason: firstLine(error) }] };
        }
      }),
    ),
  );
}
