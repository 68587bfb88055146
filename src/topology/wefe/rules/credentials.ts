import type { Rule } from "../../rules/rule.js";
import { defaultCredentials } from "../services.js";
import { deployedSidesOf, servicesToDeploy } from "../sides.js";
import { pathOf, type WefeStack } from "./subject.js";

/** The default logins are public and can only be changed manually, so the user must acknowledge this warning. */
export const defaultLogins: Rule<WefeStack> = {
  id: "wefe-default-credentials",
  severity: "warning",
  holds: "you must change WeFe's public default passwords manually, then accept this warning",
  source: "WeFe deployment manual, 5; WeFe federated SQL manual, 6",
  check(stack, at) {
    return deployedSidesOf(stack).flatMap((side) => {
      const created = new Set(servicesToDeploy(side).map(({ name }) => name));
      const known = defaultCredentials.filter(({ of }) => created.has(of));
      if (known.length === 0) return [];
      return [
        at(pathOf(side), {
          message: "the deployment uses WeFe's public default logins until you change them",
          found: known.map(({ of, username }) => `${username} of ${of}`).join(", "),
          allowed: "private passwords",
          remedy: `${known.map(({ of, change }) => `${of}: ${change}`).join("; ")}. Then accept wefe-default-credentials`,
        }),
      ];
    });
  },
};
