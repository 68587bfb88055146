import { z } from "zod";
import { caRotation } from "../ca-rotation.js";
import { imageReference, imageRepository } from "../images-schema.js";
import { overrideFields } from "../overrides.js";
import { domain, fingerprintOf, name, networkAddress, port, sha256Hex } from "../server-schema.js";
import { certificates, intermediateCa, revocation, signer } from "./certificates.js";
import { channelPattern, fabricCaSchema, mspId, placedNodeSchema } from "./common-schemas.js";
import { ordering } from "./ordering.js";
import type { DetectedSource } from "./source/types.js";

/** Maximum of the 32-bit integers in the collections file. */
const int32 = 2_147_483_647;

const text = z.string().min(1);

/**
 * A private data collection, with the keys of Fabric's collections file (internal/peer/chaincode/common.go). Unknown
 * keys are rejected here, because the peer CLI ignores them. The keys are sorted as the Pulumi engine sorts them, so
 * that a definition always serialises to the same text.
 */
export const collection = z.strictObject({
  blockToLive: z
    .int()
    .min(0)
    .optional()
    .meta({ description: "Number of blocks after which the data is purged. Default: 0 (never)." }),
  endorsementPolicy: z
    .union(
      [
        z.strictObject({ signaturePolicy: text }),
        z.strictObject({ channelConfigPolicy: z.string().regex(/^\/?\w+(\/\w+)*$/) }),
      ],
      { error: "either signaturePolicy, e.g. OR('Org1MSP.peer'), or channelConfigPolicy, e.g. Endorsement" },
    )
    .optional()
    .meta({
      description:
        "Endorsement policy for writes: `signaturePolicy` or `channelConfigPolicy`. Default: the chaincode's policy.",
      examples: [{ signaturePolicy: "OR('Org1MSP.peer')" }],
    }),
  maxPeerCount: z.int().min(0).max(int32).optional().meta({
    description:
      "Maximum number of other peers that receive the data from an endorser. Default: 1000, which reaches every eligible peer; 1 in a `collectionsFile` or a channel with other owners.",
  }),
  memberOnlyRead: z.boolean().optional().meta({
    description:
      "Allow only clients of member organisations to read. Default: `true`. Required in a `collectionsFile` or a channel with other owners.",
  }),
  memberOnlyWrite: z.boolean().optional().meta({
    description:
      "Allow only clients of member organisations to write. Default: `true`. Required in a `collectionsFile` or a channel with other owners.",
  }),
  name: z
    .string()
    .regex(/^[A-Za-z0-9-][A-Za-z0-9_-]*$/, "letters, digits, - and _, not starting with _")
    .meta({ description: "Name of the collection.", examples: ["prices"] }),
  policy: text.meta({
    description: "Policy that defines the member organisations, e.g. OR('Org1MSP.member').",
    examples: ["OR('Org1MSP.member')"],
  }),
  requiredPeerCount: z.int().min(0).max(int32).optional().meta({
    description:
      "Minimum number of other peers that must receive the data before an endorser signs. Default: 0.",
  }),
});

/** A client identity. */
const user = z
  .preprocess(
    (value) => (typeof value === "string" ? { name: value } : value),
    z.strictObject({
      name: name.meta({
        description: "The identity becomes NAME@DOMAIN.",
        remedy: "write only the name; the identity becomes NAME@DOMAIN",
      }),
      attributes: z
        .record(
          z.string().regex(/^[A-Za-z][\w.-]*$/, "letters, digits and _.-, starting with a letter"),
          z.string(),
        )
        .optional()
        .meta({
          description:
            "Certificate attributes for attribute-based access control, as strings. To change or remove one, revoke the user first.",
          examples: [{ role: "auditor" }],
        }),
      csr: text.optional().meta({
        projectFile: true,
        description:
          "Certificate signing request (PEM, P-256), relative to the project directory. The stack certifies its public key and never has the private key. It also generates a key of its own for the user, which it never exports. Default: the stack generates the key.",
        examples: ["requests/app.csr"],
      }),
    }),
  )
  .meta({ description: "`NAME` is short for `{ name: NAME }`." });

