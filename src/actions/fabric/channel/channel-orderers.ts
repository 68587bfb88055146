import { randomBytes } from "node:crypto";
import type { common } from "@hyperledger/fabric-protos";
import { blockLimitRefusal } from "../../../protocols/fabric/blocks/batch.js";
import { readBlock } from "../../../protocols/fabric/blocks/block.js";
import { oversizedGroups } from "../../../protocols/fabric/blocks/changes/partner-warnings.js";
import type { UpdateProposal } from "../../../protocols/fabric/blocks/changes/proposal.js";
import { reviewProposal, updateProposal } from "../../../protocols/fabric/blocks/changes/proposal.js";
import {
  authorizeUpdate,
  type ChannelChange,
  configOf,
  configSignature,
  consensusTypeIn,
  consentersOf,
  creatorOf,
  crlsSignedBy,
  type Genesis,
  membershipIn,
  mspsOf,
  type PublicOrganization,
  type Scope,
  updateEnvelope,
} from "../../../protocols/fabric/blocks/index.js";
import { admissible, decidesConsentersOf } from "../../../protocols/fabric/blocks/partners.js";
import { commonName } from "../../../protocols/fabric/blocks/policy/identity.js";
import { isByzantine } from "../../../protocols/fabric/consensus-traits.js";
import { conditionOf, joinConditions } from "../../../runtime/condition.js";
import { shortReason } from "../../../runtime/exchange.js";
import { Deadline, pollUntil } from "../../../runtime/poll.js";
import type { Runtime } from "../../../runtime/runtime.js";
import {
  channelHeight,
  membershipObstacles,
} from "../../../topology/fabric/health/quorums/membership-change.js";
import { refersTo } from "../../../topology/fabric/plan/endpoints.js";
import type { ChannelOrderer, ConfigureChannelSpec, Relays } from "../../../topology/fabric/state/specs.js";
import { recordSignature } from "../../records/audit.js";
import type { Refusal } from "../chaincode/actions.js";
import { signAs } from "../identity.js";
import { channelClients, OrdererClient } from "../orderer-client.js";
import type { ConfigureChannelSecrets } from "../specs.js";
import { ChannelReader, trustOf } from "./channel-reader.js";
import { adminPortOf, type ChannelAtOrderer, type Participation } from "./participation.js";
import {
  proposalFile,
  proposalsDirectory,
  SignaturesMissingError,
  withStoredSignatures,
  writeProposal,
} from "./proposals.js";
import { isTransientRejection, unreachableOrderer } from "./through-orderers.js";

/** How long to wait for an accepted update to appear in a block before resending it to the next orderer. */
const resendMs = 5000;

/** An orderer has caught up if it has the height that the channel had at most this long ago. A follower polls every 10 s. */
const lagSeconds = 30;

/** The orderers rejected an update because its block would exceed `absoluteMaxBytes` (Fabric, sizefilter.go). */
export class ConfigTooLargeError extends Error {}

/** The orderers rejected an update because its sender may not write to the channel. */
export class ForbiddenError extends Error {}

/** A client for a channel's orderers. It builds each update on a verified configuration, and authorises it first. */
export class ChannelOrderers {
  readonly #channel: string;
  readonly #orderers: readonly ChannelOrderer[];
  readonly #secrets: ConfigureChannelSecrets;
  readonly #runtime: Runtime;
  readonly #deadline: Deadline;
  readonly reader: ChannelReader;
  readonly #relays: Relays | undefined;
  readonly #proposals: string;
  /** `host:port` of the orderers that this instance added as consenters. */
  readonly #added: string[] = [];
  /** The channel's consenters. Followers are excluded, because they replicate blocks but do not serve them. */
  #consenters: readonly ChannelOrderer[];

  /** @param proposals the directory for updates that other owners must sign */
  constructor(
    {
      channel,
      genesisHash,
      orderers,
      relays,
      deadlineSeconds,
    }: Pick<ConfigureChannelSpec, "channel" | "genesisHash" | "orderers" | "relays" | "deadlineSeconds">,
    secrets: ConfigureChannelSecrets,
    runtime: Runtime,
    proposals: string = proposalsDirectory,
  ) {
    this.#relays = relays;
    this.#proposals = proposals;
    this.#channel = channel;
    this.#orderers = orderers;
    this.#consenters = orderers;
    this.#secrets = secrets;
    this.#runtime = runtime;
    this.#deadline = new Deadline(deadlineSeconds);
    const clients = channelClients({ orderers, relays }, secrets, runtime);
    this.reader = new ChannelReader(
      { channel, genesisHash, accepted: relays?.accepted, ...trustOf(secrets) },
      clients,
      this.#deadline,
    );
  }

