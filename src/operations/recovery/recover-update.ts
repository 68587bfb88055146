import { ConnectionPool } from "../../runtime/connection-pool.js";
import type { SshHost } from "../../runtime/host.js";
import { scaled } from "../../runtime/limits.js";
import { rootShell } from "../../runtime/shell.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { retainImagesInUse, withoutPendingOperations } from "../../state/edits.js";
import type { StateExport } from "../../state/export.js";
import { hasPendingOperations, limitedTo } from "../../state/export.js";
import { unfinishedIn, withJournal } from "../../state/journal.js";
import type { PhaseName } from "../../state/phases.js";
import { networkOf, statusIn } from "../../state/status.js";
import { markerHashOf } from "../../topology/health/drift/marker.js";
import { UsageError } from "../errors.js";
import type { Labelled } from "../inspect/labelled.js";
import { listLabelled, removeLabelled } from "../inspect/labelled.js";
import type { Orphans } from "../inspect/orphans.js";
import { orphans } from "../inspect/orphans.js";
import {
  type OperationPhase,
  type OperationRequest,
  operation,
  Refused,
  reachableQuorums,
} from "../operation.js";
import { requireCommandEnded } from "../patch/interrupted.js";
import { acceptStaleState, readCurrentState } from "../stack/current-state.js";
import { callBackend, streamPulumi } from "../stack/pulumi.js";
import type { StackRef } from "../stack/stack-ref.js";
import { editState, exportState } from "../stack/state.js";
import { observeUpdate } from "../stack/state-lock.js";
import { joinLines, listText } from "../text/lines.js";

/** Cleans up after a killed update. Any operation may have run that update. */
export const recoverUpdateOperation = operation("recover update", {
  async observe({ stackRef, observed, context, journal, accepted }: OperationRequest) {
    const { plan } = context;
    // The containers that protect that server's volumes count as orphans.
    await requireCommandEnded({ journal, context });
    const isStale = accepted.includes("stale-state");
    const state = await (isStale ? exportState(observed) : readCurrentState(observed, plan));
    const update = await observeUpdate(stackRef, state, hasPendingOperations(state));
    if (update?.state === "running")
      throw new Refused(
        `an update or destroy is running${update.holder ? ` (${update.holder})` : ""}. Wait for it, or end it first`,
      );
    const listed = await Promise.allSettled(
      plan.servers.map((one) => Promise.all(kinds.map((kind) => listLabelled(kind, stackRef.label, [one])))),
    );
    const servers = plan.servers.filter((_, index) => listed[index]?.status === "fulfilled");
    const skipped = plan.servers
      .filter((one) => !servers.includes(one))
      .map(({ name }) => name)
      .join(", ");
    const orphansOf = (kind: keyof FoundOrphans) =>
      orphans(
        state,
        kind,
        listed.flatMap((one) => (one.status === "fulfilled" && one.value[kinds.indexOf(kind)]) || []),
      );
    const found = { container: orphansOf("container"), network: orphansOf("network") };
    return { isStale, state, servers, skipped, found };
  },
  procedure({ isStale, state, servers, skipped, found }, { stackRef, context: { plan }, journal }) {
    const warning =
      skipped &&
      `${skipped} cannot be queried, so the state is not refreshed. Run npx consortium check, and repeat the repair when that passes`;
    const phases: OperationPhase<PhaseName<"recover update">>[] = [
      { name: "unlock", run: () => releaseLock(stackRef) },
      ...kinds.map((kind) => ({
        name: `remove-${kind}s` as const,
        run: () => removeLabelled(kind, found[kind].remove, servers),
      })),
      { name: "prepare", run: () => rerunPreparation(state, servers) },
      // A refresh needs every server. A backup, a revocation and `recover server` must be possible without one.
      skipped
        ? {
            name: "clear-pending",
            run: () => editState(stackRef, withoutPendingOperations),
          }
        : { name: "refresh", run: () => refresh(limitedTo(state, stackRef)) },
    ];
    if (retainImagesInUse(state))
      phases.push({ name: "retain-images", run: () => editState(stackRef, retainImagesInUse) });
    if (networkOf(state) && journal.serial > statusIn(state).journal.serial)
      phases.push({
        name: "copy-journal",
        run: () => editState(stackRef, (current) => withJournal(current, journal, new Date())),
      });
    if (isStale) phases.push({ name: "accept-state", run: () => acceptStaleState(plan, state) });
    return {
      report: reportOf(stackRef, state, found),
      intent: [
        intentText(stackRef, found).trimEnd(),
        ...(warning ? [`warning: ${warning}`] : []),
        ...(isStale
          ? ["  accept this state as current; keys that exist only in a newer state remain lost"]
          : []),
      ],
      audit: {
        removed: kinds
          .flatMap((kind) => found[kind].remove)
          .map(({ server, name }) => `${server}/${name}`)
          .sort(),
      },
      lease: reachableQuorums,
      phases,
      finish: async () =>
        warning
          ? { notice: `the state is unlocked. ${warning}\n`, status: 1 }
          : {
              text: `${stackRef.stack} is repaired; run: ${unfinishedIn(journal)[0]?.next ?? "pulumi up"}\n`,
            },
    };
  },
});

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
    "  release the state lock. Make sure that no update is running",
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
  // Pulumi Cloud fails if no update runs (Pulumi, pkg/backend/httpstate/backend.go). Other backends succeed.
  if (code !== 0 && !/update has already completed|has never been updated/i.test(stderr))
    throw new UsageError(`the state lock could not be released\n${stderr.trim()}`);
}

async function refresh(stackRef: StackRef): Promise<void> {
  await streamPulumi(stackRef, ["refresh", "--yes", "--clear-pending-creates"]);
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
    [...statusIn(state).preparations].flatMap(([server, script]) =>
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
