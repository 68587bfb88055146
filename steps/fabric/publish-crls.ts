import { Links } from "../../hosts/links.js";
import { reachOver } from "../../hosts/reach-over.js";
import { messageOf } from "../../hosts/ssh/errors.js";
import { configOf } from "../../topology/fabric/blocks/index.js";
import { type PublicOrganization, withCrls } from "../../topology/fabric/blocks/msp.js";
import { downMembers } from "../../topology/quorum/health.js";
import { observeMembers } from "../gates/observe-members.js";
import { waitForHealth } from "../gates/wait-for-health.js";
import type { WatchedQuorum } from "../specs.js";
import type { Step } from "../step.js";
import { ChannelOrderers } from "./channel-orderers.js";
import { ordererAsker } from "./ledger.js";
import type { ConfigureChannelSecrets, ConfigureChannelSpec } from "./specs.js";

export interface PublishCrlsSpec extends Pick<ConfigureChannelSpec, "orderers" | "deadlineSeconds"> {
  /** The same orderers, which report their channels. */
  readonly quorum: WatchedQuorum;
  /** Channels of the stack file. They have the CRLs already. */
  readonly managed: readonly string[];
  readonly organizations: readonly PublicOrganization[];
  /** All revoked serial numbers. Once this step has succeeded, `certs list` shows them as revoked. */
  readonly serials: readonly string[];
}

/** The last step of a revocation: adds the CRLs to channels that were removed from the stack file or created by hand. */
export const publishCrls: Step<PublishCrlsSpec, ConfigureChannelSecrets> = {
  run: (spec, secrets) =>
    Links.during(async (links) => {
      const { quorum } = spec;
      const reach = reachOver(links);
      let reported: string[] = [];
      await waitForHealth(
        {
          title: "cannot list the orderers' channels",
          goal: "the orderers list their channels",
          quorum,
          judge(health) {
            reported = Object.values(health.members).flatMap(({ heights = {} }) => Object.keys(heights));
            return downMembers(quorum, health);
          },
        },
        () => observeMembers(ordererAsker, quorum.members, reach),
        reach,
      );
      for (const channel of new Set(reported.filter((name) => !spec.managed.includes(name)))) {
        // One lying orderer must neither get an update signed nor fail every run.
        if (reported.filter((name) => name === channel).length < Math.min(2, quorum.members.length)) {
          process.stderr.write(`warning: only one orderer reports channel ${channel}, so it gets no CRL\n`);
          continue;
        }
        await addCrls(new ChannelOrderers({ ...spec, channel }, secrets, reach), spec.organizations).catch(
          (error: unknown) => {
            throw new Error(
              `${channel} is not in the stack file and still accepts revoked certificates: ${messageOf(error)}\nRepair the channel, or remove it from the orderers, then run pulumi up again.`,
            );
          },
        );
        process.stderr.write(`${channel}: not in the stack file; its CRLs are up to date\n`);
      }
    }),
};

/** Adds these organisations' CRLs to a channel, and changes nothing else. */
export async function addCrls(
  orderers: ChannelOrderers,
  organizations: readonly PublicOrganization[],
): Promise<void> {
  for (;;) {
    const { config, root } = configOf(await orderers.configBlock());
    const to = withCrls(root, organizations);
    if (!to) return;
    await orderers.change(config, { what: "CRLs are added", to });
  }
}
