import { z } from "zod";
import { bytes, milliseconds, name, port } from "../server-schema.js";

const mebibyte = 1024 ** 2;

/** Log levels of FISCO BCOS 2.9, from most to least verbose (libinitializer/BoostLogInitializer.cpp). */
const logLevel = z.enum(["trace", "debug", "info", "warning", "error", "fatal"]);

const nodePort = (what: string, first: number) =>
  port.optional().meta({
    description: `${what} Default: ${first}, or the next free port on the server. If \`p2pPort\` is set, the default is ${first} + (\`p2pPort\` - 30300).`,
  });

/** `node0: SERVER` is short for `node0: { server: SERVER }`. */
const node = z
  .preprocess(
    (value) => (typeof value === "string" ? { server: value } : value),
    z.strictObject({
      server: name.meta({ description: "Server that runs the node. Immutable once the node has data." }),
      p2pPort: port.optional().meta({
        description:
          "P2P port for connections between nodes. Default: 30300, or the next free port on the server.",
      }),
      channelPort: nodePort("TLS port for SDKs and the console.", 20200),
      rpcPort: nodePort("JSON-RPC port on loopback.", 8545),
      logLevel: logLevel.optional().meta({ description: "Log level of this node. Default: `logs.level`." }),
    }),
  )
  .meta({ description: "`NAME: SERVER` is short for `NAME: { server: SERVER }`." });

/** An institution that runs nodes of the chain. */
const agency = z.strictObject({
  nodes: z.record(name, node).meta({ description: "Nodes by name. Names must be unique across the chain." }),
});

const logs = z
  .strictObject({
    level: logLevel.default("info").meta({ description: "Default log level of all nodes." }),
    keep: milliseconds
      .refine((time) => time >= 3_600_000, "1h or more, because log files are deleted only once an hour")
      .prefault("168h")
      .meta({ description: "Retention period of log files. Older files are deleted once an hour." }),
    maxFileSize: bytes
      .refine((size) => size >= mebibyte && size % mebibyte === 0, "whole MiB, e.g. 200MiB")
      .prefault("200MiB")
      .meta({ description: "Size at which a log file is rotated." }),
  })
  .prefault({})
  .meta({ description: "Log files of the nodes." });

const genesis = z
  .strictObject({
    maxTransactions: z
      .int()
      .min(1)
      .default(1000)
      .meta({ description: "Maximum number of transactions in a block." }),
    gasLimit: z.int().min(100_000).default(300_000_000).meta({ description: "Gas limit per transaction." }),
    timeout: milliseconds
      .refine((time) => time >= 3000 && time % 1000 === 0, "whole seconds, 3s or more")
      .prefault("3s")
      .meta({ description: "Time limit for executing a block before another node proposes one." }),
  })
  .prefault({})
  .meta({ description: "Genesis block settings. Immutable once the chain exists." });

/** A FISCO BCOS chain with one group. */
export const fisco = z.strictObject({
  version: z
    .string()
    .regex(/^\d+\.\d+\.\d+$/, 'a three-part version, e.g. "2.9.1"')
    .meta({ description: "Node version. 2.9.0 and 2.9.1 are supported.", examples: ["2.9.1"] }),
  chainId: z.int().min(1).max(2_147_483_647).default(1).meta({ description: "Chain ID. Immutable." }),
  groupId: z
    .int()
    .min(1)
    .max(32_767)
    .default(1)
    .meta({ description: "ID of the chain's only group. Immutable." }),
  agencies: z.record(name, agency).meta({ description: "Agencies by name, each with its nodes." }),
  console: z
    .strictObject({
      server: name.meta({ description: "Server that runs the console." }),
      agency: name.meta({
        description:
          "Agency that issues the console's SDK certificate. The console connects to this agency's nodes.",
      }),
    })
    .optional()
    .meta({ description: "The FISCO BCOS console, available to users logged in to its server." }),
  acceptNoFaultTolerance: z.boolean().default(false).meta({
    description:
      "Allow a single point of failure: a node, server or zone whose failure halts the chain. WeFe's default of 2 nodes on one server requires this setting.",
  }),
  sdkCertificate: z.enum(["rsa", "ec"]).default("rsa").meta({
    description:
      "Key type of the SDK certificates: `rsa` or `ec`. `ec` (secp256k1) was the default before FISCO BCOS 2.9, and recent Java versions do not support it.",
  }),
  certificates: z
    .strictObject({
      validityDays: z
        .int()
        .min(1)
        .max(36_500)
        .default(3650)
        .meta({ description: "Certificate validity in days." }),
    })
    .prefault({})
    .meta({ description: "Certificates of the chain." }),
  logs,
  genesis,
});

/** Chain settings with defaults applied. */
export type FiscoSettings = z.output<typeof fisco>;
