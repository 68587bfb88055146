import type { RestartReport } from "../../ops/restart.js";
import { changed, type Seen } from "../../test/e2e/support/hosts.js";
import { summaryText } from "../bed.js";
import type { BedName } from "../beds.js";
import { type Edit, otherLogLevel } from "../edits.js";
import type { Trial } from "../trial.js";
import { underLoad } from "../under-load.js";

/** Returns a scenario whose configuration change replaces the containers of exactly one role. */
function rolled(name: string, on: BedName, role: string, words: string, edit: Edit): Trial {
  return {
    name,
    title: `a configuration change replaces all ${words} under load`,
    holds: "nothing is lost, members are replaced one at a time, and the next update has no changes",
    starts: "network",
    bed: on,
    async run(stage) {
      const { bed, findings } = stage;
      const members = (await bed.plan()).services.filter((one) => one.role === role).map((one) => one.name);
      const before = await bed.containers();
      findings.note(`initially created in parallel: ${creations(before, members)}`);
      await underLoad(name, stage, async () => {
        await bed.configure(edit);
        const begun = Date.now();
        const { text } = await bed.up();
        const after = await bed.containers();
        findings.note(`replaced one at a time: ${creations(after, members)}`);
        findings.note(`the update took ${Math.round((Date.now() - begun) / 1000)} s`);
        findings.rerun(`${summaryText(text)}; recreated: ${changed(before, after).join(", ") || "none"}`);
        findings.expect(
          changed(before, after).join() === members.toSorted().join(),
          `replaced: ${changed(before, after).join(", ") || "none"}`,
        );
        await bed.whole();
        await bed.up("--expect-no-changes");
      });
      await bed.configure();
      await bed.up();
    },
  };
}

export const brokersRolled: Trial = rolled("brokers-rolled", "kafka13", "kafka", "brokers", (config) => {
  config["consortium:fabric"].ordering.kafkaProperties = { "num.io.threads": 4 };
});

export const orderersRolled: Trial = rolled(
  "orderers-rolled",
  "kafka13",
  "orderer",
  "orderers",
  otherLogLevel,
);
export const raftOrderersRolled: Trial = rolled(
  "raft-orderers-rolled",
  "raft",
  "orderer",
  "Raft orderers",
  otherLogLevel,
);

export const restartedByVerb: Trial = {
  name: "restarted-by-verb",
  title: "`./consortium restart` of every service under load",
  holds: "nothing is lost, each quorum's leader restarts last, and the next update has no changes",
  starts: "network",
  bed: "kafka13",
  async run(stage) {
    const { bed, findings } = stage;
    await underLoad("restarted-by-verb", stage, async () => {
      const begun = Date.now();
      const { order, restarted } = await bed.stack.consortium<RestartReport>("restart", "*", "--yes");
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
    const { text } = await bed.up("--expect-no-changes");
    findings.rerun(summaryText(text));
  },
};

/** Formats the containers' creation times in order, as seconds after the first. */
function creations(seen: Record<string, Seen>, names: readonly string[]): string {
  const times = names
    .flatMap((name) => {
      const { created } = seen[name] ?? {};
      return created === undefined ? [] : [{ name, created }];
    })
    .sort((one, other) => one.created - other.created);
  const first = times[0]?.created ?? 0;
  return times.map(({ name, created }) => `${name} +${((created - first) / 1000).toFixed(1)} s`).join(", ");
}
