import { openGroups } from "../../../protocols/fabric/blocks/changes/partner-warnings.js";
import { configOf } from "../../../protocols/fabric/blocks/index.js";
import { type PublicOrganization, withCrls } from "../../../protocols/fabric/blocks/msp.js";
import { failFast } from "../../../runtime/connection-pool.js";
import { withRuntime } from "../../../runtime/create-runtime.js";
import { inParallel } from "../../../runtime/in-parallel.js";
import { Deadline } from "../../../runtime/poll.js";
import type { Runtime } from "../../../runtime/runtime.js";
import { logProgress, logWarning } from "../../../runtime/scope.js";
import { messageOf, SshError } from "../../../runtime/ssh/errors.js";
import type { CaDatabase } from "../../../topology/fabric/changes/pki/issued.js";
import type { RevokedCertificate } from "../../../topology/fabric/changes/pki/trust.js";
import { notInForce } from "../../../topology/fabric/changes/pki/trust.js";
import type { ConfigureChannelSpec, Relays } from "../../../topology/fabric/state/specs.js";
import { downMembers } from "../../../topology/health/quorum/health.js";
import type { Action } from "../../action.js";
import { observe } from "../../gates/observe.js";
import { observeMembers } from "../../gates/observe-members.js";
import { waitForHealth } from "../../gates/wait-for-health.js";
import { SignerError } from "../../signer-error.js";
import type { WatchedQuorum } from "../../specs.js";
import type { LedgerVolumes } from "../ledger/ledger-volumes.js";
import { recordLateExposure } from "../ledger/revocation-check.js";
import { channelClients, OrdererClient } from "../orderer-client.js";
import { ordererProbe } from "../probes/ledger.js";
import type { ConfigureChannelSecrets } from "../specs.js";
import { ChannelOrderers, ForbiddenError } from "./channel-orderers.js";
import { ChannelReader } from "./channel-reader.js";
import { revalidatePeers } from "./revalidate-peers.js";

export interface PublishCrlsSpec extends Pick<ConfigureChannelSpec, "orderers" | "deadlineSeconds"> {
  /** The same orderers as a quorum. The action probes them to list their channels. */
  readonly quorum?: WatchedQuorum;
  /** The channels that other owners created, including those that were removed from the stack file. */
  readonly relays?: Readonly<Record<string, Relays>>;
  /** The channels in the stack file. `configure-channel` adds CRLs only for the organisations listed for a channel. */
  readonly managed: readonly string[];
  /** Hashes of block 0 by channel, including channels that were removed from the stack file. */
  readonly genesisHashes: Readonly<Record<string, string | undefined>>;
  readonly organizations: readonly PublicOrganization[];
  /** All revoked serial numbers. Once this action has succeeded, `certs list` shows them as revoked. */
  readonly serials: readonly string[];
  /** The phases of the CA rotations. Once this action has succeeded, the next phase may start. */
  readonly caRotations?: CaDatabase["caRotations"];
  /** Fingerprints of the CAs that rotations have replaced. Those that `organizations` still lists stay trusted. */
  readonly retiredCas?: readonly string[];
}

/** The last action of a revocation or a CA rotation: updates the CRLs and CAs of every channel on the orderers. */
export const publishCrls: Action<PublishCrlsSpec, ConfigureChannelSecrets> = {
  run: (spec, secrets) =>
    withRuntime(async (runtime) => {
      const { quorum } = spec;
      let reported: string[] = [];
      if (quorum)
        await waitForHealth(
          {
            title: "cannot list the orderers' channels",
            goal: "the orderers list their channels",
            quorum,
            evaluate(health) {
              reported = Object.values(health.members).flatMap(({ heights = {} }) => Object.keys(heights));
              return downMembers(quorum, health);
            },
          },
          () => observeMembers(ordererProbe, quorum.members, runtime),
          runtime,
        );
      await publishTo(reported, spec, secrets, runtime);
    }),
};

/**
 * Returns the nodes whose keys must stay valid until they have new ones: those that run with them, and unreachable members of a
 * quorum that does not work without them. These may be unreachable only from this machine.
 */
export const nodesInUse: Action<
  { readonly quorums: readonly WatchedQuorum[] },
  Record<string, never>,
  string[]
