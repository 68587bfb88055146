import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import { parseCpuType } from "../../config/cpu-type.js";
import type { Finding } from "../../config/findings.js";
import { throwOnErrors } from "../../config/load.js";
import { pendingHostKey } from "../../runtime/ssh/host-key.js";
import {
  type MachineAddresses,
  type MachineSpec,
  machineActionName,
  withinStack,
} from "../../state/machines.js";
import {
  ingressOf,
  type KnownMachines,
  knownMachines,
  type MachineFacts,
  machineNeeds,
  serversWithoutMachine,
  withMachines,
} from "../../topology/plan/machines.js";
import { hostOf } from "../../topology/plan/plan.js";
import { ActionResource } from "../action.js";
import { defined, onlyWhen, resolvedValue, withoutDependency } from "../outputs.js";
import { runError } from "../run-error.js";
import { type CheckedStack, checkOffline } from "../stack.js";
import { MachineGuard } from "./guard.js";
import { declarationMistakes, identityMistakes, mistake } from "./mistakes.js";
import type { Machine, MachineRequest, MachineSource } from "./types.js";

const addressKeys = ["address", "externalAddress", "sshHost"] as const;

/** What a machine's outputs have resolved to. In a preview, a value that is unknown is that of the last update. */
interface ResolvedMachine extends MachineFacts {
  readonly id: string | undefined;
}

/**
 * The machines of the user's program. The constructor calls the program, but none of its resources is registered before
 * {@link boot}, so a refusal changes nothing in the cloud.
 */
export class Machines {
  readonly #stack: CheckedStack;
  readonly #opts: pulumi.CustomResourceOptions;
  readonly #guard: MachineGuard;
  readonly #machines: Readonly<Record<string, Machine>>;
  readonly #actions = new Map<string, ActionResource>();
  readonly #released = Promise.withResolvers<void>();

