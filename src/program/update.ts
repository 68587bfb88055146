/** `pulumi up`, as a list of phases. Each one passes or throws, so an update stops at its first error. */

import * as pulumi from "@pulumi/pulumi";
import { type KnownMachines, knownMachines } from "../topology/plan/machines.js";
import { auditUpdate } from "./audit.js";
import { buildImages } from "./builds.js";
import { refusePrematureCertificates } from "./certificates.js";
import {
  changesAreAllowed,
  machinesAreKept,
  noUnfinishedDestroy,
  noUnfinishedOperation,
  openSshIsRecent,
  packageIsInstalled,
  programMatchesOperation,
  recordAccepted,
  signersRespond,
  stateIsCurrent,
} from "./checks.js";
import { deployedStack } from "./deployed-stack.js";
import type { DeploymentTargetArgs } from "./deployment-target.js";
import { Machines } from "./machines/machines.js";
import type { MachineSource } from "./machines/types.js";
import {
  createKeys,
  deployNetworks,
  monitor,
  publishRevocations,
  stateParentOf,
  type Topology,
} from "./networks.js";
import { recordFormat, revision } from "./revision.js";
import { announceRevocations, nameWorkingKeys } from "./revocations.js";
import { secretEnvMaterial } from "./service/material.js";
import type { SettingsSource } from "./settings-source.js";
import { type CheckedStack, type OpenedStack, openStack, planStack, rethrow, type Stack } from "./stack.js";
import { type ConsortiumOutputs, certificatesOf, outputsOf, outputsOfMachinesOnly } from "./stack-outputs.js";
import { refuseWithoutSummary, summarize } from "./summary.js";
import { checksOfDestroy } from "./teardown.js";
import { noUntrackedContainers } from "./untracked.js";

/**
 * The phases before the network's first resource.
 * @param machines set if the user's program creates the servers
 * @throws SettingsError with all findings; pulumi.RunError
 */
export async function checkUpdate(source: SettingsSource, machines?: MachineSource): Promise<CheckedStack> {
  try {
    const opened = await openStack(source);
    announceRevocations(opened);
    const planned = await plan(opened, machines && knownMachines(opened.previous)).catch(
      nameWorkingKeys(opened),
    );
    const hasRevocations = await publishRevocations(planned);
    const checked = await checkPrerequisites(planned);
    const stack = machines ? await bootMachines(checked, machines) : checked;
    await recordAccepted(stack);
    return { ...stack, hasRevocations };
  } catch (error) {
    return rethrow(error);
  }
}

/** Plans the update, and checks that the deployed network may change in that way. */
async function plan(opened: OpenedStack, machines: KnownMachines | undefined): Promise<Stack> {
  noUnfinishedDestroy(opened);
  packageIsInstalled();
  noUnfinishedOperation(opened);
  const stack = opened.mode.isRenewal ? deployedStack(opened, machines) : await planStack(opened, machines);
  programMatchesOperation(stack);
  await openSshIsRecent(stack);
  // Findings that are based on a stale state would be misleading.
  await stateIsCurrent(stack);
  return opened.mode.isRenewal ? stack : changesAreAllowed(stack);
}

/** Checks what the update needs, and a revocation does not. */
async function checkPrerequisites(stack: Stack): Promise<CheckedStack> {
  const conditions = await signersRespond(stack);
  machinesAreKept(stack);
  await noUntrackedContainers(stack);
  return { ...stack, conditions };
}

/** Lets the program change its machines, and plans again if they then have other addresses or keys. */
async function bootMachines(stack: CheckedStack, source: MachineSource): Promise<CheckedStack> {
  const machines = new Machines(source, stack);
  const changed = await machines.boot();
  return { ...(changed ? await checkPrerequisites(await plan(stack, changed)) : stack), machines };
}

/**
 * The phases that the engine runs, in the order that their resources' dependencies give:
 *
 * keys → last checks → preflight → builds → revision → servers → each network, up to its last gate → monitoring
 *
 * @param parent undefined for the root of the stack
 */
export function deploy(stack: CheckedStack, topology: Topology, parent?: pulumi.Resource): ConsortiumOutputs {
  if (stack.endsAfterMachines) return outputsOfMachinesOnly(stack);
  const opts = parent ? { parent } : {};
  const networks = createKeys(stack, topology, parent);
  const format = recordFormat(stack, opts);
  const [issued, resolveIssued] = pulumi.deferredOutput<unknown>();
  const [hasRevision, resolveRevision] = pulumi.deferredOutput<boolean>();

  const lastChecks = async () => {
    await refusePrematureCertificates();
    for (const { network } of networks) await network.beforePreflight?.();
  };
  const beforePreflight: DeploymentTargetArgs["beforePreflight"] = (id) =>
    networks
      .reduce(
        (known, { network }) => network.afterGenesisCheck?.(known) ?? known,
        format.urn.apply(() => id),
      )
      .apply((known) => lastChecks().then(() => known, refuseWithoutSummary));
  const afterPreflight: DeploymentTargetArgs["afterPreflight"] = (id, checked) => {
    const built = buildImages(stack, checked, opts);
    // The state must stay readable for as long as it has the teardown, which depends on the revision.
    const { published, isRecorded } = revision(
      stack,
      { id, built, issued },
      { ...opts, dependsOn: [format] },
    );
    summarize(stack, isRecorded, opts);
    resolveRevision(isRecorded);
    return published;
  };

  const secretEnv = secretEnvMaterial(stack.secretEnv ?? new Map(), opts);
  const target = topology.createTarget(
    { stack, secretEnv, beforePreflight, afterPreflight },
    stateParentOf(networks, parent),
  );
  const deployed = deployNetworks(networks, target, stack.secrets);
  const components = networks.map(({ network }) => network);
  const monitoring = monitor(stack, topology, { target, deployed, after: components }, opts);
  checksOfDestroy(stack, [...components, ...(monitoring ? [monitoring] : [])], opts);

  const certificates = monitoring?.certificates ?? certificatesOf(deployed);
  resolveIssued(certificates);
  auditUpdate(stack, target, hasRevision);
  return outputsOf(stack, { target, deployed, monitoring, certificates });
}
