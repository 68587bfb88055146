import type { LoadedSettings } from "../../config/load.js";
import { networkTypes } from "../networks.js";
import { named, type Rule, repeated } from "./rule.js";

/** DNS and some file systems do not distinguish `Kafka1` from `kafka1`. */
export const nameTwice: Rule<LoadedSettings> = {
  id: "name-twice",
  severity: "error",
  holds: "names used in host names, container names or certificates must be unique, ignoring case",
  source: "DNS is case-insensitive",
  check(settings, at) {
    const spaces = [
      named(["servers"], settings.servers),
      ...networkTypes.flatMap((kind) => kind.names?.(settings) ?? []),
    ];
    return spaces
      .flatMap((space) => repeated(space, ({ name }) => name.toLowerCase()))
      .flatMap(([first, ...others]) =>
        others.map(({ name, path }) =>
          at(path, {
            message: "duplicate name",
            found: name,
            allowed: `names that are unique, ignoring case; ${first?.name} already exists`,
            remedy: "rename one of the two",
          }),
        ),
      );
  },
};
