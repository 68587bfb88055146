import { ConnectionPool } from "../../runtime/connection-pool.js";
import type { SshHost } from "../../runtime/host.js";
import { scaled } from "../../runtime/limits.js";
import { logProgress } from "../../runtime/scope.js";
import { rootShell } from "../../runtime/shell.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import {
  limitedTo,
  networkOf,
  preparationsIn,
  resourcesOf,
  type StateExport,
  withChanges,
} from "../../state/export.js";
import { markerHashOf } from "../../topology/drift/marker.js";
import { UsageError } from "../cli-command.js";
import type { Change, CliCommand } from "../command.js";
import { acceptStaleState, readCurrentState } from "../operations/current-state.js";
import { type Labelled, listLabelled, removeLabelled } from "../operations/inspect/labelled.js";
import { type Orphans, orphans, stuckImageDeletes } from "../operations/inspect/orphans.js";
import { callBackend, runPulumi } from "../operations/pulumi.js";
import { editState, exportState, loadPlan, type StackRef } from "../operations/stack-ref.js";
import { joinLines, listText } from "../output/output.js";

const details = `
If an update is killed, it can leave the Pulumi state locked. It can also leave orphaned containers, which are not in
the state and cause name conflicts in the next pulumi up. This command does the following:

  1. Compares the stack's containers on all servers with the state.
  2. Shows the planned changes and prompts for confirmation.
  3. Releases the state lock (pulumi cancel).
  4. Removes this stack's orphaned containers, orphaned Docker networks and temporary admin containers.
     Orphans of another stack of the same name are listed but not removed. Volumes are never removed.
  5. Reruns the server preparation script, which restores each server's ownership record, registry certificate and
     marker files.
  6. Runs pulumi refresh and clears pending create operations. Also clears pending deletes for images that are in use.

On Kubernetes, only steps 3 and 6 are needed, because the next update adopts orphaned objects.

The command fails if the state predates the network's last update. See "Stale state" in docs/guides/troubleshooting.md.

Before you run this command, make sure that no other Pulumi process is using the stack. Afterwards, run pulumi up.

Examples:
  npx consortium repair --stack dev
  npx consortium repair --file Pulumi.prod.yaml --stack prod --yes --json

Exit status:
  0  success
  1  a precondition failed
  2  a server or the Pulumi state could not be queried`;

export const repair: CliCommand<{ readonly acceptStaleState?: true }> = {
  name: "repair",
  summary: "Repair a stack after an interrupted update",
  description: "Repair a stack after an interrupted update, so that pulumi up can continue.",
  details,
  needs: "stack",
  configure: (command) =>
    command.option(
      "--accept-stale-state",
      "continue even if the Pulumi state is out of date (removes containers that are not in the state)",
    ),
  dryRun: "show the planned changes without applying them",
  json: "print the result as JSON {stack, network, removed, left}; progress goes to stderr",
  async run({ stackRef, options }) {
    const plan = await loadPlan(stackRef);
    const { servers } = plan;
    const state = await (options.acceptStaleState ? exportState(stackRef) : readCurrentState(stackRef, plan));
    const [containers, bridges] = await Promise.all([
      listLabelled("container", stackRef.label, servers),
      listLabelled("network", stackRef.label, servers),
    ]);
    const found: FoundOrphans = {
      container: orphans(state, "container", containers),
      network: orphans(state, "network", bridges),
    };
    const { acceptStaleState: accepted = false } = options;
    process.stderr.write(intentText(stackRef, found));
    if (accepted)
      logProgress("  accept this state as current; keys that exist only in a newer state remain lost");
    const removed = [...found.container.remove, ...found.network.remove].map(
      ({ server, name }) => `${server}/${name}`,
    );
    const report = reportOf(stackRef, state, found);
    const change: Change = {
      audit: { removed, ...(accepted ? { staleState: "accepted" } : {}) },
      async apply() {
        await releaseLock(stackRef);
        await removeLabelled("container", found.container.remove, servers);
        await removeLabelled("network", found.network.remove, servers);
        await rerunPreparation(state, servers);
        await refresh(limitedTo(state, stackRef));
        if (stuckImageDeletes(state).length > 0) await editState(stackRef, retainImagesInUse);
        if (accepted) await acceptStaleState(plan, state);
        return { report, text: `${stackRef.stack} is repaired; run: pulumi up\n` };
      },
    };
    return { report, change };
  },
};

