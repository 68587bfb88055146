/** The server at which an unfinished patch has stopped, for the runs that do not continue there. */

import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { entryOf } from "../../state/journal.js";
import { type OperationRequest, Refused } from "../operation.js";
import { releaseVolumes } from "./docker-prune.js";
import { isJobRunning, type JobSite } from "./job.js";

/** The part of a patch's journal entry that names that server. */
export interface Position {
  /** The server whose turn it is, and the services that ran there before. */
  readonly current?: { readonly server: string; readonly services: readonly string[] };
}

type Request = Pick<OperationRequest, "journal" | "context">;

function interruptedSite({ journal, context: { plan, connections } }: Request): JobSite | undefined {
  const current = entryOf<Position>(journal, "patch")?.facts.current;
  const server = plan.servers.find(({ name }) => name === current?.server);
  return server && { stack: plan.stack, server, connections };
}

/**
 * The command outlives a killed patch and its lease, and may still prune volumes, restart Docker or reboot. A server that
 * does not respond passes, because a patch is also given up when its server is lost.
 * @throws Refused while the command runs
 */
export async function requireCommandEnded(request: Request): Promise<void> {
  const site = interruptedSite(request);
  if (site && (await isJobRunning(site).catch(() => false)))
    throw new Refused(
      `${site.server.name}: the command of the unfinished patch is still running. Wait until it has ended, or end it on the server`,
    );
}

/** Returns the phase that cleans up that server, if there is one. @throws Refused while the command runs */
export async function leaveServer(request: Request) {
  await requireCommandEnded(request);
  const site = interruptedSite(request);
  if (!site) return [];
  const run = () =>
    releaseVolumes(site).catch((error: unknown) =>
      logProgress(
        `warning: the containers whose names end in -held remain on ${site.server.name}, so remove them when it is back: ${messageOf(error)}`,
      ),
    );
  return [{ name: "release-volumes", run } as const];
}
