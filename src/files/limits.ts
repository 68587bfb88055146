/** The limits of all input. docs/reference/limits.md is generated from them. */

const KiB = 1024;
const MiB = 1024 * KiB;

/** The most that an input may have of something. */
export interface InputLimit {
  readonly most: number;
  /** Set if `most` is a size. */
  readonly unit?: "bytes";
  /** What is limited, as the reference names it. */
  readonly subject: string;
  /** What the limit covers, or why it has this value. */
  readonly note?: string;
}

export const inputLimits = {
  file: {
    most: MiB,
    unit: "bytes",
    subject: "A file without a limit of its own",
    note: "Such as a stack file, an inventory, a collections file, an index, a key or a CRL",
  },
  settings: {
    // MAX_ARG_STRLEN
    most: 128 * KiB,
    unit: "bytes",
    subject: "A stack's configuration, as JSON",
    note: "Without the inventory and other files. See [below](#argument-list-too-long)",
  },
  caCertificates: {
    // They reach an action in an environment variable, which Linux limits to 128 KiB.
    most: 64 * KiB,
    unit: "bytes",
    subject: "The certificates in `images.mirrorCaFile` or `monitoring.caFile`",
    note: "About 40 certificates",
  },
  exchangedFile: {
    most: 8 * MiB,
    unit: "bytes",
    subject: "A bundle, invitation, proposal or other file of another owner",
    note: "A configuration block with 100 organisations has about 1 MiB",
  },
  packageText: {
    most: 4 * MiB,
    unit: "bytes",
    subject: "A Compose file, env file, contract or modified file of a vendor's package",
    note: "Files that are only copied have no limit",
  },
  kubeconfig: { most: 16 * MiB, unit: "bytes", subject: "A kubeconfig" },
  imageIndex: {
    most: 4 * MiB,
    unit: "bytes",
    subject: "A manifest or index in an image archive",
    note: "Layers have no limit",
  },
  imageConfiguration: { most: 8 * MiB, unit: "bytes", subject: "The configuration in an image archive" },
  transientData: {
    most: 100 * MiB,
    unit: "bytes",
    subject: "The data of `--transient`",
    note: "The limit of a peer's gRPC messages",
  },
  buildContext: {
    // It is held in memory.
    most: 512 * MiB,
    unit: "bytes",
    subject: "The source of an image that the stack builds",
    note: "The vendored modules of a Go contract take about 30 MiB",
  },
  nesting: {
    most: 32,
    subject: "Levels of nesting in a JSON file, stack file, inventory or Compose file",
    note: "No setting needs more than 10",
  },
  policyNesting: { most: 31, subject: "Nested gates in a signature policy" },
  values: { most: 50_000, subject: "Values in a stack file or an inventory", note: "With aliases expanded" },
  composeValues: { most: 100_000, subject: "Values in a Compose file", note: "With aliases expanded" },
  servers: { most: 5000, subject: "Servers", note: "Including the unused ones of an inventory" },
  organizations: {
    most: 500,
    subject: "Organisations",
    note: "In one network, with its partners. Agencies and a federation's members count as organisations",
  },
  nodes: { most: 1000, subject: "Nodes", note: "In one network" },
  users: { most: 5000, subject: "Listed users", note: "In all organisations together" },
  channels: { most: 1000, subject: "Channels" },
  memberships: {
    most: 20_000,
    subject: "Channel memberships",
    note: "One for each peer in each channel",
  },
  contracts: {
    // The previous build of each also needs one of 9,000 ports.
    most: 2000,
    subject: "Smart contracts",
    note: "In all channels together. A `next` definition counts as another one",
  },
  contractContainers: {
    most: 10_000,
    subject: "Smart contract containers",
    note: "One for each smart contract on each peer of its channel",
  },
} as const satisfies Record<string, InputLimit>;

/** Formats a limit, such as `64 KiB` or `50,000`. */
export function formatLimit({ most, unit }: Pick<InputLimit, "most" | "unit">): string {
  if (unit === undefined) return most.toLocaleString("en");
  return most < MiB ? `${most / KiB} KiB` : `${most / MiB} MiB`;
}
