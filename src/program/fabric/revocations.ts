import * as pulumi from "@pulumi/pulumi";
import { ledgerVolumes } from "../../actions/fabric/ledger/ledger-volumes.js";
import { allRelays } from "../../actions/fabric/relays.js";
import {
  type PublishOptions,
  publishRevocations,
  type RevocationReport,
  revokedAfter,
} from "../../actions/fabric/revocations.js";
import { watchedQuorum } from "../../actions/gates/member.js";
import { acceptance } from "../../actions/risks.js";
import type { SigningIdentity } from "../../protocols/fabric/blocks/index.js";
import { systemChannelOf } from "../../protocols/fabric/consensus-traits.js";
import { sanitizeLines } from "../../runtime/sanitize.js";
import { formerChannels } from "../../topology/fabric/changes/history/known-channels.js";
import type { CaDatabase } from "../../topology/fabric/changes/pki/issued.js";
import { type Publication, signingRevocations } from "../../topology/fabric/changes/pki/publication.js";
import { ordererQuorum } from "../../topology/fabric/plan/ordering/orderer.js";
import { hasFabric, type PlanWithFabric } from "../../topology/fabric/plan/types.js";
import { issuedIn } from "../../topology/fabric/state/pki.js";
import { storedAdmins } from "../../topology/fabric/state/signing-keys.js";
import { ActionResource, requireCurrentState, runCheck, runInHook } from "../action.js";
import type { DeploymentTarget } from "../deployment-target.js";
import type { UpdateInputs } from "../network-type.js";
import { defined, resolvedValue, withoutDependency } from "../outputs.js";
import { publishCommand } from "../revocations.js";
import { failRun } from "../run-error.js";
import type { Stack } from "../stack.js";
import { adminDeadlineSeconds } from "./locations.js";
import { administrators, ordererInputs } from "./ordering.js";
import { adminOf, type OwnOrganization } from "./organization.js";
import { bundleSpec } from "./public-bundle.js";

/**
 * Publishes what the channels lack. Every update does this, because a ledger may have returned to older data. A channel
 * that fails gets a warning, because the update may be its repair.
 * @returns whether every channel has what can be published now
 */
export async function publishAtStart({ plan, previous, mode, endsAfterMachines }: Stack): Promise<boolean> {
  // A recovery publishes as soon as it has started the orderers.
  if (!mode.isLive || mode.operation || endsAfterMachines) return false;
  if (!hasFabric(plan) || revokedAfter(plan, previous).length === 0) return false;
  await requireCurrentState().catch(failRun);
  const report = await runInHook(() => publishRevocations(plan, previous, { risks: mode.accepted })).catch(
    failRun,
  );
  for (const { identity, until } of report.left)
    await pulumi.log.info(
      `the revocation of ${identity} is not complete until ${until}. If this update fails before that, see ${publishCommand()}`,
    );
  return logPublication(report);
}

/** Returns the revoked certificates that no earlier update has enforced. */
export function newRevocations({ plan, previous }: Stack) {
  return hasFabric(plan) ? revokedAfter(plan, previous).filter(({ wasEnforced }) => !wasEnforced) : [];
}

/** @returns whether no channel has failed */
async function logPublication({ published, failures }: RevocationReport): Promise<boolean> {
  for (const line of published) await pulumi.log.info(line);
  for (const { text } of failures)
    await pulumi.log.warn(
      sanitizeLines(`${text}\nIf this update does not repair that, run ${publishCommand()}`),
    );
  return failures.length === 0;
}

/** Publishes what an update could not at its start, as soon as the admins, the orderers and the nodes have their next keys. */
export class Revocations {
  readonly #plan: PlanWithFabric;
  readonly #update: UpdateInputs;
  readonly #publication: Publication;
  readonly #organizations: readonly OwnOrganization[];
  /** Whether this update has seen that every channel has what can be published. */
  #isVerified: boolean;

  constructor(
    plan: PlanWithFabric,
    update: UpdateInputs,
    publication: Publication,
    organizations: readonly OwnOrganization[],
  ) {
    this.#plan = plan;
    this.#update = update;
    this.#publication = publication;
    this.#organizations = organizations;
    this.#isVerified = update.hasRevocations === true;
  }

  /** Revokes the admins' earlier keys with their next ones, so that a server that fails the preflight keeps none valid. */
  async withNextAdmins(database: pulumi.Stash): Promise<void> {
    const { previous, mode } = this.#update;
    const { fabric } = this.#plan.networks;
    if (!mode.isLive || mode.operation || fabric.revoked.length === 0) return;
    if (signingRevocations(fabric.revoked, storedAdmins(fabric, previous)).length === 0) return;
    // `--target` may have skipped the keys and their record.
    const { revoked = [] } = ((await withoutDependency(database.input)) ?? {}) as Partial<CaDatabase>;
    if (revoked.length === fabric.revoked.length)
      this.#isVerified = await this.#publish({}).then(logPublication, failRun);
  }

