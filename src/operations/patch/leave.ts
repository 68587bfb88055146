/** The server at which an unfinished patch has stopped, for a run that does not continue there. */

import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { CommandContext } from "../command-context.js";
import { Refused } from "../operation.js";
import { releaseVolumes } from "./docker-prune.js";
import { isJobRunning } from "./job.js";

/**
 * Returns the phase that cleans up that server, if the plan has it. A patch is also given up because its server is lost,
 * so the server need not respond.
 * @throws Refused while the command runs there, because it could still prune the volumes
 */
export async function leaveServer(name: string | undefined, { plan, connections }: CommandContext) {
  const server = plan.servers.find((one) => one.name === name);
  if (!server) return [];
  const site = { stack: plan.stack, server, connections };
  if (await isJobRunning(site).catch(() => false))
    throw new Refused(
      `${name}: the command of the unfinished patch is still running. Wait until it has ended, or end it on the server`,
    );
  const run = () =>
    releaseVolumes(site).catch((error: unknown) =>
      logProgress(
        `warning: the containers whose names end in -held remain on ${name}, so remove them when it is back: ${messageOf(error)}`,
      ),
    );
  return [{ name: "release-volumes", run } as const];
}
