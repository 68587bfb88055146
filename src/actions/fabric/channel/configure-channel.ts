import { rmSync } from "node:fs";
import { nextChange, phasesBeforeRemovals } from "../../../protocols/fabric/blocks/changes/next-change.js";
import type { Genesis } from "../../../protocols/fabric/blocks/channel-groups.js";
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
} from "../../../protocols/fabric/blocks/index.js";
import type { PublicOrganization } from "../../../protocols/fabric/blocks/msp.js";
import {
  alignedWith,
  irremovableOwners,
  organizationsIn,
  withOpaquePartners,
} from "../../../protocols/fabric/blocks/partners.js";
import { failFast } from "../../../runtime/connection-pool.js";
import { withRuntime } from "../../../runtime/create-runtime.js";
import { Deadline } from "../../../runtime/poll.js";
import type { Runtime } from "../../../runtime/runtime.js";
import { logProgress, logWarning } from "../../../runtime/scope.js";
import { type Applied, updateScope } from "../../../topology/fabric/changes/managed.js";
import { configDrift } from "../../../topology/fabric/health/drift/configuration.js";
import { refersTo } from "../../../topology/fabric/plan/endpoints.js";
import type { ConfigureChannelSpec } from "../../../topology/fabric/state/specs.js";
import type { Action } from "../../action.js";
import { channelClients } from "../orderer-client.js";
import type { ConfigureChannelSecrets } from "../specs.js";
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

/**
 * Gives rebuilt orderers their votes back, and changes nothing else. The other changes of a channel, such as CRLs, must
 * wait for its peers.
 */
export const restoreConsenters: Action<
  ConfigureChannelSpec & { readonly rebuilt: readonly string[] },
  ConfigureChannelSecrets
> = {
  run: (spec, secrets) =>
    withRuntime(async (runtime) => {
      const { channel, kind, desired, managed } = spec;
      const orderers = new ChannelOrderers(spec, secrets, runtime);
      await orderers.join(secrets.firstBlock, channelRoot(desired, kind), "existing", managed.consenters);
      const rebuilt = spec.orderers.filter(({ name }) => spec.rebuilt.includes(name));
      const wanted = channelRoot(withoutCrls(desired), kind);
      const partners = desired.partners?.map(({ mspId }) => mspId) ?? [];
      await submitChanges(channel, orderers, {
        desiredFrom: (root) => alignedWith(root, wanted, partners),
        inScope: (name) =>
          ordererSetting.test(name) && rebuilt.some((one) => refersTo(name.split("/").at(-1) ?? "", one)),
        own: secrets.admins.map(({ mspId }) => mspId),
      });
    }),
};

/** An update adds every CRL of its desired configuration, whatever its scope. */
function withoutCrls(desired: Genesis): Genesis {
  const strip = <One extends PublicOrganization>(one: One): One => ({
    ...one,
    crls: [],
    ...(one.clientCas && { clientCas: { ...one.clientCas, crls: [] } }),
  });
  const { organizations, ordering } = desired;
  return {
    ...desired,
    organizations: organizations.map(strip),
    ordering: { ...ordering, organizations: ordering.organizations.map(strip) },
  };
}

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

type ConfigGroup = ChannelChange["to"];

/** @param applied the result of the last successful run; undefined when the action is created or replaced */
export async function updateChannel(
  spec: ConfigureChannelSpec,
  secrets: ConfigureChannelSecrets,
  applied: Applied | undefined,
  runtime: Runtime,
): Promise<Applied & { readonly channel: string }> {
  const { channel, kind, managed } = spec;
  const orderers = new ChannelOrderers(spec, secrets, runtime);
  const inScope = updateScope(managed, applied);
  const own = secrets.admins.map(({ mspId }) => mspId);
  await orderers.join(
    secrets.firstBlock,
    channelRoot(spec.desired, kind),
    applied ? "existing" : "new",
    managed.consenters,
  );
  const { desired: wanted, refused } = await orderers.withFormerCrls(spec, inScope);
  // The group may have changed since the invitation.
  if (wanted.invited && !applied)
    for (const { name, found, expected } of configDrift(spec, configOf(await orderers.configBlock()).root))
      if (found !== "none") logWarning(`${name} is ${found}, but the stack file has ${expected}`);
  const partners = wanted.partners?.map(({ mspId }) => mspId) ?? [];
  const desiredFrom = (root: ConfigGroup) => alignedWith(root, channelRoot(wanted, kind), partners);
  const { root, remaining, proposals } = await submitChanges(channel, orderers, {
    desiredFrom,
    inScope,
    own,
  });

  const left: Unapplied = {
    settings: [...remaining, ...Object.keys(refused).map((mspId) => `Application/${mspId}`)],
    waiting: [
      ...Object.entries(refused).map(
        ([mspId, reason]) =>
          `${mspId} cannot be admitted: ${reason}. Import a new one with npx consortium org import`,
      ),
      ...proposals.map(({ waiting }) => waiting),
    ],
    files: proposals.map(({ file }) => file),
  };
  requireRemovalsApplied(spec, { root, desired: desiredFrom(root), own }, left);
  for (const { name, found, expected, remedy } of configDrift(spec, root))
    if (!left.settings.includes(name.slice(channel.length + 1)))
      logWarning(`${name} is left unchanged: ${found} (stack file: ${expected}). Remedy: ${remedy}`);
  for (const warning of irremovableOwners(root, own)) logWarning(`${channel}: ${warning}`);
  for (const file of applied?.proposals ?? []) if (!left.files.includes(file)) rmSync(file, { force: true });
  return resultOf(spec, root, left);
}