  /**
   * Returns the orderers' health gate, delayed until their channels have the revocations. Only then may peers start,
   * because this update may have started the orderers on older ledgers.
   */
  afterOrderers(
    healthGate: ActionResource<"gate:Healthy">,
    target: DeploymentTarget,
  ): pulumi.Input<pulumi.Resource> {
    const { previous, mode } = this.#update;
    const revoked = mode.isLive ? revokedAfter(this.#plan, previous) : [];
    if (revoked.length === 0) return healthGate;
    const keepKeysOut = async () => {
      if (!this.#isVerified) await this.#requirePublished();
      const { stack, orderers, peers } = ledgerVolumes(this.#plan, (one) => target.templateOf?.(one));
      await runCheck({
        action: "exposure-check",
        spec: { stack, orderers, peers, revoked, risks: mode.accepted },
      });
    };
    const published = withoutDependency(healthGate.result).then(async (result) => {
      if (result !== undefined) await keepKeysOut().catch(failRun);
      return healthGate;
    });
    return pulumi.output(published);
  }

  /**
   * Returns the hooks that give a new channel, or one that has admitted an organisation, the revocations of the Fabric CAs.
   * The channel's desired configuration lacks them.
   */
  afterConfiguration(channel: string, genesisHash: pulumi.Output<string>): pulumi.ResourceHook[] {
    if (!issuedIn(this.#update.previous).fabricCaRevocations) return [];
    const publish = async () => {
      const created = { [channel]: await resolvedValue(genesisHash) };
      await logPublication(await this.#publish({ channels: [channel], created, isUrgent: true }));
    };
    return [new pulumi.ResourceHook(`${channel}-fabric-ca-revocations`, publish)];
  }

  async #requirePublished(): Promise<void> {
    const { stack, networks } = this.#plan;
    const { operation, accepted: risks } = this.#update.mode;
    // Other owners' channels are reached through the peers.
    const { published, failures } = await this.#publish({
      channels: "own",
      isUrgent: operation !== undefined,
    });
    for (const line of published) await pulumi.log.info(line);
    // The last action of an ordinary update reports a new revocation. A recovery cannot tell a new one from a lost one.
    const isPending = !operation && this.#publication.unpublished.length > 0;
    const isFatal = ({ channel, accepted }: (typeof failures)[number]) =>
      accepted
        ? !isPending || accepted.some(({ wasEnforced }) => wasEnforced)
        : operation && networks.fabric.channels.some(({ name }) => name === channel);
    const text = sanitizeLines(failures.map((one) => one.text).join("\n"));
    if (failures.some(isFatal) && !risks.includes("revoked-keys"))
      throw new Error(
        `${text}\nNo peer was started. To continue although these keys can commit, set ${acceptance(stack, "revoked-keys")}`,
      );
    if (failures.length > 0 && operation) await pulumi.log.warn(text);
  }

  async #publish(options: PublishOptions): Promise<RevocationReport> {
    await requireCurrentState();
    const next = pulumi.output(this.#organizations.map(({ pki }) => adminOf(pki)));
    const admins = (await resolvedValue(next)) as SigningIdentity[];
    const { previous, mode } = this.#update;
    return runInHook(() =>
      publishRevocations(this.#plan, previous, { ...options, admins, risks: mode.accepted }),
    );
  }

  /**
   * Registers the action that completes the revocations and rotations, if there are any.
   * @param current the hash of block 0 of each channel in the stack file, and of the system channel
   * @param opts must depend on all nodes and channels
   */
  register(current: ReadonlyMap<string, pulumi.Output<string>>, opts: pulumi.CustomResourceOptions): void {
    const plan = this.#plan;
    const { previous } = this.#update;
    const { organizations, completes } = this.#publication;
    if (organizations.length === 0) return;
    const { ordering, channels: planned } = plan.networks.fabric;
    const quorum = plan.quorums.find(({ name }) => name === ordererQuorum);
    const former = Object.entries(formerChannels(plan, previous)).map(([name, one]) => [
      name,
      one.genesisHash,
    ]);
    const all = this.#organizations;
    const owner = defined(all.find((one) => one.planned.orderers.length > 0) ?? all[0], "an organisation");
    const secrets = { ...administrators(plan, owner, all), clients: {} };
    const spec = {
      relays: allRelays(plan, all, formerChannels(plan, previous)),
      orderers: ordererInputs(plan, all),
      ...completes,
      quorum: quorum && watchedQuorum(plan, quorum),
      managed: [systemChannelOf(ordering.consensus) ?? [], planned.map(({ name }) => name)].flat(),
      genesisHashes: Object.fromEntries([...former, ...current]),
      organizations: all
        .filter((one) => organizations.includes(one.planned.name))
        .map(({ pki }) => bundleSpec(pki)),
      deadlineSeconds: adminDeadlineSeconds,
    };
    new ActionResource("fabric-revocations", { action: "fabric:Revocations", spec, secrets }, opts);
  }
}