  /**
   * @param stack planned with the machines in the state
   * @throws ConfigurationError if a machine is missing, unknown or without its options
   */
  constructor({ create, opts, networkTypes }: MachineSource, stack: CheckedStack) {
    const { operations } = stack.previous.outputs;
    const clients = Object.assign({}, ...networkTypes.map((type) => type.quorumClients?.(operations)));
    this.#stack = stack;
    this.#opts = opts;
    const released = this.#released.promise;
    this.#guard = new MachineGuard(stack, released, {
      clients,
      addressesOf: (name) => this.#addressesOf(name),
    });
    const requests = this.#requests();
    this.#machines = delayedUntil(released, () => create(requests));
    if (this.#machines instanceof Promise || Object(this.#machines) !== this.#machines)
      throw runError(
        "`machines` must return an object with a machine for each server, and must not be asynchronous",
      );
    this.#refuse(declarationMistakes(requests, this.#machines, this.#guard.guarded));
  }

  /** The user's resources. */
  get resources(): pulumi.Resource[] {
    return Object.values(this.#machines).map(({ resource }) => resource);
  }

  /** Adds a server's action to its dependencies. Call it after {@link boot}. */
  withActionOf(server: string, others: readonly pulumi.Resource[]): pulumi.Resource[] {
    const action = this.#actions.get(server);
    return action ? [...others, action] : [...others];
  }

  /**
   * Registers the program's resources, and waits until each machine has booted.
   * @returns the machines, if they have other addresses or keys than the update was planned with
   * @throws ConfigurationError if a machine was replaced, or the network cannot have its address; pulumi.RunError
   */
  async boot(): Promise<KnownMachines | undefined> {
    this.#released.resolve();
    const { source, previous } = this.#stack;
    const booted = await this.#waitForAll();
    const planned = withMachines(source.raw, knownMachines(previous));
    return isDeepStrictEqual(withMachines(source.raw, booted), planned) ? undefined : booted;
  }

  async #waitForAll(): Promise<KnownMachines> {
    const findings: Finding[] = [];
    const entries = Object.keys(this.#machines).map(
      async (name) => [name, await this.#resolve(name, findings)] as const,
    );
    const resolved = Object.fromEntries(await Promise.all(entries));
    await this.#guard.recovered;
    this.#refuse([...findings, ...identityMistakes(resolved, this.#stack.previous)]);
    // An action records its addresses, and the next update starts from them.
    const settings = await checkOffline(this.#stack, resolved);
    const booted = Object.entries(resolved).map(async ([name, { id, hostKey: _given, ...addresses }]) => {
      const { hostKey, ...ssh } = hostOf(settings, name).ssh;
      const login = hostKey === pendingHostKey ? ssh : { ...ssh, hostKey };
      return [name, { ...addresses, hostKey: await this.#pin(name, { id, addresses, login }) }] as const;
    });
    return Object.fromEntries(await Promise.all(booted));
  }

  #requests(): MachineRequest[] {
    const { plan, loaded } = this.#stack;
    const names = serversWithoutMachine(this.#stack.source.raw);
    const ingress = ingressOf(plan, names);
    return names.map((name) => {
      const { zone, arch } = defined(loaded.servers[name], `server ${name}`);
      const rules = ingress(name);
      // A server without services has no rules in the plan.
      const ssh = {
        port: hostOf(loaded, name).ssh.port,
        service: "ssh",
        from: ["operator"],
        fromAddresses: [],
      };
      return {
        name,
        zone,
        arch: parseCpuType(arch).arch,
        address: this.#written(name).address,
        needs: machineNeeds(plan, name),
        ingress: rules.length > 0 ? rules : [ssh],
        options: this.#guard.optionsOf(name),
      };
    });
  }

  /** Returns the addresses that the stack file has for a server. */
  #written(name: string): MachineAddresses {
    const { address, externalAddress, ssh } = Object(this.#stack.source.raw.servers)[name];
    return { address, externalAddress, sshHost: ssh?.host };
  }

  /** Waits for a machine's outputs. @param findings receives the mistakes */
  async #resolve(name: string, findings: Finding[]): Promise<ResolvedMachine> {
    const machine = defined(this.#machines[name], `the machine of ${name}`);
    const { previous } = this.#stack;
    const recorded = previous.machines.get(name);
    const last = { ...knownMachines(previous)[name], id: recorded?.id };
    const written: MachineFacts = this.#written(name);
    const secrets: string[] = [];
    const resolve = async (key: keyof ResolvedMachine) => {
      if (machine[key] === undefined) return undefined;
      const output = pulumi.output(machine[key]);
      if (await pulumi.isSecret(output)) return void secrets.push(key);
      const value = (await withoutDependency(output)) || undefined;
      const own = key === "id" ? undefined : written[key];
      if (value !== undefined && own !== undefined && value !== own)
        findings.push(
          mistake(
            name,
            `its machine's ${key} is ${value}, but the stack file has ${own}`,
            "give the machine that address, or remove it from the stack file",
          ),
        );
      if (value !== undefined || pulumi.runtime.isDryRun()) return value ?? last[key];
      throw runError(
        `the machine of ${name} has no ${key}. If its creation has failed or was not targeted, run pulumi up`,
      );
    };
    const resolved: { -readonly [Key in keyof ResolvedMachine]: ResolvedMachine[Key] } = {
      id: await resolve("id"),
    };
    for (const key of [...addressKeys, "hostKey"] as const) resolved[key] = await resolve(key);
    if (secrets.length > 0)
      findings.push(
        mistake(
          name,
          `its machine's ${secrets.join(" and ")} is a secret, but plans, certificates and the state show it`,
          "pass it through pulumi.unsecret",
        ),
      );
    // A machine that was deployed from the stack file must prove that it is the same one.
    const pinned = recorded ? (recorded.id === resolved.id ? recorded.ssh.hostKey : undefined) : last.hostKey;
    return { ...resolved, hostKey: resolved.hostKey ?? pinned };
  }

  async #addressesOf(name: string): Promise<MachineAddresses> {
    const { sshHost = this.#written(name).sshHost, address } = this.#machines[name] ?? {};
    return {
      address: await withoutDependency(pulumi.output(address)),
      sshHost: await withoutDependency(pulumi.output(sshHost ?? address)),
    };
  }

  /** Registers the action that waits for a machine's first boot. @returns its host key, unless a preview does not know it */
  async #pin(
    name: string,
    {
      id,
      addresses,
      login,
    }: {
      readonly id: string | undefined;
      readonly addresses: MachineAddresses;
      readonly login: MachineSpec["ssh"];
    },
  ): Promise<string | undefined> {
    const machine = defined(this.#machines[name], `the machine of ${name}`);
    const urn = await resolvedValue(machine.resource.urn);
    const known = { name, id, resource: withinStack(urn), addresses, ssh: login };
    // Without an ID, the other values are placeholders.
    const spec = pulumi.output(id ?? machine.id).apply((resolved) => ({ ...known, id: resolved }));
    const dependsOn = [machine.resource, ...(machine.dependsOn ?? [])];
    const action = new ActionResource(
      machineActionName(name),
      { action: "server:Machine", spec },
      pulumi.mergeOptions(this.#opts, { dependsOn }),
    );
    this.#actions.set(name, action);
    const pinned = (await withoutDependency(action.result))?.hostKey;
    if (pinned === undefined && !pulumi.runtime.isDryRun())
      throw runError(`the machine of ${name} has not booted, or was not targeted. Run pulumi up`);
    const recorded = this.#stack.previous.machines.get(name);
    return (
      pinned ?? login.hostKey ?? (id !== undefined && recorded?.id === id ? recorded.hostKey : undefined)
    );
  }

  #refuse(findings: readonly Finding[]): void {
    throwOnErrors(this.#stack.plan.stack, findings);
  }
}

/** Calls `construct`, and delays the registration of the resources that it creates. */
function delayedUntil<T>(released: Promise<void>, construct: () => T): T {
  let isConstructing = true;
  // Pulumi's mocks have no stack resource.
  if (!pulumi.runtime.getStackResource()) return construct();
  pulumi.runtime.registerStackTransformation(({ props, opts }) =>
    isConstructing
      ? { props, opts: pulumi.mergeOptions(opts, { dependsOn: onlyWhen(released) }) }
      : undefined,
  );
  try {
    return construct();
  } finally {
    isConstructing = false;
  }
}