/** What an update of a channel has left to other owners. */
interface Unapplied {
  readonly settings: readonly string[];
  /** One line for each thing that it waits for. */
  readonly waiting: readonly string[];
  /** The files of the proposals. */
  readonly files: readonly string[];
}

interface Goal {
  /** Returns the desired configuration, with the partners' groups as the channel has them. */
  desiredFrom(root: ConfigGroup): ConfigGroup;
  readonly inScope: Scope;
  /** MSP IDs of the stack's organisations. */
  readonly own: readonly string[];
}

/**
 * Submits one configuration update at a time, until only those remain that other owners must sign.
 * @returns the final configuration, the settings in which it differs from the desired one, and the proposals
 */
async function submitChanges(
  channel: string,
  orderers: ChannelOrderers,
  { desiredFrom, inScope, own }: Goal,
) {
  const settingsChangedBy = ({ from, to }: Readonly<Record<"from" | "to", ConfigGroup>>) =>
    changedSettings(settingsOf(withOpaquePartners(from, own)), settingsOf(withOpaquePartners(to, own)));
  const proposals: SignaturesMissingError[] = [];
  const skipped: number[] = [];
  let scope = inScope;
  for (;;) {
    const { config, root } = configOf(await orderers.configBlock());
    const desired = desiredFrom(root);
    // Authorise the whole sequence before submitting any update.
    const remaining = planChanges(root, desired, inScope);
    for (const change of remaining) orderers.authorize(change.from, change);
    const [next] = skipped.length > 0 ? planChanges(root, desired, scope, skipped) : remaining;
    if (!next) return { root, remaining: remaining.flatMap(settingsChangedBy), proposals };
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
      proposals.push(error);
      skipped.push(next.phase);
      if (settingsChangedBy(next).some((name) => ordererSetting.test(name)))
        scope = (name) => inScope(name) && !ordererSetting.test(name);
    }
  }
}

/** A successful update would go on to delete the orderer, or the organisation's keys. @throws Error if the channel has one */
function requireRemovalsApplied(
  { channel, managed }: ConfigureChannelSpec,
  { root, desired, own }: Pick<Goal, "own"> & Readonly<Record<"root" | "desired", ConfigGroup>>,
  { settings, waiting }: Unapplied,
): void {
  const [leaving] = [
    ...managed.consenters.filter(
      (one) => settings.includes(consenterSetting(one)) && !(consenterSetting(one) in settingsOf(desired)),
    ),
    ...managed.organizations.filter(
      (one) => !own.includes(one) && mspsOf(root).has(one) && waiting.length > 0,
    ),
  ];
  if (leaving)
    throw new Error(
      `${[`${channel} still has ${leaving}, which this update would delete, so it stops here`, ...waiting].join("\n  ")}\nRun pulumi up again when the others have signed. If an organisation that you removed must sign, restore it in the stack file, but not in the channel`,
    );
}

/** An unapplied setting gets no revision, so the next update tries it again. */
function resultOf(
  { channel, managed, desired }: ConfigureChannelSpec,
  root: ConfigGroup,
  { settings, waiting, files }: Unapplied,
) {
  const members = organizationsIn(root, "Application").map(({ mspId }) => mspId);
  const absent = desired.organizations.map(({ mspId }) => mspId).filter((one) => !members.includes(one));
  return {
    channel,
    revisions: Object.fromEntries(
      Object.entries(managed.revisions).map(([name, is]) => [name, settings.includes(name) ? "" : is]),
    ),
    ...(waiting.length > 0 && { waiting, proposals: files, absent }),
  };
}

/** Returns the next update that removes a partner. If a partner has filled the configuration, no other update fits. */
function nextPartnerRemoval(root: ConfigGroup, desired: ConfigGroup, inScope: Scope) {
  // The stack's own ordering organisations leave in the usual order, after their successors have joined.
  const withoutOrderers: Scope = (name) =>
    inScope(name) && !inScope(name.replace(/^Application\//, "Orderer/"));
  return nextChange(root, desired, withoutOrderers, phasesBeforeRemovals);
}
