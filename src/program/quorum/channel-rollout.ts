import * as pulumi from "@pulumi/pulumi";
import type { ChannelOrder } from "../../actions/gates/availability.js";
import type { ServedChannels } from "../../actions/gates/may-stop.js";
import { watchedQuorum } from "../../actions/gates/member.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { Status } from "../../state/status.js";
import { affectedChannels } from "../../topology/health/availability/channels.js";
import type { Channel } from "../../topology/plan/model/channel.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { type ActionResource, runAction, runCheck } from "../action.js";
import type { Mode } from "../mode.js";
import type { NetworkIdentity } from "../network-identity.js";
import { withoutDependency } from "../outputs.js";
import { failRun } from "../run-error.js";

export interface ChannelRolloutArgs {
  readonly plan: Plan;
  /** The channels as deployed. */
  readonly channels: readonly Channel[];
  readonly network: NetworkIdentity;
  readonly previous: Status;
  readonly mode: Mode;
  /** Set if the update must proceed at the cost of an outage. */
  readonly isUrgent: boolean;
  /** Fails if this update would change a member's records. It runs before the member stops, and when it is in sync. */
  readonly checkLedgers: (member: string, stage: "stop" | "sync") => Promise<void>;
  /** Reads how the other nodes see a member. */
  readonly readDiscovery: (member: string) => Promise<unknown>;
  /** Waits until they see it again. @param before the result of `readDiscovery`, if it ran */
  readonly awaitDiscovery: (member: string, before: unknown) => Promise<unknown>;
}

/** A quorum that takes part in a {@link ChannelRollout}. */
interface Participant {
  /** The spec hash of each member, by name. */
  readonly specs: ReadonlyMap<string, pulumi.Output<string>>;
  /** The gates that precede its update. */
  readonly after: readonly pulumi.Input<pulumi.Resource>[];
  readonly healthGate: () => ActionResource;
}

/**
 * Updates the quorums whose members serve the same channels one after the other, those with faults first. Before a
 * service stops, the channels must tolerate that.
 *
 * The order is not recorded as dependencies, and is chosen again in each run, so a resumed update repairs first.
 */
export class ChannelRollout {
  readonly #args: ChannelRolloutArgs;
  readonly #quorums = new Map<string, Participant>();
  readonly #discovered = new Map<string, unknown>();
  /** Functions that end the wait of a faulty service, by name. */
  readonly #advance = new Map<string, () => void>();
  #order: Promise<Partial<ChannelOrder>> | undefined;
  #batches: Promise<ChannelOrder["batches"]> | undefined;

  constructor(args: ChannelRolloutArgs) {
    this.#args = args;
  }

  /** Resolves when a quorum may be updated, to the gates that it must depend on. Call it for all quorums synchronously. */
  async turnOf(quorum: string, participant: Participant): Promise<pulumi.Resource[]> {
    this.#quorums.set(quorum, participant);
    this.#batches ??= Promise.resolve().then(() => this.#chooseBatches());
    const batches = await this.#batches;
    const earlier = batches.slice(
      0,
      batches.findIndex((batch) => batch.includes(quorum)),
    );
    return this.#args.mode.failedAmong(
      earlier.flat().flatMap((name) => this.#quorums.get(name)?.healthGate() ?? []),
    );
  }

