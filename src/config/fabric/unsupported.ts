import type { UnsupportedFeature } from "../errors/unsupported.js";

const organization = "fabric.organizations.*";
const chaincode = "fabric.channels.*.chaincodes.*";

/** Features of Fabric and of its deployment tools that a stack cannot have. */
export const fabricUnsupported: readonly UnsupportedFeature[] = [
  {
    feature: "Fabric before 2.4.1, which added chaincode as a service",
    paths: ["fabric.version"],
    value: /^"?v?(1\.\d+|2\.[0-3]|2\.4\.0)(\.\d+)?"?$/,
    remedy: 'use "2.5"',
  },
  {
    feature: "Fabric 3.0",
    paths: ["fabric.version"],
    value: /^(3|"v?3\.0(\.\d+)?")$/,
    remedy: 'use "3.1", which replaced it',
  },
  {
    feature: "Solo ordering",
    paths: ["fabric.ordering.type"],
    value: /^"solo"$/i,
    remedy: 'write "etcdraft"; the trial tier allows a single orderer',
  },
  {
    feature: "SM (guomi) cryptography on Fabric, which upstream Fabric does not have",
    paths: ["fabric.crypto|guomi|sm"],
    remedy: "remove the key. For SM, use FISCO BCOS with `crypto: sm`",
  },
  {
    feature: "a REST endpoint, which would hold an organisation's key behind a login of its own",
    paths: ["fabric.rest|restApi|plugins", `${organization}.rest|restApi`],
    remedy:
      "remove the key, and connect applications to the peer's gateway with the files from npx consortium sdk",
  },
  {
    feature: "several organisations under `ordering`",
    paths: ["fabric.ordering.organizations|orgs"],
    replaces: ["organization", "orderers"],
    remedy:
      "set one `ordering.organization`. With Raft or BFT, list the orderers of the others in `fabric.organizations.NAME.orderers`",
  },
  {
    feature: "a subset of the orderers for a channel",
    paths: ["fabric.channels.*.orderers|consenters|ordererGroup"],
    remedy: "remove the key; every orderer serves every channel",
  },
  {
    feature: "a channel's own block size or timeout",
    paths: ["fabric.channels.*.batch|batchSize|batchTimeout"],
    remedy: "remove the key; `fabric.ordering.batch` applies to every channel",
  },
  {
    feature: "an organisation's own policies",
    paths: [`${organization}.policies`, "fabric.ordering.organization.policies"],
    remedy:
      "remove the key; each has the Readers, Writers, Admins and Endorsement of Fabric's samples. Restrict access with a channel's `policies` and `acls`",
  },
  {
    feature: "a chaincode on only some of a channel's organisations or peers",
    paths: [`${chaincode}.organizations|orgs|peers`],
    remedy:
      "remove the key; every peer of the channel runs every chaincode. Name the endorsers in its `policy`, or use another channel",
  },
  {
    feature: "an organisation with users but no peers",
    paths: [`${organization}.clientOnly`],
    remedy: "remove the key, and give it one peer, or add its users to an organisation that has peers",
  },
  {
    feature: "another owner's organisation under `organizations`",
    paths: [`${organization}.foreign|external`],
    remedy: "remove the organisation, and add it to `partners` with npx consortium org import",
  },
  {
    feature: "node and admin certificates from Fabric CA",
    paths: ["fabric.ca|cas", `${organization}.ca`, "fabric.ordering.organization.ca|fabricCa"],
    remedy:
      "remove the key; the stack issues these certificates. To place its CA under your root, set `intermediateCas`. For clients, set `fabricCa` to deploy Fabric CA, or `clientCas` to trust yours",
  },
  {
    feature: "node keys in a hardware security module",
    paths: [`${organization}.hsm|pkcs11|bccsp`, `${organization}.peers|orderers.*.hsm|pkcs11|bccsp`],
    remedy: "remove the key. For the CA and admin keys, set `signer` (docs/guides/signer.md)",
  },
  {
    feature: "Idemix (anonymous credentials)",
    paths: [`${organization}.mspType|idemix`, "fabric.ordering.organization.mspType"],
    remedy: "remove the key; every organisation has an MSP with X.509 certificates",
  },
  {
    feature: "mutual TLS for clients",
    paths: [
      "fabric.clientAuthRequired|mutualTls",
      `${organization}.peers|orderers.*.clientAuthRequired|mutualTls`,
    ],
    remedy:
      "remove the key; clients sign their requests. Restrict their addresses with npx consortium firewall --clients",
  },
  {
    feature: "adopting a running network",
    paths: ["fabric.adopt|existing|cryptoConfig", `${organization}.mspDir`],
    remedy: "remove the key. A new organisation can join the network's channels (docs/guides/partners.md)",
  },
  {
    feature: "naming a chaincode's language",
    paths: [`${chaincode}.lang|language`],
    remedy: "remove the key; the language is detected from the files in `path`, or set in `build.type`",
  },
  {
    feature: "references to existing secrets for a chaincode",
    paths: [`${chaincode}.secrets|secretEnv|envFrom`],
    remedy: "remove the key, and set each variable in `env` with pulumi config set --secret --path",
  },
  {
    feature: "a file name in `collections`",
    paths: [`${chaincode}.collections|collectionsConfig`],
    value: /\.json"$/,
    remedy: "remove the key, and name the file in `collectionsFile`",
  },
  {
    feature: "an `init` call without a function",
    paths: [`${chaincode}.init`, `${chaincode}.initRequired`],
    value: /^true$/,
    remedy: "remove the key, or set `init: { function: NAME, args: [] }`",
  },
  {
    feature: "a sort direction in an index",
    paths: [`${chaincode}.indexes.*.fields.*`],
    value: /:"(asc|desc)"}$/,
    remedy: "write only the field's name; CouchDB reads an index in either direction",
  },
  {
    feature: "partial indexes",
    paths: [`${chaincode}.indexes.*.partial_filter_selector|partialFilterSelector`],
    remedy:
      "remove the key, and add the selector's fields to `fields`. Index files under META-INF in `path` may be partial",
  },
];