/** A CA outside the stack, such as Fabric CA, whose certificates are clients of an organisation. */
export const clientCa = z.strictObject({
  certificateFile: text.meta({
    projectFile: true,
    description: "PEM file with the root CA and any intermediate CAs, relative to the project directory.",
    examples: ["ca/users.pem"],
  }),
  crlFile: text.optional().meta({
    projectFile: true,
    description: "PEM file with the CRLs of these CAs. A revocation that has reached a channel is permanent.",
    examples: ["ca/users.crl"],
  }),
  url: z
    .string()
    .regex(/^https:\/\/[\w.-]+(:\d{1,5})?(\/[\w./-]*)?$/, "an https URL without credentials")
    .optional()
    .meta({
      description: "URL of the Fabric CA server, for the connection profile. The stack never connects to it.",
      examples: ["https://ca.org1.example.com:7054"],
    }),
  caName: text.optional().meta({
    description:
      "The CA's name on that server, and its key in the connection profile. Without it, the key is the host of `url`.",
    examples: ["ca-org1"],
  }),
  tlsCaFile: text.optional().meta({
    projectFile: true,
    description:
      "PEM file with the CAs that verify that server's TLS certificate. Default: `certificateFile`.",
    examples: ["ca/tls.pem"],
  }),
});

const organizationRotation = caRotation.extend({
  unrestrictedClientCas: z.boolean().optional().meta({
    description:
      "Accepts that the organisation's `clientCas` can issue admins and nodes until the phase `complete`. Written by `--accept client-ca-roles`.",
  }),
});

/** The latest rotation of an organisation's CAs. */
export type OrganizationRotation = z.output<typeof organizationRotation>;

/** An organisation that runs peers. */
const organization = z.strictObject({
  mspId: mspId.optional().meta({
    description: "Membership service provider (MSP) ID. Default: the organisation name followed by MSP.",
  }),
  domain: domain.meta({
    description: "Domain of the peers. The host name of peer0 is peer0.<domain>.",
    // One example for all organisations would give them the same domain.
    remedy(map: unknown) {
      const { domain: written } = Object(map);
      const label =
        typeof written === "string" && /^[a-z0-9]([a-z0-9-]{0,40}[a-z0-9])?$/.test(written)
          ? written
          : "bank";
      return `use a value such as "${label}.example.com"`;
    },
  }),
  peers: z.record(name, placedNodeSchema).default({}).meta({ description: "Peers by name." }),
  orderers: z.record(name, placedNodeSchema).default({}).meta({
    description:
      "Orderers that this organisation runs, by name. They run in addition to any orderers of the ordering organisation.",
  }),
  anchors: z.array(name).optional().meta({
    description:
      "Anchor peers, through which the peers of a channel discover each other. Changing the list restarts the organisation's peers. Default: all peers.",
  }),
  stateDatabase: z.enum(["goleveldb", "couchdb"]).default("goleveldb").meta({
    description:
      "State database of the peers. All organisations of a channel need the same. After a change, each peer rebuilds its state from its blocks; the update is refused if a committed record would differ.",
  }),
  signer,
  users: z.array(user).prefault(["User1"]).meta({
    description: "Client identities in addition to Admin. Revoke a user before you remove or rename it.",
  }),
  fabricCa: fabricCaSchema.optional(),
  clientCas: z.array(clientCa).default([]).meta({
    description:
      "The organisation's own CAs. Their certificates with OU=client are clients on its channels. They cannot be admins, peers or orderers.",
  }),
});

/** A CouchDB index of a chaincode. Without a matching index, a rich query scans all documents. */
const index = z.strictObject({
  fields: z
    .array(text)
    .min(1)
    .meta({ description: "Document fields to index, in order.", examples: [["docType", "owner"]] }),
  ddoc: z
    .string()
    .regex(/^[A-Za-z0-9][A-Za-z0-9_-]*$/, "letters, digits, - and _")
    .optional()
    .meta({
      description: "Design document name, as used in a query's `use_index`. Default: the index name.",
    }),
  collection: text
    .optional()
    .meta({ description: "Private data collection to index. Default: the channel's public state." }),
});

/** An index as written in the stack file. */
export type IndexSettings = z.output<typeof index>;

