import type * as command from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import { deadlineSeconds, gateMember, heldMembers } from "../../steps/gates/member.js";
import type { TlsClient } from "../../steps/tls-over.js";
import type { PlannedQuorum } from "../../topology/model/quorum.js";
import type { StoredResource } from "../../topology/model/stored-resource.js";
import { quorumRulesOf } from "../../topology/networks.js";
import { unavoidableOutage } from "../../topology/quorum/may-restart.js";
import type { Refilled } from "../ground.js";
import type { NetworkIdentity } from "../network-identity.js";
import { requireCurrentState, type StepArgs, step } from "../step.js";
import { Births } from "./births.js";
import { CreationGuard } from "./creation-guard.js";
import { DeletionGuard } from "./deletion-guard.js";
import type { DescribeMember, Running, Turn } from "./member.js";
import { runStep, stepOutput } from "./run-step.js";
import { Turns } from "./turns.js";
import { Updates } from "./updates.js";

export interface QuorumArgs {
  readonly quorum: PlannedQuorum;
  readonly network: NetworkIdentity;
  /** The state before this run. */
  readonly previous: readonly StoredResource[];
  readonly describe: DescribeMember;
  /**
   * What must be good before a member runs. The volumes do not wait for it, because volumes that already hold data must
   * not wait for containers.
   */
  readonly after: readonly pulumi.Resource[];
  /** Certificate and key that the gates present to members that require a client certificate. Secret. */
  readonly client?: pulumi.Input<TlsClient>;
  /** A step that must pass before a run starts any member. It is no resource, so it leaves no state. */
  readonly startCheck?: StepArgs | undefined;
}

/**
 * The members of a quorum: ZooKeeper servers, brokers, orderers, the peers of an organisation. Members of a new quorum
 * start in parallel. Later they are replaced one at a time ({@link Turns}); each one must be in sync before the
 * next one goes:
 *
 * volumes → ready gate → member 1 → in-sync gate 1 → member 2 → … → formed gate
 *
 * The ready gate runs when a specification changes. A container may also be created for another reason: it or its
 * volume was lost. Then the same check runs before the container is created, so a volume that lost its data is refused
 * and not filled again. A container that was only started again is proved with the whole quorum at the end.
 *
 * Immediately before a member is deleted, the quorum is checked again ({@link DeletionGuard}).
 *
 * No member takes a property of another member as input: the engine would then delete the dependants of a replaced
 * container first, that is the whole quorum at once. Order comes from `dependsOn` alone.
 *
 * A companion changes in its member's turn. Its specification is part of the member's, so the ready gate runs for it too.
 */
export class Quorum extends pulumi.ComponentResource {
  /** Proves that the whole quorum is good; later resources wait for it. */
  readonly formed: command.local.Command;
  /** When members lost their data and were filled again, by member. Undefined when none ever did. */
  readonly refilled: Refilled;
  /** Whether it is created in this run. */
  readonly isNew: Promise<boolean>;

