import * as pulumi from "@pulumi/pulumi";
import { stepServer } from "../src/actions/gates/member.js";
import { replicaLocation } from "../src/actions/records/journal.js";
import type { DeploymentRecord } from "../src/state/deployment.js";
import type { Status } from "../src/state/status.js";
import { containerSpecV1 } from "../src/topology/container-spec.js";
import { sha256 } from "../src/topology/formats/sha256.js";
import type { ResolvedImage } from "../src/topology/images/catalogue.js";
import type { Plan } from "../src/topology/model/plan.js";
import { ActionResource, runCheck, setStateCheck } from "./action.js";
import { skipsNodes } from "./journal.js";
import { withoutDependency } from "./outputs.js";
import { earlierStepError, failRun } from "./run-error.js";

/** Returns a digest of the plan and the resolved images. */
export function planDigest(plan: Plan, images: readonly ResolvedImage[]): string {
  const { data, cluster, networks, servers, services } = plan;
  const parts = [
    data,
    cluster,
    networks,
    servers.map(stepServer),
    services.map(containerSpecV1),
    images.map(({ reference }) => reference),
  ];
  return sha256(JSON.stringify(parts)).slice(0, 16);
}

/**
 * Checks whether the check for a stale state can be deferred until the first resource changes. An update that changes
 * nothing then opens no connection.
 */
function defersCheck(plan: Plan, digest: string, { revision }: Status): boolean {
  return !plan.cluster && revision?.spec.digest === digest;
}

async function checkRevision(plan: Plan, { networkId: network, revision, journal }: Status): Promise<void> {
  if (network === undefined) return;
  await runCheck({
    action: "check-revision",
    spec: { ...replicaLocation(plan), network, revision: revision?.result, journalSerial: journal.serial },
  });
}

/**
 * Rejects a stale state before the first resource is registered. Previews skip this check, so they open no connection.
 * @throws pulumi.RunError
 */
export async function refuseStaleState(plan: Plan, digest: string, previous: Status): Promise<void> {
  if (pulumi.runtime.isDryRun() || defersCheck(plan, digest, previous)) return;
  await checkRevision(plan, previous).catch(failRun);
}

export interface RevisionArgs {
  readonly plan: Plan;
  readonly record: DeploymentRecord;
  readonly previous: Status;
  readonly network: pulumi.Output<string>;
  /** Output of the preflight. */
  readonly checked: pulumi.OutputInstance<unknown>;
  /** The certificates' expiry dates. They reveal renewals and new keys, which change the state but not the plan. */
  readonly certificates: pulumi.Output<unknown>;
}

/** Records the update's revision in the state and on the servers or cluster. Every change must wait for `published`. */
export function revision(
  { plan, record, previous, network, checked, certificates }: RevisionArgs,
  opts: pulumi.CustomResourceOptions,
): { readonly published: pulumi.Resource; readonly isRecorded: pulumi.Output<boolean> } {
  // The two steps below also run this check in a hook, so it finishes before this update writes its own revision.
  setStateCheck(async () => {
    if (defersCheck(plan, record.digest, previous)) await checkRevision(plan, previous);
  });
  const stores = { ...replicaLocation(plan), network };
  const digest = certificates.apply((dates) => sha256(JSON.stringify(dates)).slice(0, 16));
  const issued = pulumi.output(withoutDependency(digest)).apply((known) => pulumi.output(known ?? digest));
  const next = new ActionResource(
    "revision",
    { action: "index:Revision", spec: { ...stores, ...record, issued } },
    { ...opts, dependsOn: onlyAfter(checked) },
  );
  const spec = { ...stores, revision: next.result };
  return {
    published: new ActionResource("revision-publish", { action: "index:PublishedRevision", spec }, opts),
    isRecorded: next.applied.apply((applied = "") => applied.includes(record.digest)),
  };
}

/**
 * Returns a `dependsOn` value that waits for an output but records no dependency, so `destroy --target-dependents` does
 * not follow it. The promise rejects if the output's resource failed under `--continue-on-error`.
 */
export async function onlyAfter(output: pulumi.OutputInstance<unknown>): Promise<pulumi.Resource[]> {
  if ((await withoutDependency(output)) === undefined && !skipsNodes()) throw earlierStepError();
  return [];
}

/** {@link onlyAfter} for several steps. */
export async function onlyAfterAll(steps: readonly ActionResource[]): Promise<pulumi.Resource[]> {
  await Promise.all(steps.map(({ result }) => onlyAfter(result)));
  return [];
}