> = {
  run: ({ quorums }) =>
    withRuntime(async (runtime) => {
      // A compromised server may have another host key, or reject the login.
      const to: Runtime["to"] = (node) =>
        runtime
          .to(node)
          .catch((error: unknown) => Promise.reject(new SshError("unreachable", messageOf(error))));
      const names = quorums.map(async (quorum) => {
        const health = await observe(quorum, { ...runtime, to });
        const isLost =
          !health.rules.refillsExternally && (health.rules.tolerance?.(quorum, health).failures ?? 0) < 0;
        const inUse = isLost ? ["running", "unknown"] : ["running"];
        return Object.entries(health.members).flatMap(([name, { container, isRevoked = true }]) =>
          inUse.includes(container.status) && isRevoked ? name : [],
        );
      });
      return (await Promise.all(names)).flat();
    }, failFast),
};

/** What {@link publishCrlsFirst} has found and done in a channel. */
export interface PublicationResult {
  /** The certificates that the channel accepted, if it could be read and there were any. */
  readonly accepted?: readonly RevokedCertificate[];
  /** Set if it may still accept them. */
  readonly error?: string;
}

export interface MissingCrlsSpec extends Omit<PublishCrlsSpec, "managed" | "serials"> {
  readonly revoked: readonly RevokedCertificate[];
}

/**
 * Adds CRLs to each channel that accepts one of these certificates and can order, whatever else is down. It leaves
 * nothing else changed, so it is safe after any return to older data.
 */
export const publishCrlsFirst: Action<
  MissingCrlsSpec & {
    readonly ledgers: LedgerVolumes;
    /** The MSP IDs of the removed nodes whose revocation is new. */
    readonly withRemovedNodes: readonly string[];
  },
  ConfigureChannelSecrets,
  Record<string, PublicationResult>
> = {
  run: (spec, secrets) =>
    withRuntime(async (runtime) => {
      // One channel at a time: on Kubernetes, all would use the same helper pods.
      let recording: Promise<unknown> = Promise.resolve();
      const record: RecordLoss = (channel, lost) => {
        const recorded = recording.then(() => recordLateExposure(spec.ledgers, channel, lost));
        recording = recorded.catch(() => {});
        return recorded;
      };
      const results = await inParallel(4, Object.keys(spec.genesisHashes), async (channel) => {
        const result = await publishMissing(channel, spec, record, secrets, runtime);
        for (const mspId of result.error === undefined ? spec.withRemovedNodes : [])
          await orderersOf(channel, spec, secrets, runtime)
            .then((orderers) => revalidatePeers(orderers, mspId))
            .catch((error: unknown) =>
              logWarning(
                `${channel}: a restarted peer may find no other endorser until the next block: ${messageOf(error)}`,
              ),
            );
        return [channel, result] as const;
      });
      return Object.fromEntries(results);
    }, failFast),
};

type RecordLoss = (channel: string, lost: readonly RevokedCertificate[]) => Promise<void>;

/**
 * {@link publishCrlsFirst} for one channel.
 * @param record runs before revocations that were in force are published again, because afterwards nothing shows that the
 * channel had lost them. A new revocation alone does not wait for it
 */
export async function publishMissing(
  channel: string,
  spec: MissingCrlsSpec,
  record: RecordLoss,
  secrets: ConfigureChannelSecrets,
  runtime: Runtime,
): Promise<PublicationResult> {
  const connect = () => orderersOf(channel, spec, secrets, runtime);
  let accepted: RevokedCertificate[] = [];
  try {
    let orderers = await connect();
    accepted = notInForce(spec.revoked, configOf(await orderers.configBlock()).root);
    if (accepted.length === 0) return {};
    const lost = accepted.filter(({ wasEnforced }) => wasEnforced);
    if (lost.length > 0) {
      await record(channel, lost);
      // The deadline starts again.
      orderers = await connect();
    }
    await revoke(accepted, orderers, spec.organizations).catch((error: unknown) => {
      const mspIds = new Set(accepted.map(({ mspId }) => mspId));
      if (!(error instanceof SignerError) || mspIds.size === 1) throw error;
      // The other organisations do not need the signer that failed.
      return revokeByOrganization(accepted, connect, spec.organizations);
    });
    return { accepted };
  } catch (error) {
    return { ...(accepted.length > 0 && { accepted }), error: messageOf(error) };
  }
}

/** {@link revoke} with one update for each organisation. @throws the first error, after all have been tried */
async function revokeByOrganization(
  revoked: readonly RevokedCertificate[],
  connect: () => Promise<ChannelOrderers>,
  organizations: readonly PublicOrganization[],
): Promise<void> {
  const errors: unknown[] = [];
  for (const mspId of new Set(revoked.map((certificate) => certificate.mspId))) {
    const own = revoked.filter((certificate) => certificate.mspId === mspId);
    await revoke(own, await connect(), organizations).catch((error: unknown) => errors.push(error));
  }
  if (errors.length > 0) throw errors[0];
}

