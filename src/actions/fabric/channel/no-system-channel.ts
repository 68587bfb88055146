import { configOf } from "../../../protocols/fabric/blocks/index.js";
import { withRuntime } from "../../../runtime/create-runtime.js";
import { Deadline, failedAttempt, pollUntil } from "../../../runtime/poll.js";
import type { Runtime } from "../../../runtime/runtime.js";
import { logProgress } from "../../../runtime/scope.js";
import { stateChange } from "../../../topology/fabric/changes/migration/changes.js";
import type { ChannelOrderer } from "../../../topology/fabric/state/specs.js";
import { unmetQuorumConditions } from "../../../topology/health/quorum/in-sync.js";
import type { Action } from "../../action.js";
import { observeMembers } from "../../gates/observe-members.js";
import { waitForHealth } from "../../gates/wait-for-health.js";
import { raftProbe } from "../probes/raft.js";
import type { ConfigureChannelSecrets, NoSystemChannelSpec } from "../specs.js";
import { ChannelOrderers } from "./channel-orderers.js";
import { adminPortOf, type Participation } from "./participation.js";

/** An orderer with its admin port and the channels that it reported. */
interface OrdererChannels {
  readonly orderer: ChannelOrderer;
  readonly admin: Participation;
  readonly system: string | undefined;
  readonly others: readonly string[];
}

/**
 * Removes the system channel of a network that was created on Kafka. Orderers leave it one at a time, because an
 * orderer restarts all its channels when it leaves. If the action is interrupted at any point, the next run resumes it.
 */
export const noSystemChannel: Action<NoSystemChannelSpec, ConfigureChannelSecrets> = {
  run: (spec, secrets) =>
    withRuntime(async (runtime) => {
      const reported: OrdererChannels[] = [];
      for (const orderer of spec.orderers) {
        const admin = adminPortOf(orderer, secrets.clients, runtime);
        reported.push({ orderer, admin, ...(await admin.channels()) });
      }
      const withSystemChannel = reported.flatMap((one) =>
        one.system === undefined ? [] : [{ ...one, system: one.system }],
      );
      for (const one of withSystemChannel) await requireConsenterInAllChannels(one);
      const [first] = withSystemChannel;
      // Skip this if an orderer has already left: the channel is then in maintenance mode and may have lost its quorum.
      if (first && withSystemChannel.length === reported.length)
        await enterMaintenance(first.system, spec, secrets, runtime);
      const { quorum, deadlineSeconds } = spec;
      const waitUntilHealthy = () =>
        waitForHealth(
          {
            title: "the orderers are not healthy",
            goal: "the orderers are healthy",
            quorum,
            evaluate: (health) => unmetQuorumConditions(quorum, health),
            again: "run pulumi up again to resume",
          },
          () => observeMembers(raftProbeWithout(withSystemChannel[0]?.system), quorum.members, runtime),
          runtime,
        );
      for (const { orderer, admin, system } of withSystemChannel) {
        await waitUntilHealthy();
        logProgress(`removing ${orderer.name} from ${system}`);
        // The orderer responds only after its channels have restarted, which can exceed the request timeout.
        await pollUntil(new Deadline(deadlineSeconds), `${orderer.name} to leave ${system}`, () =>
          admin.leave(system).then((done) => ({ done }), failedAttempt),
        );
      }
      if (withSystemChannel.length > 0) await waitUntilHealthy();
      return { orderers: quorum.members.map(({ name }) => name) };
    }),
};

/** Returns a probe that ignores the system channel: an orderer that has left it still reports stale metrics. */
export function raftProbeWithout(system: string | undefined): typeof raftProbe {
  return {
    ...raftProbe,
    async query(service, member) {
      const response = await raftProbe.query(service, member);
      const others = Object.entries(response.consents ?? {}).filter(([channel]) => channel !== system);
      return { ...response, consents: Object.fromEntries(others) };
    },
  };
}

/** Enters maintenance mode, so that no channel is created while only some orderers have the system channel. */
async function enterMaintenance(
  system: string,
  { orderers, deadlineSeconds }: NoSystemChannelSpec,
  secrets: ConfigureChannelSecrets,
  runtime: Runtime,
): Promise<void> {
  const systemChannel = new ChannelOrderers({ channel: system, orderers, deadlineSeconds }, secrets, runtime);
  const { config, root } = configOf(await systemChannel.configBlock());
  const change = stateChange(root, "maintenance");
  if (change) await systemChannel.change(config, change);
}

/**
 * Checks that the orderer is a consenter in all its channels. It deletes other channels when it leaves the system
 * channel.
 * @throws Error if the orderer has a channel in which it is not a consenter
 */
async function requireConsenterInAllChannels({ orderer, admin, others }: OrdererChannels): Promise<void> {
  for (const channel of others)
    if ((await admin.channel(channel))?.consensusRelation !== "consenter")
      throw new Error(
        `${orderer.name} is not a consenter of ${channel}, and would lose that channel's blocks when the system channel is removed. ` +
          "Add the orderer to that channel's consenters manually, or remove it from the stack file",
      );
}
