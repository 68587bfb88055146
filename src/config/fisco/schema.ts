import { z } from "zod";
import { caRotation } from "../ca-rotation.js";
import { overrideFields } from "../overrides.js";
import { bytes, diskDirectory, fingerprintOf, milliseconds, name, port } from "../server-schema.js";

const mebibyte = 1024 ** 2;

/** Log levels, from most to least verbose (libinitializer/BoostLogInitializer.cpp). */
const logLevel = z.enum(["trace", "debug", "info", "warning", "error", "fatal"]);

const nodePort = (what: string, first: number) =>
  port.optional().meta({
    description: `${what} Default: ${first}, or the next free port in steps of 1000. If \`p2pPort\` is set, the default is ${first} + (\`p2pPort\` - 30300).`,
  });

const nodeConfig = z
  .record(
    // A key may end with an IP address or a group's ID, as in flow_control.conn_outgoing_bw_limit_10.0.0.1.
    z.string().regex(/^[a-z][a-z0-9_]*\.[a-z][\w.:-]*$/, "SECTION.KEY, e.g. txpool.limit"),
    z
      .union([z.number(), z.boolean(), z.string().regex(/^[ -~]*$/, "one line of ASCII text")], {
        error: "a number, a boolean or one line of text",
      })
      .meta({ description: "Value of the key." }),
  )
  .optional();

const archiveFor = (arch: string) =>
  z
    .string()
    .regex(/^(https:\/\/[^\s@?]+|[^:@]+)$/, "a path, or an https:// URL without credentials or a query")
    .optional()
    .meta({
      projectFile: true,
      description: `URL, or path relative to the project directory, of the archive for ${arch} servers.`,
    });

/** The minimums are those of SystemConfigPrecompiled.cpp. */
const systemConfig = z
  .strictObject({
    tx_count_limit: z
      .int()
      .min(1)
      .max(1_000_000)
      .optional()
      .meta({ description: "Maximum number of transactions in a block." }),
    tx_gas_limit: z
      .int()
      .min(100_000)
      .optional()
      .meta({ description: "Gas limit per transaction. With permission control, at least 10000000." }),
    consensus_leader_period: z
      .int()
      .min(1)
      .max(1_000_000)
      .optional()
      .meta({ description: "3.x only: the number of consecutive blocks that a leader proposes." }),
    consensus_timeout: z
      .int()
      .min(3)
      .max(3600)
      .optional()
      .meta({ description: "2.9 only: time limit for executing a block, in seconds." }),
  })
  .optional()
  .meta({
    description:
      "System settings on the chain, which `pulumi up` changes with transactions. Omitted settings stay as they are.",
  });

const role = z.enum(["sealer", "observer", "free"]).optional();
const weight = z.int().min(1).max(1_000_000).optional();

/** `node0: SERVER` is short for `node0: { server: SERVER }`. */
const node = z
  .preprocess(
    (value) => (typeof value === "string" ? { server: value } : value),
    z.strictObject({
      server: name.meta({ description: "Server that runs the node. Changing it moves the node." }),
      role: role.meta({
        description:
          "A `sealer` votes on blocks. An `observer` only synchronises the ledger. A `free` node runs but does neither. Default: `sealer`.",
      }),
      weight: weight.meta({
        description: "3.x only: the weight of a sealer's vote. Default: 1.",
      }),
      dataDirectory: diskDirectory.optional().meta({
        description:
          "Existing directory on the server, such as the mount point of a disk, in which the ledger gets a subdirectory. Changing it moves the ledger. Default: Docker's data-root.",
        examples: ["/mnt/disk2"],
      }),
      onMove: z.enum(["copy", "resync"]).optional().meta({
        description:
          "How the node gets its ledger when `server` or `dataDirectory` changes: `copy` copies and verifies the files, and `resync` fetches all blocks from the other nodes. Default: `copy`.",
      }),
      p2pPort: port.optional().meta({
        description:
          "P2P port for connections between nodes. Default: 30300, or the next free port in steps of 1000.",
      }),
      channelPort: nodePort("2.9 only: TLS port for SDKs and the console.", 20200),
      rpcPort: nodePort(
        "In 3.x, the TLS port for SDKs; its defaults start at 20200 instead of 8545. In 2.9, the JSON-RPC port on loopback.",
        8545,
      ),
      logLevel: logLevel.optional().meta({ description: "Log level of this node. Default: `logs.level`." }),
      nodeConfig: nodeConfig.meta({
        description:
          "3.x only: keys of this node's `config.ini`. They take precedence over the chain's `nodeConfig`.",
      }),
      ...overrideFields,
    }),
  )
  .meta({ description: "`NAME: SERVER` is short for `NAME: { server: SERVER }`." });

