import { openGroups } from "../../../protocols/fabric/blocks/changes/partner-warnings.js";
import { configOf } from "../../../protocols/fabric/blocks/index.js";
import { type PublicOrganization, withCrls } from "../../../protocols/fabric/blocks/msp.js";
import { withRuntime } from "../../../runtime/create-runtime.js";
import { Deadline } from "../../../runtime/poll.js";
import type { Runtime } from "../../../runtime/runtime.js";
import { logProgress, logWarning } from "../../../runtime/scope.js";
import { messageOf } from "../../../runtime/ssh/errors.js";
import type { CaDatabase } from "../../../topology/fabric/changes/pki/issued.js";
import type { ConfigureChannelSpec, Relays } from "../../../topology/fabric/state/specs.js";
import { downMembers } from "../../../topology/health/quorum/health.js";
import type { Action } from "../../action.js";
import { observeMembers } from "../../gates/observe-members.js";
import { waitForHealth } from "../../gates/wait-for-health.js";
import type { WatchedQuorum } from "../../specs.js";
import { channelClients, OrdererClient } from "../orderer-client.js";
import { ordererProbe } from "../probes/ledger.js";
import type { ConfigureChannelSecrets } from "../specs.js";
import { ChannelOrderers, ForbiddenError } from "./channel-orderers.js";
import { ChannelReader } from "./channel-reader.js";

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
