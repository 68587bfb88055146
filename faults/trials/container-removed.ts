import type { DriftReport } from "../../ops/drift.js";
import { changed, onHost } from "../../test/e2e/support/hosts.js";
import { summaryText } from "../bed.js";
import type { BedName } from "../beds.js";
import type { Trial } from "../trial.js";
import { underLoad } from "../under-load.js";

function containersRemoved(name: string, on: BedName, services: readonly string[], words: string): Trial {
  return {
    name,
    title: `the containers of ${words} are removed manually under load`,
    holds: "drift reports them; up --refresh recreates both with their data, without a join or install",
    starts: "network",
    bed: on,
    async run(stage) {
      const { bed, findings } = stage;
      await underLoad(name, stage, async (load) => {
        const before = await bed.containers();
        const removed = await Promise.all(services.map((service) => bed.service(service)));
        for (const { server, container } of removed)
          await onHost(server, `docker rm -fv ${container} >/dev/null`);
        const { code, stdout, stderr } = await bed.stack.ask("drift");
        findings.expect(code === 1, `drift: exit status ${code} ${stderr.slice(-400)}`);
        if (code !== 2) {
          const { drift } = JSON.parse(stdout) as DriftReport;
          for (const { container } of removed)
            findings.expect(
              drift.some((one) => one.kind === "container" && one.name === container),
              `drift does not report ${container}`,
            );
          const told = drift.map(
            ({ server, kind, name: what, found }) => `${server} ${kind} ${what}: ${found}`,
          );
          findings.note(`drift reports: ${told.join("; ")}`);
        }
        await load.commits(1, 120);
        const { text } = await bed.up("--refresh");
        const made = changed(before, await bed.containers());
        findings.expect(made.join() === services.toSorted().join(), `recreated: ${made.join(", ")}`);
        findings.expect(
          !/mychannel-(join|channel|mycc-install)\S* (creating|updating)/.test(text),
          "a peer was joined or a chaincode installed again",
        );
        findings.rerun(`${summaryText(text)}; recreated: ${made.join(", ")}`);
        await bed.whole();
        const after = await bed.stack.ask("drift");
        findings.expect(after.code === 0, `drift afterwards: ${after.stdout.slice(0, 800)}`);
      });
      await bed.up("--expect-no-changes");
    },
  };
}

export const containerRemoved: Trial = containersRemoved(
  "container-removed",
  "kafka",
  ["kafka3", "bar.org5.example.com"],
  "a broker and a peer",
);
export const raftContainerRemoved: Trial = containersRemoved(
  "raft-container-removed",
  "raft",
  ["orderer1.example.com", "bar.org5.example.com"],
  "a Raft orderer and a peer",
);