  /**
   * @param type the component's type as users of Pulumi see it, e.g. `consortium:fabric:Kafka`
   * @param movedFrom its earlier parent in the state, if that was another one
   */
  constructor(
    type: string,
    name: string,
    args: QuorumArgs,
    { movedFrom, ...opts }: pulumi.ComponentResourceOptions & { readonly movedFrom?: pulumi.Resource },
  ) {
    const before = { type: "consortium:quorum:Quorum", ...(movedFrom ? { parent: movedFrom } : {}) };
    super(type, name, {}, { ...opts, aliases: [before] });
    const { quorum, network, startCheck } = args;

    const births = new Births(name);
    const members = quorum.members.map((service) => ({
      service,
      ...args.describe(service, this, births.hooks),
    }));
    const isNew = births.allBorn(members.flatMap((member) => member.volumes));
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
    });
    const secrets = args.client === undefined ? {} : { secrets: { client: args.client } };
    const gate = { step: "ready", spec: { step: "ready", quorum: quorumWith("specs") }, ...secrets };
    const guard = new CreationGuard(
      name,
      async () => {
        const result = await stepOutput({ ...gate, spec: { ...gate.spec, scope: "creations" } });
        const { stopped = [] } = JSON.parse(result) as { readonly stopped?: readonly string[] };
        for (const member of stopped) turns.advance(member);
      },
      startCheck && (() => runStep(startCheck)),
    );
    const ready = step(`${name}-ready`, gate, {
      parent: this,
      hooks: guard.gateHooks,
      dependsOn: [...args.after, ...members.flatMap((member) => member.volumes)],
    });

    const updates = new Updates(name);
    const running: Running[] = [];
    const turns = new Turns(quorum, ready);
    const asking: Turn["asking"] = (step, spec) => ({
      step,
      spec: { ...spec, quorum: quorumWith("no specs") },
      ...secrets,
    });
    const deletions = new DeletionGuard(name, network, async (member) => {
      // Whatever would refuse the new container must refuse before the old one is deleted.
      await requireCurrentState();
      if (quorum.members.some((one) => one.name === member.name)) await guard.mayBeMade();
      await runStep(asking("quorum-check", { member }));
    });
    const announcement = announceOutage(quorum);
    for (const { service, server, create } of members) {
      const before = turns.before(service.name);
      const member = gateMember(service, server);
      const held = heldMembers().includes(service.name);
      const stored = (suffix: string) =>
        args.previous.some((one) => one.name === `${service.name}-${suffix}`);
      const unguarded = !held && stored("in-sync") && !stored("quorum-check");
      const container = deletions.protect(
        member,
        {
          parent: this,
          after: isNew.then((born) => (born ? [ready] : [ready, before])),
          firstCheck: unguarded
            ? () => runStep(asking("quorum-check", { member, precaution: true }))
            : undefined,
        },
        (after) => create({ isNew, after, held, guard, updates, asking }),
      );
      running.push(container);
      const inSync = step(
        `${service.name}-in-sync`,
        {
          step: "in-sync",
          // The container's id binds the gate to it: the gate waits again for every new container, whatever the reason.
          // In the planned order the other members' specs are left out, so that a change of one of them does not run this
          // gate. With a chosen order it runs anyway, and the specs tell it who is still to go.
          spec: {
            step: "in-sync",
            quorum: turns.order.apply((order) => quorumWith(order ? "specs" : "no specs")),
            member: service.name,
            container: container.id,
            order: turns.order,
          },
          ...secrets,
          previousResult: "in PULUMI_COMMAND_STDOUT",
        },
        { parent: this, dependsOn: [container.resource], hooks: announcement },
      );
      turns.inSync.set(service.name, inSync);
    }
    const ids = running.map(({ id }) => id);
    const containers = running.map(({ resource }) => resource);
    const proved = updates.proved(containers, () =>
      runStep({ step: "whole", spec: { step: "whole", quorum: quorumWith("no specs") }, ...secrets }),
    );
    const all: Promise<pulumi.Input<pulumi.Resource>[]> = proved.then(() => [turns.last(), ...containers]);
    this.formed = step(
      `${name}-formed`,
      { step: "formed", spec: { step: "formed", quorum: quorumWith("specs"), containers: ids }, ...secrets },
      { parent: this, dependsOn: all },
    );
    this.refilled = this.formed.stdout.apply((result) => refilledOf(result));
    this.registerOutputs({});
  }
}

/** Hooks of the in-sync gates, which warn in the preview if the quorum is too small for a rolling update. */
function announceOutage(quorum: PlannedQuorum): pulumi.ResourceHookBinding {
  const outage = unavoidableOutage(quorum, quorumRulesOf(quorum.kind));
  if (outage === undefined) return {};
  let warned: Promise<void> | undefined;
  const warn = () =>
    (warned ??= pulumi.log.warn(`${quorum.name}: replacing a member causes an outage: ${outage}`));
  return { beforeUpdate: [new pulumi.ResourceHook(`${quorum.name}-outage`, warn, { onDryRun: true })] };
}

/** From the result of the formed gate. Mocks give none. */
function refilledOf(result: string | undefined): Readonly<Record<string, string>> | undefined {
  const { refilled } = JSON.parse(result || "{}") as { readonly refilled?: Readonly<Record<string, string>> };
  return refilled;
}
