import {
  columns,
  countReports,
  type PreflightReport,
  reportCells,
  type Verdict,
  worst,
} from "../../actions/preflight/report.js";
import { type ExitStatus, UsageError } from "../../operations/errors.js";
import { selectionHelp, selectServices, servicesArgument } from "../../operations/selection.js";
import { openStack } from "../../operations/stack/open.js";
import { requireMachines } from "../../operations/stack/require-plan.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { exportState } from "../../operations/stack/state.js";
import { operationsOf } from "../../operations/target.js";
import { joinLines } from "../../operations/text/lines.js";
import { type Paint, plain, type Style, table } from "../../operations/text/table.js";
import { lastLines } from "../../runtime/process.js";
import { networkOf } from "../../state/status.js";
import type { CliCommand } from "../command.js";

const details = `
Runs the preflight checks of pulumi up on the servers that host the selected services. The checks cover SSH login,
the operating system, capacity, the clock, Docker, and conflicts with existing ports, names and data. On Kubernetes,
they cover the cluster version, namespace, RBAC, nodes, storage and quota.

You can run this command before or after the first deployment. Failures are listed first, each with a remedy.
All checks are described in docs/reference/checks.md.
${selectionHelp}

Examples:
  npx consortium check --stack prod
  npx consortium check --stack prod 'server:k*'
  npx consortium check --stack prod --json | jq '.servers[].rows[] | select(.verdict != "pass")'

Exit status:
  0  all checks passed, possibly with warnings
  1  a check failed, or the stack file has errors
  2  the checks could not run`;

export const check: CliCommand = {
  name: "check",
  summary: "Run preflight checks",
  description: "Run the preflight checks of pulumi up without changing anything.",
  details,
  needs: "stack",
  configure: (command) => command.argument(...servicesArgument),
  json: "print the report as JSON {stack, network, result, servers}",
  async run({ stackRef, paint }, patterns: readonly string[]) {
    const { plan, settings } = await openStack(stackRef).desired();
    const services = selectServices(requireMachines(plan), patterns);
    const network = await readNetworkId(stackRef);
    const reports = await operationsOf(plan).preflight(services, settings, network);
    return {
      report: preflightDocument(stackRef.label, network, reports),
      text: preflightText(stackRef.label, reports, paint),
      status: preflightExitStatus(reports),
    };
  },
};

/**
 * Reads the network ID from the state. Returns undefined before the first `up` or if the stack does not exist.
 * @throws UsageError when the state cannot be read, because ownership of containers and volumes is then unknown
 */
async function readNetworkId(stackRef: StackRef): Promise<string | undefined> {
  return exportState(stackRef).then(networkOf, (error: unknown) => {
    if (!(error instanceof UsageError)) throw error;
    if (isNoStack(error.message)) return undefined;
    throw new UsageError(
      `cannot read the Pulumi state of stack ${stackRef.stack}, which is needed to identify the stack's containers and volumes\n${lastLines(error.message, 5)}`,
    );
  });
}

/** Checks whether Pulumi reports that the stack does not exist, which means that nothing is deployed yet. */
export function isNoStack(stderr: string): boolean {
  return /no stack named|stack .* (not found|does not exist)/i.test(stderr);
}

/** Returns the exit status for the worst result. A warning is not a failure. */
export function preflightExitStatus(reports: readonly PreflightReport[]): ExitStatus {
  return worst(reports) === "fail" ? 1 : 0;
}

const styles: Readonly<Record<Verdict, Style>> = {
  pass: "good",
  "not checked": "warn",
  warn: "warn",
  fail: "bad",
};

/** Formats the report as text. */
export function preflightText(
  stack: string,
  reports: readonly PreflightReport[],
  paint: Paint = plain,
): string {
  const rows = reportCells(reports).map(([server, verdict, ...rest]) => [
    server,
    { text: verdict, style: styles[verdict] },
    ...rest,
  ]);
  const head = columns.map((title) => title.toUpperCase());
  return joinLines(table([head, ...rows], { paint }), "", `stack ${stack}, ${countReports(reports)}`);
}

/** Builds the `--json` document. */
export function preflightDocument(
  stack: string,
  network: string | undefined,
  reports: readonly PreflightReport[],
) {
  return {
    stack,
    network: network ?? null,
    result: worst(reports),
    servers: reports.map((one) => ({ server: one.server, result: worst([one]), rows: one.rows })),
  };
}
