import * as pulumi from "@pulumi/pulumi";
import type { PreflightSpec } from "../../src/actions/specs.js";
import type { TlsClient } from "../../src/actions/tls-over.js";
import { channelsOf } from "../../src/topology/availability/channels.js";
import { appliedPlan, type Plan } from "../../src/topology/model/plan.js";
import type { PlannedServer } from "../../src/topology/model/server.js";
import { requireCurrentState, runAction, runCheck } from "../action.js";
import { resolvedValue } from "../outputs.js";
import { checkLease, onlyWhen } from "../revision.js";
import { failRun } from "../run-error.js";
import type { CheckedStack } from "../stack.js";
import { changes } from "../summary.js";

/** Returns the way out of a refused replacement. */
export const replacementRemedy = (server: string) =>
  `Revert the change, or list the property in ignoreChanges. If the machine is lost, or you have switched it off to replace it, first run npx consortium recover server ${server}`;

/** The SSH address of a machine after its update. Undefined if the program gives none. */
type SshHostOf = (server: string) => Promise<string | undefined>;

/**
 * The options of the machines' resources. They are applied by a transformation, which shows whether the program has
 * passed them on, and which its own options cannot override.
 */
export class MachineGuard {
  /** The resources that got the options, with their servers. */
  readonly guarded = new Map<pulumi.Resource, string>();
  readonly #stack: CheckedStack;
  readonly #clients: Readonly<Record<string, TlsClient>>;
  readonly #sshHostOf: SshHostOf;
  readonly #released: Promise<void>;
  /** The applied plan, with the SSH addresses that this update has changed. */
  #deployed: Plan | undefined;
  /** Resolves when the next deployed machine may be registered. */
  #turn: Promise<void>;

  /** @param released no machine is registered before it resolves */
  constructor(
    stack: CheckedStack,
    released: Promise<void>,
    {
      clients,
      sshHostOf,
    }: { readonly clients: Readonly<Record<string, TlsClient>>; readonly sshHostOf: SshHostOf },
  ) {
    const applied = appliedPlan(stack.previous);
    this.#stack = stack;
    this.#clients = clients;
    this.#sshHostOf = sshHostOf;
    this.#deployed = applied && { ...applied, deployedChannels: channelsOf(applied, stack.previous) };
    this.#turn = released;
    this.#released = released;
  }

  /** Resolves when all updated machines have recovered. */
  get recovered(): Promise<void> {
    return this.#turn;
  }

  optionsOf(server: string): pulumi.CustomResourceOptions {
    const { plan, previous } = this.#stack;
    const guard: pulumi.ResourceTransformation = ({ resource, props, opts }) => {
      this.guarded.set(resource, server);
      const name = `${server}-machine-${this.guarded.size}`;
      const own = previous.servers.includes(server)
        ? this.#ofDeployed(name, server, resource)
        : this.#ofNew(name, server);
      return {
        props,
        opts: pulumi.mergeOptions(opts, { ...own, ...(plan.data === "keep" && { protect: true }) }),
      };
    };
    return { transformations: [guard] };
  }

  #ofNew(name: string, server: string): pulumi.CustomResourceOptions {
    const { previous } = this.#stack;
    const isGivenUp = previous.forgottenServers.includes(server);
    return {
      dependsOn: onlyWhen(this.#released),
      hooks: { beforeCreate: [new pulumi.ResourceHook(`${name}-create`, requireCurrentState)] },
      // A lost machine must never return with the same keys, and its successor may need its address.
      ...(isGivenUp && { deleteBeforeReplace: true }),
    };
  }

  /** Machines take turns in the order of their construction, in which none can depend on a later one. */
  #ofDeployed(name: string, server: string, resource: pulumi.Resource): pulumi.CustomResourceOptions {
    let working: readonly string[] | undefined;
    const refuse = () => {
      throw new Error(
        `this update would give server ${server} a new machine, and the data on the old one would be lost. ${replacementRemedy(server)}`,
      );
    };
    const beforeUpdate = async () => {
      changes.machines.add(server);
      if (!pulumi.runtime.isDryRun()) working = await this.#requireMayRestart(server);
    };
    const turn = this.#turn;
    this.#turn = turn.then(async () => {
      await resolvedValue(resource.urn);
      if (working) await this.#waitUntilRecovered(server, working).catch(failRun);
    });
    return {
      dependsOn: onlyWhen(turn),
      // The hook then runs before the old machine is deleted.
      deleteBeforeReplace: false,
      hooks: {
        beforeCreate: [new pulumi.ResourceHook(`${name}-create`, refuse, { onDryRun: true })],
        beforeUpdate: [new pulumi.ResourceHook(`${name}-update`, beforeUpdate, { onDryRun: true })],
      },
    };
  }

  async #requireMayRestart(server: string): Promise<readonly string[] | undefined> {
    const plan = this.#deployed;
    if (!plan) return undefined;
    await requireCurrentState();
    await checkLease(plan, this.#stack.previous);
    return runAction({
      action: "machine-may-restart",
      spec: { plan, server },
      secrets: { clients: this.#clients },
    });
  }

  async #waitUntilRecovered(server: string, working: readonly string[]): Promise<void> {
    const host = await this.#sshHostOf(server);
    const before = this.#deployed;
    if (!before) return;
    const moved = (one: PlannedServer) =>
      one.name === server && host !== undefined ? { ...one, ssh: { ...one.ssh, host } } : one;
    const plan = { ...before, servers: before.servers.map(moved) };
    this.#deployed = plan;
    const secrets = { clients: this.#clients };
    await runCheck({ action: "machine-recovered", spec: { plan, server, working }, secrets });
    const applied = plan.servers.find(({ name }) => name === server);
    if (applied && working.length > 0) await this.#requireCapacity(applied);
  }

  /** Repeats the last preflight, because the machine may be smaller now. With other needs, the update runs a new one. */
  async #requireCapacity({ name, needs, ssh }: PlannedServer): Promise<void> {
    const { plan, previous, login } = this.#stack;
    const planned = plan.servers.find((one) => one.name === name);
    const last = previous.preflight?.servers.find(({ server }) => server.name === name) as
      | PreflightSpec
      | undefined;
    if (!last || JSON.stringify(planned?.needs) !== JSON.stringify(needs)) return;
    const servers = [{ ...last, server: { ...last.server, ssh } }];
    await runCheck({ action: "gate:Preflight", spec: { servers }, secrets: login ? { login } : {} });
  }
}
