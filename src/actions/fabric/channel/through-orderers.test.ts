import { expect, test } from "vitest";
import { Deadline } from "../../../runtime/poll.js";
import type { OrdererClient } from "../orderer-client.js";
import { sendToAnyOrderer } from "./through-orderers.js";

const refusal = { status: "BAD_REQUEST", info: "channel does not exist" };

const clientOf = (name: string) =>
  ({
    orderer: { name },
    withShortTimeout: () => ({ orderer: { name, isShort: true } }),
  }) as never as OrdererClient;

test("only an orderer with another one after it gets the short timeout", async () => {
  const tried: boolean[] = [];
  const how = { deadline: new Deadline(30), what: "order", first: 1 };
  await sendToAnyOrderer(["a", "b"].map(clientOf), how, async ({ orderer }) => {
    if (tried.push("isShort" in orderer) < 3) throw new Error("no connection");
    return undefined;
  });
  expect(tried).toEqual([true, false, false]);
});

test.each([
  { answers: ["accepts", "refuses", "refuses"], result: undefined, sent: 1 },
  { answers: ["refuses", "unreachable", "accepts"], result: undefined, sent: 3 },
  { answers: ["refuses", "refuses", "unreachable"], result: refusal, sent: 3 },
  { answers: ["refuses"], result: refusal, sent: 1 },
])("a rejection is final only after every orderer was tried: $answers", async ({ answers, result, sent }) => {
  const orderers = answers.map(clientOf);
  let count = 0;
  const response = await sendToAnyOrderer(
    orderers,
    { deadline: new Deadline(30), what: "create the channel", first: 0 },
    async ({ orderer }) => {
      count += 1;
      if (orderer.name === "unreachable") throw new Error("connection refused");
      return orderer.name === "accepts" ? undefined : refusal;
    },
  );
  expect([response, count]).toEqual([result, sent]);
});
