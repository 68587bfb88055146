import { healFaults, makeFault } from "../../lab/faults/index.js";
import { changed } from "../../test/e2e/support/hosts.js";
import { summaryText } from "../bed.js";
import type { Trial } from "../trial.js";
import { underLoad } from "../under-load.js";

const name = "host-down";
/** Runs a broker and one of Org5's peers. The other peer runs on b3. */
const host = "b4";
const peers = ["bar.org5.example.com", "foo27.org5.example.com"];

export const hostDown: Trial = {
  name,
  title: "a host is down during an update of two peers, one of which runs on it",
  holds: "the error names the host, the other peer is unchanged, service continues; the re-run updates both",
  starts: "network",
  bed: "kafka",
  async run(stage) {
    const { bed, findings } = stage;
    await underLoad(name, stage, async (load) => {
      const before = await bed.containers();
      await makeFault(bed.lab, "stop", [host], {});
      await bed.configure((config) => {
        const organization = config["consortium:fabric"].organizations.Org5;
        if (organization)
          organization.peers = {
            foo27: { server: "b3", logLevel: "warning" },
            bar: { server: host, logLevel: "warning" },
          };
      });
      const { code, stdout, stderr } = await bed.stack.pulumi(
        ...["up", "--yes", "--skip-preview", "--non-interactive", "--stack", bed.stack.name],
      );
      const text = stdout + stderr;
      findings.expect(code !== 0, "the update succeeded without the host");
      const told = text.split("\n").find((line) => /\bb4\b.*does not answer/.test(line));
      findings.expect(told !== undefined, `the output does not report ${host} as unreachable`);
      findings.note(`error: ${told?.trim().replaceAll(/\s+/g, " ").slice(0, 240) ?? "-"}`);
      await load.commits(4, 180);
      await healFaults(bed.lab, [host]);
      const touched = changed(before, await bed.containers());
      findings.expect(touched.length === 0, `the refused update changed ${touched.join(", ")}`);
      const { text: after } = await bed.up();
      const made = changed(before, await bed.containers());
      findings.expect(made.join() === peers.join(), `the re-run recreated: ${made.join(", ")}`);
      findings.rerun(`${summaryText(after)}; recreated: ${made.join(", ")}`);
      await bed.whole();
    });
    await bed.configure();
    await bed.up();
  },
};