  /**
   * Resolves when a service that belongs to a member may be updated, to the gates that it must depend on.
   * @param earlier the gates of the services that precede it
   * @param isReplaced whether this update stops it. It then also waits for the quorums
   */
  async serviceTurn(
    service: PlannedService,
    earlier: readonly ActionResource[],
    isReplaced: Promise<boolean> | undefined,
  ): Promise<pulumi.Resource[]> {
    const { promise: advanced, resolve } = Promise.withResolvers<pulumi.Resource[]>();
    this.#advance.set(service.name, () => resolve([]));
    if (!this.#args.mode.isLive || !(await isReplaced))
      return Promise.race([advanced, this.#args.mode.failedAmong(earlier)]);
    if ((await this.#observe()).faulty?.includes(service.name)) return [];
    const failed = await this.#args.mode.failedAmong([
      ...earlier,
      ...[...this.#quorums.values()].map(({ healthGate }) => healthGate()),
    ]);
    const spec = failed.length === 0 && this.#servedBy(service);
    if (spec) await runCheck({ action: "availability-check", spec }).catch(failRun);
    return failed;
  }

  /** Runs when it is a member's turn, before it or its sidecars change. */
  beforeChange(member: string): Promise<void> {
    return this.#args.checkLedgers(member, "stop");
  }

  /**
   * Notes how the other nodes see a member, and checks that its channels tolerate its stop.
   * @param check replaces that check, for a caller that also checks the quorum under the same lease
   * @throws Error if the stop would cause an avoidable outage
   */
  async beforeStop(
    member: PlannedService,
    check?: (channels: ServedChannels | undefined) => Promise<void>,
  ): Promise<void> {
    this.#discovered.set(member.name, await this.#args.readDiscovery(member.name));
    const served = this.#servedBy(member);
    if (check) await check(served?.channels);
    else if (served) await runCheck({ action: "availability-check", spec: served });
  }

  /** Waits for a member's in-sync gate and, if the member was replaced, until the other nodes have discovered it. */
  async afterStart({ name }: PlannedService, inSync: ActionResource<"gate:InSync">): Promise<void> {
    if (!this.#args.mode.isLive) return;
    const container = (await withoutDependency(inSync.result))?.container;
    if (container === undefined) return;
    await this.#args.checkLedgers(name, "sync");
    // Only the health gate follows this wait, so a resumed update waits again.
    const isReplaced = this.#args.previous.quorums.some(
      ({ applied, containers }) =>
        applied.some((one) => one.name === name) && !containers.includes(container),
    );
    if (this.#discovered.has(name) || isReplaced)
      await this.#args
        .awaitDiscovery(name, this.#discovered.get(name))
        .catch(this.#args.isUrgent ? (error) => pulumi.log.warn(messageOf(error)) : failRun);
  }

  /** Returns the channels that a service serves, and the quorum whose lease covers it. */
  #servedBy({ name, belongsTo = name }: PlannedService) {
    const { plan, network, isUrgent } = this.#args;
    const { channels, quorums: planned } = affectedChannels(plan, this.#args.channels, [name]);
    const quorums = planned.map((one) => watchedQuorum(plan, one));
    const own = quorums.find(({ members }) => members.some((member) => member.name === belongsTo));
    if (!own) return undefined;
    const leased = { ...own, stack: network.stack, network: network.id };
    return { service: name, channels: { channels, quorums, isUrgent }, leased };
  }

  async #chooseBatches(): Promise<ChannelOrder["batches"]> {
    const { plan, previous } = this.#args;
    const names = [...this.#quorums.keys()];
    // A first update that was refused has stored the components, but no member.
    const workloads = plan.quorums
      .flatMap(({ name, members }) => (names.includes(name) ? members : []))
      .flatMap(({ name, container }) => [container, `${name}-quorum-check`]);
    const isNew = !workloads.some((name) => previous.resources.has(name));
    if (isNew || this.#args.mode.skipsNodes) return [names];
    const planned = names.map((name) => [name]);
    // The two gates differ after a failed update, which a revert must not take for complete.
    const applied = (["started", "applied"] as const).map((stage) =>
      previous.quorums.flatMap((one) => one[stage]),
    );
    const participants = [...this.#quorums.values()];
    const current = participants
      .flatMap(({ specs }) => [...specs])
      .map(async ([name, output]) => {
        const spec = await withoutDependency(output);
        return applied.every((members) => members.some((one) => one.name === name && one.spec === spec));
      });
    // An update without changes contacts no server.
    if (!this.#args.mode.isLive || (await Promise.all(current)).every(Boolean)) return planned;
    const gates = participants.flatMap(({ after }) => after);
    await Promise.all(gates.map((gate) => withoutDependency(pulumi.output(gate).apply(({ urn }) => urn))));
    return (await this.#observe()).batches ?? planned;
  }

  /** Probes all quorums once per run. */
  #observe(): Promise<Partial<ChannelOrder>> {
    const { plan, channels } = this.#args;
    const quorums = plan.quorums
      .filter(({ name }) => this.#quorums.has(name))
      .map((one) => watchedQuorum(plan, one));
    this.#order ??= runAction({ action: "channel-order", spec: { channels, quorums } }).then((order) => {
      for (const name of order.faulty ?? []) this.#advance.get(name)?.();
      return order;
    }, failRun);
    return this.#order;
  }
}
