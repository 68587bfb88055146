import type { ServiceResult } from "../../../src/operations/power/power.js";
import type { RestartPlan } from "../../../src/operations/power/rolling-restart.js";
import { changedContainers, type ObservedContainer } from "../../e2e/support/hosts.js";
import { changeOrdererLogLevel, type Edit } from "../edits.js";
import type { EnvironmentName } from "../environments.js";
import type { Scenario } from "../scenario.js";
import { summaryText } from "../test-environment.js";
import { underLoad } from "../under-load.js";

/** Returns a scenario whose configuration change replaces the containers of exactly one role. */
function rollingUpdateScenario(
  name: string,
  on: EnvironmentName,
  role: string,
  words: string,
  edit: Edit,
): Scenario {
  return {
    name,
    title: `a configuration change replaces all ${words} under load`,
    holds: "nothing is lost, members are replaced one at a time, and the next update has no changes",
    starts: "network",
    testEnv: on,
    async run(stage) {
      const { testEnv, findings } = stage;
      const members = (await testEnv.plan()).services
        .filter((one) => one.role === role)
        .map((one) => one.name);
      const before = await testEnv.containers();
      findings.note(`initially created in parallel: ${formatCreationTimes(before, members)}`);
      await underLoad(name, stage, async () => {
        await testEnv.configure(edit);
        const begun = Date.now();
        const { text } = await testEnv.up();
        const after = await testEnv.containers();
        findings.note(`replaced one at a time: ${formatCreationTimes(after, members)}`);
        findings.note(`the update took ${Math.round((Date.now() - begun) / 1000)} s`);
        findings.rerun(
          `${summaryText(text)}; recreated: ${changedContainers(before, after).join(", ") || "none"}`,
        );
        findings.expect(
          changedContainers(before, after).join() === members.toSorted().join(),
          `replaced: ${changedContainers(before, after).join(", ") || "none"}`,
        );
        await testEnv.waitUntilHealthy();
        await testEnv.up("--expect-no-changes");
      });
      await testEnv.configure();
      await testEnv.up();
    },
  };
}

export const brokersRolled: Scenario = rollingUpdateScenario(
  "brokers-rolled",
  "kafka13",
  "kafka",
  "brokers",
  (config) => {
    config["consortium:fabric"].ordering.kafkaProperties = { "num.io.threads": 4 };
  },
);

export const orderersRolled: Scenario = rollingUpdateScenario(
  "orderers-rolled",
  "kafka13",
  "orderer",
  "orderers",
  changeOrdererLogLevel,
);
export const raftOrderersRolled: Scenario = rollingUpdateScenario(
  "raft-orderers-rolled",
  "raft",
  "orderer",
  "Raft orderers",
  changeOrdererLogLevel,
);

export const restartedByCommand: Scenario = {
  name: "restarted-by-command",
  title: "`npx consortium service restart` restarts every service under load",
  holds: "nothing is lost, each quorum's leader restarts last, and the next update has no changes",
  starts: "network",
  testEnv: "kafka13",
  async run(stage) {
    const { testEnv, findings } = stage;
    await underLoad("restarted-by-command", stage, async () => {
      const begun = Date.now();
      const { order, restarted } = await testEnv.stack.consortium<
        RestartPlan & { restarted: ServiceResult[] }
      >("service", "restart", "*", "--yes");
      findings.note(
        `order: ${order.map(({ service, reason }) => `${service} (${reason})`).join(", ")}; ${Math.round((Date.now() - begun) / 1000)} s`,
      );
      findings.expect(
        restarted.length === order.length,
        `${restarted.length} of ${order.length} were restarted`,
      );
      for (const { service, quorum } of order.filter(({ reason }) => /leader|controller/.test(reason)))
        findings.expect(
          service === order.findLast((one) => one.quorum === quorum)?.service,
          `${service} leads ${quorum} and was not restarted last`,
        );
    });
    const { text } = await testEnv.up("--expect-no-changes");
    findings.rerun(summaryText(text));
  },
};

/** Formats the containers' creation times in order, as seconds after the first. */
function formatCreationTimes(observed: Record<string, ObservedContainer>, names: readonly string[]): string {
  const times = names
    .flatMap((name) => {
      const { created } = observed[name] ?? {};
      return created === undefined ? [] : [{ name, created }];
    })
    .sort((one, other) => one.created - other.created);
  const first = times[0]?.created ?? 0;
  return times.map(({ name, created }) => `${name} +${((created - first) / 1000).toFixed(1)} s`).join(", ");
}
