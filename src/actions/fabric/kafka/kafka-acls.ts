import { withRuntime } from "../../../runtime/create-runtime.js";
import { messageOf } from "../../../runtime/ssh/errors.js";
import type { Action } from "../../action.js";
import { type GateSecrets, withClient } from "../../gates/client-port.js";
import type { KafkaAclsSpec } from "../specs.js";
import { send } from "./kafka.js";
import { encodeArray, encodeRequest, encodeString, responseTo } from "./kafka-wire.js";

/** CreateAcls, version 1. Creating an existing ACL is not an error. */
const createAcls = { key: 30, version: 1 };

const resources = { topic: 2, cluster: 4 } as const;
const operations = { read: 3, write: 4, create: 5, describe: 8 } as const;

/**
 * The ACLs for every client with a certificate. They allow only the operations that an orderer needs. Once a resource
 * has an ACL, Kafka denies all unlisted operations, such as deleting or truncating a channel's topic and changing
 * settings or ACLs. Brokers and the operator are unrestricted (`super.users`).
 */
const clientAcls = [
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
export function createAclsRequest(correlation: number): Buffer {
  const granted = clientAcls.map(({ resource, name, may }) =>
    Buffer.concat([
      Buffer.from([resources[resource]]),
      encodeString(name),
      Buffer.from([literal]),
      encodeString("User:*"),
      encodeString("*"),
      Buffer.from([operations[may], allow]),
    ]),
  );
  return encodeRequest(createAcls, correlation, encodeArray(granted));
}

/** @throws Error when an ACL was rejected, or the response is incomplete or belongs to another request */
export function readCreateAclsResponse(bytes: Buffer, correlation: number): void {
  const read = responseTo(correlation, bytes);
  read.int32(); // throttle time
  const refused = read
    .array(() => ({ code: read.int16(), message: read.string() }))
    .find(({ code }) => code !== 0);
  if (refused)
    throw new Error(`rejected with error ${refused.code} (${refused.message ?? "no reason given"})`);
}

/** Restricts the brokers' clients with ACLs. See {@link KafkaAclsSpec}. */
export const kafkaAcls: Action<KafkaAclsSpec, GateSecrets> = {
  run: (spec, secrets) =>
    withRuntime(async (runtime) => {
      const problems: string[] = [];
      // Any broker can write the ACLs for the whole cluster.
      for (const member of withClient(spec, secrets).members) {
        try {
          readCreateAclsResponse(await send(await runtime.to(member), member, createAclsRequest(1)), 1);
          return { rights: clientAcls.length };
        } catch (error) {
          problems.push(`${member.name}: ${messageOf(error)}`);
        }
      }
      throw new Error(`no broker accepted the client ACLs\n${problems.join("\n")}`);
    }),
};
