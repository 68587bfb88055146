import * as pulumi from "@pulumi/pulumi";
import { type Genesis, unknownCertificate } from "../../protocols/fabric/blocks/index.js";
import { type ChannelHistory, previewUpdate } from "../../topology/fabric/changes/history/channel-changes.js";
import { firstUpdateText, revokedByMsp } from "../../topology/fabric/changes/summary/transactions.js";
import type { FabricPlan } from "../../topology/fabric/plan/types.js";
import type { ConfigureChannelSpec } from "../../topology/fabric/state/specs.js";
import { reportTransactions } from "../summary.js";

export interface ChannelPreviewArgs extends Pick<ConfigureChannelSpec, "channel" | "kind"> {
  readonly fabric: FabricPlan;
  /** A `Genesis` whose certificates and CRLs are Pulumi inputs. */
  readonly desired: object;
  /** Undefined when the state has no successful update of the channel. */
  readonly history: ChannelHistory | undefined;
  /** MSP ids of the organisations whose keys the stack holds. */
  readonly signers: readonly string[];
  /** Whether all orderers are created in this run. */
  readonly isNew: Promise<boolean>;
  /** Throws unless all nodes run the Fabric version in the stack file. Called only when an update raises that version. */
  readonly checkVersions: () => Promise<void>;
}

/**
 * Returns hooks that report a channel's changed settings to the summary. They do not contact the orderers, because the
 * orderers may be down or have expired certificates until this update completes.
 */
export function channelPreview(args: ChannelPreviewArgs): pulumi.ResourceHookBinding {
  const { channel, kind, history, signers } = args;
  const known = knownPart(args.desired, "");
  const subject = `channel ${channel}`;
  const changes = async () => {
    if (!history) return;
    const desired = known() as Genesis;
    const update = previewUpdate(history, desired, kind, signers, revokedByMsp(args.fabric));
    reportTransactions(subject, update.lines, update.signers);
    if (history.desired.version !== desired.version && !pulumi.runtime.isDryRun()) await args.checkVersions();
  };
  const reset = async () => {
    await changes();
    if (await args.isNew) return;
    const desired = known() as Genesis;
    const line =
      history && !desired.invited
        ? "all managed settings are reset to the values in the stack file, including any that were changed manually"
        : firstUpdateText(desired);
    reportTransactions(subject, [line], []);
  };
  return {
    beforeCreate: [new pulumi.ResourceHook(`${channel}-reset`, reset, { onDryRun: true })],
    beforeUpdate: [new pulumi.ResourceHook(`${channel}-changes`, changes, { onDryRun: true })],
  };
}

/**
 * Returns a getter for the value, with placeholders for the parts that are unknown during preview. `pulumi.output` would
 * make the whole value unknown.
 */
function knownPart(value: unknown, key: string): () => unknown {
  if (pulumi.Output.isInstance(value)) {
    let known: unknown = key === "crls" ? [unknownCertificate] : unknownCertificate;
    (value as pulumi.Output<unknown>).apply((resolved) => {
      known = resolved;
    });
    return () => known;
  }
  if (typeof value !== "object" || value === null) return () => value;
  const parts = Object.entries(value).map(([name, part]) => [name, knownPart(part, name)] as const);
  return () =>
    Array.isArray(value)
      ? parts.map(([, get]) => get())
      : Object.fromEntries(parts.map(([name, get]) => [name, get()]));
}