const call = z.strictObject({
  function: text.meta({ description: "Chaincode function to call.", examples: ["query"] }),
  args: z
    .array(z.string())
    .default([])
    .meta({ description: "Function arguments, as strings. Put numbers in quotes." }),
});

/** How the image of a chaincode is built from its source. */
const build = z.strictObject({
  type: z.enum(["go", "node", "maven", "gradle"]).optional().meta({
    description:
      "Selects the built-in Dockerfile. Default: detected from go.mod, package.json, pom.xml or build.gradle.",
  }),
  dockerfile: text.optional().meta({
    description: "Your own Dockerfile, relative to `path`. It replaces the built-in one.",
    examples: ["Dockerfile"],
  }),
  args: z
    .record(
      z.string().regex(/^[A-Za-z_][A-Za-z0-9_]*$/, "letters, digits and _, not starting with a digit"),
      z.string(),
    )
    .default({})
    .meta({
      description:
        "Build arguments. They cannot be secrets. The built-in Dockerfiles read GOPROXY, GONOSUMDB, GOFLAGS, NPM_CONFIG_REGISTRY and YARN_NPM_REGISTRY_SERVER.",
      examples: [{ GOPROXY: "https://nexus.bank.internal/repository/go" }],
    }),
  publicFiles: z
    .array(text)
    .optional()
    .meta({
      description:
        "Files that look like private keys or credentials, but that every organisation may read, relative to `path`. Default: a source with such a file is refused.",
      examples: [["test/fixtures/key.pem"]],
    }),
  network: z
    .enum(["default", "host", "none"])
    .optional()
    .meta({ description: "Network of the build's RUN instructions, as in `docker build --network`." }),
  server: name.optional().meta({
    description: "Server whose Docker Engine builds the image. Default: the Docker Engine of this machine.",
  }),
  memory: overrideFields.memory.meta({
    description: "Memory limit of the build. Default: 2GiB if `server` or `cpuLimit` is set, otherwise none.",
    examples: ["4GiB"],
  }),
  cpuLimit: overrideFields.cpuLimit.meta({
    description:
      "Maximum number of CPUs of the build. Default: 1 if `server` or `memory` is set, otherwise no limit.",
  }),
  repository: imageRepository.optional().meta({
    description:
      "Repository to which the image is pushed, and from which it is pulled. Required on a cluster. Default: the image is loaded on each server over SSH.",
  }),
  architecture: z.enum(["amd64", "arm64"]).optional().meta({
    description:
      "Architecture of a cluster's nodes. Default: amd64. Servers get an image for their own `arch`.",
  }),
});

/** One definition of a chaincode, with the servers that run it. */
const definition = z.strictObject({
  path: text.optional().meta({
    description:
      "Directory of the chaincode's source, relative to the project directory. Docker builds its image. Set either `path` or `image`.",
    examples: ["./chaincode"],
  }),
  build: build.optional().meta({ description: "Options for building the image from `path`." }),
  image: z
    .union([name, imageReference], {
      error:
        "a name in `images` (letters, digits and hyphens), registry/name:tag or registry/name@sha256:digest",
    })
    .optional()
    .meta({
      description: "Name of a prebuilt image in `images`, or an image reference with a tag or digest.",
      examples: ["mycc"],
      remedy: "write the image with its registry, as in docker.io/ORGANIZATION/mycc:1.0",
    }),
  version: z
    .string()
    .regex(/^[A-Za-z0-9_.+-]+$/, "letters, digits and _.+-")
    .default("1.0")
    .meta({ description: "Version in the chaincode definition.", examples: ["1.0"] }),
  sequence: z.int().min(1).optional().meta({
    description:
      "Sequence number of the chaincode definition. Default: the channel's committed sequence, plus one if the version, policy or collections differ from it.",
  }),
  policy: text.default("/Channel/Application/Endorsement").meta({
    description:
      "Endorsement policy, e.g. OR('Org1MSP.peer','Org5MSP.peer'). The default refers to the channel's policy, which requires a majority of its organisations unless `policies` overrides it.",
    examples: ["/Channel/Application/Endorsement"],
  }),
  init: call.optional().meta({
    description:
      "Function to invoke once, after the first definition is committed, e.g. to set initial values.",
  }),
  check: call.optional().meta({
    description:
      "Health check query. It must be read-only and must return the same result on every organisation's peers after `pulumi up`.",
  }),
  collections: z.array(collection).default([]).meta({
    description: "Private data collections, in the format of Fabric's collections file.",
  }),
  collectionsFile: text.optional().meta({
    projectFile: true,
    description:
      "Fabric's collections file (JSON), relative to the project directory. It replaces `collections`.",
    examples: ["./chaincode/collections_config.json"],
  }),
  indexes: z
    .record(
      z.string().regex(/^[A-Za-z][A-Za-z0-9_-]{0,59}$/, "letters, digits, - and _, starting with a letter"),
      index,
    )
    .default({})
    .meta({
      description:
        "CouchDB indexes for rich queries, by name, in addition to those under META-INF in `path`. Applied on peers that use CouchDB.",
      examples: [{ byOwner: { fields: ["docType", "owner"] } }],
    }),
  ...overrideFields,
  memory: overrideFields.memory.meta({
    description:
      "Memory limit of each chaincode container. Default: set by the tier, and at least 256MiB for Node and 512MiB for Java if a built-in Dockerfile is used.",
    examples: ["512MiB"],
  }),
  port: port.max(65_534).optional().meta({
    description:
      "Loopback port of the chaincode on each peer's server. Each time `sequence` is incremented, the chaincode switches between this port and this port + 1. Default: a free port from 21000 to 29999 for each version, image and environment, which a deployed build keeps.",
  }),
});

