/** Whether the network can spare a server. */

import { serverOf } from "../../actions/gates/member.js";
import { observeStopImpact } from "../../actions/gates/stop-impact.js";
import { waitOrExplain } from "../../actions/gates/wait-or-explain.js";
import { conditionOf } from "../../runtime/condition.js";
import { channelsOf } from "../../topology/health/availability/channels.js";
import { outagesOfStopping, outageText } from "../../topology/health/availability/evaluate.js";
import type { UnmetCondition } from "../../topology/health/quorum/rules.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import type { CommandContext } from "../command-context.js";

/** What stopping the services of one server would do now. */
export interface ServerImpact {
  /** The outages that no repair would avoid: a text for each quorum or channel. */
  readonly outages: ReadonlyMap<string, string>;
  /** What must be repaired or catch up first. */
  readonly obstacles: readonly UnmetCondition[];
  /** Why some of its services would not start again. */
  readonly unable: readonly string[];
  /** The quorums that it leads. */
  readonly leads: readonly string[];
  /** Whether one of its members is down, so that stopping it costs its quorum nothing. */
  readonly hasFault: boolean;
}

export async function observeImpact(
  server: string,
  services: readonly PlannedService[],
  { plan, clients, runtime }: CommandContext,
): Promise<ServerImpact> {
  const names = services.map(({ name }) => name);
  const selector = `server:${server}`;
  const { quorums, outages } = await observeStopImpact(plan, services, clients, runtime);
  const losing = quorums.filter(({ losses }) => losses.length > 0);
  const avoidable = outages.filter(({ repairFirst }) => repairFirst.length > 0);
  // The planned outages include those of services without a quorum, which are not observed.
  const certain = [...outagesOfStopping(channelsOf(plan), names), ...outages].filter(
    (one) => !avoidable.includes(one),
  );
  const advice = (condition: string) => ({ member: "refused", condition, isAdvice: true as const });
  return {
    outages: new Map([
      ...losing
        .filter(({ isUnavoidable }) => isUnavoidable)
        .map(({ name, losses }) => [name, `without ${selector}, ${name}: ${losses.join("; ")}`] as const),
      ...certain.map((one) => [one.channel, outageText(one, selector)] as const),
    ]),
    obstacles: [
      ...losing
        .filter(({ isUnavoidable }) => !isUnavoidable)
        .flatMap(({ name, losses, down }) => [
          advice(
            `${name}: ${losses.join("; ")}. To accept the outage, first run: npx consortium service stop ${selector} --accept outage`,
          ),
          ...down,
        ]),
      ...avoidable.flatMap((one) => [
        advice(outageText(one, selector)),
        ...one.repairFirst.map(({ service, reason }) => ({ member: service, ...conditionOf(reason) })),
      ]),
    ],
    unable: quorums.flatMap(({ unable }) => unable),
    leads: quorums.flatMap(({ name, leader = "" }) => (names.includes(leader) ? name : [])),
    hasFault: quorums.some(({ down }) => down.some(({ member }) => names.includes(member))),
  };
}

/** The lease keeps the operator from repairing anything meanwhile, so a wait without progress is short. */
const deadlineSeconds = 60;

/**
 * Waits until stopping these services of a server causes only the outages that the operator has confirmed.
 * @throws Error with what to repair
 */
export async function waitUntilSpared(
  server: string,
  services: readonly PlannedService[],
  confirmed: ServerImpact["outages"],
  context: CommandContext,
): Promise<void> {
  const { plan, runtime } = context;
  await waitOrExplain(
    {
      title: `the network cannot spare ${server}, so nothing was stopped there`,
      goal: `the network can spare ${server}`,
      again: "run the patch again",
      deadlineSeconds,
      watched: plan.services.map((service) => ({ ...service, server: serverOf(plan, service) })),
      async probe() {
        const { outages, obstacles } = await observeImpact(server, services, context);
        const unconfirmed = [...outages]
          .filter(([subject]) => !confirmed.has(subject))
          .map(([, text]) => ({
            member: "not confirmed",
            condition: `${text}. The plan of the next run announces it`,
          }));
        return { unmet: [...obstacles, ...unconfirmed], restarts: {} };
      },
    },
    runtime,
  );
}
