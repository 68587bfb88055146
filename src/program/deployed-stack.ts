/** Stores what an update has read from the project, and plans a renewal from that record alone. */

import { isDeepStrictEqual } from "node:util";
import type * as pulumi from "@pulumi/pulumi";
import { ConfigurationError } from "../config/load.js";
import { packageVersion } from "../runtime/checkout.js";
import type { AppliedSecrets } from "../state/settings.js";
import { withLocalAccess } from "../topology/changes/deployed.js";
import { appliedInputs, type UpdateInputs } from "../topology/changes/renewal.js";
import { type KnownMachines, knownMachines, serversWithoutMachine } from "../topology/plan/machines.js";
import { appliedPlan } from "../topology/plan/model/plan.js";
import { runError } from "./run-error.js";
import { loadSettings, type SettingsSource } from "./settings-source.js";
import type { OpenedStack, Stack } from "./stack.js";

export function inputsOf({ images, mirrorCa, sources, login }: Stack): UpdateInputs {
  return { version: packageVersion(), images, mirrorCa, sources, hasLogin: login !== undefined };
}

export function secretsOf(stack: Stack): AppliedSecrets<pulumi.Input<string>> {
  return {
    env: Object.fromEntries(stack.secretEnv ?? []),
    packages: Object.fromEntries(stack.secrets),
    registryPassword: stack.login?.password,
    alertmanagerConfig: stack.alertmanagerConfig,
  };
}

/**
 * Returns the stack of the last update. No edit of the stack file, a secret, a source or an archive affects it.
 * @throws pulumi.RunError if the state lacks the record, or a machine has changed
 */
export function deployedStack(opened: OpenedStack, machines: KnownMachines | undefined): Stack {
  const { previous } = opened;
  const { settings: applied, revision, secrets } = previous;
  const plan = appliedPlan(previous);
  const inputs = appliedInputs(previous);
  if (!applied || !plan || !inputs || !revision || !secrets)
    throw runError("the state does not record what the last update has deployed. Run pulumi up");
  if (machines && !isDeepStrictEqual(machines, knownMachines(previous)))
    throw runError("a machine has another address or host key than in the last update. Run pulumi up");
  const { written, isInCode, settings, fingerprints } = applied;
  const secretEnv = new Map(Object.entries(secrets.env));
  const source: SettingsSource = { stack: opened.source.stack, raw: written, shown: written, secretEnv };
  // Only the requests for machines and the registry's user are taken from these.
  const { settings: loaded, findings } = loadSettings(source, machines);
  if (!loaded) throw new ConfigurationError(source.stack, findings);
  const { credentials } = loaded.images;
  const { digest, imageIds, identities } = revision.spec;
  return {
    ...opened,
    source,
    plan: withLocalAccess(plan, undefined),
    now: new Date(),
    loaded,
    comparable: settings,
    settings,
    written,
    isInCode,
    hasMachines: machines !== undefined,
    machineNames: machines ? serversWithoutMachine(written) : [],
    secretEnv,
    secrets: new Map(Object.entries(secrets.packages)),
    images: inputs.images,
    sources: inputs.sources,
    ...(fingerprints?.sourceFiles && { sourceFiles: fingerprints.sourceFiles }),
    record: { digest, imageIds, identities },
    mirrorCa: inputs.mirrorCa,
    alertmanagerConfig: secrets.alertmanagerConfig,
    ...(credentials && { login: { ...credentials, password: secrets.registryPassword ?? "" } }),
  };
}
