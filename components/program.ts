/** The one way from settings to resources, for the package's own program and for the `Consortium` component. */

import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import { removedMachines } from "../src/actions/teardown/removed-machines.js";
import { hasPendingRevocations } from "../src/artifacts/plan-update.js";
import { ConfigurationError } from "../src/config/load.js";
import { machinesOnlyVariable } from "../src/state/component.js";
import { formatRecord } from "../src/state/records.js";
import type { Status } from "../src/state/status.js";
import { type FlowOutput, flowsOutput } from "../src/topology/plan/flows.js";
import { type KnownMachines, knownMachines, withMachines } from "../src/topology/plan/machines.js";
import { createsOnlyMachines, currentMode } from "./journal.js";
import { Machines } from "./machines/machines.js";
import type { CreateMachines } from "./machines/types.js";
import { createNetworks, loadTarget, quorumClientsIn, type StackOutputs } from "./networks.js";
import { runError, warnOnce } from "./run-error.js";
import {
  type CheckedStack,
  checkedStack,
  type PlannedStack,
  recordAccepted,
  SettingsError,
  type SettingsSource,
  type SuppliedMachines,
} from "./stack.js";

/** The outputs of a consortium, for the program that created it. */
export interface ConsortiumOutputs extends StackOutputs {
  /** Inbound traffic that each server's firewall must allow, in addition to SSH from the operator. */
  readonly flows: readonly FlowOutput[];
}

/** A network that has passed the checks which precede its resources. */
export interface PreparedNetwork {
  readonly previous: Status;
  /** Resolves after `register`, when the outputs have no placeholder. Until then, the program must not use them. */
  readonly outputsFinal: Promise<void>;
  /** Registers the resources. Call it once. @param parent undefined for the root of the stack */
  register(parent: pulumi.Resource | undefined): ConsortiumOutputs;
}

/** How a program creates machines. */
export interface MachineSource {
  readonly create: CreateMachines;
  /** The options of the actions that wait for them. */
  readonly opts: pulumi.CustomResourceOptions;
}

/**
 * Validates and plans the settings, and waits for the program's machines, if it has any.
 * @throws SettingsError with all findings; pulumi.RunError
 */
export async function prepareNetwork(
  source: SettingsSource,
  machines?: MachineSource,
): Promise<PreparedNetwork> {
  const { outputsFinal = Promise.resolve(), ...stack }: StackWithMachines = machines
    ? await withBootedMachines(source, machines)
    : keepingMachines(await checkedStack(source));
  const { plan, previous } = stack;
  const flows = flowsOutput(plan.flows);
  if (createsOnlyMachines(plan.stack)) {
    const text = `${machinesOnlyVariable} is set, so this update ends after the machines. Repeat the command that needs them`;
    // Only an error keeps the engine from deleting the resources that the program does not register.
    if (previous.resources.has(formatRecord.name)) throw runError(text);
    void pulumi.log.info(text);
    const certificates = pulumi.output<Record<string, string>>({});
    const outputs = { endpoints: {}, versions: {}, certificates, operations: pulumi.secret({}), flows };
    return { previous, outputsFinal, register: () => outputs };
  }
  await recordAccepted(plan);
  const createTarget = await loadTarget(plan);
  return {
    previous,
    outputsFinal,
    register: (parent) => ({ ...createNetworks(stack, createTarget, parent), flows }),
  };
}

type StackWithMachines = CheckedStack & Partial<Pick<PreparedNetwork, "outputsFinal">>;

/**
 * Refuses an update that would delete a machine with data. That includes the update of a recovery, which would remove
 * the record of that machine.
 */
function keepingMachines(stack: PlannedStack): PlannedStack {
  const { plan, previous, machineNames = [] } = stack;
  const findings = removedMachines(plan, previous, machineNames);
  if (stack.refusal || findings.length === 0) return stack;
  return { ...stack, refusal: new SettingsError(new ConfigurationError(plan.stack, findings)) };
}

/** Plans with the machines in the state, and lets the program change them. */
async function withBootedMachines(
  source: SettingsSource,
  { create, opts }: MachineSource,
): Promise<StackWithMachines> {
  const stack = keepingMachines(await checkedStack(source, knownMachines));
  const { plan, previous } = stack;
  const declare = () => new Machines(create, source, { stack, clients: quorumClientsIn(previous) }, opts);
  const revokes = !currentMode() && hasPendingRevocations(plan, previous);
  const isUpdate = !pulumi.runtime.isDryRun() && !createsOnlyMachines(plan.stack);
  if (isUpdate && (revokes || stack.refusal)) return machinesAfterRevocations(source, stack, declare);
  if (revokes && pulumi.runtime.isDryRun())
    warnOnce(
      `a revocation is pending. If a machine fails this preview, publish it first: pulumi up --skip-preview --stack ${pulumi.getStack()}`,
    );
  if (stack.refusal) throw stack.refusal;
  return machinesFirst(source, stack, declare());
}

function isAsPlanned({ raw }: SettingsSource, { previous }: CheckedStack, booted: KnownMachines): boolean {
  return isDeepStrictEqual(withMachines(raw, booted), withMachines(raw, knownMachines(previous)));
}

/** Waits for the machines, and plans again if they have other addresses. */
async function machinesFirst(
  source: SettingsSource,
  stack: CheckedStack,
  machines: Machines,
): Promise<StackWithMachines> {
  const booted = await machines.boot();
  const replanned = isAsPlanned(source, stack, booted) ? stack : await checkedStack(source, () => booted);
  return { ...replanned, machines: supplied(machines, async () => {}) };
}

/** Holds the machines, and any refusal, until the revocations are published. These wait for neither. */
function machinesAfterRevocations(
  source: SettingsSource,
  stack: CheckedStack,
  declare: () => Machines,
): StackWithMachines {
  let { refusal } = stack;
  let machines: Machines | undefined;
  try {
    machines = declare();
  } catch (error) {
    refusal ??= error as Error;
  }
  let published = () => {};
  const outputsFinal = new Promise<void>((resolve) => {
    published = resolve;
  }).then(async () => {
    if (refusal || !machines) throw refusal;
    if (!isAsPlanned(source, stack, await machines.boot()))
      throw runError(
        "the revocations came first, so this update was planned without the new machines and addresses. They are ready now: run pulumi up again",
      );
  });
  const beforePreflight = () => {
    published();
    return outputsFinal;
  };
  return { ...stack, refusal: undefined, outputsFinal, machines: supplied(machines, beforePreflight) };
}

/** @param machines undefined if the program has failed to declare them, in which case `beforePreflight` throws */
function supplied(machines: Machines | undefined, beforePreflight: () => Promise<void>): SuppliedMachines {
  return {
    resources: machines?.resources ?? [],
    withActionOf: async (server, others) => (await machines?.withActionOf(server, others)) ?? [...others],
    beforePreflight,
  };
}
