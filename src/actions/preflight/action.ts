import { createHash } from "node:crypto";
import { logProgress, logWarning } from "../../runtime/scope.js";
import type { Waiting } from "../../state/steps.js";
import type { Action } from "../action.js";
import { runningUpdate } from "../running-update.js";
import type { PreflightSpec } from "../specs.js";
import type { PullLogin } from "./check-images.js";
import { countReports, openReports, renderReports, worst } from "./report.js";
import { runPreflight } from "./run.js";

/** The servers that passed, each with the digest of its spec. The next run checks only specs that differ. */
export interface PreflightResult extends Waiting {
  readonly passed: Readonly<Record<string, string>>;
}

/**
 * Checks all servers that are about to change, concurrently and before any change. Reports all findings in one table.
 * A server whose plan has not changed since its last pass is not checked again.
 */
export const preflight: Action<
  { readonly servers: readonly PreflightSpec[] },
  { readonly login?: PullLogin },
  PreflightResult
> = {
  async run({ servers: all }, { login }, previous) {
    const isExcluded = ({ server, network = "" }: PreflightSpec) =>
      runningUpdate(network).mode?.unreachable?.includes(server.name) === true;
    const postponed = dueServers(all, previous).filter(isExcluded);
    const servers = all.filter((one) => !postponed.includes(one));
    const due = dueServers(servers, previous);
    const reports = await Promise.all(due.map((spec) => runPreflight(spec, login)));
    const open = openReports(reports);
    const table = open.length === 0 ? "" : `${renderReports(open)}\n`;
    if (worst(reports) === "fail")
      throw new Error(`${table}${countReports(reports)}. Nothing was changed on any server.`);
    if (open.length > 0) logWarning(`${table}${countReports(reports)}`);
    else if (due.length > 0) logProgress(countReports(reports));
    return {
      passed: Object.fromEntries(servers.map((spec) => [spec.server.name, digestOf(spec)])),
      // This makes the next update run the step again.
      ...(postponed.length > 0 && { waiting: [] }),
    } satisfies PreflightResult;
  },
};

/** Returns the servers whose specs differ from those that passed last time. */
export function dueServers(
  servers: readonly PreflightSpec[],
  previous: PreflightResult | undefined,
): readonly PreflightSpec[] {
  return servers.filter((spec) => previous?.passed[spec.server.name] !== digestOf(spec));
}

/** Returns the digest of a server's preflight spec. */
export function digestOf(spec: PreflightSpec): string {
  return createHash("sha256").update(JSON.stringify(spec)).digest("hex").slice(0, 16);
}
