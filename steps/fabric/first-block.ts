import { shortReason } from "../../hosts/exchange.js";
import { Links } from "../../hosts/links.js";
import { reachOver } from "../../hosts/reach-over.js";
import { readBlock } from "../../topology/fabric/blocks/index.js";
import type { Step } from "../step.js";
import { genesis } from "./genesis.js";
import { OrdererClient, type OrdererRefusal } from "./orderer-client.js";
import type { ConfigureChannelSecrets, FirstBlockSpec } from "./specs.js";
import { type Attempt, Deadline, until } from "./wait.js";

/** Fetches a channel's first block from the orderers, and makes it when none of them has the channel. */
export const firstBlock: Step<FirstBlockSpec, Pick<ConfigureChannelSecrets, "sender">> = {
  run: (spec, { sender }) =>
    Links.during(async (links) => {
      const reach = reachOver(links);
      const { channel } = spec.genesis;
      const found = await until(
        new Deadline(spec.deadlineSeconds),
        `the orderers to tell of ${channel}`,
        async () => {
          try {
            return firstOf(
              await Promise.all(
                spec.orderers.map((orderer) => new OrdererClient(orderer, sender, reach).block(channel, 0)),
              ),
            );
          } catch (error) {
            return { instead: shortReason(error) };
          }
        },
      );
      if (found === "none") return genesis.run(spec, {});
      return { block: Buffer.from(found).toString("base64"), hash: readBlock(found).hash };
    }),
};

/** The block that an orderer has given; `none` when every orderer says that there is no such channel. */
export function firstOf(answers: readonly (Uint8Array | OrdererRefusal)[]): Attempt<Uint8Array | "none"> {
  const refused: OrdererRefusal[] = [];
  for (const answer of answers) {
    if (answer instanceof Uint8Array) return { done: answer };
    refused.push(answer);
  }
  const other = refused.find(({ status }) => status !== "NOT_FOUND");
  return other ? { instead: other.info || other.status } : { done: "none" };
}
