import { exchange } from "../../hosts/exchange.js";
import { Links } from "../../hosts/links.js";
import { reachOver } from "../../hosts/reach-over.js";
import { messageOf } from "../../hosts/ssh/errors.js";
import { type GateSecrets, openClientPort, withClient } from "../gates/client-port.js";
import type { Step } from "../step.js";
import { arrayOf, requestOf, responseLength, responseTo, textOf } from "./kafka-wire.js";
import type { KafkaRightsSpec } from "./specs.js";

/** CreateAcls, version 1. Creating an existing ACL is not an error. */
const createAcls = { key: 30, version: 1 };

const resources = { topic: 2, cluster: 4 } as const;
const operations = { read: 3, write: 4, create: 5, describe: 8 } as const;

/**
 * The ACLs of every certificate holder: the operations that an orderer needs. Once a resource has an ACL, Kafka denies
 * all unlisted operations, such as deleting or truncating a channel's topic and changing settings or ACLs. Brokers and
 * the operator are unrestricted (`super.users`).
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

/** Builds a length-prefixed request that creates these ACLs. */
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

/** @throws Error when an ACL was rejected, or the response is incomplete or belongs to another request */
export function readGranted(bytes: Buffer, correlation: number): void {
  const read = responseTo(correlation, bytes);
  read.int32(); // throttle time
  const refused = read
    .array(() => ({ code: read.int16(), message: read.string() }))
    .find(({ code }) => code !== 0);
  if (refused)
    throw new Error(`rejected with error ${refused.code} (${refused.message ?? "no reason given"})`);
}

/** Restricts the brokers' clients with ACLs. See {@link KafkaRightsSpec}. */
export const kafkaRights: Step<KafkaRightsSpec, GateSecrets> = {
  run: (spec, secrets) =>
    Links.during(async (links) => {
      const reach = reachOver(links);
      const problems: string[] = [];
      // Any broker can write the ACLs for the whole cluster.
      for (const member of withClient(spec, secrets).members) {
        try {
          const broker = await openClientPort(await reach.to(member), member);
          readGranted(await exchange(broker, rightsRequest(1), responseLength), 1);
          return { rights: rights.length };
        } catch (error) {
          problems.push(`${member.name}: ${messageOf(error)}`);
        }
      }
      throw new Error(`no broker accepted the client ACLs\n${problems.join("\n")}`);
    }),
};
