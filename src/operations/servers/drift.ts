import { parseProbe, probeScript } from "../../actions/drift/probe.js";
import { interactiveDialPolicy } from "../../runtime/connection-pool.js";
import type { SshHost } from "../../runtime/host.js";
import { rootShell } from "../../runtime/shell.js";
import { dial } from "../../runtime/ssh/index.js";
import { waitingFor } from "../../runtime/waiting.js";
import type { StateExport } from "../../state/export.js";
import { serverDrift } from "../../topology/health/drift/compare.js";
import type { ActualServer, Desired } from "../../topology/health/drift/types.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { byName } from "../../topology/plan/names.js";
import type { FailedQuery, TargetDrift } from "../command-hooks.js";
import { desiredFromState } from "../inspect/drift-desired.js";
import { intendedStops } from "../stack/current-state.js";
import { firstLine } from "../text/lines.js";

/** Compares the servers with a state whose secrets are in plain text. */
export async function detectServerDrift(plan: Plan, state: StateExport): Promise<TargetDrift> {
  const desired = desiredFromState(plan.stack, state);
  const intended = await intendedStops(plan, state);
  const known = new Map(plan.servers.map((server) => [server.name, server]));
  const expected = serversOf(desired);
  const seen: Record<string, ActualServer> = {};
  const failedQueries: FailedQuery[] = [];
  await Promise.all(
    expected
      .flatMap((name) => known.get(name) ?? [])
      .map(async (server) => {
        try {
          seen[server.name] = {
            ...(await waitingFor(server.name, observeServer(desired, server))),
            isInOperation: intended.length > 0,
          };
        } catch (error) {
          failedQueries.push({ what: `server ${server.name}`, reason: firstLine(error) });
        }
      }),
  );
  const forgotten = expected
    .filter((name) => !known.has(name))
    .map((name) => ({
      what: `server ${name}`,
      reason: `the server is no longer in the stack file; run pulumi up to remove it, or npx consortium recover server ${name} if it is permanently lost`,
    }));
  return {
    drift: serverDrift(desired, seen),
    failedQueries: [...failedQueries, ...forgotten],
    skippedChecks: intended,
    running: Object.values(seen)
      .flatMap(({ containers }) => Object.entries(containers))
      .flatMap(([name, { status }]) => (status === "running" ? name.slice(plan.stack.length + 1) : [])),
  };
}

/** Returns the names of the servers that appear in the desired state. */
function serversOf({ containers, images, volumes, hosts }: Desired): string[] {
  const names = [...containers, ...images, ...volumes, ...hosts].map(({ server }) => server);
  return [...new Set(names)].sort(byName);
}

/** Inspects a server with one script. */
async function observeServer(desired: Desired, { name, ssh }: SshHost): Promise<ActualServer> {
  await using connection = await dial(ssh, interactiveDialPolicy);
  const { code, stdout, stderr } = await connection.exec(rootShell(ssh.user), {
    stdin: probeScript(desired, name),
  });
  if (code !== 0) throw new Error(`exit status ${code}: ${stderr.trim().split("\n").slice(-3).join("; ")}`);
  return parseProbe(stdout);
}
