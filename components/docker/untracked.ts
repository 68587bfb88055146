import * as pulumi from "@pulumi/pulumi";
import { stepServer } from "../../src/actions/gates/member.js";
import { networkIdIn } from "../../src/state/applied.js";
import type { StoredResource } from "../../src/state/stored-resource.js";
import type { Plan } from "../../src/topology/model/plan.js";
import { runAction } from "../action.js";
import { currentMode } from "../journal.js";
import { runError } from "../run-error.js";

/**
 * Returns the refusal of an update that would create containers which exist already. A destroy removes containers from
 * the state before the teardown removes them from the servers. Contacts only the servers that get a new container.
 */
export async function untrackedRefusal(
  plan: Plan,
  previous: readonly StoredResource[],
): Promise<Error | undefined> {
  const network = networkIdIn(previous);
  if (!network || currentMode() || !pulumi.runtime.hasEngine() || pulumi.runtime.isDryRun()) return undefined;
  const stored = new Set(previous.filter(({ type }) => type.endsWith(":Container")).map(({ name }) => name));
  const containers = plan.services
    .filter(({ container }) => !stored.has(container))
    .map(({ server, container }) => ({ server, name: container }));
  const servers = plan.servers
    .filter(({ name }) => containers.some(({ server }) => server === name))
    .map(stepServer);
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
