import { inParallel } from "../../../src/runtime/in-parallel.js";
import { docker, tryDocker } from "../docker.js";
import { waitReady } from "../hosts.js";
import { containerOf } from "../lab.js";
import type { Fault } from "./fault.js";

/** Runs `work` on all hosts concurrently, because a fault that hits one host at a time would be less severe. */
const onAllHosts = <T>(hosts: readonly string[], work: (host: string) => Promise<T>) =>
  inParallel(Math.max(1, hosts.length), hosts, work);

/** Shuts hosts down gracefully and leaves them off. */
export const stop: Fault = {
  name: "stop",
  summary: "shut hosts down and leave them off",
  async apply(lab, hosts) {
    await onAllHosts(hosts, (host) => docker(["stop", containerOf(lab, host)]));
  },
  async heal(lab, host) {
    const state = await tryDocker(["inspect", "--format={{.State.Running}}", containerOf(lab, host)]);
    if (state.stdout.trim() !== "false") return;
    await docker(["start", containerOf(lab, host)]);
    await waitReady(lab, host);
  },
};

/** Restarts all hosts gracefully at the same time. */
export const reboot: Fault = {
  name: "reboot",
  summary: "restart hosts gracefully, all at the same time",
  async apply(lab, hosts) {
    await onAllHosts(hosts, (host) => docker(["restart", containerOf(lab, host)]));
    await inParallel(4, hosts, (host) => waitReady(lab, host, 180));
  },
};

/** Kills all processes of the hosts at the same time, then starts the hosts. */
export const powerCut: Fault = {
  name: "power-cut",
  summary: "kill everything on hosts at the same time, then start them",
  async apply(lab, hosts) {
    await onAllHosts(hosts, (host) => docker(["kill", containerOf(lab, host)]));
    await onAllHosts(hosts, (host) => docker(["start", containerOf(lab, host)]));
    await inParallel(4, hosts, (host) => waitReady(lab, host, 180));
  },
};