  /**
   * Joins all orderers that are not yet in the channel, and waits until the consenters serve the channel. Does nothing
   * for orderers without an admin port, because they get their channels from a system channel.
   * @param firstBlock the channel's genesis block, base64
   * @param desired the desired channel configuration
   * @param managed `host:port` of every consenter that the stack has ever had
   * @throws Error if a consenter has lost the channel's ledger
   */
  async join(
    firstBlock: string | undefined,
    desired: common.ConfigGroup,
    channel: MissingOrderer["channel"],
    managed: readonly string[],
  ): Promise<void> {
    if (firstBlock === undefined && !this.#relays) return;
    await pollUntil(this.#deadline, `the orderers to serve ${this.#channel}`, async () => {
      const observed = await Promise.all(this.#orderers.map((orderer) => this.#stateAt(orderer)));
      const problems = observed.flatMap(({ problem }) => problem ?? []);
      const majorityResponds =
        channel === "existing" && (problems.length < observed.length / 2 || this.#relays);
      if (problems.length > 0 && !(majorityResponds && (await this.#hasConsentersOf(desired, managed))))
        return { observed: problems.join("; ") };
      const consenters = observed.filter(({ state }) => state?.consensusRelation === "consenter");
      if (consenters.length > 0) this.#consenters = consenters.map(({ orderer }) => orderer);
      const heights = observed.map(({ state }) => state?.height ?? 0);
      const missing = observed.flatMap(({ orderer, state, problem }) => (state || problem ? [] : orderer));
      if (missing.length > 0) {
        await this.#joinAll(missing, { firstBlock, desired, channel, heights });
        return { observed: "some orderers are still joining the channel" };
      }
      // Do not wait for a new orderer yet: it receives no blocks until its organisation is in the channel.
      const highest = Math.max(0, ...heights);
      const behind = consenters
        .filter(({ state }) => state?.status !== "active")
        .map(({ orderer, state }) =>
          conditionOf(`${orderer.name} is ${state?.status}, at `, { at: state?.height ?? 0, of: highest }),
        );
      return behind.length === 0 ? { done: true } : { observed: joinConditions(behind, "; ") };
    });
  }

  /** Gives these orderers the latest configuration block, or block 0 of a new channel. */
  async #joinAll(
    missing: readonly ChannelOrderer[],
    {
      firstBlock = "",
      desired,
      channel,
      ...own
    }: Pick<MissingOrderer, "channel" | "heights"> & {
      readonly firstBlock: string | undefined;
      readonly desired: common.ConfigGroup;
    },
  ): Promise<void> {
    // The orderers of the channel's creator have its blocks.
    const heights = [...own.heights, this.#relays ? Infinity : 0];
    const newest = Math.max(...heights) > 1 ? await this.configBlock() : Buffer.from(firstBlock, "base64");
    const known = consentersOf(newest, desired);
    for (const orderer of missing) {
      const listed = known.some((consenter) => refersTo(consenter, orderer));
      const next = ordererJoin({ name: orderer.name, listed, heights, channel });
      if (next.action === "refuse") throw new Error(`${this.#channel}: ${next.reason}`);
      await this.#adminPortOf(orderer).join(newest);
    }
  }

  /** Checks that no consenter of the stack has to change. Only then may an update proceed while an orderer is down. */
  async #hasConsentersOf(desired: common.ConfigGroup, managed: readonly string[]): Promise<boolean> {
    const planned = membershipIn(desired)?.of(desired) ?? [];
    return (
      consentersOf(await this.configBlock(), desired)
        .filter((one) => managed.includes(one))
        .sort()
        .join() === planned.sort().join()
    );
  }

  /** Returns the channel's latest configuration block, verified. */
  async configBlock(): Promise<Uint8Array> {
    const block = await this.reader.configBlock();
    if (!block) throw new Error(`channel ${this.#channel} does not exist on the orderers`);
    return block;
  }

  /**
   * Restores the previous CRLs of organisations that rejoin the channel, including manually added ones.
   * @returns the desired channel, without the partners that must not be admitted, and the reasons by MSP ID
   */
  async withFormerCrls(
    { desired, siblings = [] }: Pick<ConfigureChannelSpec, "desired" | "siblings">,
    inScope: Scope,
  ) {
    const { root } = configOf(await this.configBlock());
    const members = mspsOf(root);
    const completed = <O extends PublicOrganization>(all: readonly O[]) =>
      Promise.all(
        all.map(async (one) => {
          if (members.has(one.mspId)) return one;
          const histories = await this.reader.formerMsps(one.mspId);
          const former = histories.flatMap(([last]) => (last ? crlsSignedBy(last, one.caCertificate) : []));
          return { ...one, crls: [...new Set([...former, ...(one.crls ?? [])])] };
        }),
      );
    const refused: Record<string, string> = {};
    const partners = [];
    for (const partner of desired.partners ?? []) {
      const { mspId } = partner;
      const joins = !members.has(mspId) && inScope(`Application/${mspId}`);
      const admitted = joins
        ? admissible(partner, await this.#mspHistories(mspId, [this.#channel, ...siblings]), new Date())
        : partner;
      if (typeof admitted === "string") refused[mspId] = admitted;
      else partners.push(admitted);
    }
    const { ordering, organizations } = desired;
    const wanted: Genesis = {
      ...desired,
      partners,
      organizations: await completed(organizations),
      ordering: { ...ordering, organizations: await completed(ordering.organizations) },
    };
    return { desired: wanted, refused };
  }

  /** Returns the MSPs that an organisation has or had in those of these channels that exist. */
  async #mspHistories(mspId: string, channels: readonly string[]) {
    const clients = channelClients({ orderers: this.#orderers }, this.#secrets, this.#runtime);
    const found = channels.map((channel) =>
      new ChannelReader({ channel }, clients, this.#deadline).formerMsps(mspId),
    );
    return (await Promise.all(found)).flat();
  }

  /** Checks whether {@link authorize} accepts a change. */
  isAuthorized(present: common.ConfigGroup, { to }: ChannelChange): boolean {
    return !("refused" in authorizeUpdate(this.#channel, present, to, this.#secrets));
  }

  /** Returns the update for a change, and its signers. @throws Error if it would lock admins out or lacks a signer */
  authorize(present: common.ConfigGroup, { what, to }: ChannelChange) {
    const tooSmall = blockLimitRefusal(present, to);
    const decision = tooSmall
      ? { refused: tooSmall }
      : authorizeUpdate(this.#channel, present, to, this.#secrets);
    if ("refused" in decision) throw new Error(`${this.#channel}: ${what}. ${decision.refused}`);
    return decision;
  }

  /**
   * Submits a change and waits until it takes effect.
   * @throws SignaturesMissingError after writing it as a proposal; Error when it is unauthorised or rejected
   */
  async change(config: common.Config, change: ChannelChange): Promise<void> {
    const { what, consenter } = change;
    const { envelope } = await this.sign(config, change);
    await this.submit(config, what, envelope);
    this.#deadline.renew();
    if (consenter !== undefined) this.#added.push(consenter);
    for (const added of this.#added) await this.#untilFollowing(added);
  }

  /** Returns a change with all the signatures that it needs. @throws like {@link change} */
  async sign(config: common.Config, change: ChannelChange): Promise<UpdateProposal> {
    const { what } = change;
    const present = config.getChannelGroup();
    if (!present) throw new Error(`the configuration of ${this.#channel} is empty`);
    if (change.leaving) this.reader.requireProven(decidesConsentersOf(present, change.leaving));
    const { update, signers, needsOthers } = this.authorize(present, change);
    await this.#untilCaughtUp(present, change);
    const signatures = await Promise.all(
      signers.map((admin) => signAs(admin, configSignature(update, admin, randomBytes(24)))),
    );
    let proposal = updateProposal(updateEnvelope(update, signatures));
    if (signers.length > 0)
      await recordSignature(
        { stack: this.#secrets.stack, members: this.#relays?.peers ?? this.#orderers },
        {
          signers: signers.map(({ certificate }) => commonName(certificate)),
          channel: this.#channel,
          change: what,
        },
      );
    if (needsOthers) {
      const file = proposalFile(this.#proposals, proposal);
      proposal = withStoredSignatures(proposal, file);
      const { signed = [] } = reviewProposal(proposal, present) ?? {};
      for (const [index, { mspId }] of signers.entries())
        if (!signed.includes(mspId)) proposal.envelope.addSignatures(signatures[index]);
      const { unmet = [], missing = [] } = reviewProposal(proposal, present) ?? {};
      if (unmet.length > 0) {
        writeProposal(file, proposal);
        throw new SignaturesMissingError(this.#channel, what, file, missing);
      }
    }
    return proposal;
  }

  /**
   * Sends an update to each orderer in turn until it appears in a block, because an orderer may lack the channel or may
   * drop an accepted update. A duplicate is harmless, because its read set no longer matches the configuration.
   */
  async submit(config: common.Config, what: string, envelope: common.ConfigUpdateEnvelope): Promise<void> {
    const clients = channelClients(
      { orderers: this.#consenters, relays: this.#relays },
      this.#secrets,
      this.#runtime,
    );
    // One organisation's revocation must not depend on the signer of another.
    const headers = envelope.getSignaturesList().map((one) => Buffer.from(one.getSignatureHeader_asU8()));
    const signers = this.#secrets.admins.filter((admin) =>
      headers.some((one) => one.includes(Buffer.from(creatorOf(admin)))),
    );
    const send = (client: OrdererClient) => client.update(this.#channel, envelope, signers);
    const root = config.getChannelGroup();
    const responses = new Map<OrdererClient, string>();
    const refusing = new Set<OrdererClient>();
    const summary = () => [...responses].map(([{ orderer }, text]) => `${orderer.name}: ${text}`).join("; ");
    let turn = 0;
    let acceptedAt: number | undefined;
    await pollUntil(this.#deadline, `${this.#channel}: ${what}`, async () => {
      if (acceptedAt !== undefined) {
        if (configOf(await this.configBlock()).config.getSequence() > config.getSequence())
          return { done: true };
        if (Date.now() - acceptedAt < resendMs) return { observed: summary() };
      }
      const client = clients[turn++ % clients.length];
      if (!client) throw new Error(`${this.#channel} has no orderer`);
      const refusal = await send(client).catch(unreachableOrderer);
      // Another version in the read set or the write set means that a concurrent update was applied first. The caller rereads the configuration.
      if (!refusal || /(currently|key is) at version/.test(refusal.info)) {
        responses.set(client, "accepted, but not in a block yet");
        // On BFT, send the update to all orderers: even an honest orderer may not forward it just after a restart.
        if (root && isByzantine({ type: consensusTypeIn(root).getType() }))
          await Promise.allSettled(clients.map(send));
        acceptedAt = Date.now();
      } else {
        responses.set(client, refusal.info || refusal.status);
        if (!isTransientRejection(refusal)) refusing.add(client);
        if (refusing.size === clients.length && acceptedAt === undefined) {
          const message = `${this.#channel}: ${what}. The orderers rejected the update: ${summary()}`;
          if (/FORBIDDEN|permission denied/.test(summary())) throw new ForbiddenError(message);
          if (!root || !summary().includes("exceeds maximum allowed")) throw new Error(message);
          throw new ConfigTooLargeError([message, ...oversizedGroups(this.#channel, root)].join("\n"));
        }
      }
      return { observed: summary() };
    });
  }

  /** Waits until a new consenter has caught up with the other orderers. */
  async #untilFollowing(address: string): Promise<void> {
    const orderer = this.#ordererAt(address);
    const others = this.#orderers.filter((one) => one !== orderer);
    const observed = await Promise.all(others.map((one) => this.#stateAt(one)));
    const goal = Math.max(...observed.map(({ state }) => state?.height ?? 0));
    await pollUntil(this.#deadline, `${orderer.name} to catch up with the other orderers`, async () => {
      const { state, problem } = await this.#stateAt(orderer);
      if (state && state.height >= goal && state.consensusRelation === "consenter") return { done: true };
      // The orderer can deadlock here: hyperledger/fabric#4201.
      const known = "if the height does not rise on Fabric 2.5.0 to 2.5.2, use 2.5.6 or later";
      return { observed: problem ?? conditionOf({ at: state?.height ?? 0, of: goal }, `; ${known}`) };
    });
  }

  #ordererAt(address: string): ChannelOrderer {
    const orderer = this.#orderers.find((one) => refersTo(address, one));
    if (!orderer) throw new Error(`${this.#channel}: no orderer of the stack is at ${address}`);
    return orderer;
  }

  /** If a change affects who votes, waits until the new consenter set has the ledger. */
  async #untilCaughtUp(present: common.ConfigGroup, { to, consenter }: ChannelChange): Promise<void> {
    const membership = membershipIn(to);
    if (!membership || membership !== membershipIn(present)) return;
    const next = membership.of(to);
    if (consenter === undefined && next.length === membership.of(present).length) return;
    const joining = consenter === undefined ? undefined : this.#ordererAt(consenter).name;
    const voters = this.#orderers.filter((orderer) => next.some((one) => refersTo(one, orderer)));
    const relays = channelClients({ orderers: [], relays: this.#relays }, this.#secrets, this.#runtime);
    let goal = 0;
    let validity = new Deadline(0);
    await pollUntil(this.#deadline, `the next consenters of ${this.#channel} to catch up`, async () => {
      const own = await Promise.all(
        voters.map(async (one) => ({ name: one.name, height: await this.#heightOf(one).catch(shortReason) })),
      );
      if (validity.left === 0) {
        const relayed = await Promise.all(
          relays.map((client) => this.#deliveredHeight(client).catch(shortReason)),
        );
        const heights = [
          ...own.filter(({ name }) => name !== joining).map(({ height }) => height),
          ...relayed,
        ];
        const known = heights.filter((one) => typeof one === "number");
        if (known.length === 0 && heights.length > 0) return { observed: heights.join("; ") };
        goal = channelHeight(known);
        validity = new Deadline(lagSeconds);
      }
      const obstacles = membershipObstacles(
        { type: consensusTypeIn(to).getType(), size: next.length, own, joining },
        goal,
      );
      return obstacles.length === 0 ? { done: true } : { observed: joinConditions(obstacles, "; ") };
    });
  }

  /** Only the admin port reports the height of a follower. */
  async #heightOf(orderer: ChannelOrderer): Promise<number> {
    if (!orderer.admin || !this.#secrets.clients[orderer.organization])
      return this.#deliveredHeight(new OrdererClient(orderer, this.#secrets.sender, this.#runtime));
    const state = await this.#adminPortOf(orderer).channel(this.#channel);
    if (!state || state.status === "failed") throw new Error(state?.status ?? "has not joined the channel");
    return state.height;
  }

  async #deliveredHeight(client: OrdererClient): Promise<number> {
    const newest = await client.block(this.#channel, "newest");
    if (newest instanceof Uint8Array) return readBlock(newest).number + 1;
    throw new Error(newest.status);
  }

  async #stateAt(
    orderer: ChannelOrderer,
  ): Promise<{ orderer: ChannelOrderer; state?: ChannelAtOrderer | undefined; problem?: string }> {
    try {
      return { orderer, state: await this.#adminPortOf(orderer).channel(this.#channel) };
    } catch (error) {
      return { orderer, problem: `${orderer.name}: ${shortReason(error)}` };
    }
  }

  #adminPortOf(orderer: ChannelOrderer): Participation {
    return adminPortOf(orderer, this.#secrets.clients, this.#runtime);
  }
}

/** An orderer that has not joined a channel, and the channel's state on the other orderers. */
export interface MissingOrderer {
  readonly name: string;
  /** Whether the channel configuration lists the orderer as a consenter with its current keys. */
  readonly listed: boolean;
  /** The channel's height on each orderer, or 0 if the orderer has not joined. */
  readonly heights: readonly number[];
  /** `existing` means that all of the channel's original orderers have served the channel before. */
  readonly channel: "new" | "existing";
}

/**
 * Decides whether an orderer may join a channel and replicate its blocks. A consenter that lost its ledger must not
 * rejoin with the same keys, because the other consenters rely on the blocks that it has acknowledged
 * (hyperledger/fabric#3639). With new keys, it joins as a new consenter.
 */
export function ordererJoin({
  name,
  listed,
  heights,
  channel,
}: MissingOrderer): { readonly action: "join" } | Refusal {
  const highest = Math.max(0, ...heights);
  if (channel === "existing" && highest === 0)
    return {
      action: "refuse",
      reason: `no orderer has the channel's blocks any more, so ${name} cannot replicate them. A backup that is older than a peer's ledger would fork the chain: see docs/guides/recovery.md`,
    };
  if (listed && (channel === "existing" || highest > 1))
    return {
      action: "refuse",
      reason: `${name} is a consenter and has lost the channel's blocks. It must not rejoin with its existing keys: run npx consortium recover node ${name} --with-data`,
    };
  return { action: "join" };
}
