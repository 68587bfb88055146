import { existsSync } from "node:fs";
import type { common } from "@hyperledger/fabric-protos";
import type { ChannelChange } from "../../../protocols/fabric/blocks/changes/next-change.js";
import { configOf } from "../../../protocols/fabric/blocks/index.js";
import { withConsenterCertificate } from "../../../protocols/fabric/blocks/membership.js";
import { pemBytes } from "../../../protocols/fabric/blocks/msp.js";
import { withRuntime } from "../../../runtime/create-runtime.js";
import { refersTo } from "../../../topology/fabric/plan/endpoints.js";
import type { KeyProposal } from "../../../topology/fabric/state/specs.js";
import type { Action } from "../../action.js";
import type { ConfigureChannelSecrets } from "../specs.js";
import type { ChannelOrderers } from "./channel-orderers.js";
import { adminPortOf } from "./participation.js";
import { proposalFile, proposalsDirectory, SignaturesMissingError } from "./proposals.js";
import { orderersOf, type PublishCrlsSpec } from "./publish-crls.js";

export interface RotateConsenterSpec
  extends Pick<PublishCrlsSpec, "orderers" | "relays" | "deadlineSeconds" | "genesisHashes"> {
  /** The orderer's name. */
  readonly name: string;
  /** Its new TLS certificate, PEM. */
  readonly certificate: string;
  /** Default: the channels that the orderer reports, for which it must be running. */
  readonly channels?: readonly string[];
  /** A channel that is being deleted, and may have no quorum. */
  readonly deleted?: string | undefined;
}

/** Calls `visit` with the update that gives a consenter its new certificate, for each of its channels that lacks it. */
function forEachUpdate(
  spec: RotateConsenterSpec,
  secrets: ConfigureChannelSecrets,
  visit: (update: {
    orderers: ChannelOrderers;
    config: common.Config;
    change: ChannelChange;
    isVoting: boolean;
  }) => Promise<"next" | "repeat">,
): Promise<void> {
  return withRuntime(async (runtime) => {
    const orderer = spec.orderers.find(({ name }) => name === spec.name);
    if (!orderer) throw new Error(`${spec.name} is not an orderer`);
    const certificate = pemBytes(spec.certificate, `TLS certificate of ${spec.name}`);
    const admin = adminPortOf(orderer, secrets.clients, runtime);
    for (const channel of spec.channels ?? (await admin.channels()).others) {
      if (channel === spec.deleted) continue;
      const orderers = await orderersOf(channel, spec, secrets, runtime);
      for (;;) {
        const { config, root } = configOf(await orderers.configBlock());
        const change = withConsenterCertificate(root, (address) => refersTo(address, orderer), certificate);
        if (!change) break;
        const isVoting = !spec.channels && (await admin.channel(channel))?.consensusRelation === "consenter";
        if (
          (await visit({
            orderers,
            config,
            change: { ...change, what: `${spec.name} gets a new TLS certificate` },
            isVoting,
          })) === "next"
        )
          break;
      }
    }
  });
}

/**
 * Replaces the TLS certificate of a Raft consenter in all its channels. The orderer has already restarted with the new
 * key, so it runs as a follower, and the update takes no vote away from a channel.
 */
export const rotateConsenter: Action<RotateConsenterSpec, ConfigureChannelSecrets> = {
  run: (spec, secrets) =>
    forEachUpdate(spec, secrets, async ({ orderers, config, change, isVoting }) => {
      if (isVoting)
        throw new Error(`${spec.name} still uses its old TLS key. Run pulumi up without --target`);
      await orderers.change(config, change);
      return "repeat";
    }),
};

/** Collects the other owners' signatures for {@link rotateConsenter} while the old key is in use. Submits nothing. */
export const proposeConsenterKey: Action<RotateConsenterSpec, ConfigureChannelSecrets, KeyProposal> = {
  async run(spec, secrets) {
    const waiting: string[] = [];
    const files: string[] = [];
    await forEachUpdate(spec, secrets, async ({ orderers, config, change: { what, to } }) => {
      try {
        files.push(proposalFile(proposalsDirectory, await orderers.sign(config, { what, to })));
      } catch (error) {
        if (!(error instanceof SignaturesMissingError)) throw error;
        waiting.push(error.message);
      }
      return "next";
    });
    const isSigned = waiting.length === 0;
    if (isSigned)
      waiting.push(`the new TLS key of ${spec.name} has all signatures; run pulumi up again to restart it`);
    return { isSigned, files: files.filter((file) => existsSync(file)), waiting };
  },
};
