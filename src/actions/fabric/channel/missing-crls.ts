import { configOf } from "../../../protocols/fabric/blocks/index.js";
import { type PublicOrganization, withCrls } from "../../../protocols/fabric/blocks/msp.js";
import { failFast } from "../../../runtime/connection-pool.js";
import { withRuntime } from "../../../runtime/create-runtime.js";
import { inParallel } from "../../../runtime/in-parallel.js";
import type { Runtime } from "../../../runtime/runtime.js";
import { logWarning } from "../../../runtime/scope.js";
import { messageOf } from "../../../runtime/ssh/errors.js";
import { inForce, notInForce, type RevokedCertificate } from "../../../topology/fabric/changes/pki/trust.js";
import type { Action } from "../../action.js";
import { type NetworkLocation, recorderOf } from "../../records/revocations.js";
import { SignerError } from "../../signer-error.js";
import { recordLateExposure } from "../ledger/revocation-check.js";
import type { ConfigureChannelSecrets } from "../specs.js";
import type { ChannelOrderers } from "./channel-orderers.js";
import { orderersOf, type PublishCrlsSpec } from "./publish-crls.js";
import { revalidatePeers } from "./revalidate-peers.js";

/** What {@link publishMissing} has found and done in a channel. */
export interface PublicationResult {
  readonly channel: string;
  /** The certificates that the channel has accepted, and now rejects. */
  readonly published: readonly RevokedCertificate[];
  /** Those that it still accepts. Empty also if it could not be read. */
  readonly accepted: readonly RevokedCertificate[];
  /** Set if it may still accept them. */
  readonly error?: string;
}

export interface MissingCrlsSpec extends Omit<PublishCrlsSpec, "managed" | "serials" | "organizations"> {
  readonly revoked: readonly RevokedCertificate[];
}

export interface MissingCrlsSecrets extends ConfigureChannelSecrets {
  /**
   * Returns an organisation's CAs with CRLs for these certificates. It is called only if a channel lacks them, because it
   * may need a signer.
   */
  crlsOf(mspId: string, accepted: readonly RevokedCertificate[]): Promise<PublicOrganization>;
}

export interface AllChannelsSpec extends MissingCrlsSpec {
  readonly channels: readonly string[];
  readonly records: NetworkLocation;
  readonly volumes: Parameters<typeof recordLateExposure>[0];
  /** The MSP IDs that have revoked a user, or a node which is no longer deployed. */
  readonly toRevalidate: readonly string[];
}

/** Runs {@link publishMissing} for each channel. Its secrets hold a function, so it runs only in the caller's process. */
export const publishMissingCrls = {
  run: ({ channels, records, volumes, toRevalidate, ...spec }, secrets) =>
    withRuntime(async (runtime) => {
      const record = {
        lost: oneAtATime((channel, lost) => recordLateExposure(volumes, channel, lost)),
        published: recorderOf(records),
      };
      return inParallel(4, channels, async (channel) => {
        const result = await publishMissing(channel, spec, record, secrets, runtime);
        for (const mspId of result.error === undefined ? toRevalidate : [])
          await orderersOf(channel, spec, secrets, runtime)
            .then((orderers) => revalidatePeers(orderers, mspId))
            .catch((cause: unknown) =>
              logWarning(
                `${channel}: the peers may still gossip with a revoked key, and a restarted peer may find no other endorser. Repeat npx consortium certs publish: ${messageOf(cause)}`,
              ),
            );
        return result;
      });
    }, failFast),
} satisfies Action<AllChannelsSpec, MissingCrlsSecrets, PublicationResult[]>;

type RecordLoss = (channel: string, lost: readonly RevokedCertificate[]) => Promise<void>;

/** On Kubernetes, the records of all channels would use the same helper pods. */
function oneAtATime(record: RecordLoss): RecordLoss {
  let last: Promise<unknown> = Promise.resolve();
  return (channel, lost) => {
    const recorded = last.then(() => record(channel, lost));
    last = recorded.catch(() => {});
    return recorded;
  };
}

interface Records {
  /**
   * Runs before revocations that were in force are published again, because afterwards nothing shows that the channel had
   * lost them. A new revocation alone does not wait for it.
   */
  readonly lost: RecordLoss;
  /** Runs for those that a channel has, and before a signed CRL is submitted, because a kill may follow. */
  published(certificates: readonly RevokedCertificate[]): Promise<void>;
}

/**
 * Adds CRLs to a channel if it accepts one of these certificates. It leaves nothing else changed, so it is safe after any
 * return to older data.
 */
export async function publishMissing(
  channel: string,
  spec: MissingCrlsSpec,
  record: Records,
  secrets: MissingCrlsSecrets,
  runtime: Runtime,
): Promise<PublicationResult> {
  const connect = () => orderersOf(channel, spec, secrets, runtime);
  const published: RevokedCertificate[] = [];
  let accepted: RevokedCertificate[] = [];
  const publish = async (certificates: readonly RevokedCertificate[], orderers: ChannelOrderers) => {
    await revoke(certificates, orderers, secrets.crlsOf, record);
    published.push(...certificates);
    accepted = accepted.filter((one) => !certificates.includes(one));
  };
  try {
    let orderers = await connect();
    const { root } = configOf(await orderers.configBlock());
    accepted = notInForce(spec.revoked, root);
    await record.published(inForce(spec.revoked, root));
    if (accepted.length === 0) return { channel, published, accepted };
    const lost = accepted.filter(({ wasEnforced }) => wasEnforced);
    if (lost.length > 0) {
      await record.lost(channel, lost);
      // The deadline starts again.
      orderers = await connect();
    }
    await publish(accepted, orderers).catch(async (error: unknown) => {
      const byOrganization = Map.groupBy(accepted, ({ mspId }) => mspId);
      if (!(error instanceof SignerError) || byOrganization.size === 1) throw error;
      // The other organisations do not need the signer that failed.
      const errors: unknown[] = [];
      for (const own of byOrganization.values())
        await publish(own, await connect()).catch((cause: unknown) => errors.push(cause));
      if (errors.length > 0) throw errors[0];
    });
    return { channel, published, accepted };
  } catch (error) {
    return { channel, published, accepted, error: messageOf(error) };
  }
}

/** Adds CRLs until the channel rejects all of these certificates. */
async function revoke(
  revoked: readonly RevokedCertificate[],
  orderers: ChannelOrderers,
  crlsOf: MissingCrlsSecrets["crlsOf"],
  record: Records,
): Promise<void> {
  for (;;) {
    const { config, root } = configOf(await orderers.configBlock());
    const accepted = notInForce(revoked, root);
    if (accepted.length === 0) return;
    const lacking = await Promise.all(
      [...Map.groupBy(accepted, ({ mspId }) => mspId)].map(([mspId, own]) => crlsOf(mspId, own)),
    );
    const to = withCrls(root, lacking);
    if (!to) throw new Error("it trusts an earlier CA, for which the stack can sign no CRL");
    await record.published(accepted);
    await orderers.change(config, { what: "CRLs change", to });
  }
}
