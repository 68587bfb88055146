import type { Drift, DriftKind } from "../../drift/types.js";

declare module "../../drift/types.js" {
  interface DriftKinds {
    readonly fabric: "channel" | "anchors" | "chaincode";
  }
}

/** An organisation's anchor as `host:port`. */
export type AnchorText = string;

/** The last applied state of one channel. */
export interface DesiredChannel {
  readonly name: string;
  /** Name of the resource that recreates the channel on the orderers. Absent if they replicate it from each other. */
  readonly madeBy?: string;
  /** The server that runs the queries, as named in findings. */
  readonly server: string;
  /** Anchors by organisation. */
  readonly anchors: Readonly<Record<string, DesiredAnchors>>;
  /** Peers that have joined, by organisation. */
  readonly members: Readonly<Record<string, DesiredMembers>>;
  readonly chaincodes: readonly DesiredChaincode[];
}

export interface DesiredAnchors {
  readonly mspId: string;
  readonly anchors: readonly AnchorText[];
}

export interface DesiredMembers {
  readonly server: string;
  readonly peers: readonly string[];
}

export interface DesiredChaincode {
  readonly name: string;
  readonly packageId: string;
  readonly sequence: number;
  /** Version, policy, collections and `initRequired`, in normal form. */
  readonly content: string;
}

/** The observed state of a channel, queried from one organisation's server as its admin. */
export interface ObservedChannel {
  /** The configuration on the orderers. Absent if they do not have the channel. */
  readonly config?: {
    readonly organizations: readonly { readonly mspId: string; readonly anchors: readonly AnchorText[] }[];
  };
  /** Channels, packages and committed definitions by peer. */
  readonly peers: Readonly<Record<string, ObservedPeer>>;
}

export interface ObservedPeer {
  readonly joined: boolean;
  readonly packages: readonly string[];
  /** Committed definitions by chaincode. */
  readonly definitions: Readonly<Record<string, { readonly sequence: number; readonly content: string }>>;
}

/**
 * Compares a channel's applied state with the state that its organisations observe. Each organisation reports its own
 * peers. The orderers' configuration is taken from the first organisation that reports it.
 */
export function channelDrift(
  channel: DesiredChannel,
  observed: Readonly<Record<string, ObservedChannel>>,
): Drift[] {
  const [first] = Object.values(observed);
  if (!first) return [];
  const drift = (kind: DriftKind, name: string, expected: string, found: string, step: string): Drift => ({
    server: channel.server,
    kind,
    name,
    expected,
    found,
    remedy: `pulumi up --replace '**::${channel.name}-${step}'`,
  });
  const config = Object.values(observed).find((one) => one.config)?.config;
  if (!config)
    return [
      {
        ...drift("channel", channel.name, "on the orderers", "missing", ""),
        remedy:
          channel.madeBy === undefined
            ? "no orderer has its blocks: follow docs/guides/recover-quorum.md. Restoring only the orderers can fork the chain"
            : `pulumi up --replace '**::${channel.madeBy}' --replace '**::${channel.name}-genesis-hash' --replace '**::${channel.name}-config'`,
      },
    ];

  const anchors = Object.entries(channel.anchors).flatMap(([organization, desired]) => {
    const found = config.organizations.find(({ mspId }) => mspId === desired.mspId)?.anchors ?? [];
    return sameSet(found, desired.anchors)
      ? []
      : [
          drift(
            "anchors",
            `${channel.name} ${organization}`,
            list(desired.anchors),
            list(found),
            `anchors-${organization}`,
          ),
        ];
  });
  const peers = Object.entries(channel.members).flatMap(([organization, members]) =>
    members.peers.flatMap((peer) => {
      const found = observed[organization]?.peers[peer];
      return found ? peerDrift(channel, organization, members.server, peer, found) : [];
    }),
  );
  return [...anchors, ...peers];
}

function peerDrift(
  channel: DesiredChannel,
  organization: string,
  server: string,
  peer: string,
  found: ObservedPeer,
): Drift[] {
  const drift = (kind: DriftKind, name: string, expected: string, observed: string, step: string): Drift => ({
    server,
    kind,
    name,
    expected,
    found: observed,
    remedy: `pulumi up --replace '**::${channel.name}-${step}'`,
  });
  const { name: at } = channel;
  if (!found.joined)
    return [drift("channel", `${peer} ${at}`, "joined", "not joined", `join-${organization}`)];
  return channel.chaincodes.flatMap(({ name, packageId, sequence, content }) => {
    const subject = `${peer} ${at}/${name}`;
    const committed = found.definitions[name];
    const installed = found.packages.includes(packageId)
      ? []
      : [
          drift(
            "chaincode",
            subject,
            `installed ${shortId(packageId)}`,
            `installed ${list(found.packages.map(shortId))}`,
            `${name}-install-${organization}`,
          ),
        ];
    if (!committed)
      return [
        ...installed,
        drift("chaincode", subject, `committed sequence ${sequence}`, "not committed", `${name}-commit`),
      ];
    if (committed.sequence === sequence && committed.content === content) return installed;
    return [
      ...installed,
      {
        ...drift("chaincode", subject, `sequence ${sequence}`, `sequence ${committed.sequence}`, ""),
        ...(committed.sequence === sequence ? { expected: content, found: committed.content } : {}),
        remedy: `add the definition that was committed outside this stack to the stack file with its sequence, or raise sequence to ${committed.sequence + 1} to restore the stack's definition`,
      },
    ];
  });
}

/** Returns a package's label and the first digits of its hash. */
function shortId(packageId: string): string {
  const [label = "", hash = ""] = packageId.split(":");
  return `${label}:${hash.slice(0, 12)}`;
}

function sameSet(a: readonly string[], b: readonly string[]): boolean {
  return list(a) === list(b);
}

function list(names: readonly string[]): string {
  return [...names].sort().join(", ") || "none";
}
