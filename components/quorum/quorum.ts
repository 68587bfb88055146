import * as pulumi from "@pulumi/pulumi";
import { deadlineSeconds, gateMember } from "../../src/actions/gates/member.js";
import type { PartnerCheckSpec } from "../../src/actions/partners.js";
import type { StoredResource } from "../../src/state/stored-resource.js";
import type { PlannedQuorum } from "../../src/topology/model/quorum.js";
import { inRolloutOrder } from "../../src/topology/quorum/rollout.js";
import { ActionResource, requireCurrentState, runAction, runCheck } from "../action.js";
import type { NewKey, QuorumOptions, RebuildDates } from "../deployment-target.js";
import { Gates } from "../gates.js";
import { currentMode, heldMembers } from "../journal.js";
import type { NetworkIdentity } from "../network-identity.js";
import { resolvedValue } from "../outputs.js";
import type { WithTeardown } from "../teardown.js";
import { CreationGuard } from "./creation-guard.js";
import { DeletionGuard } from "./deletion-guard.js";
import type { DescribeMember, Workload } from "./member.js";
import { InPlaceUpdates } from "./updates.js";

export interface QuorumArgs
  extends Pick<
    QuorumOptions,
    "after" | "client" | "startCheck" | "beforeStart" | "beforeStop" | "newKeys" | "channels" | "record"
  > {
  readonly quorum: PlannedQuorum;
  readonly network: NetworkIdentity;
  /** The resources in the Pulumi state before this run. */
  readonly previous: readonly StoredResource[];
  readonly describe: DescribeMember;
  readonly partnerCheck: PartnerCheckSpec | undefined;
  readonly withTeardown: WithTeardown;
}

/**
 * The members of a quorum: ZooKeeper servers, brokers, orderers, the peers of an organisation. Members of a new quorum
 * start in parallel. Later, they are replaced one at a time ({@link RolloutOrder}), and each must be in sync before the next
 * one is stopped:
 *
 * volumes → ready gate → member 1 → in-sync gate 1 → member 2 → … → health gate
 *
 * The ready gate runs when a specification changes. The same check runs before a lost container or volume is recreated,
 * so a member that has lost its data is reported instead of starting with an empty volume. If the update only restarts
 * a container, the whole quorum is verified at the end.
 *
 * Immediately before a member is deleted, the quorum is checked again ({@link DeletionGuard}).
 *
 * No member takes a property of another member as input. The engine deletes the dependants of a replaced container
 * first, so it would delete the whole quorum at once. Only `dependsOn` determines the order.
 *
 * A sidecar is updated with its parent member. A change to the sidecar's specification also triggers the ready gate.
 */
export class Quorum extends pulumi.ComponentResource {
  /** The gate that verifies that the whole quorum is healthy. Later resources depend on it. */
  readonly healthGate: ActionResource<"gate:Healthy">;
  /** The date on which each member was rebuilt after data loss, or undefined if no member was rebuilt. */
  readonly rebuiltAt: RebuildDates;
  /** Whether the quorum is created in this run. */
  readonly isNew: Promise<boolean>;

