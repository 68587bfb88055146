import { ConnectionPool } from "../../runtime/connection-pool.js";
import { createRuntime } from "../../runtime/create-runtime.js";
import { shortReason } from "../../runtime/exchange.js";
import { Deadline, pollUntil } from "../../runtime/poll.js";
import type { Runtime } from "../../runtime/runtime.js";
import { configOf } from "../../topology/fabric/blocks/index.js";
import { stateChange } from "../../topology/fabric/migration/changes.js";
import { unmetQuorumConditions } from "../../topology/quorum/in-sync.js";
import { observeMembers } from "../gates/observe-members.js";
import { waitForHealth } from "../gates/wait-for-health.js";
import type { Step } from "../step.js";
import { ChannelOrderers } from "./channel-orderers.js";
import { adminPortOf, type Participation } from "./participation.js";
import { raftProbe } from "./raft.js";
import type { ChannelOrderer, ConfigureChannelSecrets, NoSystemChannelSpec } from "./specs.js";

/** An orderer with its admin port and the channels that it reported. */
interface OrdererChannels {
  readonly orderer: ChannelOrderer;
  readonly admin: Participation;
  readonly system: string | undefined;
  readonly others: readonly string[];
}

/**
 * Removes the system channel of a network that was created on Kafka, one orderer at a time: each restarts all its
 * channels while the other orderers serve them. The next run resumes after an interruption at any point.
 */
export const noSystemChannel: Step<NoSystemChannelSpec, ConfigureChannelSecrets> = {
  run: (spec, secrets) =>
    ConnectionPool.during(async (connections) => {
      const runtime = createRuntime(connections);
      const requested: OrdererChannels[] = [];
      for (const orderer of spec.orderers) {
        const admin = adminPortOf(orderer, secrets.clients, runtime);
        requested.push({ orderer, admin, ...(await admin.channels()) });
      }
      const having = requested.flatMap((one) =>
        one.system === undefined ? [] : [{ ...one, system: one.system }],
      );
      for (const one of having) await requireConsenterInAllChannels(one);
      const [first] = having;
      // If an orderer has already left, the channel is in maintenance mode and may have lost its quorum.
      if (first && having.length === requested.length)
        await enterMaintenance(first.system, spec, secrets, runtime);
      const { quorum, deadlineSeconds } = spec;
      const whole = () =>
        waitForHealth(
          {
            title: "the orderers are not healthy",
            goal: "the orderers are healthy",
            quorum,
            evaluate: (health) => unmetQuorumConditions(quorum, health),
            again: "run pulumi up again to resume",
          },
          () => observeMembers(raftProbeWithout(having[0]?.system), quorum.members, runtime),
          runtime,
        );
      for (const { orderer, admin, system } of having) {
        await whole();
        process.stderr.write(`removing ${orderer.name} from ${system}\n`);
        // The orderer responds only after its channels have restarted, which can exceed the request timeout.
        await pollUntil(new Deadline(deadlineSeconds), `${orderer.name} to leave ${system}`, async () => {
          try {
            await admin.leave(system);
            return { done: true };
          } catch (error) {
            return { instead: shortReason(error) };
          }
        });
      }
      if (having.length > 0) await whole();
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
  const requested = new ChannelOrderers({ channel: system, orderers, deadlineSeconds }, secrets, runtime);
  const { config, root } = configOf(await requested.configBlock());
  const change = stateChange(root, "maintenance");
  if (change) await requested.change(config, change);
}

/**
 * An orderer that drops the system channel deletes every channel in which it is not a consenter.
 * @throws Error when such a channel exists
 */
async function requireConsenterInAllChannels({ orderer, admin, others }: OrdererChannels): Promise<void> {
  for (const channel of others)
    if ((await admin.channel(channel))?.consensusRelation !== "consenter")
      throw new Error(
        `${orderer.name} is not a consenter of ${channel}, and would lose that channel's blocks when the system channel is removed. ` +
          "Add it as a consenter manually, or remove the orderer from the stack",
      );
}
