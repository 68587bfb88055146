import * as pulumi from "@pulumi/pulumi";
import type { ConfigureChannelSpec } from "../../steps/fabric/specs.js";
import {
  type ChannelFacts,
  cannotChangeBrokers,
  cannotClimb,
  cannotSign,
  channelChanges,
  signaturesNeeded,
} from "../../topology/fabric/channel-changes.js";

/**
 * Tells in the preview, and again in the update, what a change of the stack does to a channel. Refuses one that the stack
 * could not sign, and a version of Fabric that the channel cannot have.
 * @param now what the stack says of the channel; known before any key is made
 * @param signers MSP ids of the organisations whose keys the stack holds
 * @param allRun throws unless all nodes run the stack's version. Asked in an update that raises the version.
 */
export function channelPreview(
  { channel, kind }: Pick<ConfigureChannelSpec, "channel" | "kind">,
  now: ChannelFacts,
  signers: readonly string[],
  allRun: () => Promise<void>,
): pulumi.ResourceHook {
  return new pulumi.ResourceHook(
    `${channel}-changes`,
    async ({ oldInputs }) => {
      const before = factsIn(oldInputs);
      if (!before) return;
      const refused =
        cannotClimb(before, now) ?? cannotChangeBrokers(before, now) ?? cannotSign(before, now, signers);
      if (refused !== undefined) throw new Error(`channel ${channel}: ${refused}`);
      // In the system channel the ordering organisation alone decides.
      const signatures = kind === "system" ? [] : signaturesNeeded(before, now);
      for (const line of [...channelChanges(before, now), ...signatures])
        await pulumi.log.info(`channel ${channel}: ${line}`);
      if (before.version !== now.version && !pulumi.runtime.isDryRun()) await allRun();
    },
    { onDryRun: true },
  );
}

/** The facts in the inputs of the last run's step. */
function factsIn(inputs: Readonly<Record<string, unknown>> | undefined): ChannelFacts | undefined {
  const { CONSORTIUM_STEP: spec } = (inputs?.environment ?? {}) as { readonly CONSORTIUM_STEP?: string };
  if (spec === undefined) return undefined;
  const { wanted, orderers } = JSON.parse(spec) as ConfigureChannelSpec;
  return {
    organizations: wanted.organizations.map(({ mspId }) => mspId),
    ordering: wanted.ordering.organizations.map(({ mspId }) => mspId),
    orderers: orderers.map(({ name }) => name),
    brokers: wanted.ordering.consensus.type === "kafka" ? wanted.ordering.consensus.brokers : [],
    batch: wanted.ordering.batch,
    version: wanted.version,
    consensus: wanted.ordering.consensus.type,
    ...(wanted.agreement ? { agreement: wanted.agreement } : {}),
  };
}
