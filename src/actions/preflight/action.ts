import { createHash } from "node:crypto";
import { logProgress, logWarning } from "../../runtime/scope.js";
import type { Waiting } from "../../state/actions.js";
import type { Action } from "../action.js";
import type { PullLogin } from "../images/pull-login.js";
import { runningUpdate } from "../running-update.js";
import type { PreflightSpec } from "../specs.js";
import { countReports, openReports, type PreflightReport, renderReports, worst } from "./report.js";
import { engineChecks, runPreflights } from "./run.js";

/** The servers that passed, each with the digest of its spec. The next run checks only specs that differ. */
export interface PreflightResult extends Waiting {
  readonly passed: Readonly<Record<string, string>>;
  /** The servers whose checks of the engine could not run. {@link enginePreflight} makes up for them. */
  readonly unchecked?: readonly string[];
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
    const reports = await runPreflights(due, login);
    requirePassed(reports, "Nothing was changed on any server.");
    const unchecked = servers
      .map(({ server }) => server.name)
      .filter((name) => {
        const rows = reports.find(({ server }) => server === name)?.rows;
        return rows
          ? rows.some(({ verdict }) => verdict === "not checked")
          : previous?.unchecked?.includes(name);
      });
    return {
      passed: Object.fromEntries(servers.map((spec) => [spec.server.name, digestOf(spec)])),
      ...(unchecked.length > 0 && { unchecked }),
      // This makes the next update run the action again.
      ...(postponed.length > 0 && { waiting: [] }),
    } satisfies PreflightResult;
  },
};

/** Runs the checks of the engine on a server that the stack has just prepared. */
export const enginePreflight: Action<PreflightSpec, { readonly login?: PullLogin }> = {
  async run(spec, { login }) {
    const reports = (await runPreflights([spec], login)).map(({ server, rows }) => ({
      server,
      rows: rows.filter(({ check }) => ["ssh", "engine", "docker API", ...engineChecks].includes(check)),
    }));
    requirePassed(
      reports,
      `Docker Engine is ready on ${spec.server.name}, but no container was started there.`,
    );
  },
};

/** Logs the rows that need attention. @throws Error with these rows, if one has failed */
function requirePassed(reports: readonly PreflightReport[], consequence: string): void {
  const open = openReports(reports);
  const text = `${open.length === 0 ? "" : `${renderReports(open)}\n`}${countReports(reports)}`;
  if (worst(reports) === "fail") throw new Error(`${text}. ${consequence}`);
  if (worst(reports) === "warn") logWarning(text);
  else if (reports.length > 0) logProgress(text);
}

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
