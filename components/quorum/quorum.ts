import type * as command from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import { deadlineSeconds, gateMember, heldMembers } from "../../src/steps/gates/member.js";
import type { PartnerCheckSpec } from "../../src/steps/partners.js";
import type { PlannedQuorum } from "../../src/topology/model/quorum.js";
import type { StoredResource } from "../../src/topology/model/stored-resource.js";
import { inRolloutOrder } from "../../src/topology/quorum/rollout.js";
import type { QuorumOptions, RebuildDates } from "../deployment-target.js";
import { Gates } from "../gates.js";
import type { NetworkIdentity } from "../network-identity.js";
import { requireCurrentState, step } from "../step.js";
import { CreationGuard } from "./creation-guard.js";
import { DeletionGuard } from "./deletion-guard.js";
import type { DescribeMember, MemberUpdate, Workload } from "./member.js";
import { resolvedValue, runStep, stepOutput } from "./run-step.js";
import { InPlaceUpdates } from "./updates.js";

export interface QuorumArgs
  extends Pick<
    QuorumOptions,
    "after" | "client" | "startCheck" | "beforeStop" | "newKeys" | "channels" | "record"
  > {
  readonly quorum: PlannedQuorum;
  readonly network: NetworkIdentity;
  /** The resources in the Pulumi state before this run. */
  readonly previous: readonly StoredResource[];
  readonly describe: DescribeMember;
  readonly partnerCheck: PartnerCheckSpec | undefined;
}

