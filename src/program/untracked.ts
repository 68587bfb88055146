import * as pulumi from "@pulumi/pulumi";
import { actionServer } from "../actions/gates/member.js";
import { runAction } from "./action.js";
import { runError } from "./run-error.js";
import type { Stack } from "./stack.js";

/**
 * Refuses an update that would create containers which exist already. A destroy removes containers from
 * the state before the teardown removes them from the servers. Contacts only the servers that get a new container.
 */
export async function noUntrackedContainers({ plan, previous, mode }: Stack): Promise<void> {
  const network = previous.networkId;
  if (!network || mode.operation || !mode.isLive) return;
  const containers = plan.services
    .filter(({ container }) => !previous.workloads.has(container))
    .map(({ server, container }) => ({ server, name: container }));
  const servers = plan.servers
    .filter(({ name }) => containers.some(({ server }) => server === name))
    .map(actionServer);
  if (servers.length === 0) return;
  const found = await runAction({ action: "untracked-containers", spec: { network, servers, containers } });
  if (found.length === 0) return;
  throw runError(
    [
      "pulumi up changes no service, because an interrupted update or destroy has left containers that the state lacks:",
      ...found.map((one) => `  ${one}`),
      `To keep the network, remove them, so that pulumi up recreates them with their data: npx consortium recover update --stack ${pulumi.getStack()}`,
      "To finish an interrupted pulumi destroy instead, run it again.",
    ].join("\n"),
  );
}
