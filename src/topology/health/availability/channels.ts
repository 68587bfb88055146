import { emptyStatus, type Status } from "../../../state/status.js";
import { networkTypes } from "../../networks.js";
import type { Channel } from "../../plan/model/channel.js";
import type { Plan } from "../../plan/model/plan.js";
import type { PlannedQuorum } from "../../plan/model/quorum.js";

/**
 * Returns the channels of all networks.
 * @param status has the deployed policies. Default: none, so the planned ones apply
 */
export function channelsOf(
  plan: Pick<Plan, "networks" | "services" | "deployedChannels">,
  status: Status = emptyStatus,
): readonly Channel[] {
  return (
    plan.deployedChannels ??
    networkTypes.flatMap((network) => network.availability?.channels(plan, status) ?? [])
  );
}

/** Returns the names of the services that a channel's requirements depend on. */
export function servicesOf({ nodes, requirements }: Channel): string[] {
  return [
    ...nodes.flatMap(({ name, sidecars }) => [name, ...sidecars]),
    ...requirements.flatMap(({ contract }) => Object.values(contract?.services ?? {})),
  ];
}

/** Returns the endpoints of which a node must reach one, by channel. */
export function upstreamOf(channels: readonly Channel[], node: string): Record<string, readonly string[]> {
  return Object.fromEntries(
    channels.flatMap(({ name, nodes }) => {
      const { upstream = [] } = nodes.find((one) => one.name === node) ?? {};
      return upstream.length > 0 ? [[name, upstream]] : [];
    }),
  );
}

/** Returns the channels whose requirements depend on these services, and the quorums of those channels' nodes. */
export function affectedChannels(
  { quorums }: Pick<Plan, "quorums">,
  all: readonly Channel[],
  services: readonly string[],
): { readonly channels: readonly Channel[]; readonly quorums: readonly PlannedQuorum[] } {
  const channels = all.filter((channel) => servicesOf(channel).some((name) => services.includes(name)));
  const nodes = new Set(channels.flatMap((channel) => channel.nodes.map(({ name }) => name)));
  return { channels, quorums: quorums.filter(({ members }) => members.some(({ name }) => nodes.has(name))) };
}