/** An institution that runs nodes of the chain. */
const agency = z.strictObject({
  nodes: z.record(name, node).meta({ description: "Nodes by name. Names must be unique across the chain." }),
});

/** An agency of another owner. */
const partner = z.strictObject({
  request: z
    .string()
    .min(1)
    .meta({
      description: "The agency's request, relative to the project directory.",
      examples: ["partners/chain-shop.json"],
    }),
  fingerprint: fingerprintOf("request"),
  nodes: z
    .record(
      name,
      z.strictObject({
        role: role.meta({ description: "The node's role. Default: as in the request." }),
        weight: weight.meta({ description: "The weight of a sealer's vote. Default: as in the request." }),
      }),
    )
    .optional()
    .meta({ description: "Roles and weights that replace those in the request, by node." }),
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
    gasLimit: z.int().min(100_000).optional().meta({
      description: "Gas limit per transaction. Default: 3000000000 in 3.x, 300000000 in 2.9.",
    }),
    permissionControl: z.boolean().optional().meta({
      description:
        "Whether only the stack's admin account may change the membership and system settings. If `false`, any account can remove sealers; outside the trial tier, a new chain is then refused. A running 2.9 chain can change it to `true`. Default: `true`; a 2.9 chain that was created without permission control must state a value.",
    }),
    timeout: milliseconds
      // A node stores the timeout as an unsigned 32-bit number of milliseconds (SYSTEM_CONSENSUS_TIMEOUT_MAX).
      .refine((time) => time >= 3000 && time < 2 ** 32 && time % 1000 === 0, "whole seconds, 3s to 4294967s")
      .prefault("3s")
      .meta({ description: "Time limit for executing a block before another node proposes one." }),
  })
  .prefault({})
  .meta({
    description:
      "Genesis block settings. Immutable once the chain exists, except for `permissionControl` in 2.9.",
  });

const identifier = (max: number) => {
  const error = `in 3.x, up to 64 letters and digits; in 2.9, an integer from 1 to ${max}`;
  return z
    .union([z.int().min(1, error).max(max, error), z.string().regex(/^[A-Za-z0-9]{1,64}$/, error)], { error })
    .optional();
};

