import { shortReason } from "../../hosts/exchange.js";
import { Links } from "../../hosts/links.js";
import type { Reach } from "../../hosts/reach.js";
import { reachOver } from "../../hosts/reach-over.js";
import { configOf } from "../../topology/fabric/blocks/index.js";
import { stateChange } from "../../topology/fabric/migration/changes.js";
import { notFormed } from "../../topology/quorum/in-sync.js";
import { observeMembers } from "../gates/observe-members.js";
import { waitForHealth } from "../gates/wait-for-health.js";
import type { Step } from "../step.js";
import { ChannelOrderers } from "./channel-orderers.js";
import { adminPortOf, type Participation } from "./participation.js";
import { raftAsker } from "./raft.js";
import type { ChannelOrderer, ConfigureChannelSecrets, NoSystemChannelSpec } from "./specs.js";
import { Deadline, until } from "./wait.js";

/** An orderer with its admin port and the channels that it reported. */
interface Asked {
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
    Links.during(async (links) => {
      const reach = reachOver(links);
      const asked: Asked[] = [];
      for (const orderer of spec.orderers) {
        const admin = adminPortOf(orderer, secrets.clients, reach);
        asked.push({ orderer, admin, ...(await admin.channels()) });
      }
      const having = asked.flatMap((one) =>
        one.system === undefined ? [] : [{ ...one, system: one.system }],
      );
      for (const one of having) await refuseToLose(one);
      const [first] = having;
      // If an orderer has already left, the channel is in maintenance mode and may have lost its quorum.
      if (first && having.length === asked.length) await close(first.system, spec, secrets, reach);
      const { quorum, deadlineSeconds } = spec;
      const whole = () =>
        waitForHealth(
          {
            title: "the orderers are not healthy",
            goal: "the orderers are healthy",
            quorum,
            judge: (health) => notFormed(quorum, health),
            again: "run pulumi up again to resume",
          },
          () => observeMembers(raftAskerWithout(having[0]?.system), quorum.members, reach),
          reach,
        );
      for (const { orderer, admin, system } of having) {
        await whole();
        process.stderr.write(`removing ${orderer.name} from ${system}\n`);
        // The orderer responds only after its channels have restarted, which can exceed the request timeout.
        await until(new Deadline(deadlineSeconds), `${orderer.name} to leave ${system}`, async () => {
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
export function raftAskerWithout(system: string | undefined): typeof raftAsker {
  return {
    ...raftAsker,
    async ask(service, member) {
      const answer = await raftAsker.ask(service, member);
      const others = Object.entries(answer.consents ?? {}).filter(([channel]) => channel !== system);
      return { ...answer, consents: Object.fromEntries(others) };
    },
  };
}

/** Enters maintenance mode, so that no channel is created while only some orderers have the system channel. */
async function close(
  system: string,
  { orderers, deadlineSeconds }: NoSystemChannelSpec,
  secrets: ConfigureChannelSecrets,
  reach: Reach,
): Promise<void> {
  const asked = new ChannelOrderers({ channel: system, orderers, deadlineSeconds }, secrets, reach);
  const { config, root } = configOf(await asked.configBlock());
  const change = stateChange(root, "maintenance");
  if (change) await asked.change(config, change);
}

/**
 * An orderer that drops the system channel deletes every channel in which it is not a consenter.
 * @throws Error when such a channel exists
 */
async function refuseToLose({ orderer, admin, others }: Asked): Promise<void> {
  for (const channel of others)
    if ((await admin.channel(channel))?.consensusRelation !== "consenter")
      throw new Error(
        `${orderer.name} is not a consenter of ${channel}, and would lose its blocks with the system channel. ` +
        "Add it as a consenter manually, or remove the orderer from the stack",
      );
}
