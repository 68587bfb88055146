import { execInHost } from "../docker.js";
import { containerOf } from "../lab.js";
import type { Fault } from "./fault.js";

/**
 * Sends SIGKILL to a process in the host, bypassing Docker. The restart policy applies, unlike after `docker kill`,
 * which counts as a manual stop.
 */
export const kill: Fault = {
  name: "kill",
  summary: "send SIGKILL to every process with the name in --process; restart policies apply",
  async apply(lab, hosts, { process: name }) {
    if (name === undefined || !/^[A-Za-z0-9._-]{1,15}$/.test(name)) {
      throw new Error("the kill fault needs --process NAME, where NAME has at most 15 characters, e.g. java");
    }
    await Promise.all(
      hosts.map(async (host) => {
        const script = `pkill -KILL -x '${name}' || { echo 'no process ${name} on ${host}' >&2; exit 1; }`;
        await execInHost(containerOf(lab, host), script);
      }),
    );
  },
};
