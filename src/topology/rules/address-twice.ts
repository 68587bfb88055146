import type { LoadedSettings } from "../../config/load.js";
import { type Rule, repeated } from "./rule.js";

export const addressTwice: Rule<LoadedSettings> = {
  id: "address-twice",
  severity: "error",
  holds: "each server must have a unique address",
  source: "project rule: connections would reach the wrong machine",
  check({ servers }, at) {
    return repeated(Object.entries(servers), ([, { address }]) => address).flatMap(([first, ...others]) =>
      others.map(([name, { address }]) =>
        at(["servers", name, "address"], {
          message: "duplicate server address",
          found: `${address}, also used by ${first?.[0]}`,
          allowed: "a unique address for each server",
          remedy: "correct one of the entries, or merge them into one server",
        }),
      ),
    );
  },
};
