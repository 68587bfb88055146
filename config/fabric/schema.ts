import { z } from "zod";
import { imageReference } from "../images-schema.js";
import { bytes, domain, name, port } from "../server-schema.js";
import { certificates, revocation } from "./certificates.js";
import { collection } from "./collection.js";
import { index } from "./index-schema.js";
import { ordering } from "./ordering.js";
import { mspId, placed } from "./words.js";

/** An organisation that runs peers. */
export const organization = z.strictObject({
  mspId: mspId
    .optional()
    .meta({ description: "Membership service id. Default: the organisation's name + MSP." }),
  domain: domain.meta({ description: "Domain of its peers: peer0 is dialled as peer0.<domain>." }),
  peers: z.record(name, placed).default({}).meta({ description: "Peers by name." }),
  orderers: z
    .record(name, placed)
    .default({})
    .meta({ description: "Orderers that it runs, by name, beside those of the ordering organisation." }),
  anchors: z
    .array(name)
    .default([])
    .meta({ description: "Peers that other organisations' gossip dials first." }),
  stateDatabase: z.enum(["goleveldb", "couchdb"]).default("goleveldb").meta({
    description: "State database of its peers. When it changes, each peer fills the new one from its blocks.",
  }),
  users: z
    .array(name)
    .default(["User1"])
    .meta({ description: "Client identities besides Admin. Revoke a user before you remove or rename it." }),
  foreign: z
    .strictObject({
      bundle: z.string().min(1).meta({ description: "File with its MSP certificates and endpoints." }),
    })
    .optional()
    .meta({
      description: "An organisation run by someone else, known by its public bundle only. Not built yet.",
    }),
});

const call = z.strictObject({
  function: z
    .string()
    .min(1)
    .meta({ description: "Function of the chaincode.", examples: ["query"] }),
  args: z
    .array(z.string())
    .default([])
    .meta({ description: "Its arguments, all of them text: write numbers in quotes." }),
});

/** A chaincode that runs as a service beside each peer of the channel's organisations. */
export const chaincode = z.strictObject({
  image: z
    .union([name, imageReference], { error: "a name in `images`, or registry/name@sha256:digest" })
    .meta({ description: "Name in `images`, or a reference by digest.", examples: ["mycc"] }),
  version: z
    .string()
    .regex(/^[A-Za-z0-9_.+-]+$/, "letters, digits and _.+-")
    .meta({ description: "Version shown in the channel.", examples: ["1.0"] }),
  sequence: z
    .int()
    .min(1)
    .default(1)
    .meta({ description: "Definition number; raise it by one for each new definition." }),
  policy: z
    .string()
    .min(1)
    .meta({
      description:
        "Endorsement policy, e.g. OR('Org1MSP.peer','Org5MSP.peer'), or /Channel/Application/Endorsement for a majority of the channel's organisations.",
      examples: ["OR('Org1MSP.peer','Org5MSP.peer')"],
    }),
  init: call
    .optional()
    .meta({ description: "Called once after the first commit (the manual's A=10, B=20)." }),
  check: call
    .optional()
    .meta({ description: "A read-only call that every organisation's peers must answer alike after `up`." }),
  collections: z.array(collection).default([]).meta({
    description: "Private data collections as Fabric's collections file has them.",
  }),
  indexes: z
    .record(
      z.string().regex(/^[A-Za-z][A-Za-z0-9_-]{0,59}$/, "letters, digits, - and _, a letter first"),
      index,
    )
    .default({})
    .meta({
      description: "Indexes for its rich queries by name, where the state database is CouchDB.",
      examples: [{ byOwner: { fields: ["docType", "owner"] } }],
    }),
  env: z
    .record(z.string().regex(/^[A-Za-z_][A-Za-z0-9_]*$/, "letters, digits and _, no digit first"), z.string())
    .default({})
    .meta({
      description: "Environment of the program, all of it text. Plans show it: no passwords here.",
      examples: [{ CORE_CHAINCODE_LOGGING_LEVEL: "info" }],
    }),
  memory: bytes
    .refine((size) => size >= 32 * 1024 ** 2, "32MiB or more")
    .optional()
    .meta({
      description:
        "Memory of each of its containers. Default: the tier's, which is for Go. Java needs 512MiB.",
      examples: ["512MiB"],
    }),
  port: port.max(65_534).optional().meta({
    description:
      "Loopback port on each peer's server, with the next one for each second `sequence`. Default: a port of its own for each version, image and environment.",
  }),
});

/** An application channel. */
export const channel = z.strictObject({
  organizations: z.array(name).min(1).meta({ description: "Organisations in the channel." }),
  peers: z
    .record(name, z.array(name).min(1))
    .default({})
    .meta({
      description: "Peers that join, by organisation. Default: all peers of each.",
      examples: [{ Org1: ["peer0"] }],
    }),
  policies: z
    .record(z.string().regex(/^[A-Za-z][A-Za-z0-9_-]*$/, "letters, digits, - and _"), z.string().min(1))
    .default({})
    .meta({
      description:
        "Who must agree, where not as by default: `ANY`, `ALL` or `MAJORITY` of the organisations' policies, or a signature policy. Default: `MAJORITY Admins`, `MAJORITY Endorsement`, `MAJORITY Endorsement` for `LifecycleEndorsement`, `ANY Readers`, `ANY Writers`.",
      examples: [{ Endorsement: "ANY Endorsement" }],
    }),
  acls: z
    .record(z.string(), z.string())
    .optional()
    .meta({
      description:
        "Which policy guards a resource of the peers. Default: Fabric's own, or what somebody has set by hand; `{}` goes back to Fabric's own.",
      examples: [{ "event/Block": "Writers" }],
    }),
  chaincodes: z
    .record(z.string().regex(/^[A-Za-z0-9]+([-_][A-Za-z0-9]+)*$/, "letters, digits, - and _"), chaincode)
    .default({})
    .meta({
      description: "Chaincodes by name.",
    }),
});

/** A Fabric network. */
export const fabric = z.strictObject({
  version: z
    .enum(["1.4", "2.2", "2.4", "2.5", "3.0", "3.1"])
    .meta({ description: "Fabric's minor version. 2.4, 2.5 and 3.1 are built." }),
  ordering,
  organizations: z.record(name, organization).meta({ description: "Peer organisations by name." }),
  certificates: certificates.prefault({}).meta({
    description:
      "Validity of the certificates of nodes, admins, users, Kafka, ZooKeeper and the stack's registry.",
  }),
  revoked: z.array(revocation).default([]).meta({
    description:
      "Revoked keys, written by `./consortium certs revoke`. Once applied, deleting an entry does not undo it.",
  }),
  chaincodeSubnet: z
    .cidrv4()
    .default("172.29.255.0/24")
    .meta({
      description:
        "Subnet of the Docker network for chaincodes on each server. A change makes the chaincodes' containers anew.",
      examples: ["172.29.255.0/24"],
    }),
  channels: z
    .record(
      z
        .string()
        .regex(/^[a-z][a-z0-9.-]{0,248}$/, "lower-case letters, digits, dots and hyphens, a letter first"),
      channel,
    )
    .default({})
    .meta({ description: "Application channels by name." }),
});

/** A Fabric network with every default filled in. */
export type FabricSettings = z.output<typeof fabric>;
export type OrganizationSettings = z.output<typeof organization>;
export type ChannelSettings = z.output<typeof channel>;
export type ChaincodeSettings = z.output<typeof chaincode>;
