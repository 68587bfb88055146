/** The checks of an update that precede its resources. Each passes or throws. */

import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, relative, resolve } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { checkSigners } from "../actions/networks.js";
import { recordLocationOf } from "../actions/records/record-store.js";
import { removedMachines } from "../actions/teardown/removed-machines.js";
import { refuseUnfinishedDestroy } from "../actions/teardown/unfinished.js";
import { valueAt } from "../config/errors/issues.js";
import { throwOnErrors } from "../config/load.js";
import { readProject } from "../config/pulumi/project.js";
import { checkChanges, completedSettings, genesisRefusals } from "../topology/changes/deployed.js";
import {
  appliedInRotation,
  changedSettingLines,
  withoutIgnoredChanges,
} from "../topology/changes/summary/settings.js";
import type { UpdateConditions } from "../topology/changes/update-conditions.js";
import { droppedMachines } from "../topology/plan/machines.js";
import { runCheck } from "./action.js";
import { refuseUnfinishedOperation } from "./journal.js";
import { checkBeforeChanges } from "./revision.js";
import { runError, warnOnce } from "./run-error.js";
import { refuseOldOpenSsh } from "./service/connection.js";
import { type OpenedStack, type Stack, warn } from "./stack.js";

export function noUnfinishedDestroy({ source, previous, mode }: OpenedStack): void {
  refuseUnfinishedDestroy(previous, pulumi.getStack(), source.stack, mode.accepted);
}

/** Checks that the engine will find the provider, and the Commands this package. @throws pulumi.RunError */
export function packageIsInstalled(): void {
  if (!pulumi.runtime.hasEngine()) return;
  const folder = pulumi.runtime.getRootDirectory() || ".";
  let manifest: string;
  try {
    manifest = createRequire(resolve("package.json")).resolve("consortium/package.json");
  } catch {
    throw runError(
      `the package "consortium" cannot be resolved from ${process.cwd()}. Install it under that name. In a checkout of consortium, set "name" in package.json back to "consortium"`,
    );
  }
  const project = readProject(folder)?.content;
  if (!project) return;
  const providers = [valueAt(project, ["plugins", "providers"])].flat();
  // pnpm's real path changes with every version, and its link does not.
  const linked = resolve("node_modules/consortium");
  const bin = join(existsSync(linked) ? linked : dirname(manifest), "bin");
  // The engine would try to download a plugin of that name.
  if (!providers.some((one) => Object(one).name === "consortium"))
    throw runError(
      `Pulumi.yaml: plugins.providers lacks the provider of this package. Add:\nplugins:\n  providers:\n    - { name: consortium, path: ${JSON.stringify(relative(folder, bin))} }`,
    );
}

/** An unfinished operation may be waiting for the machines, so an update that ends after them may run. */
export function noUnfinishedOperation({ previous, mode, endsAfterMachines }: OpenedStack): void {
  if (!endsAfterMachines) refuseUnfinishedOperation(previous, mode);
}

/** A command cannot read settings that are in a program, so it has checked only the applied ones. */
export function programMatchesOperation({ isInCode, mode, comparable, previous }: Stack): void {
  if (!isInCode || !mode.operation || mode.accepted.includes("pending-changes")) return;
  const desired = JSON.parse(JSON.stringify(comparable));
  const linesFrom = (applied: unknown) =>
    changedSettingLines(applied, withoutIgnoredChanges(applied, desired, appliedInRotation));
  const lines = linesFrom(previous.settings?.settings);
  if (lines.length > 0 && linesFrom(completedSettings(previous)).length > 0)
    throw runError(
      `the program has changes that are not deployed (${lines.join("; ")}). Revert them and run the command again, or pass --accept pending-changes`,
    );
}

export async function openSshIsRecent({ plan }: Stack): Promise<void> {
  if (plan.servers.length > 0) await refuseOldOpenSsh();
}

/** Also refuses a wrong clock, and the lease of a command. */
export function stateIsCurrent(stack: Stack): Promise<void> {
  return checkBeforeChanges(stack, stack.record.digest);
}

/** @returns the stack, whose plan now also has what only the state knows, such as earlier revocations */
export function changesAreAllowed(stack: Stack): Stack {
  const { loaded, previous, machineNames = [], hasMachines } = stack;
  const { plan, findings } = checkChanges(loaded, stack.plan, previous, stack.now);
  throwOnErrors(plan.stack, findings);
  throwOnErrors(plan.stack, droppedMachines(stack.plan, previous, machineNames));
  // The genesis record refuses these too, but only after the machines have changed.
  if (hasMachines) throwOnErrors(plan.stack, genesisRefusals(plan, previous));
  warn(findings);
  return { ...stack, plan };
}

/** Checks the external signers, except in a preview. @returns the conditions, with the CAs that cannot sign now */
export async function signersRespond({ plan, previous, mode, now }: Stack): Promise<UpdateConditions> {
  const { findings = [], unavailable = [] } = pulumi.runtime.isDryRun()
    ? {}
    : await checkSigners(plan, previous);
  // The command has reported them, and they must not delay the other organisations' renewals.
  if (!mode.isRenewal) throwOnErrors(plan.stack, findings);
  for (const name of mode.isRenewal ? [] : unavailable)
    warnOnce(
      `the signer cannot use the key of ${name}, so that CA renews no certificate. See docs/guides/signer.md#replace-a-lost-key`,
    );
  return { now, scope: mode.operation?.scope ?? "all", held: mode.held, unavailable, fileExists: existsSync };
}

/** No machine with data is deleted. Not even by a recovery, which would remove the record of that machine. */
export function machinesAreKept({ plan, previous, mode, machineNames = [] }: Stack): void {
  throwOnErrors(plan.stack, removedMachines(plan, previous, machineNames, mode.accepted));
}

/** Records the IDs that this update accepts. An operation that runs an update has recorded its own. */
export async function recordAccepted({ plan, mode, endsAfterMachines }: Stack): Promise<void> {
  const { accepted, operation, isLive } = mode;
  if (accepted.length > 0 && isLive && !operation && !endsAfterMachines)
    await runCheck({ action: "record-override", spec: { ...recordLocationOf(plan), accepted } });
}
