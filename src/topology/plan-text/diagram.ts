import { callersOf } from "../flows.js";
import type { Plan } from "../model/plan.js";
import type { PlannedService } from "../model/service.js";
import { byName } from "../names.js";
import { knownRoles, traitsOf } from "../networks.js";
import { targetText } from "./target-text.js";

/** Renders a Mermaid diagram of the connections between services, grouped by role. */
export function renderDiagram(plan: Plan): string {
  const { unit, access } = targetText(plan);
  const dialled = plan.services.filter(
    (service) => service.belongsTo === undefined && privatePorts(service).length > 0,
  );
  // Services are ordered by phase, so roles are too.
  const roles = [...new Set(dialled.map(({ role }) => role))].reverse();
  const lines = [
    "flowchart LR",
    '  operator(["operator"])',
    '  clients(["applications"])',
    ...roles.flatMap((role) => groupOf(role, dialled)),
    `  every(["every ${unit}"])`,
    `  operator -->|${access}| every`,
    ...roles.flatMap((role) => arrowsTo(role, dialled)),
  ];
  return `\`\`\`mermaid\n${lines.join("\n")}\n\`\`\`\n`;
}

function groupOf(role: string, services: readonly PlannedService[]): string[] {
  const { title, showsOwner } = traitsOf(role);
  const members = services.filter((service) => service.role === role);
  const ports = [...new Set(members.flatMap(privatePorts).map(({ port }) => port))].sort((a, b) => a - b);
  return [
    `  subgraph ${role} ["${title}: ${ports.join(", ")}"]`,
    ...members.map((member) => {
      const owner = showsOwner && member.owner !== undefined ? [member.owner] : [];
      const label = [member.name, `on ${member.server}`, ...owner].join("<br/>");
      return `    ${nodeId(member)}["${label}"]`;
    }),
    "  end",
  ];
}

/** Returns one arrow per calling role. Arrows between members of the same role are omitted for readability. */
function arrowsTo(role: string, services: readonly PlannedService[]): string[] {
  const ports = services.filter((service) => service.role === role).flatMap(privatePorts);
  const callers = new Map<string, Set<number>>();
  for (const dialled of ports)
    for (const caller of callersOf(role, dialled)) {
      if (caller === role) continue;
      const source = caller === "everyone" ? "every" : caller;
      callers.set(source, (callers.get(source) ?? new Set()).add(dialled.port));
    }
  return [...callers]
    .filter(([caller]) => !isRole(caller) || services.some((service) => service.role === caller))
    .sort(([a], [b]) => byName(a, b))
    .map(
      ([caller, dialled]) => `  ${caller} -->|"${[...dialled].sort((a, b) => a - b).join(", ")}"| ${role}`,
    );
}

function isRole(caller: string): boolean {
  return knownRoles.has(caller);
}

/** Returns the ports that other services connect to. For a vendor package, only those with known callers. */
function privatePorts({ role, ports }: PlannedService) {
  return ports.filter(
    (port) => port.exposure !== "loopback" && (!traitsOf(role).published || callersOf(role, port).length > 0),
  );
}

/**
 * Returns a Mermaid node ID. Hyphens could start an arrow, so they become underscores, which names never contain. The
 * role prefix prevents a name like `end` from being parsed as a keyword.
 */
function nodeId({ role, name }: PlannedService): string {
  return `${role}_${name.replaceAll("-", "_")}`;
}
