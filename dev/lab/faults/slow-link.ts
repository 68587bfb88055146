import { execInHost } from "../docker.js";
import { containerOf } from "../lab.js";
import type { Fault, FaultOptions } from "./fault.js";

const tcValuePattern = /^[0-9]+(\.[0-9]+)?[a-z]{1,5}$/;

/** Returns the tc command for a slow link. Throws on invalid values. */
export function slowLinkCommand({ rate, delay }: FaultOptions): string {
  for (const setting of [rate, delay]) {
    if (setting !== undefined && !tcValuePattern.test(setting))
      throw new Error(
        `${setting} is not a valid rate or delay. Use a number with a unit, e.g. 1mbit or 100ms`,
      );
  }
  if (delay !== undefined) {
    return `tc qdisc replace dev eth0 root netem delay ${delay}${rate === undefined ? "" : ` rate ${rate}`}`;
  }
  return `tc qdisc replace dev eth0 root tbf rate ${rate ?? "1mbit"} burst 32kb latency 400ms`;
}

/** Limits the rate of outgoing traffic, or delays it if the kernel has netem. */
export const slowLink: Fault = {
  name: "slow-link",
  summary: "throttle outgoing traffic (--rate 1mbit, or --delay 100ms if the kernel has netem)",
  async apply(lab, hosts, options) {
    const command = slowLinkCommand(options);
    await Promise.all(
      hosts.map((host) =>
        execInHost(containerOf(lab, host), command).catch((error: unknown) => {
          if (options.delay === undefined) throw error;
          throw new Error("this machine's kernel has no netem (sch_netem): use --rate instead of --delay", {
            cause: error,
          });
        }),
      ),
    );
  },
  async heal(lab, host) {
    await execInHost(containerOf(lab, host), "tc qdisc del dev eth0 root 2> /dev/null || true");
  },
};
