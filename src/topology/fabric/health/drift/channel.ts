import type { Definition } from "../../../../protocols/fabric/definition.js";
import type { Drift } from "../../../health/drift/types.js";

declare module "../../../health/drift/types.js" {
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

export interface DesiredChaincode extends Definition {
  readonly name: string;
  readonly packageId: string;
  /** Set if the stack file states no sequence. */
  readonly derived?: true;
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
  /** Only an admin may list them, so they are unknown while its signer is unavailable. */
  readonly packages: readonly string[] | { readonly unknown: string };
  /** Committed definitions by chaincode. */
  readonly definitions: Readonly<Record<string, Definition>>;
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
  const { name, server, madeBy } = channel;
  const config = Object.values(observed).find((one) => one.config)?.config;
  if (!config) {
    const remedy =
      madeBy === undefined
        ? "no orderer has its blocks: follow docs/guides/recovery.md. Restoring only the orderers can fork the chain"
        : rerun(madeBy, `${name}-genesis-hash`, `${name}-config`);
    return [{ server, kind: "channel", name, expected: "on the orderers", found: "missing", remedy }];
  }

  const anchors = Object.entries(channel.anchors).flatMap(([organization, desired]): Drift[] => {
    const expected = list(desired.anchors);
    const found = list(config.organizations.find(({ mspId }) => mspId === desired.mspId)?.anchors ?? []);
    if (found === expected) return [];
    const remedy = rerun(`${name}-anchors-${organization}`);
    return [{ server, kind: "anchors", name: `${name} ${organization}`, expected, found, remedy }];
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
  observed: ObservedPeer,
): Drift[] {
  if (!observed.joined) {
    const name = `${peer} ${channel.name}`;
    const remedy = rerun(`${channel.name}-join-${organization}`);
    return [{ server, kind: "channel", name, expected: "joined", found: "not joined", remedy }];
  }
  return channel.chaincodes.flatMap(({ name, packageId, sequence, content, derived }) => {
    const drifts: Drift[] = [];
    const report = (expected: string, found: string, remedy: string) =>
      drifts.push({
        server,
        kind: "chaincode",
        name: `${peer} ${channel.name}/${name}`,
        expected,
        found,
        remedy,
      });
    if (!("unknown" in observed.packages) && !observed.packages.includes(packageId))
      report(
        `installed ${shortId(packageId)}`,
        `installed ${list(observed.packages.map(shortId))}`,
        rerun(`${channel.name}-${name}-install-${organization}`),
      );
    const committed = observed.definitions[name];
    if (!committed) {
      report(`committed sequence ${sequence}`, "not committed", rerun(`${channel.name}-${name}-commit`));
      return drifts;
    }
    const remedy = derived
      ? `copy the definition that was committed outside this stack into the stack file, or restore the stack's definition: ${rerun(`${channel.name}-${name}-approve-*`)}`
      : `add the definition that was committed outside this stack to the stack file with its sequence, or raise sequence to ${committed.sequence + 1} to restore the stack's definition`;
    if (committed.sequence !== sequence)
      report(`sequence ${sequence}`, `sequence ${committed.sequence}`, remedy);
    else if (committed.content !== content) report(content, committed.content, remedy);
    return drifts;
  });
}

/** Returns the command that runs these actions again. */
function rerun(...actions: string[]): string {
  return `pulumi up ${actions.map((action) => `--replace '**::${action}'`).join(" ")}`;
}

/** Returns a package's label and the first digits of its hash. */
function shortId(packageId: string): string {
  const [label = "", hash = ""] = packageId.split(":");
  return `${label}:${hash.slice(0, 12)}`;
}

function list(names: readonly string[]): string {
  return [...names].sort().join(", ") || "none";
}
