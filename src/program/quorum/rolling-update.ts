import type * as pulumi from "@pulumi/pulumi";
import type { ServedChannels } from "../../actions/gates/may-stop.js";
import { gateMember } from "../../actions/gates/member.js";
import type { GateMember } from "../../actions/specs.js";
import { inRolloutOrder } from "../../topology/health/quorum/rollout.js";
import type { PlannedQuorum } from "../../topology/plan/model/quorum.js";
import { ActionResource, requireCurrentState, runCheck } from "../action.js";
import type { NewKey, QuorumHost, QuorumOptions } from "../deployment-target.js";
import { Gates } from "../gates.js";
import { resolvedValue } from "../outputs.js";
import type { QuorumChecks } from "./checks.js";
import type { CreationGuard } from "./creation-guard.js";
import { DeletionGuard } from "./deletion-guard.js";
import type { Member, Workload } from "./member.js";
import { InPlaceUpdates } from "./updates.js";

interface RollingUpdateArgs extends Pick<QuorumOptions, "beforeStop" | "newKeys" | "channels"> {
  readonly quorum: PlannedQuorum;
  readonly host: QuorumHost;
  readonly checks: QuorumChecks;
  readonly guard: CreationGuard;
  readonly ready: ActionResource<"gate:Ready">;
  /** The status record that is stored before any member changes. */
  readonly record: pulumi.Resource | undefined;
  /** Whether the quorum is created in this run, in which case its members start in parallel. */
  readonly isNew: Promise<boolean>;
}

/** Creates a quorum's members with their in-sync gates. Each member waits for the gate of the one before it. */
export class RollingUpdate {
  readonly #args: RollingUpdateArgs;
  readonly #parent: pulumi.Resource;
  readonly #order: RolloutOrder;
  readonly #inPlace: InPlaceUpdates;
  readonly #deletions: DeletionGuard;
  readonly #postponedKeys: NewKey[] = [];

  constructor(args: RollingUpdateArgs, parent: pulumi.Resource) {
    const { quorum, host, ready } = args;
    this.#args = args;
    this.#parent = parent;
    this.#inPlace = new InPlaceUpdates(quorum.name);
    this.#order = new RolloutOrder(quorum, ready);
    this.#deletions = new DeletionGuard(quorum.name, host, (member) => this.#beforeDeletion(member));
  }