/** Adds CRLs until the channel rejects all of these certificates. */
async function revoke(
  revoked: readonly RevokedCertificate[],
  orderers: ChannelOrderers,
  organizations: readonly PublicOrganization[],
): Promise<void> {
  for (;;) {
    const { config, root } = configOf(await orderers.configBlock());
    const accepted = notInForce(revoked, root);
    if (accepted.length === 0) return;
    const lacking = organizations.filter((one) => accepted.some(({ mspId }) => mspId === one.mspId));
    const to = withCrls(root, lacking);
    if (!to) throw new Error("it trusts an earlier CA, for which the stack can sign no CRL");
    await orderers.change(config, { what: "CRLs change", to });
  }
}

/** Adds the CRLs to each channel. @throws Error that lists the failed channels, after all channels have been tried */
export async function publishTo(
  reported: readonly string[],
  spec: Omit<PublishCrlsSpec, "quorum" | "serials">,
  secrets: ConfigureChannelSecrets,
  runtime: Runtime,
): Promise<void> {
  const failures: string[] = [];
  for (const channel of new Set([...spec.managed, ...reported, ...Object.keys(spec.relays ?? {})])) {
    const relays = relaysOf(channel, spec);
    const isFormer = !spec.managed.includes(channel);
    try {
      if (isFormer && (await isRemoved(channel, channelClients({ ...spec, relays }, secrets, runtime))))
        continue;
      await addCrls(await orderersOf(channel, spec, secrets, runtime), spec.organizations, spec.retiredCas);
      logProgress(`${channel}: the CAs and CRLs are up to date`);
    } catch (error) {
      // The peers of a removed organisation do not receive the block that removes it.
      if (isFormer && relays && error instanceof ForbiddenError)
        logWarning(`${channel} is not updated, because its orderers reject ${relays.mspId}`);
      else failures.push(`${channel} may still accept revoked certificates: ${messageOf(error)}`);
    }
  }
  if (failures.length > 0)
    throw new Error(
      `${failures.join("\n")}\nRepair each channel, add it to the stack file, or remove it from the orderers. Then run pulumi up again.`,
    );
}

const relaysOf = (channel: string, { relays = {} }: Pick<PublishCrlsSpec, "relays">) =>
  Object.hasOwn(relays, channel) ? relays[channel] : undefined;

/** Returns the client for any channel on the orderers. @throws Error if its genesis block cannot be verified */
export async function orderersOf(
  channel: string,
  spec: Pick<PublishCrlsSpec, "orderers" | "relays" | "deadlineSeconds" | "genesisHashes">,
  secrets: ConfigureChannelSecrets,
  runtime: Runtime,
): Promise<ChannelOrderers> {
  const clients = spec.orderers.map((orderer) => new OrdererClient(orderer, secrets.sender, runtime));
  const genesisHash = Object.hasOwn(spec.genesisHashes, channel)
    ? spec.genesisHashes[channel]
    : await new ChannelReader(
        { channel },
        clients,
        new Deadline(spec.deadlineSeconds),
      ).witnessedGenesisHash();
  if (genesisHash === undefined)
    throw new Error("its genesis block is not in the state, and too few servers run an orderer to verify it");
  return new ChannelOrderers(
    { ...spec, channel, genesisHash, relays: relaysOf(channel, spec) },
    secrets,
    runtime,
  );
}

/** Checks whether a channel was removed. An orderer's metrics list a removed channel until the orderer restarts. */
async function isRemoved(channel: string, clients: readonly OrdererClient[]): Promise<boolean> {
  const responses = await Promise.all(
    clients.map((client) => client.block(channel, 0).catch(() => undefined)),
  );
  // A peer also denies access after its organisation was removed.
  const gone = ["NOT_FOUND", ...(clients[0]?.orderer.isRelay ? ["FORBIDDEN"] : [])];
  return responses.every(
    (response) => !(response instanceof Uint8Array) && gone.includes(response?.status ?? ""),
  );
}

/** Adds these organisations' CRLs to a channel and applies their CA rotations. It changes nothing else. */
export async function addCrls(
  orderers: ChannelOrderers,
  organizations: readonly PublicOrganization[],
  retiredCas: readonly string[] = [],
): Promise<void> {
  for (;;) {
    const { channel, config, root } = configOf(await orderers.configBlock());
    const to = withCrls(root, organizations, retiredCas);
    if (!to) {
      for (const warning of openGroups(channel, root)) logWarning(`${channel}: ${warning}`);
      return;
    }
    await orderers.change(config, { what: "CRLs or CAs change", to });
  }
}
