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

/** An orderer with its admin port, and the channels that it had when it was asked. */
interface Asked {
  readonly orderer: ChannelOrderer;
  readonly admin: Participation;
  readonly system: string | undefined;
  readonly others: readonly string[];
}

/**
 * Removes the system channel of a network that was founded on Kafka, from one orderer after the other: each restarts all its
 * channels then, while the others serve them. Interrupted anywhere, the next run goes on.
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
      // Once one orderer has left it, it was closed before, and it may have no majority any more.
      if (first && having.length === asked.length) await close(first.system, spec, secrets, reach);
      const { quorum, deadlineSeconds } = spec;
      const whole = () =>
        waitForHealth(
          {
            title: "the orderers are not whole",
            goal: "the orderers are whole",
            quorum,
            judge: (health) => notFormed(quorum, health),
            again: "run pulumi up again; it goes on here",
          },
          () => observeMembers(raftAskerWithout(having[0]?.system), quorum.members, reach),
          reach,
        );
      for (const { orderer, admin, system } of having) {
        await whole();
        process.stderr.write(`${orderer.name} leaves ${system}\n`);
        // It answers when its channels run again, which can take longer than an answer may.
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

/** Asks about the other channels only: an orderer that has left the system channel still has its last figures of it. */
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

/** Nobody may make a channel through it while some orderers have it and others do not. */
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
 * An orderer that drops the system channel deletes every channel of which it is no consenter.
 * @throws Error when there is one
 */
async function refuseToLose({ orderer, admin, others }: Asked): Promise<void> {
  for (const channel of others)
    if ((await admin.channel(channel))?.consensusRelation !== "consenter")
      throw new Error(
        `${orderer.name} is no consenter of ${channel}, and would lose its blocks with the system channel. ` +
          "Make it one by hand, or take the orderer out of the stack",
      );
}
