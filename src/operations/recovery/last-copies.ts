import { observe } from "../../actions/gates/observe.js";
import type { Status } from "../../state/status.js";
import { isUp } from "../../topology/health/quorum/health.js";
import { heightsOf } from "../../topology/health/quorum/heights.js";
import { quorumWithClient } from "../command-context.js";
import { ledgersOf } from "../inspect/heights.js";
import { commandHooks } from "../networks.js";
import type { OperationRequest, Refusal } from "../operation.js";

/** Returns a refusal for each volume that holds data of which no running node has a copy. */
export async function lastCopyRefusals(
  volumes: readonly Readonly<Record<"server" | "name", string>>[],
  status: Status,
  request: OperationRequest<unknown>,
): Promise<Refusal[]> {
  const { context } = request;
  const up = await Promise.all(
    ledgersOf(context.plan).map(async (planned) => {
      const quorum = quorumWithClient(planned, context);
      const health = await observe(quorum, context.runtime);
      return quorum.members
        .filter((member) => isUp(member, health))
        .map(({ name }) => [name, heightsOf(health, name)] as const);
    }),
  );
  const running = Object.fromEntries(up.flat());
  const refusals = volumes.map(async (volume) => {
    const found = commandHooks.map(async (hooks) =>
      hooks.members?.unreplicated(request, status, volume, running),
    );
    return lastCopyRefusal(
      volume.name,
      (await Promise.all(found)).flatMap((one) => one ?? []),
    );
  });
  return (await Promise.all(refusals)).flat();
}

/** Refuses to delete what a node or a volume holds, unless the list is empty. */
export function lastCopyRefusal(holder: string, data: readonly string[]): Refusal[] {
  const message = `${holder} may hold the last copy of ${data.join(", ")}. First make sure that another running node has this data`;
  return data.length > 0 ? [{ message, accept: "data-loss" }] : [];
}
