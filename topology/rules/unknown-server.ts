import type { LoadedSettings } from "../../config/load.js";
import { notKnown } from "./not-known.js";
import type { Rule } from "./rule.js";
import { serversNamed } from "./servers-named.js";

export const unknownServer: Rule<LoadedSettings> = {
  id: "unknown-server",
  severity: "error",
  holds: "every service references a server that the stack defines",
  source: "own",
  needsServers: true,
  check(settings, at) {
    const known = Object.keys(settings.servers);
    return serversNamed(settings)
      .filter(({ server }) => !known.includes(server))
      .map(({ server, path }) => at(path, notKnown(server, known)));
  },
};
