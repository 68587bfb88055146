import * as pulumi from "@pulumi/pulumi";
import { ActionResource, runCheck } from "../src/program/action.js";
import type { DeploymentTarget, QuorumOptions, RebuildDates } from "../src/program/deployment-target.js";
import { resolvedValue } from "../src/program/outputs.js";
import { QuorumChecks } from "../src/program/quorum/checks.js";
import { CreationGuard } from "../src/program/quorum/creation-guard.js";
import type { Member } from "../src/program/quorum/member.js";
import { RollingUpdate } from "../src/program/quorum/rolling-update.js";
import type { Status } from "../src/state/status.js";
import { faultTolerance } from "../src/topology/health/quorum/may-restart.js";
import { quorumRulesOf } from "../src/topology/networks.js";
import type { PlannedQuorum } from "../src/topology/plan/model/quorum.js";

/**
 * The members of a quorum: ZooKeeper servers, brokers, orderers, the peers of an organisation. Members of a new quorum
 * start in parallel. Later, they are replaced one at a time ({@link RollingUpdate}), and each must be in sync before the next
 * one is stopped:
 *
 * volumes → ready gate → member 1 → in-sync gate 1 → member 2 → … → health gate
 *
 * The ready gate runs when a specification changes. The same check runs before a lost container or volume is recreated,
 * so a member that has lost its data is reported instead of starting with an empty volume. If the update only restarts
 * a container, the whole quorum is verified at the end.
 *
 * Immediately before a member is deleted, the quorum is checked again.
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
  constructor(type: string, quorum: PlannedQuorum, target: DeploymentTarget, options: QuorumOptions) {
    const { name } = quorum;
    super(type, name, {}, { parent: options.parent });
    const host = target.quorumHost(options);
    const creations = new CreationTracker(name);
    const members = quorum.members.map((service) => ({
      service,
      ...host.describe(service, this, creations.hooks),
    }));
    this.isNew = creations.allCreated(members.flatMap(({ volumes }) => volumes));

    const checks = new QuorumChecks(quorum, members, host.network, options.client);
    const guard = new CreationGuard(
      name,
      async () => update.advance(await checks.beforeCreation()),
      beforeStart(options, hasRun(quorum, host.previous) ? () => checks.requireData() : undefined),
    );
    const ready = new ActionResource(
      `${name}-ready`,
      { action: "gate:Ready", spec: { quorum: checks.specified }, ...checks.secrets },
      { parent: this, hooks: guard.gateHooks, dependsOn: this.#prerequisites(name, members, options) },
    );
    const record = options.record?.(ready);

    const update: RollingUpdate = new RollingUpdate(
      { ...options, quorum, host, checks, guard, ready, record, isNew: this.isNew },
      this,
    );
    const workloads = members.map((member) => update.add(member));

    const containers = workloads.map(({ id }) => id);
    this.healthGate = new ActionResource(
      `${name}-healthy`,
      { action: "gate:Healthy", spec: { quorum: checks.specified, containers }, ...checks.secrets },
      { parent: this, dependsOn: update.finish(workloads) },
    );
    this.rebuiltAt = this.healthGate.result.apply((result) => result?.rebuiltAt);
    this.registerOutputs({
      members: quorum.members.map((one) => one.name),
      faultTolerance: faultTolerance(quorum, quorumRulesOf(quorum.kind)),
    });
    host.complete?.(quorum, this, this.healthGate);
  }

  /** Returns what the ready gate waits for. Quorums that share channels take turns. */
  #prerequisites(name: string, members: readonly Member[], { after, channels }: QuorumOptions) {
    const prerequisites = [...after, ...members.flatMap(({ volumes }) => volumes)];
    const turn = channels?.turnOf(name, {
      specs: new Map(members.map(({ service, spec }) => [service.name, spec])),
      after,
      healthGate: () => this.healthGate,
    });
    return turn?.then((failed) => [...prerequisites, ...failed]) ?? prerequisites;
  }
}

/** Checks whether a quorum has had data. A destroy that keeps the data deletes the gates, but not the volumes. */
function hasRun({ name, members }: PlannedQuorum, { quorums, usedVolumes }: Status): boolean {
  return (
    quorums.some((one) => one.name === name && one.containers.length > 0) ||
    members.some(({ volumes }) => volumes.some((volume) => usedVolumes.has(volume.name)))
  );
}

type Work = () => Promise<void>;

/** Returns the work that precedes the start of any member, if there is any. */
function beforeStart(
  { beforeStart: prepare, startCheck }: QuorumOptions,
  requireData: Work | undefined,
): Work | undefined {
  if (!prepare && !requireData && !startCheck) return undefined;
  return async () => {
    await prepare?.();
    await requireData?.();
    if (startCheck) await runCheck(startCheck);
  };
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