/** A chaincode that runs as a service next to each peer of the channel's organisations. */
export const chaincode = definition.extend({
  next: definition.optional().meta({
    description:
      "The following definition, with all its settings, in a channel with other owners. It is approved and runs beside the current one, and is committed when enough owners have approved it. Afterwards, it replaces the current settings.",
  }),
});

/** An organisation of another owner. */
const partner = z.strictObject({
  bundle: text.meta({
    projectFile: true,
    description: "Its public bundle, relative to the project directory.",
    examples: ["partners/Org2.json"],
  }),
  fingerprint: fingerprintOf("bundle"),
  sources: z
    .array(z.cidrv4())
    .optional()
    .meta({
      description:
        "The networks from which its nodes connect, for the firewall rules. Default: the IPv4 addresses of its nodes.",
      examples: [["198.51.100.0/28"]],
    }),
});

/** An application channel. */
export const channel = z.strictObject({
  organizations: z.array(name).min(1).meta({ description: "Organisations and partners in the channel." }),
  invitation: text.optional().meta({
    projectFile: true,
    description:
      "Set by `npx consortium channel accept` for a channel that another owner created. The stack then manages only its own organisations, peers and approvals in it.",
    examples: ["partners/trade.invitation.json"],
  }),
  fingerprint: fingerprintOf("invitation"),
  addOrderers: z.boolean().optional().meta({
    description: "With `invitation`: proposes the stack's Raft orderers as consenters. Default: `false`.",
  }),
  peers: z
    .record(name, z.array(name).min(1))
    .default({})
    .meta({
      description: "Peers that join the channel, by organisation. Default: all peers.",
      examples: [{ Org1: ["peer0"] }],
    }),
  policies: z
    .record(z.string().regex(/^[A-Za-z][A-Za-z0-9_-]*$/, "letters, digits, - and _"), text)
    .default({})
    .meta({
      description:
        "Overrides for the channel policies. Each value is an implicit meta policy (`ANY`, `ALL` or `MAJORITY`, followed by a policy name) or a signature policy. Default: `MAJORITY Admins`, `MAJORITY Endorsement` (also for `LifecycleEndorsement`), `ANY Readers`, `ANY Writers`.",
      examples: [{ Endorsement: "ANY Endorsement" }],
    }),
  acls: z
    .record(z.string(), z.string())
    .optional()
    .meta({
      description:
        "ACLs that map peer resources to policies. If omitted, Fabric's defaults or manually set ACLs stay in effect. `{}` restores Fabric's defaults.",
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
    .string()
    .regex(
      /^(?!2\.4\.0$)(2\.[45]|3\.1)(\.(0|[1-9]\d*))?$/,
      '"2.4", "2.5", "3.1", or a patch version such as "2.5.12"',
    )
    .meta({
      description:
        "Fabric version: 2.4, 2.5 or 3.1, or a patch version such as 2.5.12. It selects the published images. A minor version selects a fixed patch version.",
      examples: ["2.5"],
    }),
  ordering: ordering.prefault({ type: "etcdraft" }),
  organizations: z.record(name, organization).meta({ description: "Peer organisations by name." }),
  partners: z.record(name, partner).default({}).meta({
    description: "Organisations of other owners, by name. Written by `npx consortium org import`.",
  }),
  trustedBlocks: z
    .array(sha256Hex)
    .optional()
    .meta({
      description:
        "Hashes of configuration blocks that you have compared with another owner. A channel's history is verified from the latest of them. Default: from block 0.",
      examples: [["9d41".repeat(16)]],
    }),
  hostAliases: z
    .record(networkAddress, z.ipv4())
    .default({})
    .meta({
      description:
        "IPv4 addresses for other owners' host names that are not in DNS. They override those in bundles and invitations.",
      examples: [{ "orderer.example.com": "192.0.2.10" }],
    }),
  certificates: certificates.prefault({}).meta({
    description:
      "Validity of the certificates of nodes, admins, users, Kafka, ZooKeeper and the stack's registry.",
  }),
  revoked: z.array(revocation).default([]).meta({
    description:
      "Revoked keys, written by `npx consortium certs revoke`. Deleting an entry after `pulumi up` has applied it does not undo the revocation.",
  }),
  unrevoked: z
    .array(
      z
        .string()
        .regex(
          /^(sha256:[0-9a-f]{12,64}|[A-Za-z0-9-]+\.[A-Za-z0-9.-]+)$/,
          "NODE.DOMAIN, or sha256: and at least 12 hexadecimal digits of a user's key",
        ),
    )
    .optional()
    .meta({
      description:
        "Removed nodes, and fingerprints of users' replaced keys, that stay valid until you revoke them. Default: an update that would leave such a key valid is refused.",
      examples: [["peer1.org1.example.com", "sha256:0123456789ab"]],
    }),
  intermediateCas: z.record(name, intermediateCa).optional().meta({
    description:
      "Identity CAs under your own root, by any name. Add an entry before its organisation is deployed, or before the CA rotation that introduces it. Default: each organisation has a self-signed CA.",
  }),
  caRotations: z.record(name, organizationRotation).default({}).meta({
    description:
      "The latest CA rotation of each organisation, by name. Written by `npx consortium certs rotate-ca`. Keep an entry after its rotation is complete.",
  }),
  chaincodeSubnet: z
    .cidrv4()
    .default("172.29.255.0/24")
    .meta({
      description:
        "Subnet of the Docker network for chaincodes on each server. Changing it recreates the chaincode containers.",
      examples: ["172.29.255.0/24"],
    }),
  channels: z
    .record(
      z
        .string()
        .regex(channelPattern, "lower-case letters, digits, dots and hyphens, starting with a letter"),
      channel,
    )
    .default({})
    .meta({ description: "Application channels by name." }),
});

/** Fabric network settings with defaults applied. */
export type FabricSettings = z.output<typeof fabric>;
export type ChannelSettings = z.output<typeof channel>;
export type CollectionSettings = z.output<typeof collection>;
export type ChaincodeSettings = z.output<typeof chaincode> & {
  /** Set by the loader if a built-in Dockerfile can build the source. */
  detected?: DetectedSource;
};

/** Returns the definitions of all chaincodes, each with its path below `fabric`. A `next` follows its predecessor. */
export function definitionsIn({
  channels,
}: {
  readonly channels: Readonly<Record<string, Pick<ChannelSettings, "chaincodes">>>;
}) {
  return Object.entries(channels).flatMap(([channel, { chaincodes }]) =>
    Object.entries(chaincodes).flatMap(([name, settings]) => {
      const current = {
        channel,
        name,
        settings,
        path: ["channels", channel, "chaincodes", name],
        isNext: false,
      };
      const next: ChaincodeSettings | undefined = settings.next;
      return next
        ? [current, { ...current, settings: next, path: [...current.path, "next"], isNext: true }]
        : [current];
    }),
  );
}
