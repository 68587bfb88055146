import type { NetworkDrift } from "../../operations/command-hooks.js";
import { type ExitStatus, UsageError } from "../../operations/errors.js";
import { commandHooks } from "../../operations/networks.js";
import { refuseStaleComparison } from "../../operations/stack/current-state.js";
import { openStack } from "../../operations/stack/open.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { exportDecrypted } from "../../operations/stack/state.js";
import { operationsOf } from "../../operations/target.js";
import { joinLines } from "../../operations/text/lines.js";
import { type Paint, plain, table } from "../../operations/text/table.js";
import { sanitize } from "../../runtime/sanitize.js";
import { outputsOf } from "../../state/export.js";
import { networkOf, statusIn } from "../../state/status.js";
import { certificateDrift } from "../../topology/health/drift/certificates.js";
import { sortDrift } from "../../topology/health/drift/compare.js";
import { notFromThisState } from "../../topology/health/drift/host.js";
import { leafLifetime } from "../../topology/networks.js";
import { byName } from "../../topology/plan/names.js";
import type { CliCommand } from "../command.js";

const details = `
Compares the deployed resources with the Pulumi state from the last pulumi up, without changing anything. It reports:

  containers     containers that are missing, stopped, recreated manually or not in the state, and changes to
                 their limits, privileges or restart policy
  files          uploaded files that have changed (only hashes are read from the server)
  images         missing images, and image references that now point to a different image
  volumes        volumes that are missing or belong to another stack of the same name
  bridges        Docker networks that are missing, have a different subnet or are not in the state
  hosts          changes to apt package holds, the ownership record and marker files
  objects        Kubernetes objects that are missing, modified, stopped or not in the state (Kubernetes stacks only)
  channels       changes to a channel's organisations, nodes, settings or smart contracts
  certificates   certificates that are due for renewal (by default, those that expire within 30 days)

Changes to the stack file that you have not applied are not drift. Use pulumi preview to see them.

The report lists each skipped check with the reason. With --json, failedQueries lists the queries that failed and
skippedChecks lists the skipped checks.

Examples:
  npx consortium drift --stack prod
  npx consortium drift --stack prod --json | jq -r '.drift[] | [.server, .kind, .name] | @tsv'

Exit status:
  0  no drift was found
  1  drift was found
  2  the Pulumi state is unreadable, empty or out of date, or a query failed (partial results are shown)`;

/** The result of drift detection. */
export interface DriftReport extends NetworkDrift {
  readonly stack: string;
  readonly network: string;
}

export const drift: CliCommand = {
  name: "drift",
  summary: "Detect drift from the last update",
  description: "Detect drift between the deployed resources and the last pulumi up.",
  details,
  needs: "stack",
  json: "print the report as JSON {stack, network, drift, failedQueries, skippedChecks}",
  async run({ stackRef, paint }) {
    const report = await detectDrift(stackRef);
    return { report, text: driftText(report, paint), status: driftExitStatus(report) };
  },
};

async function detectDrift(stackRef: StackRef): Promise<DriftReport> {
  const { plan } = await openStack(stackRef).desired();
  const state = await exportDecrypted(stackRef);
  const network = networkOf(state);
  if (network === undefined)
    throw new UsageError(
      `the Pulumi state has no network. Run pulumi up first. If it is deployed, ${notFromThisState}`,
    );
  await refuseStaleComparison(plan, state);
  const target = await operationsOf(plan).detectDrift(state);
  const outputs = outputsOf(state);
  const networks = commandHooks.flatMap(
    (hooks) => hooks.inspection.drift(plan, statusIn(state), outputs, target.running) ?? [],
  );
  const all = [target, ...(await Promise.all(networks))];
  const certificates = certificateDrift(outputs.certificates ?? {}, new Date(), leafLifetime(plan));
  return {
    stack: stackRef.stack,
    network,
    drift: sortDrift([...all.flatMap((one) => one.drift), ...certificates]),
    failedQueries: all.flatMap((one) => one.failedQueries).sort((a, b) => byName(a.what, b.what)),
    skippedChecks: all.flatMap((one) => one.skippedChecks),
  };
}

/** Returns the exit status. An incomplete report gives 2, whether or not drift was found. */
export function driftExitStatus({ drift: found, failedQueries }: DriftReport): ExitStatus {
  return failedQueries.length > 0 ? 2 : found.length > 0 ? 1 : 0;
}

/** Formats the report as text. */
export function driftText(
  { stack, drift: found, failedQueries, skippedChecks }: DriftReport,
  paint: Paint = plain,
): string {
  const rows = found.map(({ server, kind, name, expected, found: observed, remedy }) => [
    server,
    kind,
    name,
    expected,
    { text: observed, style: "bad" } as const,
    remedy,
  ]);
  return joinLines(
    rows.length > 0 && table([["SERVER", "KIND", "NAME", "EXPECTED", "FOUND", "REMEDY"], ...rows], { paint }),
    failedQueries.map(({ what, reason }) => sanitize(`${what} could not be queried: ${reason}`)),
    skippedChecks.map((line) => sanitize(`not shown: ${line}`)),
    `stack ${stack}: ${found.length === 0 ? "no drift" : `${found.length} ${found.length === 1 ? "difference" : "differences"}`}${failedQueries.length > 0 ? " (incomplete)" : ""}`,
  );
}
