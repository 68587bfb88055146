/** Measures the memory of monitoring under load, and the dashboard's time to open a block at two heights. */
import { stackSource } from "../../src/cli/dashboard/source.js";
import { resolveStack } from "../../src/operations/stack/locate.js";
import { onHost } from "../../test/e2e/support/hosts.js";
import { Findings } from "../../test/faults/result.js";
import { withMonitoring } from "../../test/faults/scenarios/monitoring-steps.js";
import { TestEnvironment } from "../../test/faults/test-environment.js";
import { Load } from "../../test/support/load/load.js";
import { timed } from "./measure.js";
import { tableOf } from "./report.js";
import { median } from "./statistics.js";

const ledger = "fabric/mychannel";

/** Returns the report. @param runs how often each block is opened */
export async function benchMonitoring(runs: number): Promise<string> {
  const testEnv = await TestEnvironment.create("small", console.log);
  const rows: [string, number][] = [];
  try {
    await testEnv.up();
    // The update that enables monitoring applies this too.
    await testEnv.configurePermanently((config) =>
      Object.assign(config["consortium:fabric"].ordering, { batch: { maxMessageCount: 1 } }),
    );
    await withMonitoring({ testEnv, findings: new Findings(console.log) }, "s2", async () => {
      const source = stackSource(
        await resolveStack({ cwd: testEnv.stack.folder, stack: testEnv.stack.name }),
      );
      const openAt = async (height: number) => {
        const load = await Load.start(`height-${height}`, testEnv.loadTarget());
        while (((await source.window({ ledger, last: "0" }))?.latest ?? 0) < height)
          await load.waitForCommits(height / 20, 300);
        await load.stop();
        load.close();
        const seconds: number[] = [];
        for (let nth = 0; nth < runs; nth++)
          seconds.push(
            (await timed(() => source.block({ ledger, number: String(height), from: "0" }))).seconds,
          );
        return median(seconds);
      };
      const low = await openAt(10);
      const high = await openAt(2000);
      rows.push(
        ["opening block 10, s", low],
        ["opening block 2,000, s", high],
        ["block 2,000 : block 10", high / low],
      );
      for (const { name, phase, server, container } of (await testEnv.plan()).services) {
        if (phase !== "monitoring") continue;
        const status = await onHost(
          server,
          `cat /proc/$(docker inspect --format '{{.State.Pid}}' ${container})/status`,
        );
        rows.push([
          `peak resident memory of ${name}, MiB`,
          Number(/VmHWM:\s*(\d+)/.exec(status)?.[1]) / 1024,
        ]);
      }
    });
  } finally {
    await testEnv.remove();
  }
  return tableOf(
    [`median of ${runs}`, "value"],
    rows.map(([title, value]) => [title, value.toFixed(2)]),
  );
}
