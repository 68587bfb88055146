import type { Step } from "../step.js";
import { answerOf, callOf } from "./calls.js";
import { committedOn } from "./lifecycle.js";
import { OrganizationClient } from "./organization-client.js";
import { atEach, heightOf } from "./peers.js";
import type { Secrets, SmokeSpec } from "./specs.js";
import { type Target, targetsIn } from "./targets.js";
import { until } from "./wait.js";

/**
 * Runs a read-only end-to-end check: all peers have the same height and chaincode definitions, and return the same
 * responses.
 */
export const smoke: Step<SmokeSpec, Secrets> = {
  run(spec, secrets) {
    return OrganizationClient.use(spec.place, secrets, async (client) => {
      const targets = spec.organizations.flatMap(targetsIn);
      const height = await sameHeight(client, targets, spec.channel);
      const answers: Record<string, Record<string, string>> = {};
      for (const { name, sequence, check } of spec.chaincodes) {
        await definitionKnown(client, targets, spec.channel, name, sequence);
        if (!check) continue;
        const given = await atEach(targets, (target) =>
          answerOf(client, target, callOf(spec.channel, name, check)),
        );
        refuseDifference(client, name, given);
        answers[name] = given;
      }
      return { height, answers };
    });
  },
};

/** Waits until every peer reaches the greatest height observed in the first query. */
async function sameHeight(
  client: OrganizationClient,
  targets: readonly Target[],
  channel: string,
): Promise<number> {
  let goal = 0;
  return until(client.deadline, `all peers of ${channel} to have the same blocks`, async () => {
    const heights = await atEach(targets, async (one) => (await heightOf(client, one, channel)) ?? 0);
    goal ||= Math.max(...Object.values(heights));
    const behind = Object.entries(heights).filter(([, height]) => height < goal);
    if (behind.length === 0 && goal > 0) return { done: goal };
    return { instead: behind.map(([name, height]) => `${name} at ${height} of ${goal}`).join(", ") };
  });
}

async function definitionKnown(
  client: OrganizationClient,
  targets: readonly Target[],
  channel: string,
  name: string,
  sequence: number,
): Promise<void> {
  const definitions = await atEach(targets, (target) => committedOn(client, target, channel, name));
  for (const [peer, known] of Object.entries(definitions))
    if (known?.sequence !== sequence)
      throw client.error(
        `${peer} has ${name} at sequence ${known?.sequence ?? "none"}, but the stack file specifies ${sequence}`,
        "run pulumi up; if a newer definition was committed outside this stack, set that sequence",
      );
}

/** Checks whether the responses to the same query differ. */
export function differing(answers: Readonly<Record<string, string>>): boolean {
  return new Set(Object.values(answers)).size > 1;
}

function refuseDifference(
  client: OrganizationClient,
  name: string,
  answers: Readonly<Record<string, string>>,
): void {
  if (!differing(answers)) return;
  const lines = Object.entries(answers).map(([peer, answer]) => `${peer}: ${answer}`);
  throw client.error(`peers return different responses for ${name}`, ...lines);
}
