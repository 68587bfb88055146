/** Rules about the package's public passwords, and the statement that opens the logins to other hosts. */

import { appliedPlan } from "../../plan/model/plan.js";
import type { ProposedUpdate, Rule, UpdateRule } from "../../rules/rule.js";
import { deployedSides } from "../plan/needs.js";
import { type DeployedSide, deployedSidesOf } from "../plan/sides.js";
import { pathOf, type WefeStack } from "./subject.js";

const key = "defaultPasswords";

const loginOf = ({ side }: DeployedSide) => (side === "union" ? "manager" : "portal");

const sidesIn = ({ settings: { tier, wefe } }: ProposedUpdate) =>
  wefe ? deployedSidesOf({ tier, wefe }) : [];

/** Accepting this warning only hides it. */
export const defaultLogins: Rule<WefeStack> = {
  id: "wefe-default-credentials",
  severity: "warning",
  holds:
    "a member's portal and the union's manager stay closed to other hosts until `defaultPasswords` is `changed`",
  source: "WeFe deployment manual, 5: the package's passwords are public",
  check(stack, at) {
    return deployedSidesOf(stack)
      .filter(({ defaultPasswords }) => defaultPasswords !== "changed")
      .map((side) =>
        at(pathOf(side), {
          message: `the ${loginOf(side)} has the package's public password, so pulumi up keeps it closed to other hosts`,
          found: side.side === "union" ? "the manager's administrator" : "superAdmin",
          allowed: "private passwords",
          remedy: `after pulumi up, change the password through the SSH tunnel that pulumi stack output byHand prints. Then set ${key}: changed here`,
        }),
      );
  },
};

/** Closing a portal changes what its users can do, so the stack file must decide. */
export const passwordsStated: UpdateRule = {
  id: "wefe-passwords-unstated",
  severity: "error",
  holds: "a union or member that was deployed with all ports open must set `defaultPasswords`",
  source: "project rule: the update would otherwise close the portal to its users",
  check(update, at) {
    const { wefe } = update.plan.networks;
    const open = (wefe ? deployedSides(wefe) : []).filter(({ logins }) => logins === undefined);
    return sidesIn(update)
      .filter(({ name }) => open.some((one) => one.name === name))
      .map((side) =>
        at([...pathOf(side), key], {
          message: `all ports of ${side.name} are open to other hosts. The update closes its databases and internal services, and its ${loginOf(side)} unless you have changed the package's passwords`,
          found: "no value",
          allowed: "changed, unchanged",
          remedy: `add "${key}: unchanged" to close the ${loginOf(side)} too, or "${key}: changed" if its logins have your own passwords. Where WeFe's settings name this server's address for a database or an internal service, enter host.service first`,
        }),
      );
  },
};

/** A statement that was copied from another member or stack would open a login with the public password. */
export const passwordsChanged: UpdateRule = {
  id: "wefe-passwords-early",
  severity: "error",
  sparesDeployed: true,
  holds: "a new union or member must not set `defaultPasswords: changed`, unless its database exists already",
  source: "WeFe deployment manual, 5: a new database has the package's passwords",
  check(update, at) {
    const applied = appliedPlan(update.status);
    // After a destroy that kept the data, the state does not say whose data that is.
    if (!applied && !update.status.isNew) return [];
    const deployed = applied?.networks.wefe ? deployedSides(applied.networks.wefe) : [];
    return sidesIn(update)
      .filter(
        ({ defaultPasswords, existing }) =>
          defaultPasswords === "changed" && !existing.mysql && !existing.mongo,
      )
      .filter(({ name }) => !deployed.some((one) => one.name === name))
      .map((side) =>
        at([...pathOf(side), key], {
          message: `${side.name} is new, so its ${loginOf(side)} would start with the package's public password`,
          found: "changed",
          allowed: "unchanged, until it is deployed",
          remedy: "remove the line, run pulumi up, and follow pulumi stack output byHand",
        }),
      );
  },
};

/** The planner keeps such a portal closed. */
export const managerBehindPortal: UpdateRule = {
  id: "wefe-passwords-manager",
  severity: "error",
  holds: "a member on the union's server may set `defaultPasswords: changed` only if the union does",
  source: "WeFe deployment manual, 7.13: the portal forwards requests to the manager on its server",
  check(update, at) {
    const sides = sidesIn(update);
    const union = sides.find(
      ({ side, defaultPasswords }) => side === "union" && defaultPasswords !== "changed",
    );
    return sides
      .filter(({ server, defaultPasswords }) => server === union?.server && defaultPasswords === "changed")
      .map((member) =>
        at([...pathOf(member), key], {
          message: "this portal would open the union's manager, which still has its public password",
          found: "changed",
          allowed: "unchanged, until the union has changed its passwords",
          remedy: `change the manager's password too, and set wefe.union.${key}: changed`,
        }),
      );
  },
};
