import { z } from "zod";
import { overrideFields } from "../overrides.js";
import { diskDirectory, name, networkAddress, port } from "../server-schema.js";

/** Fabric accepts each level only in all lower case or all upper case (common/flogging/levels.go). */
const levels = "debug|info|notice|warn|warning|error|critical|dpanic|panic|fatal";
const level = `(${levels}|${levels.toUpperCase()})`;

/** A logger name. A trailing dot excludes its child loggers (loggerlevels.go). */
const logger = "[A-Za-z0-9_#-]+(\\.[A-Za-z0-9_#-]+)*\\.?";
const segment = `(${logger}(,${logger})*=)?${level}`;

/** The value of FABRIC_LOGGING_SPEC. A node fails to start with an invalid value. */
export const logLevel = z
  .string()
  .regex(
    new RegExp(`^${segment}(:${segment})*$`),
    `a level (${levels.replaceAll("|", ", ")}), or a colon-separated list such as gossip=warn:info`,
  )
  .meta({ description: "FABRIC_LOGGING_SPEC of the service.", examples: ["info", "gossip=warn:info"] });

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
  ...overrideFields,
});

/** `host:port`, parsed into its parts. */
export const endpointSchema = z
  .string()
  .refine((text) => {
    const [, host, number] = /^(.+):([1-9]\d*)$/.exec(text) ?? [];
    return networkAddress.safeParse(host).success && port.safeParse(Number(number)).success;
  }, "an IPv4 address or a lower-case DNS name with a port, e.g. peer0.example.com:7051")
  .transform((text) => {
    const [host = "", number] = text.split(":");
    return { host, port: Number(number) };
  })
  .meta({ examples: ["peer0.example.com:7051"] });

const placedNode = z.strictObject({
  server: name.meta({ description: "Server that runs the node." }),
  port: port.optional().meta({
    description: "Listen port. Default: the role's standard port, or the next free port on the server.",
  }),
  logLevel: logLevel.default("info"),
  dataDirectory: diskDirectory.optional().meta({
    description:
      "Existing directory on the server, such as the mount point of a disk, in which the ledger and a peer's CouchDB get subdirectories. Changing it moves them. Default: Docker's data-root.",
    examples: ["/mnt/disk2"],
  }),
  externalEndpoint: endpointSchema.optional().meta({
    description:
      "`host:port` at which applications and other organisations' peers reach the node, e.g. through port forwarding. Default: the server's `externalAddress` with the node's port.",
  }),
  sans: z.array(networkAddress).optional().meta({
    description:
      "Additional DNS names and IP addresses (subject alternative names) for the node's TLS certificate.",
  }),
  ...overrideFields,
});

const withServer = (value: unknown) => (typeof value === "string" ? { server: value } : value);

/** `orderer0: o1` is short for `orderer0: { server: o1 }`. */
export const placedNodeSchema = z
  .preprocess(withServer, placedNode)
  .meta({ description: "`NAME: SERVER` is short for `NAME: { server: SERVER }`." });

/** A Fabric CA server that the stack deploys. */
export const fabricCaSchema = z
  .preprocess(
    withServer,
    placedNode.omit({ logLevel: true, dataDirectory: true }).extend({
      server: name.meta({ description: "Server that runs the CA." }),
      externalEndpoint: endpointSchema.optional().meta({
        description:
          "`host:port` at which applications reach the CA, e.g. through port forwarding. Default: the server's `externalAddress` with the CA's port.",
      }),
    }),
  )
  .meta({
    description:
      "Deploys Fabric CA, at which applications register and enroll clients. It has its own key, and cannot issue admins, peers or orderers. `SERVER` is short for `{ server: SERVER }`.",
  });

/** A channel's name (Fabric, common/configtx/validator.go). */
export const channelPattern = /^[a-z][a-z0-9.-]{0,248}$/;
