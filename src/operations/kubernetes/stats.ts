import { livePod } from "../../runtime/kubernetes/pods.js";
import { runInPod } from "../../runtime/kubernetes/streams.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { podOf } from "../../topology/plan/kubernetes/pods.js";
import type { ClusterPlan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import type { ServiceStats } from "../inspect/stats-read.js";

/** Prints the container's cgroup (v1 or v2) counters twice, one second apart. */
const script = `cd /sys/fs/cgroup
show() { grep -s . /proc/uptime cpu.stat cpuacct/cpuacct.usage memory.current memory/memory.usage_in_bytes memory.stat memory/memory.stat io.stat blkio/blkio.throttle.io_service_bytes pids.current pids/pids.current; }
show; echo later; sleep 1; show`;

/** Measures resource usage inside the pods, because not every cluster has a metrics API. */
export async function measurePods(plan: ClusterPlan, services: readonly PlannedService[]) {
  const unreachable: Record<string, string> = {};
  const measured = services.map(async ({ name: service, server, container, limits }) => {
    const pod = podOf(plan, server);
    try {
      if (!(await livePod(pod))) return [];
      const { stdout } = await runInPod(pod, container, ["sh", "-c", script]);
      const configured = { cpusLimit: limits.cpuLimit ?? 0, memoryLimitBytes: limits.memoryMiB * 1024 ** 2 };
      return [{ service, server, container, ...configured, ...readCounters(stdout) }];
    } catch (error) {
      // An image may have no shell, as is usual for chaincodes.
      if (messageOf(error).includes("executable file not found"))
        process.stderr.write(`skipped ${service}: its image has no shell\n`);
      else unreachable[server] = messageOf(error);
      return [];
    }
  });
  return { services: (await Promise.all(measured)).flat(), unreachable };
}

/** Parses the script's output. As in Docker, memory usage excludes the inactive page cache. */
export function readCounters(
  printed: string,
): Omit<ServiceStats, "server" | "container" | "cpusLimit" | "memoryLimitBytes"> {
  const [before = "", after = ""] = printed.split("later\n");
  const sum = (pattern: RegExp, text = after) =>
    [...text.matchAll(pattern)].reduce((total, [, figure]) => total + Number(figure), 0);
  const rise = (pattern: RegExp) => sum(pattern) - sum(pattern, before);
  const cpuSeconds = rise(/:usage_usec (\d+)/g) / 1e6 + rise(/cpuacct\.usage:(\d+)/g) / 1e9;
  return {
    cpuPercent: Math.round((1000 * cpuSeconds) / rise(/uptime:(\S+)/g)) / 10,
    memoryBytes: sum(/memory\.(?:current|usage_in_bytes):(\d+)/g) - sum(/:inactive_file (\d+)/g),
    blockReadBytes: sum(/ (?:rbytes=|Read )(\d+)/g),
    blockWrittenBytes: sum(/ (?:wbytes=|Write )(\d+)/g),
    processes: sum(/pids\.current:(\d+)/g),
  };
}
