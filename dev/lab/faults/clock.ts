import { execInHost } from "../docker.js";
import { containerOf } from "../lab.js";
import type { Fault } from "./fault.js";

/** Removes only the clock offset lines from the login environment. */
const removeClockOffset = "sed -i '/^\\(LD_PRELOAD\\|FAKETIME\\|DONT_FAKE_MONOTONIC\\)=/d' /etc/environment";

/**
 * Hosts share this machine's clock, so the fault offsets the time in SSH sessions only (libfaketime in the login
 * environment). `date` in a preflight script is affected; containers and certificates are not.
 */
export const clock: Fault = {
  name: "clock",
  summary: "shift the time in SSH sessions by --offset seconds (containers are not affected)",
  async apply(lab, hosts, { offsetSeconds = 30 }) {
    const offset = `${offsetSeconds < 0 ? "" : "+"}${offsetSeconds}s`;
    const script = `
library=$(ls /usr/lib/*/faketime/libfaketime.so.1)
touch /etc/environment
${removeClockOffset}
printf 'LD_PRELOAD=%s\\nFAKETIME=%s\\nDONT_FAKE_MONOTONIC=1\\n' "$library" '${offset}' >> /etc/environment`;
    await Promise.all(hosts.map((host) => execInHost(containerOf(lab, host), script)));
  },
  async heal(lab, host) {
    await execInHost(containerOf(lab, host), `[ ! -e /etc/environment ] || ${removeClockOffset}`);
  },
};
