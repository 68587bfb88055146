import { setTimeout as pause } from "node:timers/promises";
import { healFaults, injectFault } from "../../../dev/lab/faults/index.js";
import type { ServiceResult } from "../../../src/operations/power/power.js";
import type { StatusReport } from "../../../src/topology/health/status/report.js";
import { onHost } from "../../e2e/support/hosts.js";
import type { Scenario } from "../scenario.js";
import type { TestEnvironment } from "../test-environment.js";
import { underLoad } from "../under-load.js";

const name = "disk-full";
/** The only host with a dedicated disk. It runs a broker and one of Org5's peers. */
const host = "b4";
/** Time that the disk stays full under load. */
const fullSeconds = 60;

export const diskFull: Scenario = {
  name,
  title: "the disk of a host with a broker and a peer is full for a minute under load",
  holds:
    "status reports the host; nothing is lost; once space is freed, npx consortium service start starts the containers that Docker no longer restarts, the others recover automatically, and a re-run has no changes",
  starts: "network",
  testEnv: "kafka",
  async run(stage) {
    const { testEnv, findings } = stage;
    await underLoad(name, stage, async (load) => {
      await injectFault(testEnv.lab, "disk-full", [host], {});
      const begun = Date.now();
      const { code, report } = await readStatus(testEnv);
      findings.expect(code === 1, `status: exit status ${code}`);
      const disk = report.disks.find((one) => one.server === host && one.level === "bad");
      findings.expect(disk !== undefined, `status does not report the disk of ${host}`);
      const output = report.findings.find(({ level, subject }) => level === "bad" && subject.includes(host));
      findings.note(
        `status after ${((Date.now() - begun) / 1000).toFixed(0)} s: ${output?.subject ?? "-"}: ${output?.message ?? "-"}`,
      );
      await pause(Math.max(0, fullSeconds * 1000 - (Date.now() - begun)));
      const stopped = (await onHost(host, "docker ps -a --format '{{.Names}} {{.Status}}'"))
        .split("\n")
        .filter((line) => /Restarting|Exited|unhealthy|Up \d+ seconds/.test(line));
      findings.note(`affected containers: ${stopped.join("; ") || "none"}`);
      await load.waitForCommits(1, 120);
      await healFaults(testEnv.lab, [host]);
      // Docker stops restarting a container after it fails to write the container's own files.
      const { started } = await testEnv.stack.consortium<{ started: ServiceResult[] }>("service", "start");
      findings.note(
        `npx consortium service start started: ${started.map((one) => one.service).join(", ") || "nothing"}`,
      );
      findings.note(`healthy ${(await testEnv.waitUntilHealthy()).toFixed(0)} s after the disk was freed`);
      const after = await readStatus(testEnv);
      findings.expect(after.code === 0, `status afterwards: ${JSON.stringify(after.report.findings)}`);
    });
    findings.rerun(await testEnv.rerun());
  },
};

async function readStatus(
  testEnv: TestEnvironment,
): Promise<{ readonly code: number; readonly report: StatusReport }> {
  const { code, stdout, stderr } = await testEnv.stack.tryConsortium("status");
  if (code === 2) throw new Error(`status failed: ${stderr}`);
  return { code, report: JSON.parse(stdout) as StatusReport };
}
