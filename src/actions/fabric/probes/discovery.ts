import { X509Certificate } from "node:crypto";
import { discovery, gossip, msp } from "@hyperledger/fabric-protos";
import { creatorOf, type SigningIdentity, signContent } from "../../../protocols/fabric/blocks/index.js";
import { create, encode } from "../../../protocols/fabric/blocks/message.js";
import { failFast } from "../../../runtime/connection-pool.js";
import { withRuntime } from "../../../runtime/create-runtime.js";
import { grpcCall } from "../../../runtime/grpc.js";
import { scaled } from "../../../runtime/limits.js";
import type { Runtime } from "../../../runtime/runtime.js";
import { logWarning } from "../../../runtime/scope.js";
import { hasAnchors } from "../../../topology/fabric/health/availability.js";
import {
  type Listing,
  type MissingListing,
  missingListings,
  type OwnPeer,
} from "../../../topology/fabric/health/discovery.js";
import type { PlanWithFabric } from "../../../topology/fabric/plan/types.js";
import type { Action } from "../../action.js";
import { gateMember, serverOf } from "../../gates/member.js";
import { waitOrExplain } from "../../gates/wait-or-explain.js";
import type { GateMember } from "../../specs.js";
import { readerOf } from "../identity.js";

/** A peer that is restarted, and all peers that share a channel with it. */
export interface DiscoverySpec {
  readonly restarted: string;
  readonly peers: readonly (GateMember & OwnPeer & { readonly channels: readonly string[] })[];
  /** The listings from before the restart. Default: none. */
  readonly before?: readonly Listing[];
}

/** The admin of each organisation, with its TLS CA. It signs only requests to that organisation's peers. */
export interface DiscoverySecrets {
  readonly admins: readonly (SigningIdentity & { readonly tlsCa: string })[];
}

/** Returns the input of the discovery actions. Omits channels without anchor peers, whose peers never find each other. */
export function discoverySpec(plan: PlanWithFabric, restarted: string): DiscoverySpec {
  const { organizations, channels } = plan.networks.fabric;
  const joined = channels.filter(
    (one) => one.peers.includes(restarted) && hasAnchors(plan.networks.fabric, one),
  );
  const peers = plan.services.flatMap((service) => {
    const own = joined.filter((one) => one.peers.includes(service.name)).map(({ name }) => name);
    const mspId = organizations.find(({ name }) => name === service.owner)?.mspId;
    return mspId && own.length > 0
      ? { ...gateMember(service, serverOf(plan, service)), mspId, channels: own }
      : [];
  });
  return { restarted, peers };
}

/** Returns what each peer lists about itself and the restarted peer, and all that the latter lists. Never throws. */
export async function readListings(
  { restarted, peers }: DiscoverySpec,
  { admins }: DiscoverySecrets,
  runtime: Runtime,
): Promise<Listing[]> {
  const read = async (peer: DiscoverySpec["peers"][number]) => {
    const admin = admins.find(({ mspId }) => mspId === peer.mspId);
    if (!admin) return [];
    const reader = readerOf(admin);
    const payload = encode(discovery.Request, {
      authentication: create(discovery.AuthInfo, { clientIdentity: creatorOf(reader) }),
      queriesList: peer.channels.map((channel) =>
        create(discovery.Query, { channel, peerQuery: new discovery.PeerMembershipQuery() }),
      ),
    });
    const request = encode(discovery.SignedRequest, { payload, signature: signContent(payload, reader) });
    const stream = await (await runtime.to(peer)).dial(peer.server.address, peer.port);
    const response = await grpcCall(
      stream,
      { name: peer.name, ca: admin.tlsCa },
      "/discovery.Discovery/Discover",
      request,
    );
    const results = discovery.Response.deserializeBinary(response).getResultsList();
    return peer.channels.flatMap((channel, index) =>
      [...(results[index]?.getMembers()?.getPeersByOrgMap().entries() ?? [])].flatMap(([mspId, all]) =>
        all.getPeersList().flatMap((one) => listingOf({ observer: peer.name, channel, mspId }, one)),
      ),
    );
  };
  const all = await Promise.all(peers.map((peer) => read(peer).catch(() => [])));
  return all
    .flat()
    .filter(({ observer, peer }) => observer === restarted || [observer, restarted].includes(peer));
}

function listingOf(at: Pick<Listing, "observer" | "channel" | "mspId">, listed: discovery.Peer): Listing[] {
  const open = (envelope: gossip.Envelope | undefined) =>
    gossip.GossipMessage.deserializeBinary(envelope?.getPayload_asU8() ?? new Uint8Array());
  try {
    const identity = msp.SerializedIdentity.deserializeBinary(listed.getIdentity_asU8());
    const state = open(listed.getStateInfo()).getStateInfo();
    return [
      {
        ...at,
        peer: /^CN=(.*)$/m.exec(new X509Certificate(identity.getIdBytes_asU8()).subject)?.[1] ?? "",
        endpoint: open(listed.getMembershipInfo()).getAliveMsg()?.getMembership()?.getEndpoint() ?? "",
        incarnation: state?.getTimestamp()?.getIncNum() ?? 0,
        chaincodes: (state?.getProperties()?.getChaincodesList() ?? []).map((one) => one.getName()),
      },
    ];
  } catch {
    // A partner's malformed entry must not hide the others.
    return [];
  }
}

/** Gossip reconnects to a peer every 25 s, unless it has the stack's interval. A required listing gets four attempts. */
const waitSeconds = { optional: 35, required: 110 };

/**
 * Waits until discovery offers what it did before a peer's restart. Warns about what is not required.
 * @throws Error if one of the stack's peers stays undiscovered
 */
export async function waitForDiscovery(
  spec: DiscoverySpec,
  secrets: DiscoverySecrets,
  runtime: Runtime,
): Promise<void> {
  const { restarted, peers, before = [] } = spec;
  const optionalUntil = Date.now() + scaled(waitSeconds.optional) * 1000;
  let missing: readonly MissingListing[] = [];
  await waitOrExplain(
    {
      title: `discovery has not recovered from the restart of ${restarted}`,
      goal: `discovery offers the endorsement plans of ${restarted} again`,
      again:
        "check the connection between these peers, restart the first or revert the change, and run the command again",
      deadlineSeconds: waitSeconds.required,
      watched: peers,
      async probe() {
        missing = missingListings(restarted, peers, {
          before,
          now: await readListings(spec, secrets, runtime),
        });
        const awaited = missing.filter(({ isRequired }) => isRequired || Date.now() < optionalUntil);
        return {
          unmet: awaited.map(({ observer, condition }) => ({ member: observer, condition })),
          restarts: {},
        };
      },
    },
    runtime,
  );
  for (const line of new Set(missing.map(({ observer, condition }) => `${observer}: ${condition}`)))
    logWarning(line);
}

/** Reads the listings before a peer stops. */
export const readDiscovery: Action<DiscoverySpec, DiscoverySecrets> = {
  run: (spec, secrets) => withRuntime((runtime) => readListings(spec, secrets, runtime), failFast),
};

/** Calls {@link waitForDiscovery}. */
export const awaitDiscovery: Action<DiscoverySpec, DiscoverySecrets> = {
  run: (spec, secrets) => withRuntime((runtime) => waitForDiscovery(spec, secrets, runtime)),
};
