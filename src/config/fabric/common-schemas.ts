import { z } from "zod";
import { name, port } from "../server-schema.js";
import { logLevel } from "./log-level.js";

/** Membership service provider ID. */
export const mspId = z
  .string()
  .regex(/^[A-Za-z0-9.-]+$/, "letters, digits, dots and hyphens")
  .meta({
    description: "Membership service provider (MSP) ID. Immutable once the network exists.",
  });

/** A service with a numeric member ID. */
export const numberedMemberSchema = z.strictObject({
  server: name.meta({ description: "Server that runs the service." }),
  id: z.int().min(1).max(255).meta({
    description: "Member ID (ZooKeeper `myid`, Kafka `broker.id`). Immutable once the service has data.",
  }),
  port: port.optional().meta({
    description: "Client port. Default: the role's standard port, or the next free port on the server.",
  }),
});

/** `orderer0: o1` is short for `orderer0: { server: o1 }`. */
export const placedNodeSchema = z
  .preprocess(
    (value) => (typeof value === "string" ? { server: value } : value),
    z.strictObject({
      server: name.meta({ description: "Server that runs the node." }),
      port: port.optional().meta({
        description: "Listen port. Default: the role's standard port, or the next free port on the server.",
      }),
      logLevel: logLevel.default("info"),
    }),
  )
  .meta({ description: "`NAME: SERVER` is short for `NAME: { server: SERVER }`." });
