import { rmSync } from "node:fs";
import { failFast } from "../../../runtime/connection-pool.js";
import { withRuntime } from "../../../runtime/create-runtime.js";
import { Deadline } from "../../../runtime/poll.js";
import type { Runtime } from "../../../runtime/runtime.js";
import { logProgress, logWarning } from "../../../runtime/scope.js";
import { nextChange, phasesBeforeRemovals } from "../../../topology/fabric/blocks/changes/next-change.js";
import {
  type ChannelChange,
  changedSettings,
  channelRoot,
  configOf,
  consenterSetting,
  mspsOf,
  planChanges,
  type Scope,
  settingsOf,
} from "../../../topology/fabric/blocks/index.js";
import {
  alignedWith,
  irremovableOwners,
  organizationsIn,
  withOpaquePartners,
} from "../../../topology/fabric/blocks/partners.js";
import { configDrift } from "../../../topology/fabric/drift/configuration.js";
import { type Applied, updateScope } from "../../../topology/fabric/managed.js";
import type { Action } from "../../action.js";
import { channelClients } from "../orderer-client.js";
import type { ConfigureChannelSecrets, ConfigureChannelSpec } from "../specs.js";
import { ChannelOrderers, ConfigTooLargeError } from "./channel-orderers.js";
import { ChannelReader, trustOf } from "./channel-reader.js";
import { SignaturesMissingError } from "./proposals.js";

/**
 * Applies stack file changes to a channel: joins missing orderers, then submits configuration updates one at a time,
 * each signed by the required organisations. An update that other owners must sign is written as a proposal, and the
 * updates that do not depend on it go ahead. The next run resumes after an interruption at any point.
 */
export const configureChannel: Action<ConfigureChannelSpec, ConfigureChannelSecrets, Applied> = {
  run: (spec, secrets, applied) => withRuntime((runtime) => updateChannel(spec, secrets, applied, runtime)),
  async observe(spec, secrets) {
    const drift = await withRuntime(
      (runtime) => readConfigDrift(spec, secrets, runtime, new Deadline(5)),
      failFast,
    );
    if (!drift) throw new Error(`channel ${spec.channel} was not found`);
    return Object.fromEntries(drift.map(({ name, found }) => [name.slice(spec.channel.length + 1), found]));
  },
};

/** Compares a channel's verified configuration with a spec. Returns undefined if the channel does not exist. */
export async function readConfigDrift(
  spec: ConfigureChannelSpec,
  identities: Pick<ConfigureChannelSecrets, "sender" | "admins" | "trustedBlocks">,
  runtime: Runtime,
  deadline: Deadline,
) {
  const pinned = { ...spec, accepted: spec.relays?.accepted, ...trustOf(identities) };
  const block = await new ChannelReader(
    pinned,
    channelClients(spec, identities, runtime),
    deadline,
  ).configBlock();
  return block && configDrift(spec, configOf(block).root);
}

/** Matches the settings that add or remove orderers. Each of their updates depends on the one before. */
const ordererSetting = /^Orderer\/(Consenters\/|[^/]+\/Endpoints\/|(?!Capabilities$|ConsensusType$)[^/]+$)/;