/**
 * The members of a quorum: ZooKeeper servers, brokers, orderers, the peers of an organisation. Members of a new quorum
 * start in parallel. Later, they are replaced one at a time ({@link RolloutOrder}), and each must be in sync before the next
 * one is stopped:
 *
 * volumes → ready gate → member 1 → in-sync gate 1 → member 2 → … → formed gate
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
  readonly formed: command.local.Command;
  /** The date on which each member was rebuilt after data loss, or undefined if no member was rebuilt. */
  readonly refilled: RebuildDates;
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

    const quorumWith = (withSpecs: "specs" | "no specs") => ({
      stack: network.stack,
      network: network.id,
      name: quorum.name,
      kind: quorum.kind,
      members: members.map(({ service, server, spec }) => ({
        ...gateMember(service, server),
        ...(withSpecs === "specs" || service.rekeyed ? { spec } : {}),
      })),
      deadlineSeconds,
      ...(quorum.minInSync === undefined ? {} : { minInSync: quorum.minInSync }),
      ...(quorum.shared && { shared: true }),
    });
    const secrets = args.client === undefined ? {} : { secrets: { client: args.client } };
    const gate = { step: "ready", spec: { step: "ready", quorum: quorumWith("specs") }, ...secrets };
    const guard = new CreationGuard(
      name,
      async () => {
        const result = await stepOutput({ ...gate, spec: { ...gate.spec, scope: "creations" } });
        const { stopped = [] } = JSON.parse(result) as { readonly stopped?: readonly string[] };
        for (const member of stopped) rollout.advance(member);
      },
      startCheck && (() => runStep(startCheck)),
    );
    const turn = channels?.turnOf(quorum.name, {
      specs: new Map(members.map(({ service, spec }) => [service.name, spec])),
      after: args.after,
      formed: () => this.formed,
    });
    const prerequisites = [...args.after, ...members.flatMap((member) => member.volumes)];
    const inTurn = turn?.then((failed) => [...prerequisites, ...failed]);
    const ready = step(`${name}-ready`, gate, {
      parent: this,
      hooks: guard.gateHooks,
      dependsOn: inTurn ?? prerequisites,
    });
    const record = args.record?.(ready);
    const recorded = record && resolvedValue(record.urn);

    const updates = new InPlaceUpdates(name);
    const running: Workload[] = [];
    const rollout = new RolloutOrder(quorum, ready);
    const quorumStep: MemberUpdate["quorumStep"] = (step, spec) => ({
      step,
      spec: { ...spec, quorum: quorumWith("no specs") },
      ...secrets,
    });
    const deletions = new DeletionGuard(name, network, async (member) => {
      // Run all checks that could reject the new container before the old one is deleted.
      await requireCurrentState();
      const replaced = quorum.members.find((one) => one.name === member.name);
      if (replaced) await guard.checkCreation();
      if (args.beforeStop) await runStep(args.beforeStop(member.name));
      await runStep(quorumStep("quorum-check", { member }));
      if (replaced) await channels?.beforeStop(replaced);
    });
    for (const { service, server, create } of members) {
      const before = rollout.before(service.name);
      const member = gateMember(service, server);
      const held = heldMembers().includes(service.name);
      const stored = (suffix: string) =>
        args.previous.some((one) => one.name === `${service.name}-${suffix}`);
      const unguarded = !held && stored("in-sync") && !stored("quorum-check");
      const newKey = args.newKeys?.get(service.name);
      const firstChecks = [
        ...(newKey?.isDeployed === false ? [quorumStep("rekey-check", { member: service.name })] : []),
        ...(unguarded ? [quorumStep("quorum-check", { member, precaution: true })] : []),
      ];
      const container = deletions.protect(
        member,
        {
          parent: this,
          partnerCheck: args.partnerCheck,
          after: Promise.all([isNew, recorded]).then(([created]) => (created ? [ready] : [ready, before])),
          async firstCheck() {
            for (const check of firstChecks) await runStep(check);
          },
        },
        (after) => create({ isNew, after, held, guard, updates, quorumStep }),
      );
      running.push(container);
      const inSync = step(
        `${service.name}-in-sync`,
        {
          step: "in-sync",
          // The container id is an input, so the gate reruns for every new container. If the update uses the planned
          // order, the members' specs are omitted, so that a change to another member does not rerun this gate. If the
          // ready gate chose another order, this gate reruns anyway, and uses the specs to find the pending members.
          spec: {
            step: "in-sync",
            quorum: rollout.order.apply((order) => quorumWith(order ? "specs" : "no specs")),
            member: service.name,
            container: container.id,
            order: rollout.order,
          },
          ...secrets,
          previousResult: "in PULUMI_COMMAND_STDOUT",
        },
        { parent: this, dependsOn: [container.resource] },
      );
      rollout.inSync.set(service.name, inSync);
      if (newKey) rollout.awaited.set(service.name, resolvedValue(newKey.announce(inSync).urn));
      else if (channels) rollout.awaited.set(service.name, channels.afterStart(service, inSync));
    }
    const ids = running.map(({ id }) => id);
    const containers = running.map(({ resource }) => resource);
    const verified = updates.verify(containers, () =>
      runStep({ step: "whole", spec: { step: "whole", quorum: quorumWith("no specs") }, ...secrets }),
    );
    const all: Promise<pulumi.Input<pulumi.Resource>[]> = verified.then(() => [
      rollout.last(),
      ...containers,
      ...(record ? [record] : []),
    ]);
    this.formed = step(
      `${name}-formed`,
      { step: "formed", spec: { step: "formed", quorum: quorumWith("specs"), containers: ids }, ...secrets },
      { parent: this, dependsOn: all },
    );
    this.refilled = this.formed.stdout.apply((result) => parseRebuildDates(result));
    this.registerOutputs({});
  }
}

/** Parses the rebuild dates from the output of the `formed` gate. The output is undefined under Pulumi's test mocks. */
function parseRebuildDates(result: string | undefined): Readonly<Record<string, string>> | undefined {
  const { refilled } = JSON.parse(result || "{}") as { readonly refilled?: Readonly<Record<string, string>> };
  return refilled;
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

  constructor({ members }: PlannedQuorum, ready: command.local.Command) {
    this.#ready = ready;
    this.order = ready.stdout.apply(orderIn);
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

function orderIn(result: string | undefined): readonly string[] | undefined {
  return (JSON.parse(result || "{}") as { readonly order?: readonly string[] }).order;
}
