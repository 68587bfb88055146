import * as pulumi from "@pulumi/pulumi";
import type { PreflightSpec } from "../../actions/specs.js";
import type { TlsClient } from "../../actions/tls-over.js";
import { componentType, machineType } from "../../state/component.js";
import type { MachineAddresses } from "../../state/machines.js";
import { channelsOf } from "../../topology/health/availability/channels.js";
import { appliedPlan, type Plan } from "../../topology/plan/model/plan.js";
import type { PlannedServer } from "../../topology/plan/model/server.js";
import { requireCurrentState, runAction, runCheck } from "../action.js";
import { onlyWhen, resolvedValue, withoutPropertyDependencies } from "../outputs.js";
import { checkLease } from "../revision.js";
import { failRun } from "../run-error.js";
import type { CheckedStack } from "../stack.js";
import { changes } from "../summary.js";
import { replacementRemedy } from "./mistakes.js";

/** Returns the addresses of a machine after its update. One that the program does not give is undefined. */
type AddressesOf = (server: string) => Promise<MachineAddresses>;

/**
 * The options of the machines' resources. They are applied by a transformation, which shows whether the program has
 * passed them on, and which its own options cannot override.
 */
export class MachineGuard {
  /** The resources that got the options, with their servers. */
  readonly guarded = new Map<pulumi.Resource, string>();
  readonly #stack: CheckedStack;
  readonly #clients: Readonly<Record<string, TlsClient>>;
  readonly #addressesOf: AddressesOf;
  readonly #released: Promise<void>;
  readonly #applied: Plan | undefined;
  /** The deployed servers whose machines have had their turn. */
  readonly #registered: string[] = [];
  /** Resolves when the next deployed machine may be registered. */
  #turn: Promise<void>;

  /** @param released no machine is registered before it resolves */
  constructor(
    stack: CheckedStack,
    released: Promise<void>,
    {
      clients,
      addressesOf,
    }: { readonly clients: Readonly<Record<string, TlsClient>>; readonly addressesOf: AddressesOf },
  ) {
    const applied = appliedPlan(stack.previous);
    this.#stack = stack;
    this.#clients = clients;
    this.#addressesOf = addressesOf;
    this.#applied = applied && { ...applied, deployedChannels: channelsOf(applied, stack.previous) };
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
      const merged = pulumi.mergeOptions(opts, { ...own, ...(plan.data === "keep" && { protect: true }) });
      // Before the engine deletes a subnet to replace it, it deletes what has a property from it, and runs no create hook.
      const { inputs, dependsOn } = withoutPropertyDependencies(props);
      return { props: inputs, opts: pulumi.mergeOptions(merged, { dependsOn }) };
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
      this.#registered.push(server);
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

  /** Returns the applied plan, with the SSH addresses that the machines have after their turns. */
  async #deployed(): Promise<Plan | undefined> {
    if (!this.#applied) return undefined;
    const servers = this.#applied.servers.map(async (one) => {
      const { sshHost = one.ssh.host } = this.#registered.includes(one.name)
        ? await this.#addressesOf(one.name)
        : {};
      return { ...one, ssh: { ...one.ssh, host: sshHost } };
    });
    return { ...this.#applied, servers: await Promise.all(servers) };
  }

  /** Returns the servers whose machines have another address after their turns than the network uses. */
  async #moved(): Promise<string[]> {
    const registered = (this.#applied?.servers ?? []).filter(({ name }) => this.#registered.includes(name));
    const moved = registered.map(async (one) => {
      const { address = one.address } = await this.#addressesOf(one.name);
      return address === one.address ? [] : [one.name];
    });
    return (await Promise.all(moved)).flat();
  }

  async #requireMayRestart(server: string): Promise<readonly string[] | undefined> {
    const plan = await this.#deployed();
    if (!plan) return undefined;
    const moved = await this.#moved();
    if (moved.length > 0)
      throw new Error(
        [
          `the machine of ${server} was not updated, because the services on ${moved.join(", ")} need their machine's new address first.`,
          `Update only the network, then run pulumi up again: pulumi up --target '**${componentType}**' --target '**${machineType}**' --stack ${pulumi.getStack()}`,
          "To avoid this, reserve the machines' addresses.",
        ].join("\n"),
      );
    await requireCurrentState();
    await checkLease({ ...this.#stack, plan });
    return runAction({
      action: "machine-may-restart",
      spec: { plan, server },
      secrets: { clients: this.#clients },
    });
  }

  async #waitUntilRecovered(server: string, working: readonly string[]): Promise<void> {
    const plan = await this.#deployed();
    // Services that are bound to the old address recover only with the update of the network.
    if (!plan || (await this.#moved()).includes(server)) return;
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
