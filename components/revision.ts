import * as pulumi from "@pulumi/pulumi";
import { actionServer, watchedQuorum } from "../src/actions/gates/member.js";
import { replicaLocation } from "../src/actions/records/journal.js";
import { sha256 } from "../src/protocols/formats/sha256.js";
import { messageOf } from "../src/runtime/ssh/errors.js";
import type { DeploymentRecord } from "../src/state/deployment.js";
import type { Status } from "../src/state/status.js";
import { containerSpecV1 } from "../src/topology/plan/container-spec.js";
import type { ResolvedImage } from "../src/topology/plan/images/catalogue.js";
import type { Plan } from "../src/topology/plan/model/plan.js";
import { ActionResource, runCheck, setStateCheck } from "./action.js";
import { currentMode, skipsNodes } from "./journal.js";
import { withoutDependency } from "./outputs.js";
import { earlierActionError, failRun, runError } from "./run-error.js";

/** Returns a digest of the plan and the resolved images. */
export function planDigest(plan: Plan, images: readonly ResolvedImage[]): string {
  const { data, cluster, networks, servers, services } = plan;
  const parts = [
    data,
    cluster,
    networks,
    servers.map(actionServer),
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

/** Fails if the state is stale, or if this machine's clock would misdate certificates. */
async function checkOperator(plan: Plan, { networkId: network, revision, journal }: Status): Promise<void> {
  const location = replicaLocation(plan);
  await Promise.all([
    network !== undefined &&
      runCheck({
        action: "check-revision",
        spec: { ...location, network, revision: revision?.result, journalSerial: journal.serial },
      }),
    pulumi.runtime.hasEngine() && runCheck({ action: "check-clock", spec: location }),
  ]);
}

/** Fails if a command, such as a backup, holds a lease. */
export async function checkLease(plan: Plan, { networkId: network }: Status): Promise<void> {
  if (network === undefined || currentMode() || !pulumi.runtime.hasEngine()) return;
  const quorums = plan.quorums.map((quorum) => watchedQuorum(plan, quorum));
  await runCheck({ action: "check-lease", spec: { stack: plan.stack, network, quorums } });
}

/**
 * Rejects a stale state and a wrong clock, before the first resource changes. Previews open no connection.
 * @returns the refusal if a command holds a lease. A revocation does not wait for it
 * @throws pulumi.RunError
 */
export async function checkBeforeChanges(
  plan: Plan,
  digest: string,
  previous: Status,
): Promise<pulumi.RunError | undefined> {
  const isDeferred = defersCheck(plan, digest, previous);
  setStateCheck(async () => {
    if (isDeferred) await checkOperator(plan, previous);
  });
  if (pulumi.runtime.isDryRun() || isDeferred) return undefined;
  const [, held] = await Promise.all([
    checkOperator(plan, previous).catch(failRun),
    checkLease(plan, previous).then(() => undefined, messageOf),
  ]);
  return held === undefined ? undefined : runError(held);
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
  const stores = { ...replicaLocation(plan), network };
  const digest = certificates.apply((dates) => sha256(JSON.stringify(dates)).slice(0, 16));
  const issued = pulumi.output(withoutDependency(digest)).apply((known) => pulumi.output(known ?? digest));
  const next = new ActionResource(
    "revision",
    { action: "index:Revision", spec: { ...stores, ...record, issued } },
    // A command may have taken a lease since the update started. A new revision would void a running backup.
    {
      ...opts,
      dependsOn: onlyAfter(checked),
      hooks: { beforeUpdate: [new pulumi.ResourceHook("lease", () => checkLease(plan, previous))] },
    },
  );
  const spec = { ...stores, revision: next.result };
  return {
    published: new ActionResource("revision-publish", { action: "index:PublishedRevision", spec }, opts),
    isRecorded: next.appliedJson.apply((applied = "") => applied.includes(record.digest)),
  };
}

/**
 * Returns a `dependsOn` value that waits for an output but records no dependency, so `destroy --target-dependents` does
 * not follow it. The promise rejects if the output's resource failed under `--continue-on-error`.
 */
export async function onlyAfter(output: pulumi.OutputInstance<unknown>): Promise<pulumi.Resource[]> {
  if ((await withoutDependency(output)) === undefined && !skipsNodes()) throw earlierActionError();
  return [];
}

/** {@link onlyAfter} for several actions. */
export async function onlyAfterAll(actions: readonly ActionResource[]): Promise<pulumi.Resource[]> {
  await Promise.all(actions.map(({ result }) => onlyAfter(result)));
  return [];
}

/** Returns a `dependsOn` value that delays a registration until a promise has resolved, and records no dependency. */
export const onlyWhen = (promise: Promise<unknown>): Promise<pulumi.Resource[]> => promise.then(() => []);
