import type { LoadedSettings } from "../../config/load.js";
import { unknownServerViolation } from "./not-known.js";
import type { Rule } from "./rule.js";
import { serverReferences } from "./server-references.js";

export const unknownServer: Rule<LoadedSettings> = {
  id: "unknown-server",
  severity: "error",
  holds: "every service must reference a server that the stack defines",
  source: "project rule",
  needsServers: true,
  check(settings, at) {
    const known = Object.keys(settings.servers);
    return serverReferences(settings)
      .filter(({ server }) => !known.includes(server))
      .map(({ server, path }) => at(path, unknownServerViolation(server, known)));
  },
};
