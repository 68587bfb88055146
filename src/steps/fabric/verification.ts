import { pollUntil } from "../../runtime/poll.js";
import {
  implicitGate,
  isSatisfied,
  parseImplicitMeta,
  parseSignaturePolicy,
  type Rule,
  type SignatureTree,
  signerInRole,
} from "../../topology/fabric/blocks/index.js";
import { asUser } from "./as-user.js";
import type { OrganizationClient } from "./organization-client.js";
import { callOf, queryChaincodeWithRetry, queryPeerHeight } from "./peers.js";
import type { OperatedChaincode, OperatedOrganization, Operations } from "./specs.js";
import { firstPeers, type Target, targetsIn } from "./targets.js";

/** The target of a verification: one chaincode in one channel, and the two accounts of the sample transfer. */
export interface Verification {
  readonly operations: Operations;
  readonly channel: string;
  readonly chaincode: OperatedChaincode;
  /** The accounts whose balances are read. A transfer goes from the first account to the second. */
  readonly accounts: readonly [string, string];
  /** Timeout for each organisation. */
  readonly deadlineSeconds: number;
}

/** The response of one peer. */
export interface PeerReading {
  readonly organization: string;
  readonly peer: string;
  /** The peer's block height. */
  readonly height: number;
  /** Values by account, as returned by the chaincode. */
  readonly values: Readonly<Record<string, string>>;
}

/**
 * Returns the channel's organisations whose keys this stack holds, in stack file order. Each one lists only the peers
 * that have joined the channel.
 */
function organizationsOf({ operations, channel }: Verification): OperatedOrganization[] {
  const { organizations = [], peers: joined } =
    operations.channels.find(({ name }) => name === channel) ?? {};
  return operations.organizations
    .filter(({ name }) => organizations.includes(name))
    .map((one) => ({ ...one, peers: one.peers.filter(({ name }) => joined?.includes(name) ?? true) }));
}

/** Queries the accounts on every peer, with a user identity of that peer's organisation. */
export async function readEverywhere(
  verification: Verification,
  expected?: Readonly<Record<string, string>>,
): Promise<PeerReading[]> {
  const readings = await Promise.all(
    organizationsOf(verification).map((organization) =>
      asUser(verification, organization, (client) =>
        Promise.all(
          targetsIn(organization).map((target) => readPeer(client, verification, target, expected)),
        ),
      ),
    ),
  );
  return readings.flat();
}

/** Sends a transfer as a user of the first organisation and waits until it is in a block. */
export async function transfer(verification: Verification, amount: number): Promise<void> {
  const organizations = organizationsOf(verification);
  const [first] = organizations;
  if (!first) throw new Error(`no organisation of this stack is in channel ${verification.channel}`);
  const { chaincode, channel, accounts } = verification;
  const mspIds = organizations.map(({ mspId }) => mspId);
  const endorsing =
    chaincode.policy === undefined ? [first.mspId] : endorsingOrganizations(chaincode.policy, mspIds);
  const endorsers = firstPeers(organizations.filter(({ mspId }) => endorsing.includes(mspId)));
  await asUser(verification, first, async (client) => {
    const call = { function: "invoke", args: [...accounts, String(amount)] };
    const refused = await client.order(endorsers, callOf(channel, chaincode.name, call));
    if (!refused) return;
    const hint = "the transaction may still be ordered: read the values again before sending another";
    throw client.error(
      `transfer of ${amount} from ${accounts.join(" to ")}`,
      refused.reason,
      ...(refused.failure === "unknown-outcome" ? [hint] : []),
    );
  });
}

/** Reads one peer. If values are expected, waits until the peer has them. */
async function readPeer(
  client: OrganizationClient,
  { channel, chaincode, accounts }: Verification,
  target: Target,
  expected: Readonly<Record<string, string>> | undefined,
): Promise<PeerReading> {
  const query = (account: string) =>
    callOf(channel, chaincode.name, { function: chaincode.check?.function ?? "query", args: [account] });
  if (expected) await expectValues(client, target, query, expected);
  const values: Record<string, string> = {};
  for (const account of accounts)
    values[account] = await queryChaincodeWithRetry(client, target, query(account));
  const height = (await queryPeerHeight(client, target, channel)) ?? 0;
  return { organization: client.place.organization.name, peer: target.node.name, height, values };
}

/**
 * Waits a limited time until the peer has the expected values. A remaining mismatch is not an error here: the caller
 * reads and displays the values.
 */
async function expectValues(
  client: OrganizationClient,
  target: Target,
  query: (account: string) => ReturnType<typeof callOf>,
  expected: Readonly<Record<string, string>>,
): Promise<void> {
  const timeout = Math.min(60_000, client.deadline.left / 2);
  const start = Date.now();
  for (const [account, value] of Object.entries(expected)) {
    await pollUntil(client.deadline, `${account} = ${value} on ${target.node.name}`, async () => {
      const response = await client.query(target, query(account));
      const observed = "payload" in response ? response.payload.toString().trimEnd() : response.reason;
      return observed === value || Date.now() - start > timeout
        ? { done: true }
        : { instead: `${account} = ${observed}` };
    });
  }
}

/**
 * Returns the smallest set of organisations whose peers together satisfy a policy, preferring earlier organisations.
 * @param policy a signature policy, an implicit meta policy such as `ANY Endorsement`, or the path of a channel
 *   policy, which is assumed to be the default (a majority)
 * @throws Error when the peers of these organisations cannot satisfy the policy.
 */
export function endorsingOrganizations(policy: string, mspIds: readonly string[]): string[] {
  const tree = policy.startsWith("/") ? counting("MAJORITY", mspIds) : treeOf(policy, mspIds);
  for (let size = 1; size <= mspIds.length; size += 1) {
    const found = subsets(mspIds, size).find((some) =>
      isSatisfied(
        tree,
        some.map((mspId) => signerInRole(mspId, "peer")),
      ),
    );
    if (found) return found;
  }
  throw new Error(`peers of ${mspIds.join(", ")} cannot satisfy ${policy}`);
}

function treeOf(policy: string, mspIds: readonly string[]): SignatureTree {
  const counted = parseImplicitMeta(policy);
  return counted ? counting(counted.rule, mspIds) : parseSignaturePolicy(policy);
}

function counting(rule: Rule, mspIds: readonly string[]): SignatureTree {
  return implicitGate(
    rule,
    mspIds.map((mspId) => `${mspId}.peer`),
  );
}

/** Returns all subsets of the given size. Subsets with earlier elements come first. */
function subsets(all: readonly string[], size: number): string[][] {
  if (size === 0) return [[]];
  return all.flatMap((first, index) =>
    subsets(all.slice(index + 1), size - 1).map((rest) => [first, ...rest]),
  );
}
