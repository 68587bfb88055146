import type { LoadedSettings } from "../../config/load.js";
import type { Rule } from "./rule.js";

export const jumpHost: Rule<LoadedSettings> = {
  id: "jump-host",
  severity: "error",
  holds: "every referenced jump host must be defined in `jumpHosts`",
  source: "project rule: jump host keys are pinned like server keys",
  check({ servers, jumpHosts }, at) {
    const known = Object.keys(jumpHosts);
    return Object.entries(servers).flatMap(([name, { ssh }]) =>
      ssh.jump === undefined || known.includes(ssh.jump)
        ? []
        : [
            at(["servers", name, "ssh", "jump"], {
              message: "unknown jump host",
              found: ssh.jump,
              allowed: known.length > 0 ? known.join(", ") : "an entry of `jumpHosts`; none is defined",
              remedy: `add jumpHosts.${ssh.jump} with host, user and hostKey, or correct the name`,
            }),
          ],
    );
  },
};