/** A FISCO BCOS chain with one group. */
export const fisco = z.strictObject({
  version: z
    .string()
    .regex(/^\d+\.\d+\.\d+$/, 'a three-part version, e.g. "2.9.1"')
    .meta({
      description:
        "Node version: 3.16.0 or a later 3.x, 3.7.3, 3.2.0 to 3.2.7, 2.9.0 or 2.9.1. Raising it upgrades the nodes of a 3.x chain.",
      examples: ["3.16.3"],
    }),
  compatibilityVersion: z
    .string()
    .regex(/^3(\.(0|[1-9]\d?)){2}$/, 'a three-part version, e.g. "3.16.3"')
    .optional()
    .meta({
      description:
        "3.x only: the chain's `compatibility_version`. Raising it enables the fixes of a newer release, and is irreversible. Default: unchanged; a new chain starts with its nodes' version, at most 3.17.1. Nodes of 3.7.3 use at most 3.7.2.",
      examples: ["3.16.3"],
    }),
  releaseArchive: z
    .strictObject({ amd64: archiveFor("amd64"), arm64: archiveFor("arm64") })
    .optional()
    .meta({
      description:
        "The `.tar.gz` file with the `fisco-bcos` binary, from which the nodes' image is built. Default: upstream's release on GitHub.",
    }),
  nodeConfig: nodeConfig.meta({
    description:
      "3.x only: keys of every node's `config.ini`, as `SECTION.KEY`. A change restarts the nodes one at a time.",
    examples: [{ "txpool.limit": 150000 }],
  }),
  systemConfig,
  architecture: z.enum(["air"]).optional().meta({ description: "Only `air`, the default, is supported." }),
  crypto: z.enum(["ecdsa", "sm"]).optional().meta({
    description:
      "`sm` selects SM2, SM3 and SM TLS. It needs 3.16.0 or later and a single owner. Default: `ecdsa`. Immutable.",
  }),
  archive: z
    .literal(false)
    .optional()
    .meta({ description: "The data archive service, which is not supported." }),
  chainId: identifier(2_147_483_647).meta({
    description: "Chain ID: a name in 3.x (default: `chain0`), an integer in 2.9 (default: 1). Immutable.",
  }),
  groupId: identifier(32_767).meta({
    description:
      "ID of the chain's only group: a name in 3.x (default: `group0`), an integer in 2.9 (default: 1). Immutable.",
  }),
  agencies: z.record(name, agency).meta({ description: "Agencies by name, each with its nodes." }),
  partners: z.record(name, partner).optional().meta({
    description:
      "3.x only: agencies of other owners, which run their own stacks. Written by `npx consortium org import`. Deleting an entry permanently removes its nodes from the chain.",
  }),
  invitation: z
    .string()
    .min(1)
    .optional()
    .meta({
      description:
        "3.x only: makes the stack join another owner's chain. Set it to `pending`; `npx consortium org import` replaces that with the path of the founder's invitation.",
      examples: ["pending"],
    }),
  fingerprint: fingerprintOf("invitation"),
  console: z
    .strictObject({
      server: name.meta({ description: "Server that runs the console." }),
      agency: name.meta({
        description:
          "Agency that issues the console's SDK certificate. The console connects to this agency's nodes.",
      }),
    })
    .optional()
    .meta({ description: "2.9 only: the FISCO BCOS console, available to users logged in to its server." }),
  acceptNoFaultTolerance: z.boolean().default(false).meta({
    description:
      "Allow a single point of failure: a node, server or zone whose failure halts the chain. WeFe's default of 2 nodes on one server requires this setting.",
  }),
  sdkCertificate: z.enum(["rsa", "ec"]).optional().meta({
    description:
      "2.9 only: key type of the SDK certificates, `rsa` (the default) or `ec`. `ec` (secp256k1) was the default before FISCO BCOS 2.9, and recent Java versions do not support it.",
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
  caRotation: caRotation.optional().meta({
    description:
      "3.x only: the latest rotation of the chain's and the agencies' CAs. Written by `npx consortium certs rotate-ca`. Keep it after the rotation is complete.",
  }),
  rotatedKeys: z
    .record(
      z.string().regex(/^(sdk@)?[^@]+$/, "a node's name, or sdk@AGENCY"),
      z
        .int()
        .min(2)
        .max(1000)
        .meta({ description: "Generation of the keys. The first keys have generation 1." }),
    )
    .optional()
    .meta({
      description:
        "3.x only: the nodes and SDKs whose keys were rotated. Written by `npx consortium certs rotate`. Keep the entries afterwards.",
      examples: [{ node0: 2 }],
    }),
  logs,
  genesis,
});

/** Chain settings with defaults applied. */
export type FiscoSettings = z.output<typeof fisco>;
