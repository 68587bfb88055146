import { healFaults, injectFault } from "../../../dev/lab/faults/index.js";
import { changedContainers } from "../../e2e/support/hosts.js";
import type { Scenario } from "../scenario.js";
import { summaryText } from "../test-environment.js";
import { underLoad } from "../under-load.js";

const name = "host-down";
/** This host runs a broker and one of Org5's peers. The other peer runs on b3. */
const host = "b4";
const peers = ["bar.org5.example.com", "foo27.org5.example.com"];

export const hostDown: Scenario = {
  name,
  title: "a host is down during an update of two peers, one of which runs on that host",
  holds:
    "the error names the host, the other peer is unchanged, and transactions continue; the re-run updates both peers",
  starts: "network",
  testEnv: "kafka",
  async run(stage) {
    const { testEnv, findings } = stage;
    await underLoad(name, stage, async (load) => {
      const before = await testEnv.containers();
      await injectFault(testEnv.lab, "stop", [host], {});
      await testEnv.configure((config) => {
        const organization = config["consortium:fabric"].organizations.Org5;
        if (organization)
          organization.peers = {
            foo27: { server: "b3", logLevel: "warning" },
            bar: { server: host, logLevel: "warning" },
          };
      });
      const { code, stdout, stderr } = await testEnv.stack.pulumi(
        ...["up", "--yes", "--skip-preview", "--non-interactive", "--stack", testEnv.stack.name],
      );
      const text = stdout + stderr;
      findings.expect(code !== 0, "the update succeeded without the host");
      const reported = text.split("\n").find((line) => /\bb4\b.*does not respond/.test(line));
      findings.expect(reported !== undefined, `the output does not report ${host} as unreachable`);
      findings.note(`error: ${reported?.trim().replaceAll(/\s+/g, " ").slice(0, 240) ?? "-"}`);
      await load.waitForCommits(4, 180);
      await healFaults(testEnv.lab, [host]);
      const touched = changedContainers(before, await testEnv.containers());
      findings.expect(touched.length === 0, `the refused update changed ${touched.join(", ")}`);
      const { text: after } = await testEnv.up();
      const created = changedContainers(before, await testEnv.containers());
      findings.expect(created.join() === peers.join(), `the re-run recreated: ${created.join(", ")}`);
      findings.rerun(`${summaryText(after)}; recreated: ${created.join(", ")}`);
      await testEnv.waitUntilHealthy();
    });
    await testEnv.configure();
    await testEnv.up();
  },
};
