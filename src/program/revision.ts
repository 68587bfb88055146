import * as pulumi from "@pulumi/pulumi";
import { actionServer, watchedQuorum } from "../actions/gates/member.js";
import { replicaLocation } from "../actions/records/journal.js";
import { sha256 } from "../protocols/formats/sha256.js";
import type { DeploymentRecord } from "../state/deployment.js";
import { formatRecord } from "../state/records.js";
import type { Status } from "../state/status.js";
import { networkTypes } from "../topology/networks.js";
import { containerSpecV1 } from "../topology/plan/container-spec.js";
import type { ResolvedImage } from "../topology/plan/images/catalogue.js";
import type { Plan } from "../topology/plan/model/plan.js";
import { ActionResource, runCheck, setStateCheck } from "./action.js";
import { JournalRecord } from "./journal.js";
import type { Mode } from "./mode.js";
import { withoutDependency } from "./outputs.js";
import { failRun } from "./run-error.js";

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

/** Fails if the state is stale, if the stack file has lost a revocation, or if this machine's clock would misdate certificates. */
async function checkOperator({ plan, previous, mode }: Update): Promise<void> {
  const { networkId: network, revision, journal } = previous;
  const location = replicaLocation(plan);
  const origin = mode.isRenewal ? "last update" : "stack file";
  const [revocations] = mode.operation
    ? []
    : networkTypes.flatMap(
        ({ certificates }) => certificates?.knownRevocations?.(plan, previous, origin) ?? [],
      );
  await Promise.all([
    network !== undefined &&
      runCheck({
        action: "check-revision",
        spec: {
          ...location,
          network,
          revision: revision?.result,
          journalSerial: journal.serial,
          revocations,
        },
      }),
    pulumi.runtime.hasEngine() && runCheck({ action: "check-clock", spec: location }),
  ]);
}

interface Update {
  readonly plan: Plan;
  readonly previous: Status;
  readonly mode: Mode;
}

/** Fails if a command, such as a backup, holds a lease. */
export async function checkLease({ plan, previous, mode }: Update): Promise<void> {
  const network = previous.networkId;
  if (network === undefined || mode.runner || !pulumi.runtime.hasEngine()) return;
  const quorums = plan.quorums.map((quorum) => watchedQuorum(plan, quorum));
  await runCheck({ action: "check-lease", spec: { stack: plan.stack, network, quorums } });
}

/**
 * Rejects a stale state, a wrong clock and a command's lease, before the first resource changes. Previews open no connection.
 * @throws pulumi.RunError
 */
export async function checkBeforeChanges(update: Update, digest: string): Promise<void> {
  const { plan, previous } = update;
  const isDeferred = defersCheck(plan, digest, previous);
  setStateCheck(async () => {
    if (isDeferred) await checkOperator(update);
  });
  if (pulumi.runtime.isDryRun() || isDeferred) return;
  for (const check of await Promise.allSettled([checkOperator(update), checkLease(update)]))
    if (check.status === "rejected") failRun(check.reason);
}

/** Keeps the state's format and the journal in the state. @returns the format's record */
export function recordFormat(
  { plan, previous }: Update,
  opts: pulumi.ComponentResourceOptions,
): pulumi.Resource {
  const kept = { ...opts, protect: plan.data === "keep" };
  const format = new pulumi.Stash(formatRecord.name, { input: formatRecord.input }, kept);
  if (previous.journal.serial > 0) new JournalRecord(previous.journal, kept);
  return format;
}

interface RevisionArgs {
  /** The network's ID. */
  readonly id: pulumi.Output<string>;
  /** Resolves after the preflight and the builds. */
  readonly built: pulumi.OutputInstance<unknown>;
  /** The certificates' expiry dates. They reveal renewals and new keys, which change the state but not the plan. */
  readonly issued: pulumi.Output<unknown>;
}

/** Records the update's revision in the state and on the servers or cluster. Every change must wait for `published`. */
export function revision(
  update: Update & { readonly record: DeploymentRecord },
  { id: network, built, issued: certificates }: RevisionArgs,
  opts: pulumi.CustomResourceOptions,
): { readonly published: pulumi.Resource; readonly isRecorded: pulumi.Output<boolean> } {
  const { plan, record, mode } = update;
  const stores = { ...replicaLocation(plan), network };
  const digest = certificates.apply((dates) => sha256(JSON.stringify(dates)).slice(0, 16));
  const issued = pulumi.output(withoutDependency(digest)).apply((known) => pulumi.output(known ?? digest));
  const next = new ActionResource(
    "revision",
    { action: "index:Revision", spec: { ...stores, ...record, issued } },
    // A command may have taken a lease since the update started. A new revision would void a running backup.
    {
      ...opts,
      dependsOn: mode.onlyAfter(built),
      hooks: { beforeUpdate: [new pulumi.ResourceHook("lease", () => checkLease(update))] },
    },
  );
  const spec = { ...stores, revision: next.result };
  return {
    published: new ActionResource("revision-publish", { action: "index:PublishedRevision", spec }, opts),
    isRecorded: next.appliedJson.apply((applied = "") => applied.includes(record.digest)),
  };
}
