import * as pulumi from "@pulumi/pulumi";
import { serverOf, watchedQuorum } from "../../actions/gates/member.js";
import { mayJoinLate, peersToJoin, restartWarnings } from "../../topology/fabric/changes/late-joins.js";
import { fabricAvailability } from "../../topology/fabric/health/availability.js";
import { awaitedFile } from "../../topology/fabric/plan/peer-start.js";
import type { JoinSpec } from "../../topology/fabric/state/specs.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { type ActionResource, type Inputs, requireCurrentState, runCheck } from "../action.js";
import { defined, withoutDependency } from "../outputs.js";
import { failRun, warnOnce } from "../run-error.js";
import { adminOf, type ChannelOrganization } from "./channel-operation.js";
import type { FabricDeployment } from "./deployment.js";

/** The action that joins an organisation's peers to a channel, before it is registered. */
interface Join {
  readonly channel: string;
  readonly member: ChannelOrganization;
  readonly spec: Inputs<JoinSpec>;
  /** The action that admits the organisation, unless another owner has. */
  readonly after: readonly ActionResource[];
}

/**
 * Runs the action `late-join` before the joins of all channels. It restarts peers, so it runs once, when nothing else in the
 * update stops a service or needs a peer.
 */
export class LateJoins {
  readonly #deployment: FabricDeployment;
  /** The channels that may have revocations after block 0. */
  readonly #channels: readonly string[];
  readonly #joins: Join[] = [];
  readonly #chaincodeGates: ActionResource[] = [];
  #done: Promise<void> | undefined;

  constructor(deployment: FabricDeployment) {
    const { plan, previous, target } = deployment;
    const { fabric } = plan.networks;
    const isWanted = pulumi.runtime.hasEngine() && !target.mode.accepted.includes("revoked-keys");
    this.#deployment = deployment;
    this.#channels = isWanted && !target.mode.skipsNodes ? mayJoinLate(fabric, previous) : [];
    if (isWanted && pulumi.runtime.isDryRun())
      for (const text of restartWarnings(fabric, previous)) warnOnce(text);
  }

  /** Resolves when a join may run. Call it for all joins synchronously. */
  before(join: Join): Promise<void> {
    if (this.#channels.includes(join.channel)) this.#joins.push(join);
    this.#done ??= Promise.resolve().then(() => this.#run().catch(failRun));
    return this.#done;
  }

  /** Adds the gates of chaincode containers. Call it synchronously with {@link before}. */
  follow(gates: readonly ActionResource[]): void {
    this.#chaincodeGates.push(...gates);
  }

  async #run(): Promise<void> {
    const { plan, previous, target } = this.#deployment;
    const joins = (await Promise.all(this.#joins.map((join) => this.#withPeers(join)))).flat();
    if (joins.length === 0) return;
    await target.mode.failedAmong(this.#chaincodeGates);
    const peers = [...Map.groupBy(joins, ({ peer }) => peer)].map(([peer, own]) => ({
      ...this.#locate(peer),
      joins: own.map(({ spec }) => spec),
    }));
    const deployed = {
      channels: fabricAvailability.channels(plan, previous),
      quorums: plan.quorums.map((quorum) => watchedQuorum(plan, quorum)),
    };
    await requireCurrentState();
    await runCheck({
      action: "late-join",
      spec: { peers, deployed, skipsUnreachable: target.mode.operation !== undefined },
      secrets: Object.fromEntries(joins.map(({ member }) => [member.organization.name, adminOf(member.pki)])),
    });
  }

  /** Returns a join once for each peer that may need it, and not at all if the engine will skip it. */
  async #withPeers(join: Join) {
    const { organization, peers, running, isAbsent } = join.member;
    const { previous, target } = this.#deployment;
    const rebuiltAt = await withoutDependency(running.rebuiltAt);
    const membership = { channel: join.channel, organization: organization.name, peers, rebuiltAt };
    const names = peersToJoin(membership, previous);
    if (names.length === 0 || (await target.mode.failedAmong([running.healthGate, ...join.after])).length > 0)
      return [];
    if (isAbsent && (await withoutDependency(isAbsent))) return [];
    return peers
      .filter(({ name }) => names.includes(name))
      .flatMap((peer) => {
        if (peer.command.join().includes(awaitedFile)) return { ...join, peer };
        warnOnce(
          `${peer.name} has an earlier release's start command, so it serves revoked keys while it replays a channel`,
        );
        return [];
      });
  }

  #locate(peer: PlannedService) {
    const { plan, target } = this.#deployment;
    const { name, container, stopSeconds } = peer;
    const quorum = plan.quorums.find(({ members }) => members.some((member) => member.name === name));
    const watched = watchedQuorum(plan, defined(quorum, `the quorum of ${name}`));
    return {
      name,
      container,
      server: serverOf(plan, peer),
      stopSeconds,
      quorum: { ...watched, stack: target.network.stack, network: target.network.id },
    };
  }
}
