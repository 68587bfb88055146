/** Records an update and its certificates in the shared audit log. No resource holds them, so they cause no diff. */

import type * as pulumi from "@pulumi/pulumi";
import { replicaLocation } from "../actions/records/journal.js";
import type { EventArguments } from "../actions/records/record-store.js";
import { hasRunner } from "../actions/running-update.js";
import { summarize } from "../protocols/formats/certificate-summary.js";
import { checkedOutCommit } from "../runtime/git.js";
import { messageOf } from "../runtime/ssh/errors.js";
import { predictSummary } from "../topology/changes/summary/predict.js";
import { runCheck, whenChanging } from "./action.js";
import { leafCertificates, otherCertificates } from "./certificates.js";
import type { DeploymentTarget } from "./deployment-target.js";
import { newRevocations } from "./networks.js";
import { withoutDependency } from "./outputs.js";
import { warnOnce } from "./run-error.js";
import type { CheckedStack } from "./stack.js";
import { updateOf } from "./summary.js";

/**
 * Schedules the entries. They are written after the preflight and before the next change, so an update that changes nothing
 * has none. Call it after all certificates are registered.
 * @param isRecorded resolves after the preflight has passed. False if `--target` excludes the update's revision
 */
export function auditUpdate(
  stack: CheckedStack,
  target: DeploymentTarget,
  isRecorded: pulumi.Output<boolean>,
): void {
  if (!stack.mode.isLive) return;
  const location = replicaLocation(stack.plan);
  // The engine reports a failed resource.
  const known = <T>(output: pulumi.Output<T>) => withoutDependency(output).catch(() => undefined);
  const registered = [...leafCertificates.values(), ...otherCertificates].map(known);
  const write = async (isComplete: boolean) => {
    // An update that was killed has left its certificates in the state, and this one may have replaced them.
    const stored = [...stack.previous.keyResources.values()].map(({ certificate }) => certificate);
    const issued = [...new Set([...stored, ...(await Promise.all(registered))])].flatMap((pem) =>
      pem ? summarize(pem) : [],
    );
    const update = { ...(await describeUpdate(stack)), ...(!isComplete && { targeted: true }) };
    await runCheck({
      action: "record-update",
      spec: { ...location, update, issued, revoked: newRevocations(stack) },
    });
  };
  // A new server or namespace has no log until it is prepared, which the hook must not wait for.
  const writeLater = async (isComplete: boolean) => {
    const prepared = [target.end, ...location.servers.map(({ name }) => target.server(name).prepared)];
    await Promise.all(prepared.map(({ urn }) => known(urn)));
    await write(isComplete).catch((error: unknown) =>
      warnOnce(`this update is not in the shared audit log: ${messageOf(error)}`),
    );
  };
  // A hook that waited for a certificate could be the one of that certificate.
  void Promise.all([known(isRecorded), ...registered]).then(async ([isComplete]) => {
    if (isComplete === undefined) return;
    let first: Promise<void> | undefined;
    await whenChanging(() => (first ??= write(isComplete).catch(() => void writeLater(isComplete))));
  });
}

/** The summary is that of `consortium plan`, because the engine's is known only after the last change. */
async function describeUpdate(stack: CheckedStack): Promise<EventArguments> {
  const { unknown: _, ...rows } = predictSummary(updateOf(stack), []).summary;
  const operation = stack.previous.journal.entries.findLast(({ update }) => update && hasRunner(update));
  return {
    ...((await checkedOutCommit(process.cwd())) ?? { commit: "unknown" }),
    ...(operation && { operation: operation.kind }),
    summary: Object.entries(rows).flatMap(([label, lines]) => lines.map((line) => `${label} ${line}`)),
  };
}
