import type { SshHost } from "../../runtime/host.js";
import { rootShell } from "../../runtime/shell.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { dial } from "../../runtime/ssh/index.js";
import { markerHashOf } from "../../topology/drift/marker.js";
import { UsageError } from "../cli-command.js";
import type { Change, CliCommand } from "../command.js";
import { acceptStaleState, readCurrentState } from "../operations/current-state.js";
import { listStackBridges, listStackContainers, removeLabelled } from "../operations/labelled.js";
import { type Orphans, orphans, stuckImageDeletes } from "../operations/orphans.js";
import { attemptPulumi, runPulumi } from "../operations/pulumi.js";
import { exportState, importState, loadPlan, type StackRef } from "../operations/stack-ref.js";
import { nameIn, networkOf, type StateExport } from "../operations/state.js";
import { revealSecrets } from "../operations/state-secrets.js";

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
  ./consortium repair --stack dev
  ./consortium repair --file Pulumi.prod.yaml --stack prod --yes --json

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
  async run({ place, options }) {
    const plan = await loadPlan(place);
    const { servers } = plan;
    const state = await (options.acceptStaleState ? exportState(place) : readCurrentState(place, plan));
    const [containers, bridges] = await Promise.all([
      listStackContainers(place.label, servers),
      listStackBridges(place.label, servers),
    ]);
    const found: FoundOrphans = {
      container: orphans(state, "container", containers),
      network: orphans(state, "network", bridges),
    };
    process.stderr.write(intentText(place, found));
    const { acceptStaleState: accepted = false } = options;
    if (accepted)
      process.stderr.write(
        "  accept this state as current; keys that exist only in a newer state remain lost\n",
      );
    const removed = [...found.container.remove, ...found.network.remove].map(
      ({ server, name }) => `${server}/${name}`,
    );
    const report = reportOf(place, state, found);
    const change: Change = {
      audit: { removed, ...(accepted ? { staleState: "accepted" } : {}) },
      async apply() {
        await releaseLock(place);
        await removeLabelled("container", found.container.remove, servers);
        await removeLabelled("network", found.network.remove, servers);
        await rerunPreparation(state, servers);
        await refresh(place);
        if (stuckImageDeletes(state).length > 0) await retainImagesInUse(place);
        if (accepted) await acceptStaleState(plan, state);
        return { report, text: `${place.stack} is repaired; run: pulumi up\n` };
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
function intentText(place: Pick<StackRef, "stack">, found: FoundOrphans): string {
  return [
    `stack ${place.stack}:`,
    "  release the state lock",
    ...kinds.flatMap((kind) =>
      found[kind].remove.map(({ server, name }) => `  remove ${kindNames[kind]} ${name} on ${server}`),
    ),
    ...(found.container.remove.length === 0 ? ["  no container to remove"] : []),
    ...kinds.flatMap((kind) =>
      found[kind].leave.map(
        ({ found: { server, name }, reason }) => `  skip ${kindNames[kind]} ${name} on ${server}: ${reason}`,
      ),
    ),
    "  rerun the server preparation script on every server",
    "  refresh the state and clear pending create operations",
    "",
  ].join("\n");
}

async function releaseLock({ stack, folder }: StackRef): Promise<void> {
  const { code, stderr } = await attemptPulumi(["cancel", "--yes", "--non-interactive"], {
    folder,
    timeoutSeconds: 120,
    stack,
  });
  if (code !== 0 && !/not (currently )?locked|no (active )?update|not being updated/i.test(stderr))
    throw new UsageError(`the state lock could not be released\n${stderr.trim()}`);
}

async function refresh({ stack, folder }: StackRef): Promise<void> {
  await runPulumi(
    ["refresh", "--yes", "--clear-pending-creates", "--non-interactive", "--suppress-outputs"],
    {
      stack,
      folder,
      onLine: (line) => process.stderr.write(`  ${line}\n`),
    },
  );
}

async function retainImagesInUse(place: StackRef): Promise<void> {
  const state = await exportState(place);
  const stuck = stuckImageDeletes(state);
  const resources = (state.deployment?.resources ?? []).map((one) =>
    stuck.includes(one) ? { ...one, retainOnDelete: true } : one,
  );
  await importState(place, { ...state, deployment: { ...state.deployment, resources } });
}

function reportOf({ stack }: StackRef, state: StateExport, found: FoundOrphans) {
  // Container entries have no `kind`, for backward compatibility.
  const kindOf = (kind: keyof FoundOrphans) => (kind === "container" ? {} : { kind });
  return {
    stack,
    network: networkOf(state) ?? null,
    removed: kinds.flatMap((kind) =>
      found[kind].remove.map(({ server, name }) => ({ ...kindOf(kind), server, name })),
    ),
    left: kinds.flatMap((kind) =>
      found[kind].leave.map(({ found: { server, name }, reason }) => ({
        ...kindOf(kind),
        server,
        name,
        reason,
      })),
    ),
  };
}

/** Timeout of the preparation script when Docker is already installed. */
const prepareSeconds = 180;

/**
 * Returns each server's last applied preparation script. Omits scripts from older releases, which write no marker
 * file. The next `pulumi up` replaces those scripts.
 */
export function preparationScripts({ deployment }: StateExport): ReadonlyMap<string, string> {
  return new Map(
    (deployment?.resources ?? []).flatMap(({ urn, type, inputs }): [string, string][] => {
      const name = nameIn(urn);
      const stdin = revealSecrets(inputs?.stdin);
      return type === "command:remote:Command" &&
        name.endsWith("-prepare") &&
        typeof stdin === "string" &&
        markerHashOf(stdin, "prepare") !== undefined
        ? [[name.slice(0, -"-prepare".length), stdin]]
        : [];
    }),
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
        const connection = await dial(ssh);
        try {
          const { code, stderr } = await connection.exec(rootShell(ssh.user), {
            stdin,
            timeoutSeconds: prepareSeconds,
          });
          if (code !== 0) failures.push(`${name}: exit status ${code}: ${stderr.trim()}`);
        } finally {
          await connection.close();
        }
      } catch (error) {
        failures.push(`${name}: ${messageOf(error)}`);
      }
    }),
  );
  if (failures.length > 0)
    throw new UsageError(
      `the preparation script failed; fix the cause and run the command again\n${failures.map((line) => `  ${line}`).join("\n")}`,
    );
}
