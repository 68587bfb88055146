import type { OrganizationClient } from "../../actions/fabric/organization-client.js";
import { readerOf } from "../../actions/fabric/reader.js";
import type { OperatedChannel, OperatedOrganization, Operations } from "../../actions/fabric/specs.js";
import { type Target, targetsIn } from "../../actions/fabric/targets.js";
import { scaled } from "../../runtime/limits.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { monitorUser } from "../../topology/fabric/plan/organizations.js";
import { UsageError } from "../errors.js";

/** The options that select a channel, an identity and a peer. */
export interface CallerOptions {
  readonly channel?: string;
  readonly org?: string;
  readonly user?: string;
  readonly peer?: string;
}

/** An identity on a channel. */
export interface Caller {
  readonly operations: Operations;
  readonly channel: OperatedChannel;
  /** Lists only the peers that may be used. */
  readonly organization: OperatedOrganization;
  readonly user: string;
}

/** Returns the item with this name. @throws UsageError that lists the names */
export function selectNamed<Item extends { readonly name: string }>(
  items: readonly Item[],
  kind: string,
  name: string,
): Item {
  const found = items.find((one) => one.name === name);
  if (found) return found;
  throw new UsageError(
    `no ${kind} ${name}; choose from: ${items.map((one) => one.name).join(", ") || "none"}`,
  );
}

/** Returns the channel that `--channel` names, or else all that `--org` and `--peer` allow. @throws UsageError */
export function selectChannels(
  { channels }: Operations,
  { channel, org, peer }: CallerOptions,
): OperatedChannel[] {
  if (channel !== undefined) return [selectNamed(channels, "channel", channel)];
  if (channels.length === 0) throw new UsageError("the stack has no channel");
  const joined = channels.filter(
    ({ organizations, peers }) => (!org || organizations.includes(org)) && (!peer || peers?.includes(peer)),
  );
  // If none matches, `selectCaller` names the invalid option.
  return joined.length > 0 ? joined : [...channels];
}

/** @throws UsageError unless there is exactly one channel */
export function onlyChannel([first, ...others]: readonly OperatedChannel[]): OperatedChannel {
  if (first && others.length === 0) return first;
  throw new UsageError(
    `select a channel with --channel: ${[first, ...others].map((one) => one?.name).join(", ")}`,
  );
}

/** Returns a channel's organisations, each with only the peers that joined it. */
export function membersOf(
  operations: Operations,
  { organizations, peers }: OperatedChannel,
): OperatedOrganization[] {
  return operations.organizations
    .filter(({ name }) => organizations.includes(name))
    .map((one) => ({ ...one, peers: one.peers.filter(({ name }) => peers?.includes(name) ?? true) }));
}

/** Returns an organisation's only user other than Admin and Monitor, if it has one. @throws UsageError if it has several */
export function onlyUser({
  name,
  identities,
  requested,
}: Pick<OperatedOrganization, "name" | "requested"> & { readonly identities: object }): string | undefined {
  const users = Object.keys({ ...identities, ...requested }).filter(
    (user) => !["Admin", monitorUser].includes(user),
  );
  if (users.length > 1)
    throw new UsageError(`${name} has several users; select one with --user: ${users.sort().join(", ")}`);
  return users[0];
}

/**
 * Selects the identity for a chaincode call, whose effect may depend on it.
 * @throws UsageError if the options leave several organisations or users
 */
export function selectChaincodeCaller(
  operations: Operations,
  channel: OperatedChannel,
  options: CallerOptions,
): Caller {
  const names = membersOf(operations, channel).map(({ name }) => name);
  if (names.length > 1 && (options.org ?? options.peer) === undefined)
    throw new UsageError(
      `${channel.name} has several organisations; select one with --org: ${names.join(", ")}`,
    );
  const { organization } = selectCaller(operations, channel, options);
  return selectCaller(operations, channel, {
    ...options,
    user: options.user ?? onlyUser(organization) ?? "Admin",
  });
}

/**
 * Selects an identity and its peers on a channel. Its defaults are only for reading the ledger, which is the same for
 * every reader. @throws UsageError that lists the allowed values
 */
export function selectCaller(
  operations: Operations,
  channel: OperatedChannel,
  options: CallerOptions,
): Caller {
  const members = membersOf(operations, channel);
  const owner = members.find(({ peers }) => peers.some(({ name }) => name === options.peer)) ?? members[0];
  const member = selectNamed(
    members,
    `organisation in ${channel.name} named`,
    options.org ?? owner?.name ?? "",
  );
  const allowed = options.org === undefined ? members.flatMap(({ peers }) => peers) : member.peers;
  const peers = options.peer === undefined ? member.peers : [selectNamed(allowed, "peer", options.peer)];
  const users = Object.keys(member.identities)
    .sort()
    .map((name) => ({ name }));
  const user = selectNamed(
    users,
    `identity with a key in ${member.name} named`,
    options.user ?? readerOf(member),
  ).name;
  return { operations, channel, organization: { ...member, peers }, user };
}

/** Runs `work` as a caller, with the first of its peers that responds through its own server. @throws UsageError */
export async function asCaller<T>(
  { operations, channel, organization, user }: Caller,
  work: (client: OrganizationClient, target: Target) => Promise<T>,
): Promise<T> {
  // Loaded on demand, so that other commands do not load Fabric's protobuf modules.
  const { asUser } = await import("../../actions/fabric/as-user.js");
  const probe = { channel: channel.name, chaincode: "qscc", function: "GetChainInfo", args: [channel.name] };
  const session = { operations, user, deadlineSeconds: scaled(60) };
  const problems: string[] = [];
  for (const target of targetsIn(organization)) {
    const others = organization.peers.filter((peer) => peer !== target.node);
    const done = await asUser(
      session,
      { ...organization, peers: [target.node, ...others] },
      async (client) => {
        const response = await client.query(target, probe, scaled(10));
        // A peer that denies the query is still able to explain why it denies the call.
        if ("payload" in response || response.failure === "other")
          return { result: await work(client, target) };
        problems.push(`${target.node.name}: ${response.reason}`);
        return undefined;
      },
    ).catch((error: unknown) => Promise.reject(new UsageError(messageOf(error))));
    if (done) return done.result;
  }
  throw new UsageError(
    [
      `${organization.name}: no peer responds on ${channel.name}`,
      ...problems,
      "Run npx consortium status",
    ].join("\n  "),
  );
}