/** The orphans of a killed update, by kind. */
type FoundOrphans = Readonly<Record<"container" | "network", Orphans>>;

/** The names used in messages, where "network" alone would mean the blockchain network. */
const kindNames: Readonly<Record<keyof FoundOrphans, string>> = {
  container: "container",
  network: "Docker network",
};
const kinds = ["container", "network"] as const;

/** Formats the planned changes. */
function intentText(stackRef: Pick<StackRef, "stack">, found: FoundOrphans): string {
  return joinLines(
    `stack ${stackRef.stack}:`,
    "  release the state lock",
    kinds.flatMap((kind) =>
      found[kind].remove.map(({ server, name }) => `  remove ${kindNames[kind]} ${name} on ${server}`),
    ),
    found.container.remove.length === 0 && "  no container to remove",
    kinds.flatMap((kind) =>
      found[kind].leave.map(
        ({ found: { server, name }, reason }) => `  skip ${kindNames[kind]} ${name} on ${server}: ${reason}`,
      ),
    ),
    "  rerun the server preparation script on every server",
    "  refresh the state and clear pending create operations",
  );
}

async function releaseLock(stackRef: StackRef): Promise<void> {
  const { code, stderr } = await callBackend(["cancel", "--yes"], stackRef);
  if (code !== 0 && !/not (currently )?locked|no (active )?update|not being updated/i.test(stderr))
    throw new UsageError(`the state lock could not be released\n${stderr.trim()}`);
}

async function refresh(stackRef: StackRef): Promise<void> {
  const args = ["refresh", "--yes", "--clear-pending-creates", "--non-interactive", "--suppress-outputs"];
  await runPulumi(args, { ...stackRef, onLine: (line) => logProgress(`  ${line}`) });
}

function retainImagesInUse(state: StateExport): StateExport {
  return withChanges(state, stuckImageDeletes(state), { retainOnDelete: true });
}

function reportOf({ stack }: StackRef, state: StateExport, found: FoundOrphans) {
  const entry = (kind: keyof FoundOrphans, { server, name }: Labelled) => ({ kind, server, name });
  return {
    stack,
    network: networkOf(state) ?? null,
    removed: kinds.flatMap((kind) => found[kind].remove.map((one) => entry(kind, one))),
    left: kinds.flatMap((kind) =>
      found[kind].leave.map((one) => ({ ...entry(kind, one.found), reason: one.reason })),
    ),
  };
}

/** Timeout of the preparation script when Docker is already installed. */
const prepareSeconds = scaled(180);

/** Returns each server's last applied preparation script. Omits a script that writes no marker file. */
export function preparationScripts(state: StateExport): ReadonlyMap<string, string> {
  return new Map(
    preparationsIn(resourcesOf(state)).flatMap(({ server, script }) =>
      script !== undefined && markerHashOf(script, "prepare") !== undefined ? [[server, script]] : [],
    ),
  );
}

/**
 * Reruns the idempotent preparation script on all servers in parallel.
 * @throws UsageError when it fails on a server; the other servers are still prepared.
 */
async function rerunPreparation(state: StateExport, servers: readonly SshHost[]): Promise<void> {
  const scripts = preparationScripts(state);
  const failures: string[] = [];
  await Promise.all(
    servers.map(async ({ name, ssh }) => {
      const stdin = scripts.get(name);
      if (stdin === undefined) return;
      try {
        const { code, stderr } = await ConnectionPool.during(async (connections) => {
          const connection = await connections.to({ name, ssh });
          return connection.exec(rootShell(ssh.user), { stdin, timeoutSeconds: prepareSeconds });
        });
        if (code !== 0) failures.push(`${name}: exit status ${code}: ${stderr.trim()}`);
      } catch (error) {
        failures.push(`${name}: ${messageOf(error)}`);
      }
    }),
  );
  if (failures.length > 0)
    throw new UsageError(
      listText("the preparation script failed; fix the cause and run the command again", failures),
    );
}