  /** Creates a member. Call it synchronously for all members. */
  add({ service, server, create }: Member): Workload {
    const { host, checks, guard, ready, record, isNew, newKeys, channels } = this.#args;
    const member = gateMember(service, server);
    const held = host.mode.held.includes(service.name);
    const before = this.#order.before(service.name);
    const probe = { quorum: checks.unspecified, ...checks.secrets };
    const workload = this.#deletions.protect(
      member,
      {
        parent: this.#parent,
        partnerCheck: host.partnerCheck,
        withTeardown: host.withTeardown,
        after: Promise.all([isNew, record && resolvedValue(record.urn)]).then(([created]) =>
          created ? [ready] : [ready, before],
        ),
        firstCheck: () => this.#beforeChange(member),
      },
      (after) => create({ isNew, after, held, guard, updates: this.#inPlace, probe }),
    );
    const inSync = this.#inSyncGate(service.name, workload);
    const newKey = newKeys?.get(service.name);
    // Announcing a key needs the votes of the members that a recovery has yet to start.
    if (newKey && host.mode.operation?.scope === "recovery") this.#postponedKeys.push(newKey);
    else if (newKey) this.#order.awaited.set(service.name, resolvedValue(newKey.announce(inSync).urn));
    else if (channels) this.#order.awaited.set(service.name, channels.afterStart(service, inSync));
    return workload;
  }

  /** Moves stopped members to the front, because no other member can be stopped until they have recovered. */
  advance(members: readonly string[]): void {
    for (const member of members) this.#order.advance(member);
  }

  /** Announces the postponed keys, and verifies restarts. @returns the dependencies of the health gate */
  async finish(workloads: readonly Workload[]): Promise<pulumi.Input<pulumi.Resource>[]> {
    const { checks, record } = this.#args;
    const resources = workloads.map(({ resource }) => resource);
    const announced = this.#postponedKeys.map((key) =>
      resolvedValue(key.announce({ urn: this.#order.last().apply(({ urn }) => urn) }).urn),
    );
    await Promise.all([this.#inPlace.verify(resources, () => checks.requireHealthy()), ...announced]);
    return [this.#order.last(), ...resources, ...(record ? [record] : [])];
  }

  #inSyncGate(member: string, workload: Workload): ActionResource {
    const { specified, unspecified, secrets } = this.#args.checks;
    const { order } = this.#order;
    // The container id is an input, so the gate reruns for every new container. If the update uses the planned order,
    // the members' specs are omitted, so that a change to another member does not rerun this gate. If the ready gate
    // chose another order, this gate reruns anyway, and uses the specs to find the pending members.
    const quorum = order.apply((chosen) => (chosen ? specified : unspecified));
    const gate = new ActionResource(
      `${member}-in-sync`,
      { action: "gate:InSync", spec: { quorum, member, container: workload.id, order }, ...secrets },
      { parent: this.#parent, dependsOn: [workload.resource], hideDiffs: ["spec.quorum"] },
    );
    this.#order.inSync.set(member, gate);
    return gate;
  }

  async #beforeChange(member: GateMember): Promise<void> {
    const { host, checks, newKeys, channels } = this.#args;
    await channels?.beforeChange(member.name);
    const newKey = newKeys?.get(member.name);
    if (newKey?.isDeployed === false) {
      // The others must form a quorum, so one that has lost its container cannot wait for its turn.
      if (!host.mode.operation) this.advance(await checks.beforeCreation());
      await checks.requireMayRekey(member.name);
      await newKey.requireConsent();
    }
    const isStored = (suffix: string) => host.previous.resources.has(`${member.name}-${suffix}`);
    // An interrupted update has deleted the guard, but not the member.
    if (!host.mode.held.includes(member.name) && isStored("in-sync") && !isStored("quorum-check"))
      await checks.requireMayStop(member, { precaution: true });
  }

  /** Runs all checks that could reject the new container before the old one is deleted. */
  async #beforeDeletion(member: GateMember): Promise<void> {
    const { quorum, checks, guard, beforeStop, channels } = this.#args;
    await requireCurrentState();
    const replaced = quorum.members.find(({ name }) => name === member.name);
    if (replaced) await guard.checkCreation();
    if (beforeStop) await runCheck(beforeStop(member.name));
    const mayStop = (served?: ServedChannels) => checks.requireMayStop(member, { channels: served });
    await (replaced && channels ? channels.beforeStop(replaced, mayStop) : mayStop());
  }
}

/**
 * The order of a quorum's rolling update. The ready gate chooses the order and stores it in the state, so a resumed
 * update uses the same order. Only members that have stopped in the meantime are moved to the front.
 */
class RolloutOrder {
  /** The order that the ready gate chose. Undefined means the planned order. */
  readonly order: pulumi.Output<readonly string[] | undefined>;
  /** The members' in-sync gates. The caller must set all of them synchronously, before `order` resolves. */
  readonly inSync: Gates = new Gates();
  /** The work that follows a member's gate, such as announcing its new key. No resource depends on it. */
  readonly awaited = new Map<string, Promise<unknown>>();
  readonly #names: pulumi.Output<string[]>;
  readonly #ready: pulumi.Resource;
  readonly #advance = new Map<string, () => void>();

  constructor({ members }: PlannedQuorum, ready: ActionResource<"gate:Ready">) {
    this.#ready = ready;
    this.order = ready.result.apply((result) => result?.order);
    this.#names = this.order.apply((order) => inRolloutOrder(members, order));
  }

  /** Returns the gate that must pass before this member is updated. */
  before(member: string): pulumi.Output<pulumi.Resource> {
    const { promise: advanced, resolve } = Promise.withResolvers<pulumi.Resource>();
    this.#advance.set(member, () => resolve(this.#ready));
    return this.#names.apply((names) =>
      Promise.race([advanced, this.#lastOf(names.slice(0, names.indexOf(member)))]),
    );
  }

  /** Lets a member go first. */
  advance(member: string): void {
    this.#advance.get(member)?.();
  }

  /** Returns the gate that passes last. */
  last(): pulumi.Output<pulumi.Resource> {
    return this.#names.apply((names) => this.#lastOf(names));
  }

  /** Waits for the gates of all these members, because a member that was moved to the front may finish out of order. */
  async #lastOf(members: readonly string[]): Promise<pulumi.Resource> {
    const gates = members.map((member) => this.inSync.of(member));
    await Promise.all([
      ...gates.map(({ urn }) => resolvedValue(urn)),
      ...members.map((member) => this.awaited.get(member)),
    ]);
    return gates.at(-1) ?? this.#ready;
  }
}