/** @param applied the result of the last successful run; undefined when the step is created or replaced */
export async function updateChannel(
  spec: ConfigureChannelSpec,
  secrets: ConfigureChannelSecrets,
  applied: Applied | undefined,
  runtime: Runtime,
): Promise<Applied & { readonly channel: string }> {
  const { channel, kind, managed } = spec;
  const orderers = new ChannelOrderers(spec, secrets, runtime);
  const inScope = updateScope(managed, applied);
  await orderers.join(
    secrets.firstBlock,
    channelRoot(spec.desired, kind),
    applied ? "existing" : "new",
    managed.consenters,
  );
  const { desired: wanted, refused } = await orderers.withFormerCrls(spec, inScope);
  const partners = wanted.partners?.map(({ mspId }) => mspId) ?? [];
  const own = secrets.admins.map(({ mspId }) => mspId);
  const settingsChangedBy = ({ from, to }: { from: ChannelChange["to"]; to: ChannelChange["to"] }) =>
    changedSettings(settingsOf(withOpaquePartners(from, own)), settingsOf(withOpaquePartners(to, own)));
  // The group may have changed since the invitation.
  if (wanted.invited && !applied)
    for (const { name, found, expected } of configDrift(spec, configOf(await orderers.configBlock()).root))
      if (found !== "none") logWarning(`${name} is ${found}, but the stack file has ${expected}`);
  const waiting = Object.entries(refused).map(
    ([mspId, reason]) =>
      `${mspId} cannot be admitted: ${reason}. Import a new one with npx consortium org import`,
  );
  const proposals: string[] = [];
  const skipped: number[] = [];
  let scope: Scope = inScope;
  for (;;) {
    const { config, root } = configOf(await orderers.configBlock());
    const desired = alignedWith(root, channelRoot(wanted, kind), partners);
    // Authorise the whole sequence before submitting any update.
    const remaining = planChanges(root, desired, inScope);
    for (const change of remaining) orderers.authorize(change.from, change);
    const [next] = skipped.length > 0 ? planChanges(root, desired, scope, skipped) : remaining;
    if (!next) {
      const unapplied = [
        ...remaining.flatMap(settingsChangedBy),
        ...Object.keys(refused).map((mspId) => `Application/${mspId}`),
      ];
      // A successful update would go on to delete the orderer, or the organisation's keys.
      const [leaving] = [
        ...managed.consenters.filter(
          (one) =>
            unapplied.includes(consenterSetting(one)) && !(consenterSetting(one) in settingsOf(desired)),
        ),
        ...managed.organizations.filter(
          (one) => !own.includes(one) && mspsOf(root).has(one) && waiting.length > 0,
        ),
      ];
      if (leaving)
        throw new Error(
          `${[`${channel} still has ${leaving}, which this update would delete, so it stops here`, ...waiting].join("\n  ")}\nRun pulumi up again when the others have signed. If an organisation that you removed must sign, restore it in the stack file, but not in the channel`,
        );
      const warnings = [
        ...configDrift(spec, root)
          .filter(({ name }) => !unapplied.includes(name.slice(channel.length + 1)))
          .map(
            (one) =>
              `${one.name} is left unchanged: ${one.found} (stack file: ${one.expected}). Remedy: ${one.remedy}`,
          ),
        ...irremovableOwners(root, own).map((warning) => `${channel}: ${warning}`),
      ];
      for (const warning of warnings) logWarning(warning);
      for (const file of applied?.proposals ?? [])
        if (!proposals.includes(file)) rmSync(file, { force: true });
      const members = organizationsIn(root, "Application").map(({ mspId }) => mspId);
      const absent = wanted.organizations.map(({ mspId }) => mspId).filter((one) => !members.includes(one));
      return {
        channel,
        revisions: Object.fromEntries(
          Object.entries(managed.revisions).map(([name, is]) => [name, unapplied.includes(name) ? "" : is]),
        ),
        ...(waiting.length > 0 && { waiting, proposals, absent }),
      };
    }
    logProgress(`${channel}: ${next.what}`);
    try {
      // The change may be valid only after one that is waiting.
      if (skipped.length > 0 && !orderers.isAuthorized(root, next)) skipped.push(next.phase);
      else await orderers.change(config, next);
    } catch (error) {
      const removal = error instanceof ConfigTooLargeError && nextPartnerRemoval(root, desired, inScope);
      if (removal) {
        logWarning(`${error.message}\n${channel}: first, ${removal.what}`);
        await orderers.change(config, removal);
        continue;
      }
      if (!(error instanceof SignaturesMissingError)) throw error;
      waiting.push(error.message.slice(channel.length + 2));
      proposals.push(error.file);
      skipped.push(next.phase);
      if (settingsChangedBy(next).some((name) => ordererSetting.test(name)))
        scope = (name) => inScope(name) && !ordererSetting.test(name);
    }
  }
}

/** Returns the next update that removes a partner. If a partner has filled the configuration, no other update fits. */
function nextPartnerRemoval(root: ChannelChange["to"], desired: ChannelChange["to"], inScope: Scope) {
  // The stack's own ordering organisations leave in the usual order, after their successors have joined.
  const withoutOrderers: Scope = (name) =>
    inScope(name) && !inScope(name.replace(/^Application\//, "Orderer/"));
  return nextChange(root, desired, withoutOrderers, phasesBeforeRemovals);
}
