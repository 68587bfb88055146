import * as pulumi from "@pulumi/pulumi";
import { actionServer } from "../../src/actions/gates/member.js";
import type { Status } from "../../src/state/status.js";
import type { Plan } from "../../src/topology/plan/model/plan.js";
import { runAction } from "../action.js";
import { currentMode } from "../journal.js";
import { runError } from "../run-error.js";

/**
 * Returns the refusal of an update that would create containers which exist already. A destroy removes containers from
 * the state before the teardown removes them from the servers. Contacts only the servers that get a new container.
 */
export async function untrackedRefusal(plan: Plan, previous: Status): Promise<Error | undefined> {
  const network = previous.networkId;
  if (!network || currentMode() || !pulumi.runtime.hasEngine() || pulumi.runtime.isDryRun()) return undefined;
  const containers = plan.services
    .filter(({ container }) => !previous.workloads.has(container))
    .map(({ server, container }) => ({ server, name: container }));
  const servers = plan.servers
    .filter(({ name }) => containers.some(({ server }) => server === name))
    .map(actionServer);
  if (servers.length === 0) return undefined;
  const found = await runAction({ action: "untracked-containers", spec: { network, servers, containers } });
  if (found.length === 0) return undefined;
  return runError(
    [
      "pulumi up changes no service, because an interrupted update or destroy has left containers that the state lacks:",
      ...found.map((one) => `  ${one}`),
      `To keep the network, remove them, so that pulumi up recreates them with their data: npx consortium recover update --stack ${pulumi.getStack()}`,
      "To finish an interrupted pulumi destroy instead, run it again.",
    ].join("\n"),
  );
}
