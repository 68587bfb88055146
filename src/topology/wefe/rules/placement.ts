import { appliedPlan } from "../../plan/model/plan.js";
import { unknownServerViolation } from "../../rules/not-known.js";
import { type Rule, repeated, type UpdateRule } from "../../rules/rule.js";
import { deployedSides } from "../plan/needs.js";
import { type DeployedSide, deployedSidesOf, unionName } from "../plan/sides.js";
import { pathOf, type WefeStack } from "./subject.js";

/** The union and every member must run on servers that the stack defines. */
export const unknownServer: Rule<WefeStack> = {
  id: "wefe-unknown-server",
  severity: "error",
  holds: "the union and every member must run on servers that the stack defines",
  source: "project rule",
  needsServers: true,
  check(stack, at) {
    const known = Object.keys(stack.servers);
    return deployedSidesOf(stack)
      .filter(({ server }) => !known.includes(server))
      .map((side) => at([...pathOf(side), "server"], unknownServerViolation(side.server, known)));
  },
};

/** A union is either deployed by this stack or already exists. */
export const unionLocation: Rule<WefeStack> = {
  id: "wefe-union-place",
  severity: "error",
  holds: "the union must set either `server` or `url`, but not both",
  source: "WeFe deployment manual, 3",
  check({ wefe: { union } }, at) {
    if ((union.server === undefined) !== (union.url === undefined)) return [];
    return [
      at(["wefe", "union"], {
        message: union.server === undefined ? "the union has no location" : "the union has two locations",
        found:
          union.server === undefined ? "neither server nor url" : `server ${union.server} and ${union.url}`,
        allowed:
          "server: NAME to create a union, or url: http://ADDRESS:8086/union-service/ to use an existing union",
        remedy: union.server === undefined ? "set either server or url" : "remove either server or url",
      }),
    ];
  },
};

/** A federation needs its own union or a member; otherwise there is nothing to deploy. */
export const nothingDeployed: Rule<WefeStack> = {
  id: "wefe-nothing-placed",
  severity: "error",
  holds: "the stack must deploy a union or at least one member",
  source: "project rule",
  check({ wefe: { union, members } }, at) {
    if (union.server !== undefined || Object.keys(members).length > 0) return [];
    return [
      at(["wefe", "members"], {
        message: "nothing would be deployed",
        found: "no union on a server and no member",
        allowed: "a union on a server, or members",
        remedy: "add a member and its server",
      }),
    ];
  },
};

/** Members need separate servers, because their services use the same ports, names and directories. */
export const memberServer: Rule<WefeStack> = {
  id: "wefe-member-server",
  severity: "error",
  holds: "two WeFe members must not share a server. A member may share the union's server",
  source: "WeFe deployment manual, 1",
  check(stack, at) {
    const members = deployedSidesOf(stack).filter(({ side }) => side === "member");
    return repeated(members, ({ server }) => server).flatMap(([first, ...others]) =>
      others.map((member) =>
        at([...pathOf(member), "server"], {
          message: "two members on one server",
          found: `${first?.name} and ${member.name} on ${member.server}`,
          allowed: "a server for each member",
          remedy: "move one of the members to another server",
        }),
      ),
    );
  },
};

/** Member names must be unique and not `union`, because they prefix container and volume names. */
export const memberName: Rule<WefeStack> = {
  id: "wefe-member-name",
  severity: "error",
  holds: "member names must be unique, ignoring case, and must not be `union`",
  source: "project rule: the name prefixes container and volume names",
  check({ wefe: { members } }, at) {
    const names = [unionName, ...Object.keys(members)];
    return repeated(names, (name) => name.toLowerCase()).flatMap(([first, ...others]) =>
      others.map((name) =>
        at(["wefe", "members", name], {
          message: "duplicate name",
          found: name,
          allowed: `unique names, ignoring case; ${first} already exists`,
          remedy: "rename the member",
        }),
      ),
    );
  },
};

function membersBesideUnion(sides: readonly DeployedSide[]): DeployedSide[] {
  const union = sides.find(({ side }) => side === "union");
  return sides.filter(({ side, server }) => side === "member" && server === union?.server);
}

/** The package addresses the services of both through `host.service`, so they cannot have separate Docker networks. */
const sharing = ({ name, server }: DeployedSide) => ({
  message:
    "a member shares the union's server, so each can reach the other's databases and internal services",
  found: `${name} on ${server}`,
  allowed: "a separate server",
  remedy: "give the member its own server, or add wefe-shared-server to consortium:accept",
});

/** WeFe recommends a separate server for the union, on which all members depend. */
export const sharedServer: Rule<WefeStack> = {
  id: "wefe-shared-server",
  severity: "warning",
  holds: "the union and members should run on different servers",
  source: "WeFe deployment manual, 3: separate servers are more stable and easier to maintain",
  check: (stack, at) =>
    membersBesideUnion(deployedSidesOf(stack)).map((member) =>
      at([...pathOf(member), "server"], sharing(member)),
    ),
};

export const sharedNetwork: UpdateRule = {
  id: "wefe-shared-network",
  severity: "error",
  sparesDeployed: true,
  holds: "a new member may share the union's server only if `accept` lists `wefe-shared-server`",
  source: "project rule: the services of one server share a Docker network",
  check({ settings: { tier, wefe, accept }, status }, at) {
    if (!wefe || accept.includes(sharedServer.id)) return [];
    const applied = appliedPlan(status)?.networks.wefe;
    const deployed = applied ? deployedSides(applied) : [];
    return membersBesideUnion(deployedSidesOf({ tier, wefe }))
      .filter(({ server }) => deployed.filter((one) => one.server === server).length < 2)
      .map((member) => at([...pathOf(member), "server"], sharing(member)));
  },
};
