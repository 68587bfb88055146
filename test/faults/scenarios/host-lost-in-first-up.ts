import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { healFaults, injectFault } from "../../../dev/lab/faults/index.js";
import { creatingResource } from "../interrupt.js";
import type { Scenario } from "../scenario.js";
import { artifactDirectory, summaryText } from "../test-environment.js";

const host = "b3";
/** The host stops when this resource's creation starts: ZooKeeper is running and the brokers are bootstrapping. */
const triggerResource = "docker:index:Container faults-kafka";

export const hostLostInFirstUp: Scenario = {
  name: "host-lost-in-first-up",
  title: "a host goes down during the initial deployment",
  holds:
    "the update fails with an error that names the host; once the host is back, a re-run completes the deployment",
  starts: "nothing",
  testEnv: "kafka",
  async run({ testEnv, findings }) {
    await testEnv.reset();
    let down: Promise<unknown> | undefined;
    const begun = Date.now();
    const child = testEnv.stack.spawnPulumi(
      ...["up", "--yes", "--skip-preview", "--non-interactive", "--stack", testEnv.stack.name],
    );
    let text = "";
    const read = (chunk: Buffer) => {
      text += chunk.toString();
      const there = chunk
        .toString()
        .split("\n")
        .some((line) => creatingResource(line)?.startsWith(triggerResource));
      if (there) down ??= injectFault(testEnv.lab, "stop", [host], {});
    };
    child.stdout.on("data", read);
    child.stderr.on("data", read);
    const code = await new Promise<number | null>((resolve) => child.on("close", resolve));
    await down;
    findings.note(`the update exited after ${((Date.now() - begun) / 1000).toFixed(0)} s`);
    findings.expect(down !== undefined, "the fault was never triggered");
    findings.expect(code !== 0, "the update succeeded without the host");
    await writeFile(join(artifactDirectory, "host-lost-in-first-up.log"), text);
    const reported = text
      .split("\n")
      .find((line) => new RegExp(`\\b${host}\\b.*(is unreachable|does not respond)`).test(line));
    findings.expect(reported !== undefined, `the output does not report ${host} as unreachable`);
    findings.note(`error: ${reported?.trim().slice(0, 200) ?? "-"}`);
    await healFaults(testEnv.lab, [host]);
    const done = await testEnv.up("--refresh");
    findings.rerun(summaryText(done.text));
    await testEnv.waitUntilHealthy();
    await testEnv.stack.consortium("ledger", "verify", "--write", "--org", "Org1");
    await testEnv.up("--expect-no-changes");
    findings.note("all peers returned the result of a test transfer; the next update had no changes");
  },
};