  /** @param type the component's Pulumi type, e.g. `consortium:fabric:Kafka` */
  constructor(type: string, name: string, args: QuorumArgs, opts: pulumi.ComponentResourceOptions) {
    super(type, name, {}, opts);
    const { quorum, network, startCheck, channels } = args;

    const creations = new CreationTracker(name);
    const members = quorum.members.map((service) => ({
      service,
      ...args.describe(service, this, creations.hooks),
    }));
    const isNew = creations.allCreated(members.flatMap((member) => member.volumes));
    this.isNew = isNew;

    const specified = {
      stack: network.stack,
      network: network.id,
      name: quorum.name,
      kind: quorum.kind,
      members: members.map(({ service, server, spec }) => ({
        ...gateMember(service, server),
        spec,
      })),
      deadlineSeconds,
      ...(quorum.minInSync === undefined ? {} : { minInSync: quorum.minInSync }),
      ...(quorum.shared && { shared: true as const }),
    };
    const unspecified = {
      ...specified,
      members: specified.members.map(({ spec, ...member }) =>
        member.rekeyed ? { ...member, spec } : member,
      ),
    };
    const secrets = args.client === undefined ? {} : { secrets: { client: args.client } };
    const gate = { action: "gate:Ready", spec: { quorum: specified }, ...secrets } as const;
    const guard = new CreationGuard(
      name,
      async () => {
        const { stopped = [] } = await runAction({ ...gate, spec: { ...gate.spec, scope: "creations" } });
        for (const member of stopped) rollout.advance(member);
      },
      (startCheck ?? args.beforeStart) &&
        (async () => {
          await args.beforeStart?.();
          if (startCheck) await runCheck(startCheck);
        }),
    );
    const turn = channels?.turnOf(quorum.name, {
      specs: new Map(members.map(({ service, spec }) => [service.name, spec])),
      after: args.after,
      healthGate: () => this.healthGate,
    });
    const prerequisites = [...args.after, ...members.flatMap((member) => member.volumes)];
    const inTurn = turn?.then((failed) => [...prerequisites, ...failed]);
    const ready = new ActionResource(`${name}-ready`, gate, {
      parent: this,
      hooks: guard.gateHooks,
      dependsOn: inTurn ?? prerequisites,
    });
    const record = args.record?.(ready);
    const recorded = record && resolvedValue(record.urn);

    const updates = new InPlaceUpdates(name);
    const running: Workload[] = [];
    const postponed: NewKey[] = [];
    const rollout = new RolloutOrder(quorum, ready);
    const probe = { quorum: unspecified, ...secrets };
    const deletions = new DeletionGuard(name, network, async (member) => {
      // Run all checks that could reject the new container before the old one is deleted.
      await requireCurrentState();
      const replaced = quorum.members.find((one) => one.name === member.name);
      if (replaced) await guard.checkCreation();
      if (args.beforeStop) await runCheck(args.beforeStop(member.name));
      await runCheck({ action: "quorum-check", spec: { member, quorum: unspecified }, ...secrets });
      if (replaced) await channels?.beforeStop(replaced);
    });
    for (const { service, server, create } of members) {
      const before = rollout.before(service.name);
      const member = gateMember(service, server);
      const held = heldMembers().includes(service.name);
      const stored = (suffix: string) =>
        args.previous.some((one) => one.name === `${service.name}-${suffix}`);
      // An interrupted update has deleted the guard, but not the member.
      const unguarded = !held && stored("in-sync") && !stored("quorum-check");
      const newKey = args.newKeys?.get(service.name);
      const container = deletions.protect(
        member,
        {
          parent: this,
          partnerCheck: args.partnerCheck,
          withTeardown: args.withTeardown,
          after: Promise.all([isNew, recorded]).then(([created]) => (created ? [ready] : [ready, before])),
          async firstCheck() {
            if (newKey?.isDeployed === false) {
              await runCheck({
                action: "rekey-check",
                spec: { member: service.name, quorum: unspecified },
                ...secrets,
              });
              await newKey.requireConsent();
            }
            if (unguarded)
              await runCheck({
                action: "quorum-check",
                spec: { member, quorum: unspecified, precaution: true },
                ...secrets,
              });
          },
        },
        (after) => create({ isNew, after, held, guard, updates, probe }),
      );
      running.push(container);
      const inSync = new ActionResource(
        `${service.name}-in-sync`,
        {
          action: "gate:InSync",
          // The container id is an input, so the gate reruns for every new container. If the update uses the planned
          // order, the members' specs are omitted, so that a change to another member does not rerun this gate. If the
          // ready gate chose another order, this gate reruns anyway, and uses the specs to find the pending members.
          spec: {
            quorum: rollout.order.apply((order) => (order ? specified : unspecified)),
            member: service.name,
            container: container.id,
            order: rollout.order,
          },
          ...secrets,
        },
        { parent: this, dependsOn: [container.resource], hideDiffs: ["spec.quorum"] },
      );
      rollout.inSync.set(service.name, inSync);
      // Announcing a key needs the votes of the members that a recovery has yet to start.
      if (newKey && currentMode()?.scope === "recovery") postponed.push(newKey);
      else if (newKey) rollout.awaited.set(service.name, resolvedValue(newKey.announce(inSync).urn));
      else if (channels) rollout.awaited.set(service.name, channels.afterStart(service, inSync));
    }
    const ids = running.map(({ id }) => id);
    const containers = running.map(({ resource }) => resource);
    const announced = postponed.map((one) =>
      resolvedValue(one.announce({ urn: rollout.last().apply(({ urn }) => urn) }).urn),
    );
    const verified = updates.verify(containers, () =>
      runCheck({ action: "health-check", spec: { quorum: unspecified }, ...secrets }),
    );
    const all: Promise<pulumi.Input<pulumi.Resource>[]> = Promise.all([verified, ...announced]).then(() => [
      rollout.last(),
      ...containers,
      ...(record ? [record] : []),
    ]);
    this.healthGate = new ActionResource(
      `${name}-healthy`,
      { action: "gate:Healthy", spec: { quorum: specified, containers: ids }, ...secrets },
      { parent: this, dependsOn: all },
    );
    this.rebuiltAt = this.healthGate.result.apply((result) => result?.rebuiltAt);
    this.registerOutputs({});
  }
}

/**
 * Records which resources were created in this run. If all volumes of a quorum are new, its members start in parallel.
 * Otherwise, they are updated one at a time.
 */
class CreationTracker {
  readonly #created = new Set<string>();
  readonly #hook: pulumi.ResourceHook;

  /** @param name unique in the program, because all hooks share one registry. */
  constructor(name: string) {
    this.#hook = new pulumi.ResourceHook(`${name}-births`, ({ urn }) => {
      this.#created.add(urn);
    });
  }

  /** Hooks that record a resource's creation. */
  get hooks(): pulumi.ResourceHookBinding {
    return { afterCreate: [this.#hook] };
  }

  /** Checks whether all these resources were created in this run. Never waits for values unknown during preview. */
  async allCreated(resources: readonly pulumi.Resource[]): Promise<boolean> {
    const urns = await Promise.all(resources.map(({ urn }) => resolvedValue(urn)));
    return urns.every((urn) => this.#created.has(urn));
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
    const advanced = new Promise<pulumi.Resource>((resolve) => {
      this.#advance.set(member, () => resolve(this.#ready));
    });
    return this.#names.apply((names) =>
      Promise.race([advanced, this.#lastOf(names.slice(0, names.indexOf(member)))]),
    );
  }

  /** Moves a stopped member to the front, because no other member can be stopped until it has recovered. */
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
