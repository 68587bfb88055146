import { conditionOf, joinConditions } from "../../../runtime/condition.js";
import { pollUntil } from "../../../runtime/poll.js";
import type { SmokeSpec } from "../../../topology/fabric/state/specs.js";
import { adminAction, type OrganizationClient } from "../organization-client.js";
import { callOf, queryChaincodeWithRetry, queryEachPeer, queryPeerHeight } from "../peers.js";
import { type Target, targetsIn } from "../targets.js";
import { queryCommitted } from "./lifecycle.js";

/**
 * Runs a read-only end-to-end check: all peers have the same height and chaincode definitions, and return the same
 * responses.
 */
export const smoke = adminAction(async (client, spec: SmokeSpec) => {
  const targets = spec.organizations.flatMap(targetsIn);
  const height = await waitForSameHeight(client, targets, spec.channel);
  const responses: Record<string, Record<string, string>> = {};
  for (const { name, sequence, check, isWaiting } of spec.chaincodes) {
    const committed =
      spec.shared && targets[0] && (await queryCommitted(client, targets[0], spec.channel, name));
    if (spec.shared && (committed?.sequence !== sequence || isWaiting)) continue;
    await requireDefinition(client, targets, spec.channel, name, sequence);
    if (!check) continue;
    const given = await queryEachPeer(targets, (target) =>
      queryChaincodeWithRetry(client, target, callOf(spec.channel, name, check)),
    );
    requireSameResponses(client, name, given);
    responses[name] = given;
  }
  return { height, answers: responses };
});

/** Waits until every peer reaches the greatest height observed in the first query. */
async function waitForSameHeight(
  client: OrganizationClient,
  targets: readonly Target[],
  channel: string,
): Promise<number> {
  let goal = 0;
  return pollUntil(client.deadline, `all peers of ${channel} to reach the same height`, async () => {
    const heights = await queryEachPeer(
      targets,
      async (one) => (await queryPeerHeight(client, one, channel)) ?? 0,
    );
    goal ||= Math.max(...Object.values(heights));
    const behind = Object.entries(heights).filter(([, height]) => height < goal);
    if (behind.length === 0 && goal > 0) return { done: goal };
    const conditions = behind.map(([name, at]) => conditionOf(`${name} is at `, { at, of: goal }));
    return { observed: joinConditions(conditions, "; ") };
  });
}

async function requireDefinition(
  client: OrganizationClient,
  targets: readonly Target[],
  channel: string,
  name: string,
  sequence: number,
): Promise<void> {
  const definitions = await queryEachPeer(targets, (target) => queryCommitted(client, target, channel, name));
  for (const [peer, known] of Object.entries(definitions))
    if (known?.sequence !== sequence)
      throw client.error(
        `${peer} has ${name} at sequence ${known?.sequence ?? "none"}, but the stack committed sequence ${sequence}`,
        "if a newer definition was committed outside this stack, npx consortium drift shows the remedy",
      );
}

/** Checks whether the responses to the same query differ. */
export function responsesDiffer(responses: Readonly<Record<string, string>>): boolean {
  return new Set(Object.values(responses)).size > 1;
}

function requireSameResponses(
  client: OrganizationClient,
  name: string,
  responses: Readonly<Record<string, string>>,
): void {
  if (!responsesDiffer(responses)) return;
  const lines = Object.entries(responses).map(([peer, response]) => `${peer}: ${response}`);
  throw client.error(`peers return different responses for ${name}`, ...lines);
}
