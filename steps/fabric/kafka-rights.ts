import { exchange } from "../../hosts/exchange.js";
import { Links } from "../../hosts/links.js";
import { reachOver } from "../../hosts/reach-over.js";
import { messageOf } from "../../hosts/ssh/errors.js";
import { type GateSecrets, openClientPort, withClient } from "../gates/client-port.js";
import type { Step } from "../step.js";
import { arrayOf, requestOf, responseLength, responseTo, textOf } from "./kafka-wire.js";
import type { KafkaRightsSpec } from "./specs.js";

/** CreateAcls, version 1. A right that is there already is no error. */
const createAcls = { key: 30, version: 1 };

const resources = { topic: 2, cluster: 4 } as const;
const operations = { read: 3, write: 4, create: 5, describe: 8 } as const;

/**
 * What every holder of a certificate may do: what an orderer does. Once a resource has a right, Kafka refuses all that is
 * not listed: to delete a channel's topic, to cut off its beginning, to change settings or rights. Brokers and the operator
 * may do everything (`super.users`).
 */
const rights = [
  ...(["read", "write", "create", "describe"] as const).map((may) => ({
    resource: "topic" as const,
    name: "*",
    may,
  })),
  { resource: "cluster", name: "kafka-cluster", may: "describe" },
] as const;

const literal = 3;
const allow = 3;

/** The request that grants these rights, with its length as prefix. */
export function rightsRequest(correlation: number): Buffer {
  const granted = rights.map(({ resource, name, may }) =>
    Buffer.concat([
      Buffer.from([resources[resource]]),
      textOf(name),
      Buffer.from([literal]),
      textOf("User:*"),
      textOf("*"),
      Buffer.from([operations[may], allow]),
    ]),
  );
  return requestOf(createAcls, correlation, arrayOf(granted));
}

/** @throws Error when a right was refused, or the response is incomplete or belongs to another request */
export function readGranted(bytes: Buffer, correlation: number): void {
  const read = responseTo(correlation, bytes);
  read.int32(); // throttle time
  const refused = read
    .array(() => ({ code: read.int16(), message: read.string() }))
    .find(({ code }) => code !== 0);
  if (refused)
    throw new Error(`refused with error ${refused.code} (${refused.message ?? "no reason given"})`);
}

/** Limits what the brokers' clients may do. See {@link KafkaRightsSpec}. */
export const kafkaRights: Step<KafkaRightsSpec, GateSecrets> = {
  run: (spec, secrets) =>
    Links.during(async (links) => {
      const reach = reachOver(links);
      const problems: string[] = [];
      // Any broker writes them for all.
      for (const member of withClient(spec, secrets).members) {
        try {
          const broker = await openClientPort(await reach.to(member), member);
          readGranted(await exchange(broker, rightsRequest(1), responseLength), 1);
          return { rights: rights.length };
        } catch (error) {
          problems.push(`${member.name}: ${messageOf(error)}`);
        }
      }
      throw new Error(`no broker took the rights of its clients\n${problems.join("\n")}`);
    }),
};
